import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Log } from 'sarif';
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../src/report/index.ts';
import { InputError } from '../../src/base/input-error.ts';
import { analysis, at, file, finding, judgement, suppression } from '../support/analysis-literals.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const high = analysis({ findings: [finding('require-timeout', at('a.ts', 1))] });
const repository = { '.git/': '', 'src/a.ts': 'export {};\n', 'lib/b.ts': 'export {};\n' };

describe('the request that check sends to the engine', () => {
  it('defaults to server code in the whole enclosing repository, with no preset override', async () => {
    const root = scratch(repository);
    const { asked } = await runCli(['check'], { cwd: path.join(root, 'src') });
    const callback: unknown = expect.any(Function);
    expect(asked).toEqual({ root, paths: [], contexts: ['server'], hotspots: true, onProgress: callback, onActivity: callback });
  });

  it('has the paths, contexts, preset, and rules from the arguments', async () => {
    const root = scratch(repository);
    const { asked } = await runCli(
      [
        'check',
        'a.ts',
        '../lib',
        '../lib/**/*.ts',
        '--context',
        'test,server',
        '--preset',
        'strict',
        '--rule',
        'fallacies/require-timeout',
        '--rule',
        'require-timeout',
      ],
      { cwd: path.join(root, 'src') },
    );
    expect(asked).toMatchObject({
      root,
      paths: ['src/a.ts', 'lib', 'lib/**/*.ts'],
      contexts: ['server', 'test'],
      preset: 'strict',
      rules: ['require-timeout'],
    });
  });

  it('takes the root from the first path', async () => {
    const root = scratch(repository);
    expect((await runCli(['check', root])).asked).toMatchObject({ root, paths: [] });
    expect((await runCli(['check', path.join(root, 'src/**')])).asked).toMatchObject({ root, paths: ['src/**'] });
  });

  it('treats an existing path with brackets as a file name, not a glob', async () => {
    const root = scratch({ '.git/': '', 'app/[id].ts': '' });
    expect((await runCli(['check', 'app/[id].ts'], { cwd: root })).asked).toMatchObject({ paths: ['app/[id].ts'] });
  });

  it.each([
    ['a project with a lock file', { 'one/yarn.lock': '', 'one/packages/a/package.json': '{}' }, 'one/packages/a', 'one', ['packages/a']],
    ['the outermost manifest', { 'one/package.json': '{}', 'one/packages/a/package.json': '{}' }, 'one/packages/a', 'one', ['packages/a']],
    ['the path itself, among many', { 'one/api/package.json': '{}', 'two/package.json': '{}' }, 'one', 'one', []],
    ['the path itself, in a file alone', { 'one/a.ts': '', 'two/b.ts': '' }, 'one/a.ts', 'one', ['a.ts']],
  ] as const)('outside a repository, takes as its root %s', async (_, files, given, project, paths) => {
    const root = scratch(files);
    const expected = path.join(root, project);
    expect((await runCli(['check', given], { cwd: root })).asked).toMatchObject({ root: expected, paths });
    expect((await runCli(['review', given], { cwd: root })).asked).toMatchObject({
      root: given.endsWith('.ts') ? expected : path.join(root, given),
      paths: given.endsWith('.ts') ? paths : [],
    });
  });

  it('uses the common parent of the paths as root outside any repository or project', async () => {
    const root = scratch({ 'src/a.ts': '', 'lib/b.ts': '' });
    expect((await runCli(['check', 'src', 'lib'], { cwd: root })).asked).toMatchObject({ root, paths: ['src', 'lib'] });
  });

  it('refuses paths of two repositories', async () => {
    const { code, stderr } = await runCli(['check', scratch(repository), scratch(repository)]);
    expect(code).toBe(2);
    expect(stderr).toContain('check one repository at a time');
  });

  it('passes standard input as the text of --stdin-filename, even if that file does not exist', async () => {
    const root = scratch(repository);
    const { asked } = await runCli(['check', '--stdin', '--stdin-filename', 'src/new.ts'], { cwd: root, stdin: 'fetch(u)' });
    expect(asked).toMatchObject({ root, paths: ['src/new.ts'], buffers: new Map([['src/new.ts', 'fetch(u)']]) });
  });
});

describe('the exit code of check', () => {
  const findings = [finding('require-jitter', at('a.ts', 1), { severity: 'medium' })];
  it.each([
    ['critical', 0],
    ['high', 0],
    ['medium', 1],
    ['low', 1],
    ['never', 0],
    [undefined, 1],
  ] as const)('for a medium finding and --fail-on %s is %i', async (failOn, expected) => {
    const { code } = await runCli(['check', ...(failOn ? ['--fail-on', failOn] : [])], { analysis: analysis({ findings }) });
    expect(code).toBe(expected);
  });

  it('is 0 when all findings are suppressed, and 2 when there are no source files', async () => {
    const suppressed = analysis({
      findings: [finding('require-timeout', at('a.ts', 1), { suppression: suppression(at('a.ts', 1), { reason: 'known' }) })],
    });
    expect(await runCli(['check'], { analysis: suppressed })).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^no findings in 1 file; 1 suppressed\nPassed: /) as string,
    });
    expect(await runCli(['check'], { analysis: analysis({ files: [] }) })).toMatchObject({
      code: 2,
      stdout: expect.stringMatching(/^Incomplete: no file was judged/) as string,
    });
  });

  it('is 2 for unusable input when --strict-input is given, after everything is written', async () => {
    const warned = {
      ...high,
      warnings: [{ path: 'b.ts', message: 'left out: it is a binary file' }],
      notes: ['tsconfig.json extends what is not there'],
    };
    const loose = await runCli(['check'], { analysis: warned });
    expect([loose.code, loose.stderr]).toEqual([
      1,
      'warning: b.ts: left out: it is a binary file\nnote: tsconfig.json extends what is not there\n',
    ]);
    expect(await runCli(['check', '--strict-input'], { analysis: warned })).toMatchObject({
      code: 2,
      stdout: loose.stdout.replace('fails the run', '$&, and some input could not be read in full, which strict input forbids'),
    });
    expect((await runCli(['check', '--quiet'], { analysis: warned })).stderr).toBe('');
    const aboutComment = { ...high, warnings: [{ path: 'a.ts', line: 1, message: 'covers nothing', about: 'suppression' as const }] };
    expect((await runCli(['check', '--strict-input'], { analysis: aboutComment })).code).toBe(1);
  });

  it('ignores an ESLint config, with a note if that config mentions fallacies', async () => {
    const root = scratch({ '.git/': '', 'eslint.config.js': "import fallacies from 'fallacies';\n" });
    const clean = analysis({ files: [file('a.ts')] });
    expect((await runCli(['check'], { cwd: root, analysis: clean })).stderr).toBe(
      'note: eslint.config.js configures these rules only for ESLint; this command reads fallacies.config.json\n',
    );
    expect((await runCli(['check'], { cwd: scratch({ '.git/': '', 'eslint.config.js': '' }), analysis: clean })).stderr).toBe('');
  });

  it('is 2 for an InputError, whose message is printed without a stack', async () => {
    const { code, stderr } = await runCli(['check'], {
      analyse: () => Promise.reject(new InputError('fallacies.config.json:3: unknown key \u001b[31mpresett')),
    });
    expect([code, stderr]).toEqual([2, 'fallacies: fallacies.config.json:3: unknown key \\x1b[31mpresett\n']);
  });

  it('is 2 for an internal error, with a stack and a request to report it', async () => {
    const { code, stderr } = await runCli(['check'], { analyse: () => Promise.reject(new TypeError('x is undefined')) });
    expect(code).toBe(2);
    expect(stderr).toMatch(/internal error; please report it.*x is undefined\n[\s\S]*at /);
  });
});

describe('what check prints', () => {
  it('is terminal text by default, with frames from the files', async () => {
    const root = scratch({ '.git/': '', 'a.ts': 'await fetch(url);\n' });
    const location = { path: 'a.ts', start: { line: 1, column: 7, offset: 6 }, end: { line: 1, column: 17, offset: 16 } };
    const { stdout } = await runCli(['check'], { cwd: root, analysis: analysis({ findings: [finding('require-timeout', location)] }) });
    expect(stdout).toContain('  > 1 │ await fetch(url);\n      │       ^^^^^^^^^^\n');
  });

  it('shows the unsaved text in frames', async () => {
    const root = scratch({ '.git/': '', 'a.ts': '' });
    const location = { path: 'a.ts', start: { line: 1, column: 1, offset: 0 }, end: { line: 1, column: 9, offset: 8 } };
    const { stdout } = await runCli(['check', '--stdin-filename', 'a.ts'], {
      cwd: root,
      stdin: 'fetch(u)',
      analysis: analysis({ findings: [finding('require-timeout', location)] }),
    });
    expect(stdout).toContain('> 1 │ fetch(u)');
  });

  it('is JSON or SARIF when asked', async () => {
    const unknown = { ...high, judgements: [judgement('require-timeout', 'unknown', at('a.ts', 2))] };
    const json = JSON.parse(
      (await runCli(['check', '--format', 'json', '--show', 'unknown'], { analysis: unknown })).stdout,
    ) as CheckReport;
    expect([json.findings.length, json.unknown?.length, json.summary.unknown]).toEqual([1, 1, 1]);
    const sarif = JSON.parse((await runCli(['check', '--format', 'sarif'], { analysis: high })).stdout) as Log;
    expect(sarif.runs[0]?.results).toHaveLength(1);
  });

  it('goes to a file when asked, without colours', async () => {
    const root = scratch({ '.git/': '' });
    const { code, stdout } = await runCli(['check', '--output', 'out.txt'], { cwd: root, analysis: high, terminal: true });
    expect([code, stdout]).toEqual([1, '']);
    expect(readFileSync(path.join(root, 'out.txt'), 'utf8')).toMatch(/^a\.ts:1:3 {2}high/);
    expect((await runCli(['check', '--output', 'out.txt/a.txt'], { cwd: root, analysis: high })).stderr).toContain(
      'out.txt/a.txt cannot be written',
    );
  });

  it.each([
    [true, {}, true],
    [false, {}, false],
    [true, { NO_COLOR: '1' }, false],
    [true, { TERM: 'dumb' }, false],
    [false, { FORCE_COLOR: '1' }, true],
    [true, { FORCE_COLOR: '0' }, false],
  ])('on a terminal (%s) with %j has colours: %s', async (terminal, env, coloured) => {
    const { stdout } = await runCli(['check'], { terminal, env, analysis: high });
    expect(stdout.includes('\u001b[')).toBe(coloured);
  });
});
