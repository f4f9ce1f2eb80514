import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { LIMITS } from '../../src/discover/limits.ts';
import { Effort } from '../../src/link/query/effort.ts';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const CLEAN = 'export const one = 1;\n';
const FAULTY = "export const load = () => fetch('https://stock.acme.dev');\n";
const DEEP = `export const deep = ${'(\n'.repeat(20_000)}1${')\n'.repeat(20_000)};\n`;
const LARGE = ' '.repeat(LIMITS.fileSize + 1);
const ROOT = '{ "root": true }';
const MISSING = '1 file was not checked in full, so findings may be missing.';

const repository = (files: Readonly<Record<string, string>>): string => scratch({ '.git/': '', 'package.json': '{}', ...files });
const lastLine = (text: string): string | undefined => text.trimEnd().split('\n').at(-1);
const ending = async (root: string, ...argv: readonly string[]): Promise<string | undefined> =>
  lastLine((await fallacies(root, ...argv)).stdout);

afterEach(() => {
  vi.restoreAllMocks();
});

describe.each([
  ['deep', DEEP, { filesJudged: 2, filesJudgedInPart: 1 }],
  ['large', LARGE, { filesJudged: 1, filesNotJudged: { unreadable: 1 } }],
])('a file that is too %s', (_, text, counts) => {
  const INCOMPLETE = 'Incomplete: no finding of medium severity or higher was found, but 1 file was not checked in full.';

  it('is in the last line of each report, also from the cache', async () => {
    const root = repository({ 'a.ts': CLEAN, 'b.ts': text });
    const cache = ['--cache-location', scratch({})];
    const first = await fallacies(root, 'check', ...cache);
    expect(first.code).toBe(0);
    expect(first.stdout).toMatch(/1 file not judged: .*\nno findings in 1 file\n/);
    expect(lastLine(first.stdout)).toBe(INCOMPLETE);
    expect(await fallacies(root, 'check', ...cache)).toEqual({ ...first, asked: undefined });
    expect(await ending(root, 'fix')).toMatch(/^Incomplete: .* is left, but 1 file/);
    expect((await fallacies(root, 'check', '--quiet')).stderr).toContain('warning: b.ts: ');

    const summary = path.join(scratch({}), 'summary.md');
    const { stdout } = await fallacies(root, 'check', '--format', 'github', '--summary-file', summary);
    expect(stdout).toContain(`::warning title=fallacies/incomplete::${MISSING}%0Ab.ts\n`);
    expect(lastLine(stdout)).toBe(INCOMPLETE);
    expect(readFileSync(summary, 'utf8')).toContain(INCOMPLETE.replace('Incomplete:', '**$&**'));
    expect(lastLine(readFileSync(summary, 'utf8'))).toBe(`**${MISSING}**`);

    const report = await checkJson(root);
    expect(report.summary).toMatchObject({ notCheckedInFull: ['b.ts'], ...counts });
    expect(violations('findings', report)).toEqual([]);
  });

  it('does not count for --fail-on-empty', async () => {
    const root = repository({ 'a.ts': CLEAN, 'b.ts': text });
    expect((await fallacies(root, 'check', '--fail-on-empty')).code).toBe(0);
    expect((await fallacies(root, 'check', 'b.ts', '--fail-on-empty')).code).toBe(2);
    expect((await fallacies(root, 'check', 'b.ts')).code).toBe(0);
    expect((await fallacies(repository({ 'b.ts': text }), 'review', '--format', 'brief', '--fail-on-empty')).code).toBe(2);
  });

  it('does not count for --fail-on-empty as the only staged file', async () => {
    const root = commitAll(scratch({ 'a.ts': CLEAN }));
    write(root, 'b.ts', text);
    git(root, 'add', 'b.ts');
    expect((await fallacies(root, 'check', '--staged-only', '--fail-on-empty')).code).toBe(2);
  });

  it('does not matter where it would not be judged', async () => {
    const root = repository({ 'a.ts': CLEAN, 'b.test.ts': text, 'other/c.ts': text, 'd.ts': '<?xml version="1.0"?>' });
    expect(await ending(root, 'check', 'a.ts', 'b.test.ts', 'd.ts')).toMatch(/^Passed: /);
  });
});

it('ends a failing run with the number, and keeps it under a baseline and --new-since', async () => {
  const root = scratch({ 'package.json': '{}', 'a.ts': FAULTY, 'b.ts': DEEP });
  const git = (...args: readonly string[]): unknown =>
    execFileSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@example.com', ...args], { cwd: root });
  git('init', '-q');
  git('add', '.');
  git('commit', '-qm', 'start');
  expect(await ending(root, 'check')).toBe(MISSING);
  expect(await ending(root, 'check', '--new-since', 'HEAD')).toMatch(/^Incomplete: no new finding .* but 1 file/);
  await fallacies(root, 'baseline');
  expect(await ending(root, 'check')).toMatch(/^Incomplete: no new finding .* but 1 file/);
});

it('adds up the files of all roots', async () => {
  const files = {
    'one/fallacies.config.json': ROOT,
    'one/a.ts': DEEP,
    'two/fallacies.config.json': ROOT,
    'two/a.ts': DEEP,
    'two/b.ts': CLEAN,
  };
  const root = repository(files);
  expect(await ending(root, 'check', '--all-roots')).toMatch(/^Incomplete: .*, but 2 files were not checked in full\.$/);
});

it.each<[string, () => undefined]>([
  [
    'an internal fault',
    () => {
      throw new RangeError('injected');
    },
  ],
  ['an exhausted budget', () => undefined],
])('counts each file with %s', async (_, fail) => {
  vi.spyOn(Effort.prototype, 'within').mockImplementation((kind, work) => (kind === 'deadlines' ? fail() : work()));
  const root = repository({ 'a.ts': FAULTY, 'b.ts': FAULTY });
  expect(await ending(root, 'check')).toMatch(/^Incomplete: .* but 2 files were not checked in full\.$/);
  expect((await fallacies(root, 'check', '--fail-on-empty')).code).toBe(2);
});
