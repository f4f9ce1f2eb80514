import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import type { Log } from 'sarif';
import { beforeEach, describe, expect, it, type TestContext } from 'vitest';
import { parse } from 'yaml';
import { codeBlocks } from '../support/code-blocks.ts';
import { cliFile } from '../support/dist-cli.ts';
import { commitAll, fetching, git, GIT_ENV, SUPPRESSED, write } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';

type Strings = Readonly<Record<string, string>>;

interface Action {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  readonly runs: { readonly steps: readonly { run?: string; uses?: string; if?: string; env?: Strings; 'working-directory'?: string }[] };
}

const packageRoot = path.resolve(import.meta.dirname, '../..');
const actionText = readFileSync(path.join(packageRoot, 'action.yml'), 'utf8');
const action = parse(actionText) as Action;
const [, gitlabRecipe = ''] = codeBlocks('ci.md', 'yaml');
const [preCommitRecipe = ''] = codeBlocks('hooks.md', 'yaml');

/** Runs a script with the options that GitHub gives `shell: bash`. */
function bash(script: string, cwd: string, env: Strings = {}): SpawnSyncReturns<string> {
  const environment = { ...process.env, ...GIT_ENV, ...env };
  return spawnSync('bash', ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script], { cwd, env: environment, encoding: 'utf8' });
}

/** Runs the shell steps of the Action up to the first that fails. */
function runAction(workspace: string, inputs: Strings, actionPath = packageRoot, summary = '', event: Strings = {}) {
  const temporary = scratch({ outputs: '' });
  const runner = { GITHUB_ACTION_PATH: actionPath, RUNNER_TEMP: temporary, GITHUB_OUTPUT: path.join(temporary, 'outputs') };
  const expand = (text: string): string =>
    text.replace(/\$\{\{ inputs\.([\w-]+) \}\}/g, (_, name: string) => inputs[name] ?? action.inputs[name]?.default ?? '');
  let status: number | null = 0;
  let log = '';
  for (const { run, env = {}, 'working-directory': directory = '.' } of action.runs.steps) {
    if (run === undefined || status !== 0) continue;
    const variables = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, expand(value)]));
    const result = bash(expand(run), path.join(workspace, expand(directory)), {
      ...runner,
      GITHUB_STEP_SUMMARY: summary,
      ...event,
      ...variables,
    });
    status = result.status;
    log += result.stdout + result.stderr;
  }
  return { status, log, outputs: readFileSync(runner.GITHUB_OUTPUT, 'utf8') };
}

function skipWithoutBash({ skip }: TestContext): void {
  skip(spawnSync('bash', ['--version']).error !== undefined, 'needs bash');
}

describe('the Action', () => {
  beforeEach(skipWithoutBash);

  it('annotates and fails by default, and uploads nothing', () => {
    const { status, log, outputs } = runAction(scratch({ '.git/': '', 'a.ts': fetching('a') }), {});
    expect([status, outputs]).toEqual([1, '']);
    expect(log).toContain('::error file=a.ts,line=2,');
  });

  it('writes a job summary, also when it fails', () => {
    const summary = path.join(scratch(), 'summary.md');
    expect(runAction(scratch({ '.git/': '', 'a|<b>.ts': fetching('a') }), {}, packageRoot, summary).status).toBe(1);
    expect(readFileSync(summary, 'utf8')).toMatch(
      /^## fallacies\n\n\*\*Failed:.+\n\n1 high in 1 file.+\| high \| `a\\\|<b>\.ts:2` \| require-timeout/s,
    );
  });

  it.each(['changed', 'new-since'])('annotates what %s selects, and writes all open findings for the upload', (input) => {
    const workspace = commitAll(
      scratch({ 'api/fallacies.config.json': '{ "root": true }', 'api/a.ts': fetching('a'), 'api/b.ts': SUPPRESSED }),
    );
    write(workspace, 'api/c.ts', fetching('c'));
    const { status, log, outputs } = runAction(workspace, {
      'working-directory': 'api',
      [input]: 'main',
      'upload-sarif': 'true',
      category: 'api',
    });
    expect([status, log.match(/file=[^,]+/g)]).toEqual([1, ['file=api/c.ts']]);
    const [run] = (JSON.parse(readFileSync(outputs.replace(/^sarif=/, '').trim(), 'utf8')) as Log).runs;
    expect(run?.automationDetails?.id).toBe('api/');
    expect(run?.results?.map(({ locations }) => locations?.[0]?.physicalLocation?.artifactLocation?.uri)).toEqual(['api/a.ts', 'api/c.ts']);
  });

  it('gives a notice for a new place, and still uploads and passes', () => {
    const workspace = commitAll(scratch({ 'a.ts': 'export const a = 1;\n' }));
    write(workspace, 'a.ts', "import cron from 'node-cron';\ncron.schedule('0 7 * * *', () => console.log('up'));\n");
    const { status, log, outputs } = runAction(workspace, { 'show-places': 'true', 'new-since': 'main', 'upload-sarif': 'true' });
    expect([status, outputs]).toEqual([0, expect.stringContaining('sarif=')]);
    expect(log).toContain('::notice file=a.ts,line=2,title=fallacies/new-place');
    expect(runAction(workspace, { 'show-places': 'true' })).toMatchObject({
      status: 0,
      log: expect.stringContaining('needs new-since') as string,
    });
  });

  it('annotates and uploads recorded risks only if asked to, and still passes', () => {
    const risks = [{ title: 'Skips rows', item: '4.6', severity: 'high', places: ['a.ts:1'] }];
    const workspace = scratch({ '.git/': '', 'a.ts': 'export const a = 1;\n', 'design-review.yml': JSON.stringify({ version: 1, risks }) });
    expect(runAction(workspace, {}).log).not.toContain('Skips rows');
    const { status, log, outputs } = runAction(workspace, { 'show-risks': 'true', 'upload-sarif': 'true' });
    expect(status).toBe(0);
    expect(log).toMatch(/::warning file=a\.ts,line=1,.*Skips rows/);
    expect(readFileSync(outputs.replace(/^sarif=/, '').trim(), 'utf8')).toContain('Skips rows');
  });

  it('skips the upload for a broken answers file if it shows risks, and still passes', () => {
    const workspace = scratch({ '.git/': '', 'a.ts': 'export const a = 1;\n', 'design-review.yml': 'risks: [' });
    const { status, log, outputs } = runAction(workspace, { 'show-risks': 'true', 'upload-sarif': 'true' });
    expect([status, outputs]).toEqual([0, '']);
    expect(log).toContain('::warning::Nothing is uploaded');
    expect(action.runs.steps.find(({ uses }) => uses?.includes('upload-sarif'))?.if).toContain("&& steps.check.outputs.sarif != ''");
  });

  it('builds a checkout that has no dist, and passes its inputs on unexpanded', () => {
    const checkout = scratch({
      'package.json': JSON.stringify({ scripts: { 'build:js': 'mkdir dist && cp echo.js dist/cli.js' } }),
      'package-lock.json': JSON.stringify({ lockfileVersion: 3, packages: { '': {} } }),
      '.npmrc': 'offline=true\nupdate-notifier=false\n',
      'echo.js': 'console.log(process.argv.slice(2).join("|"));',
    });
    const { status, log } = runAction(scratch({ 'a.ts': '' }), { paths: '*.ts\n\nmy $dir\n', preset: 'all', 'fail-on': 'never' }, checkout);
    expect(status).toBe(0);
    expect(log).toContain('check|--format|github|--fail-on|never|--preset=all|--|*.ts|my $dir\n');
  });

  it.each<[string, Strings, Strings]>([
    ['no file was judged', {}, {}],
    ['no file was judged', {}, { 'fail-on-empty': 'true' }],
    ['1 file was not checked in full', { 'a.ts': fetching('a'), 'b.ts': `/*${fetching('b')}` }, {}],
  ])('fails if %s, and uploads nothing that could close an alert', (message, files, inputs) => {
    const { status, log, outputs } = runAction(scratch({ '.git/': '', ...files }), { ...inputs, 'upload-sarif': 'true' });
    expect([status, outputs]).toEqual([2, '']);
    expect(log).toContain(message);
    expect(log.includes('::warning::Nothing is uploaded')).toBe(!('fail-on-empty' in inputs));
  });

  it.each([
    { 'upload-sarif': 'yes' },
    { 'fail-on-empty': 'yes' },
    { 'show-risks': 'yes' },
    { 'show-places': 'yes' },
    { 'fail-on': 'error' },
  ])('cannot run with %j', (inputs) => {
    expect(runAction(scratch(), inputs).status).toBe(2);
  });
});

describe('the Action with auto', () => {
  beforeEach(skipWithoutBash);
  const ZERO = '0'.repeat(40);
  const MAIN = { ref: 'refs/heads/main', repository: { default_branch: 'main' } };
  const TOPIC = { ...MAIN, ref: 'refs/heads/topic' };
  type Commits = Readonly<Record<'a' | 'c' | 'replaced' | 'unrelated', string>>;
  type Payload = (commits: Commits) => unknown;

  /** Each commit adds a file with a finding: a and b on main, then c and d on topic. No branch leads to the other two commits. */
  function runOn(name: string, checkout: string, payload: Payload, inputs: Strings = { 'new-since': 'auto' }) {
    const [remote, clone] = [scratch(), scratch()];
    const commit = (file: string): string => {
      write(remote, `${file}.ts`, fetching(file));
      return git(commitAll(remote), 'rev-parse', 'HEAD').trim();
    };
    const a = commit('a');
    const replaced = git(remote, 'commit-tree', 'HEAD^{tree}', '-p', a, '-m', 'replaced').trim();
    const unrelated = git(remote, 'commit-tree', 'HEAD^{tree}', '-m', 'unrelated').trim();
    commit('b');
    git(remote, 'switch', '-c', 'topic');
    const c = commit('c');
    commit('d');
    git(clone, 'clone', '--no-local', '--branch', ...checkout.split(' '), remote, '.');
    const file = path.join(scratch({ event: JSON.stringify(payload({ a, c, replaced, unrelated })) }), 'event');
    const { status, log } = runAction(clone, inputs, packageRoot, '', { GITHUB_EVENT_NAME: name, GITHUB_EVENT_PATH: file });
    const files = log.match(/(?<=^::error file=)\w/gm)?.join('') ?? '';
    return { status, files, messages: log.match(/^::\w+::.*/gm) ?? [] };
  }

  const EVENTS: [title: string, name: string, checkout: string, payload: Payload, files: string, warning?: string][] = [
    ['a push to main', 'push', 'main', ({ a }) => ({ ...MAIN, before: a }), 'b'],
    ['a push to a branch', 'push', 'topic', ({ c }) => ({ ...TOPIC, before: c }), 'd'],
    ['a pull request', 'pull_request', 'topic', ({ a, c }) => ({ before: c, pull_request: { base: { ref: 'main', sha: a } } }), 'cd'],
    ['a merge queue', 'merge_group', 'topic', ({ c }) => ({ merge_group: { base_sha: c } }), 'd'],
    ['a new branch', 'push', 'topic', () => ({ ...TOPIC, before: ZERO }), 'cd'],
    ['a tag on main', 'push', 'main', () => ({ ...MAIN, ref: 'refs/tags/v1', before: ZERO }), '', 'with itself'],
    ['the first push to main', 'push', 'main', () => ({ ...MAIN, before: ZERO }), 'ab', 'first push'],
    ['a rebased branch', 'push', 'topic', ({ replaced }) => ({ ...TOPIC, before: replaced, forced: true }), 'cd'],
    ['a forced push to main', 'push', 'main', ({ replaced }) => ({ ...MAIN, before: replaced, forced: true }), 'b'],
    ['a lost commit', 'push', 'main', () => ({ ...MAIN, before: '1'.repeat(40), forced: true }), 'ab', 'could not be fetched'],
    ['a new history', 'push', 'main', ({ unrelated }) => ({ ...MAIN, before: unrelated, forced: true }), 'ab', 'whole history'],
    ['a schedule', 'schedule', 'main', () => ({ repository: MAIN.repository }), 'ab', 'no base'],
    ['a manual run on a branch', 'workflow_dispatch', 'topic', () => TOPIC, 'cd'],
  ];

  it.each(EVENTS)('reports what %s adds', (...[, name, checkout, payload, files, warning]) => {
    const messages = warning ? [expect.stringContaining(warning)] : [];
    expect(runOn(name, checkout, payload)).toEqual({ status: files ? 1 : 0, files, messages });
  });

  it.each<Strings>([{ 'new-since': 'origin/' }, { changed: 'auto' }])('does the same for %j', (inputs) => {
    expect(runOn('push', 'main', ({ a }) => ({ ...MAIN, before: a }), inputs)).toEqual({ status: 1, files: 'b', messages: [] });
  });

  it.each<[string, string, string, Payload]>([
    ['fetch-depth: 0', 'push', 'main --depth=1', ({ a }) => ({ ...MAIN, before: a })],
    ['before is not a commit id', 'push', 'main', () => ({ ...MAIN, before: '--all' })],
    ['base_sha is not a commit id', 'merge_group', 'main', () => null],
    ['ref is not a branch name', 'pull_request', 'main', () => ({ pull_request: { base: { ref: 'main\n::notice::text' } } })],
  ])('stops with "%s"', (message, name, checkout, payload) => {
    expect(runOn(name, checkout, payload)).toEqual({ status: 2, files: '', messages: [expect.stringContaining(message)] });
  });
});

describe('the documented recipe', () => {
  function installed(): string {
    const root = commitAll(scratch({ 'a.ts': fetching('a'), 'node_modules/.bin/': '' }));
    symlinkSync(cliFile, path.join(root, 'node_modules/.bin/fallacies'));
    return root;
  }

  it('for GitLab fails a merge request only for what it adds, and always leaves its report', (context) => {
    skipWithoutBash(context);
    const { fallacies: job } = parse(gitlabRecipe) as { fallacies: { script: string[]; artifacts: { reports: { codequality: string } } } };
    const root = installed();
    const head = () => bash('git rev-parse HEAD', root).stdout.trim();
    const pipeline = (diffBase: string, target = '') => {
      const variables = { CI_MERGE_REQUEST_DIFF_BASE_SHA: diffBase, CI_MERGE_REQUEST_TARGET_BRANCH_SHA: target };
      const { status } = bash(job.script.join('\n'), root, variables);
      const report = path.join(root, job.artifacts.reports.codequality);
      const issues = JSON.parse(readFileSync(report, 'utf8')) as { location: { path: string } }[];
      rmSync(report);
      return { status, paths: issues.map(({ location }) => location.path).sort() };
    };
    const start = head();
    expect(pipeline(''), 'the default branch').toEqual({ status: 0, paths: ['a.ts'] });
    write(root, 'b.ts', fetching('b'));
    commitAll(root);
    expect(pipeline(start), 'a merge request that adds b.ts').toEqual({ status: 1, paths: ['a.ts', 'b.ts'] });
    const target = head();
    write(root, 'c.ts', 'export const c = 1;');
    commitAll(root);
    expect(pipeline(start, target), 'merged results, where the target has b.ts').toEqual({ status: 0, paths: ['a.ts', 'b.ts'] });
  });

  it('for a SARIF upload fails only if the answers file is broken', (context) => {
    skipWithoutBash(context);
    const script = codeBlocks('reference/reviews-in-ci.md', 'sh').find((block) => block.includes('executionSuccessful')) ?? '';
    const root = installed();
    write(root, 'design-review.yml', 'version: 1\n');
    expect(bash(script, root).status).toBe(0);
    write(root, 'design-review.yml', 'risks: [');
    expect(bash(script, root).status).toBe(1);
  });

  it('for lint-staged judges each root by its own baseline', async (context) => {
    skipWithoutBash(context);
    const config = path.join(scratch({ 'config.mjs': codeBlocks('hooks.md', 'js')[0] ?? '' }), 'config.mjs');
    const { default: tasks } = (await import(config)) as { default: Record<string, (files: string[]) => string> };
    const command = Object.values(tasks)[0]?.(['a.ts']) ?? '';
    const root = installed();
    const nested = path.join(root, 'billing');
    const env = { PATH: [path.join(root, 'node_modules/.bin'), process.env.PATH].join(path.delimiter) };
    // lint-staged runs a command beside its config file.
    const task = (cwd: string): number | null => bash(`git add -A . && ${command} ${cwd === root ? '"!billing"' : ''}`, cwd, env).status;
    write(root, 'a.ts', `// edited\n${fetching('a')}`);
    write(nested, 'fallacies.config.json', '{ "root": true }');
    write(nested, 'a.ts', fetching('b'));
    expect([task(root), task(nested)]).toEqual([0, 1]);
    bash('fallacies baseline', nested, env);
    expect(task(nested)).toBe(0);
  });

  it.each(['--staged-only', '--staged'])('for pre-commit with %s stops a commit for the finding that it adds', (flag) => {
    const {
      repos: [
        {
          hooks: [{ entry: documented }],
        },
      ],
    } = parse(preCommitRecipe) as { repos: [{ hooks: [{ entry: string }] }] };
    const entry = documented.replace('--staged', flag);
    const root = installed();
    write(root, '.git/hooks/pre-commit', `#!/bin/sh\n${entry}\n`, 0o755);
    write(root, 'b.ts', fetching('b'));
    expect(() => commitAll(root)).toThrow(/b\.ts:2.*1 high in 1 file/s);

    // For these, git hands the hook a temporary index.
    write(root, 'a.ts', `// edited\n${fetching('a')}`);
    git(root, 'commit', '-m', 'without b.ts', 'a.ts');
    const linked = scratch();
    git(root, 'worktree', 'add', '--detach', linked);
    write(root, '.git/hooks/pre-commit', `#!/bin/sh\n"${root}"/${entry}\n`);
    write(linked, 'a.ts', fetching('a', 'unstaged'));
    expect(() => git(linked, 'commit', '-am', 'everything')).toThrow(/a\.ts:3.*1 high in 1 file/s);
  });
});
