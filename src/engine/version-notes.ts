import { distinctGaps, type VersionGap } from '../link/index.ts';
import type { World } from './world.ts';

/** One note for each package and version with one of these kinds of gap, at its first import in these files. */
export function versionNotes(paths: readonly string[], world: World, kinds: readonly VersionGap['kind'][]): readonly string[] {
  const gaps = paths.flatMap((path) => world.versionGaps(path)).filter(({ kind }) => kinds.includes(kind));
  return distinctGaps(gaps).map(({ path, line, message }) => `${path}:${line}: ${message}`);
}
