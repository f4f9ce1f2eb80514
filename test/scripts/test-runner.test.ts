// @module-tag sampled
import { spawnSync } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startProgress } from '../../scripts/test-progress.mjs';
import { scratch } from '../support/scratch.ts';
import { KEEP_TAGS } from '../support/tags.mjs';

const ROOT = path.resolve(import.meta.dirname, '../..');
const RUNNER = ['scripts', 'test/support', 'bench/strip-types.mjs', 'vitest.config.ts'];

function testFile(body: string, ...tags: readonly string[]): string {
  const imports = "import { expect, it } from 'vitest';\nimport { slowIt } from './support/sample.ts';";
  return [...tags.map((tag) => `// @module-tag ${tag}`), imports, body].join('\n');
}

const SUITE = {
  'package.json': '{ "type": "module" }',
  'test/rows.test.ts': testFile(
    `let next = 0;
    it.each([...Array(19).keys()])('row %i', (row) => expect(row).toBe(next++));
    it('is kept', { tags: ${JSON.stringify(KEEP_TAGS)} }, () => {});
    slowIt('has a snapshot', () => expect(1).toMatchSnapshot());`,
    'sampled',
  ),
  'test/__snapshots__/rows.test.ts.snap': '// Vitest Snapshot v1\n\nexports[`has a snapshot 1`] = `1`;\n',
  'test/slow.test.ts': testFile("it('is slow', () => {});", 'slow'),
  'test/skips.test.ts': testFile("it.for(['bash', 'bash', 'git'])('%s', (name, { skip }) => skip('needs ' + name));"),
};

/** Runs a copy of `npm test` on a small suite. */
function npmTest(
  argv: readonly string[],
  files: Readonly<Record<string, string>> = {},
): { status: number | null; lines: readonly string[] } {
  const cwd = scratch({ ...SUITE, ...files });
  for (const name of RUNNER) cpSync(path.join(ROOT, name), path.join(cwd, name), { recursive: true });
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(cwd, 'node_modules'), 'junction');
  const env = { ...process.env, CI: '1', CHROME_BIN: 'unused' };
  const { status, stdout } = spawnSync(process.execPath, ['scripts/test.mjs', '--no-build', ...argv], { cwd, env, encoding: 'utf8' });
  return { status, lines: stdout.trimEnd().split('\n') };
}

it('runs a sample, and ends with what it left out, the reasons for skips and the totals', () => {
  const { status, lines } = npmTest([], { 'test/slow.test.ts': testFile("throw new Error('loaded');", 'slow') });
  expect(lines.slice(-4)).toEqual([
    'Left to `npm test -- --all`: 18 tests, 1 more test file, and further inputs of the tests that ran',
    '2 skipped: needs bash',
    '1 skipped: needs git',
    '3 passed, 0 failed',
  ]);
  expect(status).toBe(0);
});

it('leaves nothing out under --all, and fails skipped tests under --no-skip', () => {
  const { status, lines } = npmTest(['--all', '--no-skip']);
  expect(lines.join('\n')).not.toContain('Left to');
  expect(lines.slice(-2)).toEqual(['1 skipped, and counted as failed: needs git', '22 passed, 3 failed']);
  expect(status).toBe(1);
});

it('runs named files whole', () => {
  expect(npmTest(['test/rows.test.ts', 'test/slow.test.ts']).lines.at(-1)).toBe('22 passed, 0 failed');
});

it('fails if the sample loses its last test of a host', () => {
  const others = KEEP_TAGS.filter((tag) => tag !== 'keep/browser');
  const { status, lines } = npmTest([], {
    'test/rows.test.ts': testFile("it('runs', () => {});\nit('has a snapshot', { tags: ['slow', 'keep/browser'] }, () => {});", ...others),
  });
  expect(lines).toContain('✗ the sample has no test with the tag keep/browser: see test/README.md');
  expect([status, lines.at(-1)]).toEqual([1, '1 passed, 1 failed']);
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
  progress.onTestModuleEnd();
  vi.advanceTimersByTime(30_000);
  progress.stop();
  vi.advanceTimersByTime(30_000);
  expect(lines).toEqual(['preparing the tests (15 s)', '1 of 2 test files (30 s)', '1 of 2 test files (45 s)']);
});
