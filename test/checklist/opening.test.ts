import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const WRITES = `await db.query('INSERT INTO members (name) VALUES ($1)', [req.body.name]);
  await db.query('DELETE FROM invitations WHERE code = $1', [req.body.code]);`;
const FETCH = 'await fetch(process.env.CRM_URL);';
const POOL =
  "import { Pool } from 'pg';\nconst db = new Pool({ connectionTimeoutMillis: 2000, query_timeout: 5000 }).on('error', console.error);\n";
const handler = (name, ...lines) => `app.post('/${name}', async function ${name}(req, res) {\n${lines.join('\n')}\nres.end();\n});\n`;
const service = (code: string) =>
  scratch({
    '.git/': '',
    'package.json': JSON.stringify({ name: 'shop', scripts: { start: 'node main.js' }, dependencies: { express: '5', pg: '8' } }),
    'main.js': `import express from 'express';\nconst app = express();\n${code}\napp.listen(3000);`,
  });
const page = async (root: string, ...flags: string[]) => (await fallacies(root, 'review', ...flags)).stdout;
const json = async (root: string) => JSON.parse(await page(root, '--json')) as Review;
const entriesOf = ({ startHere }: Review) => startHere.map(({ name, facts }) => [name, facts.length]);

it.each([
  ['No file was judged', () => scratch({ 'package.json': '{}', 'a.test.js': 'export {};' })],
  ['No remote call was found', () => service(handler('echo'))],
  ['No entry point was found', () => service(`${POOL}${handler('health')}globalThis.table = [() => db.query('SELECT 1')];`)],
])('opens with "%s", and claims no absence', async (headline, rootOf) => {
  const text = await page(rootOf());
  expect(text.split('\n\n')[2]).toContain(`**${headline}`);
  expect(text).not.toMatch(/found no problem|No (?:retry|lock|circuit breaker|SIGTERM handler)/);
});

describe('"Start here"', () => {
  const code =
    POOL +
    handler('invite', WRITES) +
    handler('renew', WRITES) +
    handler('join', FETCH, FETCH, WRITES) +
    handler('seedDemo', FETCH, WRITES);

  it('leads with the function where most kinds meet, gives a kind one entry of its own, and leaves out seed code', async () => {
    const root = service(code);
    const review = await json(root);
    expect(entriesOf(review)).toEqual([
      ['join', 2],
      ['invite', 1],
    ]);
    expect(violations('review', review)).toEqual([]);
    expect(await page(root)).toMatch(
      /Part 2\.7[^]+## Start here\n\n1\. \*\*`join`.+\n.+no common transaction.\n.+no timeout[^#]+## Fix first/,
    );
  });

  it('leaves out a settled place', async () => {
    const root = service(code);
    await fallacies(root, 'answer', (await json(root)).startHere[1].facts[0].id, '--dismiss', 'A sweep repairs it', '--by', 'Ada');
    expect(entriesOf(await json(root))).toEqual([
      ['join', 2],
      ['renew', 1],
    ]);
  });
});

describe('"Fix first"', () => {
  const problemsIn = async (code: string) => (await json(service(POOL + code))).pageProblems.map(({ id }) => id);

  it('leaves a missing SIGTERM handler to a neutral line, but not one that drops work', async () => {
    const code = handler('join', WRITES);
    expect(await problemsIn(code)).toEqual([]);
    expect(await page(service(POOL + code))).toMatch(/### 9\..+\n\n.*No SIGTERM handler was seen in shop/);
    expect(await problemsIn(`${code}process.on('SIGTERM', () => process.exit(0));`)).toEqual(['no-drain']);
  });

  it('puts a timeout before a lost update of the same severity', async () => {
    const update = `const { rows } = await db.query('SELECT balance FROM accounts WHERE id = $1', [req.body.id]);
      await db.query('UPDATE accounts SET balance = $1 WHERE id = $2', [rows[0].balance + 1, req.body.id]);`;
    expect(await problemsIn(handler('credit', update) + handler('sync', FETCH))).toEqual(['no-timeout', 'lost-update']);
  });
});
