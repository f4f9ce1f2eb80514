/** Which files of a work tree git tracks. */
import { lstatSync } from 'node:fs';
import path from 'node:path';
import { gitDirectoryOf } from './git-directory.ts';
import { readIndexPaths } from './git-index.ts';
import { LIMITS, readLimited } from './limits.ts';
import { workTreeOf } from './named-files.ts';

interface ParsedIndex {
  readonly stamp: string;
  /** Sorted. Undefined if the index cannot be read. */
  readonly paths: readonly string[] | undefined;
}

const MAX_KEPT_INDEXES = 16;
const indexes = new Map<string, ParsedIndex>();

/** Those entries of a directory that are tracked or hold a tracked file. Undefined if the index cannot be read. */
export function trackedAmong(directory: string, names: readonly string[]): readonly string[] | undefined {
  const workTree = workTreeOf(directory);
  if (workTree === undefined) return [];
  const git = gitDirectoryOf(workTree, (file) => attempt(() => readRegularFile(file).toString()));
  const paths = git && attempt(() => trackedPaths(git.own));
  if (paths === undefined) return undefined;
  return names.filter((name) => {
    const entry = path.relative(workTree, path.join(directory, name)).split(path.sep).join('/').normalize();
    return firstFrom(paths, entry) === entry || firstFrom(paths, `${entry}/`)?.startsWith(`${entry}/`) === true;
  });
}

function trackedPaths(gitDirectory: string): readonly string[] | undefined {
  const stat = lstatSync(path.join(gitDirectory, 'index'), { throwIfNoEntry: false });
  if (stat === undefined) return [];
  const stamp = `${stat.ino}:${stat.ctimeMs}:${stat.size}`;
  const known = indexes.get(gitDirectory);
  if (known?.stamp === stamp) return known.paths;
  const stored = attempt(() => readIndexPaths((name) => readRegularFile(path.join(gitDirectory, name))));
  // macOS may list a name in another Unicode form than git stores.
  const paths = stored?.map((file) => file.normalize()).sort();
  if (indexes.size >= MAX_KEPT_INDEXES) indexes.clear();
  indexes.set(gitDirectory, { stamp, paths });
  return paths;
}

/** Reading a pipe or a device might never end. */
function readRegularFile(file: string): Buffer {
  if (!lstatSync(file).isFile()) throw new Error(`${file} is not a regular file`);
  return readLimited(file, LIMITS.gitIndexSize);
}

/** The first path that does not sort before `start`. */
function firstFrom(sorted: readonly string[], start: string): string | undefined {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? '') < start) low = middle + 1;
    else high = middle;
  }
  return sorted[low];
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
