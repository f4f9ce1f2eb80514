/** Finds the folders that were renamed or moved since a commit, by the files that left one place and appeared in another. */
import { append } from '../../base/group-by.ts';
import { discoverFiles, type DiskHost } from '../../discover/index.ts';

/** Both end with a slash, or are empty for the root. */
export interface RenamedFolder {
  readonly from: string;
  readonly to: string;
}

/** A name that this many new files have, such as `index.ts`, says little about where a file went. */
const MAX_CANDIDATES = 50;

/** Inner folders first. */
export function renamedFolders(base: DiskHost, current: DiskHost): readonly RenamedFolder[] {
  const added = bySuffix(discoverFiles(current).files.filter((file) => !base.isFile(file)));
  const votes = new Map<string, RenamedFolder & { readonly count: number }>();
  for (const file of discoverFiles(base).files.filter((one) => !current.isFile(one))) {
    const suffix = suffixesOf(file).find((one) => added.has(one)) ?? '';
    const candidates = added.get(suffix) ?? [];
    if (candidates.length > MAX_CANDIDATES) continue;
    // Two services with the same layout may have been renamed together.
    const identical = candidates.filter((candidate) => current.readText(candidate) === base.readText(file));
    for (const target of identical.length > 0 ? identical : candidates) {
      const from = file.slice(0, -suffix.length);
      const to = target.slice(0, -suffix.length);
      const key = `${from}\0${to}`;
      votes.set(key, { from, to, count: (votes.get(key)?.count ?? 0) + 1 });
    }
  }
  return [...votes.values()].sort((a, b) => b.from.length - a.from.length || b.count - a.count);
}

function bySuffix(files: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, string[]>();
  for (const file of files) {
    for (const suffix of suffixesOf(file)) append(found, suffix, file);
  }
  return found;
}

/** `a/b.ts` gives `a/b.ts` and `b.ts`. */
function suffixesOf(file: string): readonly string[] {
  return file.split('/').map((_, index, segments) => segments.slice(index).join('/'));
}
