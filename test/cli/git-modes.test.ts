import { existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { codeBlocks } from '../support/code-blocks.ts';
import { commitAll, fetching, git, GIT_ENV, SUPPRESSED, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { repository } from '../support/two-commits.ts';

const OLD = { 'a.ts': fetching('a') };
const SETTINGS = 'fallacies.config.json';
const RULE_OFF = '{ "rules": { "require-timeout": "off" } }';
const SINCE_HEAD = ['--new-since', 'HEAD'];
const BOTH = ['--staged', ...SINCE_HEAD];

describe('check --staged', () => {
  it('judges and shows the staged text, whatever is on disk', async () => {
    const root = commitAll(scratch({ ...OLD, 'removed.ts': fetching('r'), 'lib/b ü.ts': fetching('b') }));
    stage(root, 'a.ts', fetching('staged', 'a'));
    write(root, 'a.ts', 'export {};\n');
    write(root, 'untracked.ts', fetching('u'));
    write(root, SETTINGS, RULE_OFF);
    git(root, 'rm', '--cached', 'removed.ts');
    rmSync(path.join(root, 'lib'), { recursive: true });
    expect(await reported(root, '--staged')).toEqual(['a.ts:2', 'a.ts:3', 'lib/b ü.ts:2']);
    expect((await fallacies(root, 'check', '--staged')).stdout).toContain(`await fetch('https://api.example/staged');`);
    expect(await reported(root, '--staged', 'lib')).toEqual(['lib/b ü.ts:2']);
    expect(await reported(root, '--staged', '--changed', 'HEAD')).toEqual(['a.ts:2', 'a.ts:3']);
    await expectError(root, ['--staged', 'untracked.ts'], 'untracked.ts');
  });

  it('leaves out a file that is only intended to be added', async () => {
    const root = commitAll(scratch(OLD));
    write(root, 'later.ts', fetching('later'));
    git(root, 'add', '--intent-to-add', 'later.ts');
    expect((await checkJson(root, '--staged')).summary.filesRead).toBe(1);
  });

  it('uses the staged baseline, or one that git ignores', async () => {
    const root = commitAll(scratch(OLD));
    await fallacies(root, 'baseline');
    const { code, stderr } = await fallacies(root, 'check', '--staged');
    expect([code, stderr]).toEqual([1, expect.stringContaining('fallacies-baseline.json is not staged')]);
    write(root, '.gitignore', 'fallacies-baseline.json\n');
    expect(await reported(root, '--staged')).toEqual([]);
    git(root, 'add', '--force', 'fallacies-baseline.json');
    write(root, 'fallacies-baseline.json', 'corrupt');
    expect(await reported(root, '--staged')).toEqual([]);
  });

  it('uses the staged answers and the staged strictInput', async () => {
    const root = commitAll(scratch({ 'a.ts': 'const = ;', [SETTINGS]: '{ "strictInput": true }', 'design-review.yml': 'wrong: 1\n' }));
    for (const file of [SETTINGS, 'design-review.yml']) rmSync(path.join(root, file));
    await expectError(root, ['--staged'], 'a.ts:1');
    await expectError(root, ['--staged', '--show', 'hotspots'], 'design-review.yml:1');
  });

  it('treats links and large files as a checkout does', async () => {
    const outside = scratch(OLD);
    const root = scratch({
      'lib/client.ts': `import axios from 'axios';\nexport const api = axios.create({ baseURL: 'https://api.example' });\n`,
      'src/use.ts': `import { api } from './shared/client';\nexport const load = () => api.get('/orders');\n`,
      'large.ts': fetching('large') + `// ${'-'.repeat(70)}\n`.repeat(4000),
      'huge.ts': ' '.repeat(11 * 2 ** 20),
    });
    const links = { 'src/shared': '../lib', 'out.ts': path.join(outside, 'a.ts'), up: path.relative(root, outside), loop: 'loop' };
    for (const [link, target] of Object.entries(links)) symlinkSync(target, path.join(root, link));
    const report = await checkJson(commitAll(root), '--staged');
    expect(report.summary.filesNotJudged).toEqual({ link: 3, unreadable: 1 });
    expect(report).toEqual(await checkJson(root));
  });
});

describe('check --new-since', () => {
  it('compares with the merge base, and counts the old findings', async () => {
    const root = commitAll(scratch({ ...OLD, 'accepted.ts': SUPPRESSED }));
    git(root, 'branch', 'topic');
    write(root, 'a.ts', 'export {};\n');
    git(commitAll(root), 'checkout', 'topic');
    const { code, stdout } = await fallacies(root, 'check', '--new-since', 'main');
    expect([code, stdout]).toEqual([0, expect.stringMatching(/no new findings.*1 in the merge base/)]);
    write(root, 'a.ts', fetching('new', 'a'));
    write(commitAll(root), 'accepted.ts', fetching('accepted'));
    expect(await reported(root, '--new-since', 'main')).toEqual(['a.ts:2', 'accepted.ts:2']);
    const report = await checkJson(root, '--new-since', 'main');
    expect([report.summary.preexisting, violations('findings', report)]).toEqual([1, []]);
  });

  it('judges the merge base only where a finding may have a partner, with the facts of the current tree', async () => {
    const root = commitAll(scratch({ ...OLD, 'clean.ts': 'export {};', 'fixed.ts': fetching('f'), 'gone.ts': fetching('g') }));
    write(root, 'fixed.ts', 'export {};');
    git(root, 'rm', 'gone.ts');
    const runs: object[] = [];
    const recording: typeof analyse = async (request, cache, facts) => {
      const wasParsed = facts?.get('a.ts', OLD['a.ts']) !== undefined;
      const analysis = await analyse(request, cache, facts);
      runs.push({ wasParsed, judged: analysis.files.filter(({ judged }) => judged).map((file) => file.path) });
      return analysis;
    };
    const check = (...flags: readonly string[]) => runCli(['check', ...flags], { cwd: root, env: GIT_ENV, analyse: recording });
    await check(...SINCE_HEAD);
    expect(runs.splice(0)).toEqual([
      { wasParsed: false, judged: ['a.ts', 'clean.ts', 'fixed.ts'] },
      { wasParsed: true, judged: ['a.ts', 'gone.ts'] },
    ]);
    await check(...SINCE_HEAD, 'clean.ts');
    expect(runs.splice(0)).toHaveLength(1);

    // The index of one commit is the merge base of the next.
    const cache = ['--cache-location', scratch()];
    await check(...BOTH, ...cache);
    runs.length = 0;
    git(root, 'commit', '-m', 'checked');
    git(root, 'add', 'fixed.ts');
    expect((await check(...BOTH, ...cache)).code).toBe(0);
    expect(runs).toHaveLength(1);
  });

  it('reports a finding that a change to another file causes', async () => {
    const client = `import axios from 'axios';\nimport './setup';\nexport const load = () => axios.get('https://api.example');\n`;
    const root = commitAll(scratch({ 'client.ts': client, 'setup.ts': `import axios from 'axios';\naxios.defaults.timeout = 5000;\n` }));
    write(root, 'setup.ts', 'export {};\n');
    expect(await reported(root, ...SINCE_HEAD)).toEqual(['client.ts:3']);
  });

  it('follows a file that moved into the given paths, but not a copy', async () => {
    const root = commitAll(scratch(OLD));
    write(root, 'lib/a.ts', fetching('a'));
    expect(await reported(root, ...SINCE_HEAD, 'lib')).toEqual(['lib/a.ts:2']);
    rmSync(path.join(root, 'a.ts'));
    expect(await reported(root, ...SINCE_HEAD, 'lib')).toEqual([]);
  });

  it('ignores converted line endings', async () => {
    const text = fetching('a').replace(`')`, `', {\n  body: \`one\ntwo\`,\n})`);
    const root = commitAll(scratch({ 'a.ts': text }));
    write(root, 'a.ts', text.replaceAll('\n', '\r\n'));
    expect((await checkJson(root, ...SINCE_HEAD)).summary.preexisting).toBe(1);
  });

  it('combines with a baseline and --changed', async () => {
    const root = commitAll(scratch(OLD));
    write(root, 'b.ts', fetching('b'));
    await fallacies(root, 'baseline', 'b.ts');
    write(root, 'c.ts', fetching('c'));
    write(commitAll(root), 'd.ts', fetching('d'));
    const { summary } = await checkJson(root, '--new-since', 'HEAD~', '--changed', 'HEAD');
    expect(summary).toMatchObject({ baselined: 1, preexisting: 1, unchanged: 1, filesWithFindings: 1 });
  });

  it.each([
    ['rules', { rules: { 'require-timeout': 'high' } }, 'a.ts', fetching('a')],
    ['contexts', { contexts: { server: ['scripts/**'] } }, 'scripts/a.ts', fetching('a')],
  ])('follows a renamed folder with its own %s', async (_, settings, file, text) => {
    const root = commitAll(
      scratch({ [SETTINGS]: RULE_OFF, [`api/${SETTINGS}`]: JSON.stringify(settings), [`api/${file}`]: text, 'apps/': '' }),
    );
    git(root, 'mv', 'api', 'apps/orders');
    write(root, 'apps/orders/new.ts', fetching('new'));
    expect(await reported(root)).toHaveLength(2);
    expect(await reported(root, ...SINCE_HEAD)).toEqual(['apps/orders/new.ts:2']);
    expect(await reported(root, ...BOTH)).toEqual([]);
  });

  it('follows a described client into a renamed folder', async () => {
    const describing = (module: string): string =>
      JSON.stringify({ clients: [{ module, export: 'get', is: 'remote-call', timeout: { argument: 1, option: 'timeout' } }] });
    const sources = {
      'api/http.ts': 'export function get(url) {}',
      'api/a.ts': "import { get } from './http';\nawait get('https://acme.io');",
    };
    const root = commitAll(scratch({ ...sources, [`api/${SETTINGS}`]: describing('api/http') }));
    git(root, 'mv', 'api', 'orders');
    write(root, `orders/${SETTINGS}`, describing('orders/http'));
    expect(await checkJson(root, ...SINCE_HEAD)).toMatchObject({ findings: [], summary: { preexisting: 1 } });
  });

  it.each([RULE_OFF, '{ "extends": "uninstalled" }'])('judges the merge base by the current settings, not by %s', async (earlier) => {
    const root = commitAll(scratch({ ...OLD, [SETTINGS]: earlier }));
    write(root, SETTINGS, '{}');
    expect((await checkJson(root, ...SINCE_HEAD)).summary.preexisting).toBe(1);
  });
});

describe('check --staged --new-since', () => {
  it('takes everything in the first commit as new', async () => {
    const root = scratch(OLD);
    git(root, 'init');
    expect((await fallacies(root, 'check', ...BOTH)).stderr).toContain('the index has no files');
    git(root, 'add', '.');
    expect(await reported(root, ...BOTH, '--changed', 'HEAD')).toEqual(['a.ts:2']);
  });

  it('refuses conflicts, then reports only what neither side of the merge has', async () => {
    const root = commitAll(scratch(OLD));
    git(root, 'branch', 'topic');
    write(root, 'a.ts', fetching('a', 'theirs'));
    git(commitAll(root), 'checkout', 'topic');
    write(root, 'a.ts', fetching('a', 'ours'));
    expect(() => git(commitAll(root), 'merge', 'main')).toThrow();
    await expectError(root, BOTH, 'merge conflicts first: a.ts');
    stage(root, 'a.ts', fetching('a', 'theirs', 'ours', 'new'));
    expect(await reported(root, ...BOTH)).toEqual(['a.ts:5']);
    expect(await reported(root, '--new-since', 'main')).toEqual(['a.ts:4', 'a.ts:5']);
  });

  it('works below the root of a linked worktree, with SHA-256, in every format', async () => {
    const top = scratch({ [`api/${SETTINGS}`]: '{ "root": true }', 'api/old.ts': fetching('a'), 'other.ts': fetching('o') });
    git(top, 'init', '--object-format=sha256');
    const linked = scratch();
    git(commitAll(top), 'worktree', 'add', '--detach', linked);
    stage(linked, 'api/new.ts', fetching('b'));
    for (const format of ['terminal', 'compact', 'json', 'sarif', 'github', 'gitlab']) {
      const { code, stdout } = await fallacies(path.join(linked, 'api'), 'check', ...BOTH, '--format', format);
      expect([code, stdout]).toEqual([1, expect.stringContaining(format.startsWith('git') ? 'api/new.ts' : 'new.ts')]);
      expect(stdout).not.toMatch(/old\.ts|other\.ts/);
    }
  });

  it('takes everything as new in a root that the merge base lacks', async () => {
    const top = commitAll(scratch(OLD));
    stage(top, `api/${SETTINGS}`, '{ "root": true }');
    stage(top, 'api/a.ts', fetching('a'));
    expect(await reported(path.join(top, 'api'), ...BOTH)).toEqual(['a.ts:2']);
  });

  it('reads a submodule at its recorded commits', async () => {
    const root = scratch({ 'shared/a.ts': fetching('a') });
    const shared = commitAll(path.join(root, 'shared'));
    write(commitAll(root), 'shared/a.ts', fetching('a', 'new'));
    commitAll(shared);
    expect(await reported(root, '--staged')).toEqual(['shared/a.ts:2']);
    git(root, 'add', 'shared');
    expect(await reported(root, ...BOTH)).toEqual(['shared/a.ts:3']);
    rmSync(path.join(shared, '.git'), { recursive: true });
    expect(await reported(root, ...BOTH)).toEqual([]);
    git(shared, 'init');
    await expectError(root, BOTH, 'lacks the files of commit');
  });

  it('reads installed settings and --config from disk, and other extended files from the index', async () => {
    const root = commitAll(
      scratch({
        ...OLD,
        '.gitignore': 'node_modules\n',
        [SETTINGS]: '{ "extends": ["shared-settings/base.json", "./team.json"] }',
        'team.json': '{}',
        'node_modules/shared-settings/package.json': '{}',
        'node_modules/shared-settings/base.json': '{}',
      }),
    );
    stage(root, 'b.ts', fetching('b'));
    write(root, 'team.json', RULE_OFF);
    expect(await reported(root, ...BOTH)).toEqual(['b.ts:2']);
    write(root, 'node_modules/shared-settings/base.json', RULE_OFF);
    expect(await reported(root, ...BOTH)).toEqual([]);
    write(root, 'untracked.json', '{}');
    for (const config of ['untracked.json', path.join(scratch({ 'ci.json': '{}' }), 'ci.json')]) {
      expect(await reported(root, ...BOTH, '--config', config)).toEqual(['b.ts:2']);
    }
  });

  it('caches the index, the merge base and the work tree apart', async () => {
    const root = commitAll(scratch(OLD));
    const cache = ['--cache-location', scratch()];
    stage(root, 'a.ts', fetching('a', 'new'));
    write(root, 'a.ts', 'export {};\n');
    expect(await reported(root, ...cache)).toEqual([]);
    expect(await reported(root, ...BOTH, ...cache)).toEqual(['a.ts:3']);
    expect(await runCli(['check', ...BOTH, ...cache], { cwd: root, env: GIT_ENV })).toMatchObject({ code: 1, asked: undefined });
  });

  it('changes nothing and runs no program that the repository configures', async () => {
    const root = commitAll(scratch({ ...OLD, '.gitattributes': '*.ts filter=own diff=own\n' }));
    stage(root, 'a.ts', fetching('a', 'new'));
    write(root, 'a.ts', fetching('a', 'two'));
    const program = markerProgram();
    for (const key of ['core.fsmonitor', 'diff.external', 'diff.own.textconv', 'filter.own.clean', 'filter.own.smudge']) {
      git(root, 'config', key, program);
    }
    git(root, 'config', 'core.hooksPath', path.dirname(program));
    const state = (): readonly Buffer[] => ['.git/index', 'a.ts'].map((file) => readFileSync(path.join(root, file)));
    const before = state();
    expect(await reported(root, ...BOTH)).toEqual(['a.ts:3']);
    expect([state(), existsSync(`${program}.ran`)]).toEqual([before, false]);
  });

  it.each([
    ['--filter=blob:none', 'lacks the stored content of a.ts'],
    ['--filter=tree:0', 'lacks the files of commit'],
    ['--depth=1', 'fetch-depth: 0'],
  ])('fails, and fetches nothing, in a clone with %s', async (flag, message) => {
    const origin = commitAll(scratch(OLD));
    git(origin, 'branch', 'earlier');
    git(origin, 'config', 'uploadpack.allowFilter', 'true');
    write(origin, 'a.ts', fetching('later'));
    const root = scratch();
    git(root, 'clone', flag, '--no-single-branch', pathToFileURL(commitAll(origin)).href, '.');
    const program = markerProgram();
    git(root, 'config', 'remote.origin.uploadpack', program);
    await expectError(root, ['--staged', '--new-since', 'origin/earlier'], message);
    expect(existsSync(`${program}.ran`)).toBe(false);
  });

  it('explains why it cannot run', async () => {
    const root = scratch(OLD);
    for (const flags of [['--staged'], SINCE_HEAD]) {
      await expectError(root, flags, 'not a git repository');
      await expectError(root, [...flags, '--stdin-filename', 'a.ts'], 'cannot be used with');
    }
    await expectError(commitAll(root), ['--new-since', 'nowhere'], `--new-since: git knows no commit 'nowhere'`);
    await expectError(root, ['--new-since=--all'], 'needs a branch, tag or commit');
  });
});

function stage(root: string, file: string, content: string): void {
  write(root, file, content);
  git(root, 'add', file);
}

async function expectError(root: string, flags: readonly string[], message: string): Promise<void> {
  const { code, stderr } = await fallacies(root, 'check', ...flags);
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
}

/** A program, named like a hook, that leaves a `.ran` file beside itself. */
function markerProgram(): string {
  const directory = scratch();
  write(directory, 'post-index-change', '#!/bin/sh\ntouch "$0.ran"\n', 0o755);
  return path.join(directory, 'post-index-change');
}

describe('comparing HEAD with itself', () => {
  it.each(['--new-since', '--changed'])('warns under %s, and keeps the exit code', async (flag) => {
    const { code, stdout, stderr } = await fallacies(
      repository(),
      'check',
      flag,
      'main',
      '--format',
      'github',
      '--strict-input',
      '--quiet',
    );
    expect(code).toBe(0);
    expect(stdout).toMatch(/^::warning::.*HEAD with itself/);
    expect(stderr).toContain(`${flag} compared a clean HEAD with itself`);
  });

  it.each(['old.ts', 'untracked.ts', 'package.json'])('does not warn after a change to %s', async (file) => {
    const root = repository();
    write(root, file, '{ }');
    expect((await fallacies(root, 'check', '--new-since', 'main')).stderr).toBe('');
  });

  it('does not warn for an earlier commit, or after a deletion', async () => {
    const root = repository();
    expect((await fallacies(root, 'check', '--new-since', 'HEAD~1')).stderr).toBe('');
    rmSync(path.join(root, 'old.ts'));
    expect((await fallacies(root, 'check', '--new-since', 'main')).stderr).toBe('');
  });
});

it.each<[string, Record<string, string>, string, readonly string[]]>([
  ['--all-files', { PRE_COMMIT: '1' }, '', ['new.ts', 'old.ts']],
  ['--all-files with a staged text', { PRE_COMMIT: '1' }, 'notes.md', ['new.ts', 'old.ts']],
  ['--from-ref', { PRE_COMMIT: '1', PRE_COMMIT_FROM_REF: 'HEAD~1', PRE_COMMIT_TO_REF: 'HEAD' }, '', ['new.ts']],
  ['a run on staged code', { PRE_COMMIT: '1' }, 'staged.ts', ['staged.ts']],
  ['a commit without code', { PRE_COMMIT: '1', GIT_INDEX_FILE: '.git/index' }, 'notes.md', []],
  ['another hook runner', {}, '', []],
])('the documented pre-commit hook judges the files of %s', async (_, env, staged, expected) => {
  const argv = /entry: \S+ (.*)/.exec(codeBlocks('hooks.md', 'yaml').join('\n'))?.[1]?.split(' ') ?? [];
  const cwd = repository();
  if (staged) write(cwd, staged, fetching('staged'));
  git(cwd, 'add', '-A');
  const { code, stdout } = await runCli([...argv, '--format', 'compact'], { cwd, analyse, env: { ...GIT_ENV, ...env } });
  expect([code, stdout.match(/^\w+\.ts/gm) ?? []]).toEqual([Math.min(expected.length, 1), expected]);
});
