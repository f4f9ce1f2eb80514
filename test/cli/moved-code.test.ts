import { describe, expect, it } from 'vitest';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const SINCE = ['--new-since', 'HEAD'];
const REST = 'export const port = 80;\n';
const CALL = "fetch('https://rates.example/today')";
const FAULTY = `export async function rates() { return await ${CALL}; }\n`;
const FIXED = FAULTY.replace("')", "', { signal: AbortSignal.timeout(900) })");

function edited(before: string, after: Files): string {
  const root = commitAll(scratch({ 'a.ts': before }));
  for (const [file, text] of Object.entries(after)) write(root, file, text);
  git(root, 'add', '-A');
  return root;
}

describe('check --new-since, in each mode', () => {
  const modes = [[], ['--staged'], ['--staged-only'], ['b.ts']];

  it.each([
    ['a move', REST, FAULTY, []],
    ['a move into a class', REST, `export class Bank { async today() { return await ${CALL}; } }`, []],
    ['a move that leaves a delegate', "import * as b from './b';\nexport const rates = () => b.rates();", FAULTY, []],
    ['a move with edits', REST, FAULTY.replace('rates()', 'today()').replace("')", "', { method: 'GET' })"), []],
    ['a move to another peer', REST, FAULTY.replace('rates.example', 'other.example'), ['b.ts:1']],
    ['a move and a copy', REST, FAULTY + FAULTY.replace('rates()', 'again()'), ['b.ts:2']],
    ['a copy', FAULTY, FAULTY, ['b.ts:1']],
    ['a copy of what was fixed', FIXED, FAULTY, ['b.ts:1']],
    ['a copy of what was fixed and renamed', FIXED.replace('rates()', 'today()'), FAULTY, ['b.ts:1']],
    ['a copy of what was fixed by a helper', FAULTY.replace('fetch', 'bounded'), FAULTY, ['b.ts:1']],
  ])('judges %s', async (_name, a, b, expected) => {
    const root = edited(REST + FAULTY, { 'a.ts': a, 'b.ts': b });
    for (const flags of modes) expect(await reported(root, ...SINCE, ...flags), flags.join()).toEqual(expected);
  });

  it('lists a copied hotspot, but not a moved one', async () => {
    const code =
      "import pRetry from 'p-retry';\nexport const run = (body) => pRetry(() => fetch('https://x.example/things', { method: 'POST', body }));\n";
    const copied = edited(REST + code, { 'a.ts': code, 'b.ts': code });
    const moved = edited(REST + code, { 'a.ts': REST, 'b.ts': code });
    for (const flags of modes) {
      const count = async (root: string) => (await checkJson(root, ...SINCE, '--preset', 'all', ...flags)).summary.hotspots;
      expect(await count(copied), flags.join()).toBeGreaterThan(0);
      expect(await count(moved), flags.join()).toBe(0);
    }
  });
});

describe('check --new-since', () => {
  const client = (options: string): string =>
    `import Redis from 'ioredis';\nconst settings = { tls: { tls: {} }, base: { db: 1 } };\nconst redis = new Redis(${options});\nexport const read = async () => await redis.get('k');\n`;

  it.each([
    ["{ host: 'cache' }", "{ host: 'cache', ...settings.tls }", 0],
    ["{ host: 'cache', ...settings.base }", "{ host: 'cache', ...settings.tls }", 0],
    ["'redis://cache'", "'redis://cache', settings.tls", 0],
    ['settings.base', '{ ...settings.base, keepAlive: 1 }', 0],
    ["{ host: 'cache', port: 1 }", "{ host: 'other', port: 1 }", 1],
  ])('compares the client options %s and %s', async (before, after, count) => {
    const root = edited(client(before), { 'a.ts': client(after) });
    expect(await reported(root)).toHaveLength(1);
    expect(await reported(root, ...SINCE)).toHaveLength(count);
  });

  it('follows code that imports its address after the move', async () => {
    const base = "export const BASE = 'https://rates.example';\n";
    const code = 'export const rates = async () => await fetch(`${BASE}/today`);';
    const root = edited(base + code, { 'a.ts': base, 'b.ts': `import { BASE } from './a';\n${code}` });
    expect((await checkJson(root, ...SINCE)).summary.preexisting).toBe(1);
  });

  it('follows a call whose client moves behind a getter, but no added call', async () => {
    const create = "axios.create({ baseURL: 'https://rates.example' })";
    const calls = (name: string, client: string, ...paths: readonly string[]): string =>
      `import { ${name} } from './client';\nexport async function rates() {\n${paths.map((one) => `await ${client}.get('${one}');\n`).join('')}}\n`;
    const root = commitAll(
      scratch({ 'client.ts': `import axios from 'axios';\nexport const api = ${create};`, 'a.ts': calls('api', 'api', '/today') }),
    );
    write(root, 'client.ts', `import axios from 'axios';\nconst api = ${create};\nexport const getApi = () => api;`);
    write(root, 'a.ts', calls('getApi', 'getApi()', '/added', '/today'));
    expect(await reported(root, ...SINCE)).toEqual(['a.ts:3']);
  });
});

it('keeps the entry of code that has moved out of the paths that baseline prunes', async () => {
  const root = scratch({ 'a.ts': REST + FAULTY });
  await fallacies(root, 'baseline');
  write(root, 'a.ts', REST);
  write(root, 'b.ts', FAULTY);
  expect(await reported(root)).toEqual([]);
  await fallacies(root, 'baseline', '--prune', 'a.ts');
  expect(await reported(root)).toEqual([]);
});
