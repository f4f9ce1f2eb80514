import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CALL = "export const load = () => fetch('https://stock.acme.dev');\n";
const ONLY_TOOLING = { '.git/': '', 'scripts/seed.ts': CALL };
const WARNING = /^warning: no file was judged: 1 file is tooling code \(scripts\/seed\.ts: .*"contexts".*--context tooling\.\n/;
const settings = (value: object) => ({ 'package.json': JSON.stringify({ fallacies: value }, undefined, 2) });

describe('a run that judges no file', () => {
  it.each(['check --format json', 'check --quiet', 'fix', 'review'])('says why in %s', async (command) => {
    expect((await fallacies(scratch(ONLY_TOOLING), ...command.split(' '))).stderr).toMatch(WARNING);
  });

  it('says so once in the terminal, also from the cache', async () => {
    const [root, cache] = [scratch(ONLY_TOOLING), scratch()];
    for (const run of ['fresh', 'cached'])
      expect(await fallacies(root, 'check', 'scripts/seed.ts', '--cache-location', cache), run).toMatchObject({
        stdout: expect.stringMatching(/^Nothing to check: .+\n {2}1 file is tooling code .+--context tooling\.\n$/),
        stderr: '',
      });
  });

  it('ends with either override that the warning names', async () => {
    const root = scratch({ ...ONLY_TOOLING, ...settings({ contexts: { server: ['scripts'] } }) });
    expect(await fallacies(root, 'check')).toMatchObject({ code: 1, stderr: '' });
    expect((await checkJson(scratch(ONLY_TOOLING), '--context', 'tooling')).findings).toHaveLength(1);
  });

  it.each([
    ['no TypeScript or JavaScript source', {}],
    ['1 file is matched by the "ignore" setting', { 'a.ts': CALL, ...settings({ ignore: ['a.ts'] }) }],
    ['1 file is browser code', { 'a.ts': `'use client';\n${CALL}` }],
  ])('has no pass or n/a in its review: %s', async (reason, files) => {
    const { stdout, stderr } = await fallacies(scratch({ '.git/': '', ...files }), 'review', '--format', 'json');
    const { guidelines, blindSpots } = JSON.parse(stdout) as Review;
    expect(stderr).toContain(reason);
    expect(blindSpots).toMatchObject([{ kind: 'nothing judged' }]);
    expect(guidelines.flatMap(({ items }) => items).filter(({ verdict }) => verdict === 'pass' || verdict === 'n/a')).toEqual([]);
  });

  it('is not what a change to documentation gives', async () => {
    const root = commitAll(scratch({ 'a.ts': CALL }));
    write(root, 'README.md', 'Text');
    git(root, 'add', '.');
    for (const flags of ['--changed HEAD', '--new-since HEAD', '--staged --changed HEAD', '--staged --new-since HEAD']) {
      expect(await fallacies(root, 'check', '--fail-on-empty', ...flags.split(' '))).toMatchObject({ code: 0, stderr: '' });
    }
  });
});

describe('a part of a repository without server code', () => {
  const FRONT_END = {
    'web/package.json': '{ "dependencies": { "react-dom": "19" } }',
    'web/src/App.jsx': 'export const App = () => <p />;',
  };
  const PARTS = { ...FRONT_END, 'test/a.test.ts': CALL, 'config/package.json': '{}', 'old/README.md': 'Moved' };
  const ROOT = '{ "root": true }';

  it.each(['web', 'test', 'config', 'old web', 'test/a.test.ts old/README.md'])(
    'is nothing to check beside a server: %s',
    async (paths) => {
      const root = scratch({ '.git/': '', 'src/a.ts': CALL, ...PARTS });
      for (const command of ['check', 'fix']) {
        expect(await fallacies(root, command, ...paths.split(' '))).toMatchObject({
          code: 0,
          stdout: expect.stringMatching(/^Nothing to check: /m) as string,
        });
      }
      expect((await fallacies(root, 'check', ...paths.split(' '), '--fail-on-empty')).code).toBe(2);
    },
  );

  it('fails if the folder holds no source and no package', async () => {
    expect((await fallacies(scratch({ '.git/': '', 'src/a.ts': CALL, ...PARTS }), 'check', 'old')).code).toBe(2);
  });

  it('fails without any server, unless it is a named file or a commit', async () => {
    const root = commitAll(scratch(PARTS));
    expect((await fallacies(root, 'check', 'web')).code).toBe(2);
    expect((await fallacies(root, 'check', '--new-since', 'HEAD')).code).toBe(2);
    for (const args of ['web/src/App.jsx', '--staged-only', '--staged --new-since HEAD', '--stdin --stdin-filename test/b.test.ts']) {
      expect(await fallacies(root, 'check', ...args.split(' '))).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/^Nothing to check: /m) as string,
      });
    }
  });

  it('is decided over all roots together', async () => {
    const root = scratch({ '.git/': '', ...FRONT_END, 'web/fallacies.config.json': ROOT, 'test/a.test.ts': CALL });
    expect(await fallacies(root, 'check', '--all-roots')).toMatchObject({
      code: 2,
      stdout: expect.stringContaining('Incomplete: no file was judged.') as string,
    });
    expect((await fallacies(root, 'check', '--all-roots', '--fail-on', 'never')).code).toBe(0);
    write(root, 'src/a.ts', 'export const one = 1;');
    expect((await fallacies(root, 'check', '--all-roots')).code).toBe(0);
  });
});

it.each([
  [{ contexts: { server: ['src', 'functions/**'] } }, "package.json:6: 'functions/**' in contexts.server matches no source file"],
  [{ contexts: { server: ['src\\**'] } }, "package.json:5: 'src\\**' in contexts.server has a backslash"],
  [{ ignore: ['src\\old'] }, "package.json:4: 'src\\old' in ignore has a backslash"],
  [{ overrides: [{ files: '!src\\old', preset: 'all' }] }, "package.json:5: '!src\\old' in overrides[0].files has a backslash"],
  [{ contexts: { server: ['src/\\[id\\]', '!src/a.ts'] } }, undefined],
])('notes the globs in %j that cannot work', async (value, note) => {
  const { notes } = await checkJson(scratch({ '.git/': '', 'src/a.ts': CALL, 'src/[id]/b.ts': CALL, ...settings(value) }), 'src/a.ts');
  expect(notes).toEqual(note === undefined ? [] : [expect.stringContaining(note)]);
});
