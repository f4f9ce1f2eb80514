import { rmSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { codeBlocks } from '../support/code-blocks.ts';
import { commitAll, fetching, git, GIT_ENV, write } from '../support/git-repository.ts';
import { fallacies, reported } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

/** Two commits, each of which adds a finding. */
function repository(): string {
  const root = commitAll(scratch({ 'package.json': '{}', 'old.ts': fetching('old') }));
  write(root, 'new.ts', fetching('new'));
  return commitAll(root);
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
  const argv = /entry: \S+ (.*)/.exec(codeBlocks('ci.md', 'yaml').join('\n'))?.[1]?.split(' ') ?? [];
  const cwd = repository();
  if (staged) write(cwd, staged, fetching('staged'));
  git(cwd, 'add', '-A');
  const { code, stdout } = await runCli([...argv, '--format', 'compact'], { cwd, analyse, env: { ...GIT_ENV, ...env } });
  expect([code, stdout.match(/^\w+\.ts/gm) ?? []]).toEqual([Math.min(expected.length, 1), expected]);
});

it.each([
  ['github', {}, false],
  ['compact', { CI: 'true' }, false],
  ['compact', {}, true],
])('progress for %s with %j leaves a line open: %s', async (format, env, isOpen) => {
  let time = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (time += 20_000));
  onTestFinished(() => {
    clock.mockRestore();
  });
  const { code, stderr } = await runCli(['check', '--format', format], { cwd: repository(), analyse, env, terminal: true });
  expect([code, stderr.split('\n').at(-1) !== '']).toEqual([1, isOpen]);
});

it('points to explain if a clean folder has one source file', async () => {
  const root = scratch({ '.git/': '', 'src/index.js': 'export const a = 1;\n' });
  expect((await fallacies(root, '.')).stdout).toContain(`fallacies explain ${path.join('src', 'index.js')}`);
  expect((await fallacies(path.join(root, 'src'), '.')).stdout).toContain('fallacies explain index.js');
  write(root, 'src/other.js', 'export const b = 1;\n');
  expect((await fallacies(root, '.')).stdout).not.toContain('explain');
});

it('follows the shared exclude file in a linked worktree, also with a warm cache', async () => {
  const [main, linked, cache] = [repository(), scratch(), scratch()];
  git(main, 'worktree', 'add', '--detach', linked);
  write(linked, 'mine.ts', fetching('mine'));
  expect(await reported(linked, '--cache-location', cache)).toContain('mine.ts:2');
  write(main, '.git/info/exclude', '/mine.ts\n/old.ts\n');
  expect(await reported(linked, '--cache-location', cache)).toEqual(['new.ts:2', 'old.ts:2']);
});
