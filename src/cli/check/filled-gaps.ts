/** The merge base with what it lacked: values in its environment files, and missing modules. Every source that it has stays as it was. */
import path from 'node:path';
import { createFileHost, DISK, relative, type DirectoryEntry, type FileSystem } from '../../discover/index.ts';
import { DOTENV_FILE, parseDotenv } from '../../link/index.ts';
import type { SourcedAnalysis } from './snapshot-engine.ts';

/** Takes from the current tree these `modules`, and each environment file that keeps all the values that it had. */
export function withGapsFilled(base: FileSystem, { root, fileSystem }: SourcedAnalysis, modules: readonly string[]): FileSystem {
  const current = fileSystem ?? DISK;
  const [before, now] = [createFileHost(root, { fileSystem: base }), createFileHost(root, { fileSystem })];
  const isTaken = (file: string): boolean => {
    const name = relative(root, file);
    if (modules.some((one) => `${one}/`.startsWith(`${name}/`))) return base.stat(file) === undefined;
    const text = DOTENV_FILE.test(path.basename(file)) ? now.readText(name) : undefined;
    return text !== undefined && keepsValues(before.readText(name) ?? '', text);
  };
  const treeOf = (file: string): FileSystem => (isTaken(file) ? current : base);
  const entriesOf = (tree: FileSystem, directory: string): readonly DirectoryEntry[] => {
    const entries = tree.stat(directory) === undefined && directory !== root ? [] : tree.list(directory);
    return entries.filter(({ name }) => treeOf(path.join(directory, name)) === tree);
  };
  return {
    list: (directory) => [...entriesOf(base, directory), ...(isDirectoryIn(current, directory) ? entriesOf(current, directory) : [])],
    read: (file) => treeOf(file).read(file),
    realPath: (file) => (isTaken(file) ? file : base.realPath(file)),
    stat: (file) => treeOf(file).stat(file),
    tracked: (directory, names) => base.tracked(directory, names),
  };
}

/** A value that was edited may have held a timeout that could not be read, as in `?socket_timeout=${LIMIT}`. */
function keepsValues(before: string, now: string): boolean {
  const entries = parseDotenv(now);
  return parseDotenv(before).every(({ name, value }) => value === '' || entries.some((one) => one.name === name && one.value === value));
}

function isDirectoryIn(tree: FileSystem, directory: string): boolean {
  try {
    return tree.stat(tree.realPath(directory))?.isDirectory() === true;
  } catch {
    // The change removed it.
    return false;
  }
}
