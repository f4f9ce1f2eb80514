/** What the gates learn from the linked program. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { World } from '../../src/engine/world.ts';
import { commitAll, GIT_ENV, write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const LIMIT = '{ signal: AbortSignal.timeout(900) }';

async function changed(before, after) {
  const root = scratch({ 'package.json': '{"type":"module","dependencies":{"@prisma/client":"6.0.0"}}', ...before });
  commitAll(root);
  await fallacies(root, 'baseline');
  commitAll(root);
  for (const [file, text] of Object.entries(after)) {
    if (text === undefined) rmSync(path.join(root, file));
    else write(root, file, text);
  }
  return root;
}

/** The exit codes of `--new-since` and of the baseline. */
const gates = async (root) => [
  (await fallacies(root, 'check', '--no-baseline', '--new-since', 'HEAD')).code,
  (await fallacies(root, 'check')).code,
];

describe('the body of a transaction that becomes a function', () => {
  const HEAD = `import { PrismaClient } from '@prisma/client';
const prisma = new PrismaClient();
const owner = (id) => fetch('https://people.example/' + id, ${LIMIT});
const page = (id) => fetch('https://pager.example/' + id, { method: 'POST', ...${LIMIT} });\n`;
  const BODY = 'const ticket = await tx.ticket.create({ data });\nawait owner(ticket.id);\n';
  const open = (callback) => `export const open = (data) => prisma.$transaction(${callback});\n`;

  it.each([
    ['', 0],
    ['await page(ticket.id);', 1],
    ['await owner(ticket.parent);', 1],
  ])('is old unless it calls something more: %s', async (more, code) => {
    const extracted = `${HEAD}async function insert(tx, data) {\n${BODY}${more}}\n${open('(tx) => insert(tx, data)')}`;
    const root = await changed({ 'desk.js': HEAD + open(`async (tx) => {\n${BODY}}`) }, { 'desk.js': extracted });
    expect((await gates(root))[0]).toBe(code);
  });
});

describe('two copies of a request', () => {
  const request = (more = '') => `  const reply = await fetch('https://tides.example/today'${more});\n  return reply.text();\n`;
  const fn = (name, body) => `export async function ${name}() {\n${body}}\n`;
  const using = (name, from) => `import { ${name} } from './${from}.js';\n${fn('serve', `  return await ${name}();\n`)}`;
  const merged = fn('tides', request()) + fn('plugin', '  return await tides();\n');

  it('stay old if one is deleted, and its caller uses the other', async () => {
    const before = { 'a.js': fn('plugin', request()), 'b.js': fn('readTides', request()), 'c.js': using('readTides', 'b') };
    expect(await gates(await changed(before, { 'a.js': merged, 'b.js': undefined, 'c.js': using('tides', 'a') }))).toEqual([0, 0]);
  });

  it('are new if a deleted copy stands for only one of the callers that the other gains', async () => {
    const local = `async function read() {\n${request()}}\n${fn('serve', '  return await read();\n')}`;
    const before = { 'a.js': fn('plugin', request()), 'b.js': local, 'c.js': fn('serve', request(`, ${LIMIT}`)) };
    const after = { 'a.js': merged, 'b.js': using('tides', 'a'), 'c.js': using('tides', 'a') };
    expect(await gates(await changed(before, after))).toEqual([1, 1]);
  });

  it('are new if they are merged with a third that had a timeout', async () => {
    const before = { 'a.js': fn('plugin', request()), 'b.js': fn('serve', request()), 'c.js': fn('serve', request(`, ${LIMIT}`)) };
    expect(await gates(await changed(before, { 'a.js': merged, 'b.js': using('tides', 'a'), 'c.js': using('tides', 'a') }))).toEqual([
      1, 1,
    ]);
  });
});

describe('an extraction', () => {
  const BEFORE = { 'a.js': "export async function rates() {\n  return await fetch('https://rates.example/today');\n}\n" };
  const AFTER = {
    'a.js': "import { get } from './b.js';\nexport async function rates() {\n  return await get('https://rates.example/today');\n}\n",
    'b.js': 'export const get = (url) => fetch(url);\n',
  };
  const CALLER = "import { get } from './b.js';\nexport const tides = () => get('https://tides.example');\n";

  it('is new if the search for its callers fails, and that outcome is not stored', async () => {
    const root = await changed(BEFORE, AFTER);
    const env = { ...GIT_ENV, FALLACIES_CACHE_LOCATION: scratch() };
    const failing = vi.spyOn(World.prototype, 'usesIn').mockReturnValue(undefined);
    onTestFinished(() => failing.mockRestore());
    expect([...(await gates(root)), (await runCli(['check'], { cwd: root, analyse, env })).code]).toEqual([1, 1, 1]);
    failing.mockRestore();
    expect([...(await gates(root)), (await runCli(['check'], { cwd: root, analyse, env })).code]).toEqual([0, 0, 0]);
  });

  it('is followed once for each state of the sources and the baseline', async () => {
    const root = await changed(BEFORE, AFTER);
    const env = { ...GIT_ENV, FALLACIES_CACHE_LOCATION: scratch() };
    const engine = vi.fn(analyse);
    const check = async () => (await runCli(['check'], { cwd: root, analyse: engine, env })).code;
    expect([await check(), await check(), engine.mock.calls.length]).toEqual([0, 0, 1]);
    write(root, 'c.js', CALLER);
    expect([await check(), await check()]).toEqual([1, 1]);
    rmSync(path.join(root, 'c.js'));
    expect(await check()).toBe(0);
    write(root, 'fallacies-baseline.json', '{"schemaVersion":1,"entries":[]}');
    expect(await check()).not.toBe(0);
  });

  it('that also fixes the call is advised a prune', async () => {
    const { code, stderr } = await fallacies(
      await changed(BEFORE, { ...AFTER, 'b.js': AFTER['b.js'].replace('fetch(url', `$&, ${LIMIT}`) }),
      'check',
    );
    expect([code, stderr]).toEqual([0, expect.stringContaining('baseline --prune')]);
  });

  it('that the baseline cannot follow is not advised a prune', async () => {
    const { code, stderr } = await fallacies(await changed(BEFORE, { ...AFTER, 'c.js': CALLER }), 'check');
    expect([code, stderr]).toEqual([1, expect.stringMatching(/1 entry matches no finding; if you only renamed or moved.*baseline` to/)]);
  });
});
