import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';

const CHECKOUT = path.resolve(import.meta.dirname, '../..');
const LOADER = "import { PrismaClient } from '@prisma/client';\n\nawait new PrismaClient().plot.count();\n";
const SCHEMA = 'datasource db {\n  provider = "postgresql"\n  url = env("DATABASE_URL")\n}\n';

/** Three changes: a harmless one, one that adds a fault, and one that lets the rule decide untouched code. */
function history() {
  const mirrors = scratch({
    'acme+shop/src/old.js': fetching('old'),
    'acme+shop/src/load.js': LOADER,
    'acme+shop/package.json': '{ "dependencies": { "@prisma/client": "^5.10.0" } }',
    'acme+shop/prisma/schema.prisma': SCHEMA,
    'acme+shop/.env.example': 'DATABASE_URL=""',
  });
  const root = commitAll(path.join(mirrors, 'acme+shop'));
  const edits = { 'README.md': '# Shop', 'src/old.js': fetching('old', 'added'), '.env.example': 'DATABASE_URL=postgresql://db/plots' };
  const changes = Object.entries(edits).map(([file, text]) => {
    write(root, file, text);
    const [commit, parent] = git(commitAll(root), 'rev-parse', 'HEAD', 'HEAD~').split('\n');
    return { commit, parent };
  });
  const label = { repo: 'acme/shop', commit: changes[1].commit, path: 'src/old.js', line: 3, rule: 'require-timeout', kind: 'blocking' };
  const added = { ...label, label: 'bug', notNew: false };
  const old = { ...added, commit: changes[0].commit, line: 2, notNew: true };
  write(mirrors, 'labels.jsonl', [added, old].map((one) => JSON.stringify(one)).join('\n'));
  return { mirrors, changes };
}

function replay(mirrors: string, list: unknown, ...flags: readonly string[]) {
  write(mirrors, 'list.json', JSON.stringify(list));
  const files = ['--list', path.join(mirrors, 'list.json'), '--labels', path.join(mirrors, 'labels.jsonl')];
  return spawnSync(process.execPath, ['bench/run.mjs', 'bench/replay/replay.ts', mirrors, ...files, ...flags], {
    cwd: CHECKOUT,
    encoding: 'utf8',
  });
}

it('lists the red changes of each gate, and whether their lines changed', () => {
  const { mirrors, changes } = history();
  const { status, stdout, stderr } = replay(mirrors, [{ repo: 'acme/shop', changes }]);
  expect(status, stderr).toBe(0);
  expect(stdout).toBe(`acme/shop@${changes[1].commit.slice(0, 10)}
  src/old.js:3 require-timeout call (new-since and baseline; changed line; bug)
acme/shop@${changes[2].commit.slice(0, 10)}
  src/load.js:3 require-timeout notInUrl (baseline; untouched line)
changes: 3
red under new-since: 1
  with no finding on a changed line: 0
  only for findings labelled as not new: 0
  only for findings without a label: 0
  of the changes that add a bug: 1 of 1
red under baseline: 2
  with no finding on a changed line: 1
  only for findings labelled as not new: 0
  only for findings without a label: 1
  of the changes that add a bug: 1 of 1
red under one gate only: 1
`);
});

it('replays only the chosen changes, and names one that the clone lacks', () => {
  const { mirrors, changes } = history();
  const list = [{ repo: 'acme/shop', changes: [{ commit: '0123456789', parent: changes[0].parent }, ...changes] }];
  const { status, stdout } = replay(mirrors, list, '--only', `@(0123456789|${changes[0].commit})`);
  expect(stdout).toMatch(/^! acme\/shop@0123456789 was not replayed: [^]*\nchanges: 1\nred under new-since: 0\n/);
  expect(status).toBe(2);
});

it.each([
  [[{ repo: 'acme/bank', changes: [{ commit: '0123456', parent: '0123457' }] }], 'acme+bank holds no git directory'],
  [[{ repo: 'acme/shop', changes: [{ commit: '0123456' }] }], 'list.json: product 1 needs'],
])('refuses the list %j', (list, message) => {
  const { status, stderr } = replay(scratch({ 'labels.jsonl': '' }), list);
  expect(stderr).toContain(message);
  expect(status).toBe(2);
});
