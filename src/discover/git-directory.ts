/** Finds git's own files without running git. */
import path from 'node:path';

export interface GitDirectory {
  /** Holds HEAD and the index. */
  readonly own: string;
  /** Holds branches, configuration and `info/exclude`. It differs from `own` only in a linked worktree. */
  readonly common: string;
}

const GITDIR_PREFIX = 'gitdir: ';

/**
 * In a linked worktree and in a submodule, `.git` is a file that names the directory. Undefined if that is on another host.
 * `read` gives undefined for anything but a file.
 */
export function gitDirectoryOf(workTree: string, read: (file: string) => string | undefined): GitDirectory | undefined {
  const own = localPath(workTree, read(path.join(workTree, '.git'))?.slice(GITDIR_PREFIX.length) ?? '.git');
  if (own === undefined) return undefined;
  const common = localPath(own, read(path.join(own, 'commondir')) ?? '.');
  return common === undefined ? undefined : { own, common };
}

/** On Windows, opening `\\host\share` is a network call. */
function localPath(from: string, target: string): string | undefined {
  const place = path.resolve(from, target.trim());
  const { root } = path.parse(place);
  return root.startsWith('\\\\') && root !== path.parse(from).root ? undefined : place;
}
