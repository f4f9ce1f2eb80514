import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createFileHost, discoverFiles, LiveDisk } from '../../src/discover/index.ts';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const filesIn = (root: string): readonly string[] => discoverFiles(createFileHost(root)).files;

/** Commits these files, and then ignores them. */
function repository(files: readonly string[], patterns = 'lib/\n', format = 'sha1'): string {
  const root = scratch(Object.fromEntries(files.map((file) => [file, fetching('a')])));
  git(root, 'init', `--object-format=${format}`);
  git(root, 'add', '.');
  write(root, '.gitignore', patterns);
  return commitAll(root);
}

describe('a tracked file that .gitignore matches', () => {
  it('is read, unlike the untracked files beside it', () => {
    const root = repository(['src/lib/db.ts', 'src/lib/deep/ü.ts', 'config.js'], 'lib/\nconfig.js\n');
    for (const file of ['src/lib/local.ts', 'src/lib/deep/local.ts', 'lib/a.ts']) write(root, file, '');
    write(root, 'src/lib/.gitignore', '!local.ts\n');
    expect(filesIn(root)).toEqual(['config.js', 'src/lib/db.ts', 'src/lib/deep/ü.ts']);
    expect(['src/lib/db.ts', 'src/lib/local.ts'].map((file) => createFileHost(root).isIgnored(file))).toEqual([false, true]);
  });

  it('stays out if it is a dependency or build output', () => {
    const sources = ['src/a.ts', 'src/build/route.ts'];
    const root = repository([...sources, 'src/a.js', 'lib/a.js', 'dist/b.js', 'build/b.js', 'www/b.js', 'node_modules/x/b.js'], '*\n');
    write(root, 'tsconfig.json', '{ "compilerOptions": { "outDir": "./www" } }');
    expect(filesIn(root)).toEqual(sources);
  });

  it.each(
    ['sha1', 'sha256'].flatMap((format) => ['--index-version=3', '--index-version=4', '--split-index'].map((flag) => [format, flag])),
  )('is found with %s and %s', (format, flag) => {
    const root = repository([`lib/${'a'.repeat(150)}.ts`, ...Array.from({ length: 80 }, (_, index) => `lib/f${index}.ts`)], 'lib/', format);
    git(root, 'update-index', flag);
    expect(filesIn(root)).toHaveLength(81);
    write(root, 'lib/later.ts', '');
    git(root, 'add', '--force', '--intent-to-add', 'lib/later.ts');
    git(root, 'rm', '--cached', 'lib/f8.ts');
    expect(filesIn(root)).toEqual(git(root, 'ls-files', 'lib').trim().split('\n'));
  });

  it('is found in a linked worktree, and from a root below the top', () => {
    const linked = scratch();
    git(repository(['api/lib/db.ts']), 'worktree', 'add', '--detach', linked);
    write(linked, 'api/.gitignore', 'lib\n');
    expect(filesIn(linked)).toEqual(['api/lib/db.ts']);
    expect(filesIn(path.join(linked, 'api'))).toEqual(['lib/db.ts']);
  });

  it('needs no git, and runs nothing that the repository configures', () => {
    const root = repository(['lib/db.ts']);
    git(root, 'config', 'core.fsmonitor', 'echo > ran');
    expect(filesIn(root)).toEqual(['lib/db.ts']);
    expect(existsSync(path.join(root, 'ran'))).toBe(false);
    const other = repository(['lib/db.ts']);
    vi.stubEnv('PATH', '');
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(filesIn(other)).toEqual(['lib/db.ts']);
  });

  it('is left out with a warning if the index is damaged', () => {
    const root = repository(['a.ts', 'lib/db.ts']);
    const index = readFileSync(path.join(root, '.git/index'));
    for (const length of [0, 12, 80, 200]) {
      write(root, '.git/index', index.subarray(0, length));
      expect(discoverFiles(createFileHost(root))).toMatchObject({ files: ['a.ts'], warnings: [{ path: '.git/index' }] });
    }
  });

  it('changes a live layout when it is untracked, while other changes to the index do not', () => {
    const root = repository(['a.ts', 'lib/db.ts']);
    const disk = new LiveDisk(root);
    discoverFiles(disk.open());
    git(root, 'rm', '--cached', 'a.ts');
    expect(disk.poll()).toBe('nothing');
    git(root, 'rm', '--cached', 'lib/db.ts');
    expect(disk.poll()).toBe('layout');
  });

  it('is judged on disk, in the index and at the merge base, and the cache follows the index', async () => {
    const root = repository(['lib/db.ts']);
    const cache = ['--cache-location', scratch()];
    write(root, 'lib/new.ts', fetching('new'));
    expect(await reported(root, ...cache)).toEqual(['lib/db.ts:2']);
    git(root, 'add', '--force', 'lib/new.ts');
    expect(await reported(root, ...cache)).toEqual(['lib/db.ts:2', 'lib/new.ts:2']);
    expect(await reported(root, '--staged', '--new-since', 'HEAD')).toEqual(['lib/new.ts:2']);
  });
});
