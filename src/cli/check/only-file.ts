import path from 'node:path';
import type { Analysis } from '../../engine/result.ts';
import type { Selection } from '../select-paths.ts';

/** The file that a run is about, as `explain` takes it: the one that was named, or the only one besides tests. */
export function onlyFileOf(
  { files, findings, notJudged }: Analysis,
  given: readonly string[],
  { root, paths }: Selection,
  cwd: string,
): string | undefined {
  if (given.length === 1 && files.some((file) => file.path === paths[0])) return given[0];
  const [only, ...others] = files.filter(({ context }) => context !== 'test');
  const isAlone = others.length + (notJudged?.unsupported ?? 0) === 0;
  return only?.judged && isAlone && findings.length === 0 ? path.relative(cwd, path.join(root, only.path)) : undefined;
}
