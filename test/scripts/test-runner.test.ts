import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, statSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startProgress } from '../../scripts/test-progress.mjs';
import { scratch } from '../support/scratch.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');
const RUNNER = ['scripts', 'test/support', 'vitest.config.ts'];

function testFile(body: string): string {
  return `import { beforeAll, describe, expect, it } from 'vitest';\n${body}`;
}

const SUITE = {
  'package.json': '{ "type": "module" }',
  'test/all-only.json': '["test/slow.test.ts"]',
  'test/rows.test.ts': testFile("it.each([...Array(21).keys()])('row %i', () => {});"),
  'test/slow.test.ts': testFile("it('is slow', () => {});"),
  'test/skips.test.ts': testFile("it.for(['bash', 'bash', 'git'])('%s', (name, { skip }) => skip('needs ' + name));"),
};

/** A copy of `npm test` with a small suite. */
function checkout(files: Readonly<Record<string, string>>): string {
  const cwd = scratch({ ...SUITE, ...files });
  for (const name of RUNNER) cpSync(path.join(ROOT, name), path.join(cwd, name), { recursive: true });
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(cwd, 'node_modules'), 'junction');
  return cwd;
}

function runIn(cwd: string, argv: readonly string[], variables: Readonly<Record<string, string>> = {}) {
  const env = { ...process.env, ...variables, CI: '1', NO_COLOR: '1', CHROME_BIN: 'unused', FALLACIES_WHOLE_TABLES: '' };
  const { status, stdout, stderr } = spawnSync(process.execPath, ['scripts/test.mjs', '--no-build', ...argv], {
    cwd,
    env,
    encoding: 'utf8',
  });
  return { status, stderr, lines: stdout.trimEnd().split('\n') };
}

const npmTest = (argv: readonly string[], files: Readonly<Record<string, string>> = {}) => runIn(checkout(files), argv);

it('runs whole files, and ends with what it left out, the reasons for skips and the totals', () => {
  const { status, lines } = npmTest([], { 'test/slow.test.ts': testFile("throw new Error('loaded');") });
  expect(lines.slice(-4)).toEqual([
    'More test files run with `npm test -- --all`: 1',
    '2 skipped: needs bash',
    '1 skipped: needs git',
    '21 passed, 0 failed',
  ]);
  expect(lines.join('\n')).toMatch(/CPU time of the slowest files:(?:\n +[\d.]+ s {2}test\/\w+\.test\.ts){2}/);
  expect(status).toBe(0);
});

it('leaves nothing out under --all, and fails skipped tests under --no-skip', () => {
  const { status, lines } = npmTest(['--all', '--no-skip']);
  expect(lines.join('\n')).not.toContain('More test files');
  expect(lines.slice(-2)).toEqual(['1 skipped, and counted as failed: needs git', '22 passed, 3 failed']);
  expect(status).toBe(1);
});

it('runs a named file that it would leave out', () => {
  expect(npmTest(['test/rows.test.ts', 'test/slow.test.ts']).lines.at(-1)).toBe('22 passed, 0 failed');
});

it("leaves no temporary folder behind, and nothing in the user's cache", () => {
  const cwd = checkout({
    'test/rows.test.ts': testFile(`import { layOut } from './support/lay-out.ts';
      import { write } from './support/git-repository.ts';
      it('writes', () => { layOut({ 'a.ts': '' }); write(process.env.XDG_CACHE_HOME, 'result', ''); });`),
  });
  const outside = scratch();
  expect(runIn(cwd, ['rows'], { TMPDIR: outside, TEMP: outside, XDG_CACHE_HOME: outside }).lines.at(-1)).toBe('1 passed, 0 failed');
  expect(readdirSync(outside)).toEqual([]);
});

it('runs one row of each kind, or under --whole-tables every row of every file', () => {
  const cwd = checkout({
    'test/rows.test.ts': testFile(`import { sample } from './support/sample.ts';
      it.each(sample([...Array(21).keys()], (row) => String(row % 3)))('row %i', () => {});`),
  });
  expect(runIn(cwd, []).lines.at(-1)).toBe('3 passed, 0 failed');
  expect(runIn(cwd, ['--whole-tables']).lines.at(-1)).toBe('22 passed, 0 failed');
});

it('bundles the sources again after an edit that keeps size and time, and shows the source line of a failure', () => {
  const source = (limit: number) =>
    `type Size = number;\n\nexport function check(size: Size) {\n  if (size > ${limit}) throw new Error(import.meta.url);\n}\n`;
  const cwd = checkout({
    'rules/limit.ts': source(5),
    'src/sizes.ts': "export * from '../rules/limit.ts';",
    'checklist/': '',
    'schema/': '',
    'test/rows.test.ts': testFile(`import { check } from '../src/sizes.ts';
      it('checks', () => check(3));
      it('loads no second copy', () => expect(import('../rules/' + 'limit.ts')).rejects.toThrow('computed name'));`),
  });
  expect(runIn(cwd, ['rows']).lines.at(-1)).toBe('2 passed, 0 failed');
  const file = path.join(cwd, 'rules/limit.ts');
  const { atime, mtime } = statSync(file);
  writeFileSync(file, source(2));
  utimesSync(file, atime, mtime);
  const { lines, stderr } = runIn(cwd, ['rows']);
  expect(lines.at(-1)).toBe('1 passed, 1 failed');
  expect(stderr).toMatch(/Error: file:.*rules\/limit\.ts\n.* rules\/limit\.ts:4:/);
});

it('prints the failure of a test, a hook or a file with its message, before the final report', () => {
  const { status, lines } = npmTest([], {
    'test/rows.test.ts': testFile(`describe('sums', () => { it('adds', () => expect(1).toBe(2)); });
      describe('store', () => { beforeAll(() => { throw new Error('no store'); }); it('reads', () => {}); });`),
    'test/skips.test.ts': "throw new Error('cannot load');",
  });
  const [early] = lines.join('\n').split('Test Files');
  expect(early).toContain('✗ test/rows.test.ts > sums > adds\n  expected 1 to be 2');
  expect(early).toContain('✗ test/rows.test.ts > store\n  no store');
  expect(early).toContain('✗ test/skips.test.ts\n  cannot load');
  const [, end] = lines.join('\n').split('CPU time of');
  expect(end).toContain('Failed: test/skips.test.ts');
  expect(end).toMatch(/Failed: test\/rows\.test\.ts\n {2}sums > adds: expected 1 to be 2.*- 2\n {2}\+ 1/s);
  expect([status, lines.at(-1)]).toEqual([1, '0 passed, 3 failed']);
});

it('prints progress every 15 seconds, even while no file ends', () => {
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers();
  });
  const lines: string[] = [];
  const progress = startProgress((line: string) => lines.push(line));
  vi.advanceTimersByTime(15_000);
  progress.onTestRunStart(['a', 'b']);
  progress.onTestModuleEnd({ errors: () => [] });
  vi.advanceTimersByTime(30_000);
  progress.stop();
  vi.advanceTimersByTime(30_000);
  expect(lines).toEqual(['preparing the tests (15 s)', '1 of 2 test files (30 s)', '1 of 2 test files (45 s)']);
});
