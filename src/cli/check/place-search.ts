/** Which files `--show places` searches, on each side of `--new-since`. */
import { hash } from 'node:crypto';
import { join } from 'node:path';
import type { PlaceSearch } from '../../engine/request.ts';
import type { Snapshot } from '../git/snapshot.ts';
import { matchesBlob } from './changed-files.ts';
import type { SourcedAnalysis } from './snapshot-engine.ts';

/** The files that differ from every base. With `--staged-only`, only the `staged` ones. */
export function searchOfBranch(root: string, bases: readonly Snapshot[], index?: Snapshot, staged?: readonly string[]): PlaceSearch {
  const blobs = bases.map(({ files }) => new Map(files.map(({ path, id }) => [path, id])));
  const matches = (file: string, id: string | undefined): boolean => (index ? index.stat(file)?.stamp === id : matchesBlob(file, id));
  return {
    includes: (path) => (staged?.includes(path) ?? true) && !blobs.some((ids) => matches(join(root, path), ids.get(path))),
    key: hash('sha256', JSON.stringify(blobs.map((ids) => [...ids]))),
    hotspotsAnsweredBy: staged ? 'these-files' : 'all-files',
  };
}

/** Undefined if no place of the branch can have a partner. */
export function searchOfBase({ places }: SourcedAnalysis, changed: ReadonlySet<string>): PlaceSearch | undefined {
  if (changed.size === 0 || Object.values(places?.facts ?? {}).flat().length === 0) return undefined;
  return { includes: (path) => changed.has(path), key: [...changed].join('\n'), hotspotsAnsweredBy: 'these-files' };
}
