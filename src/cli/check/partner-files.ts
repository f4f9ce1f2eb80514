/** Which files of the merge base `--new-since` has to judge. */
import { existsIn, isSourcePath } from '../../discover/index.ts';
import type { AnalysisRequest, FileSubset } from '../../engine/request.ts';
import type { Snapshot } from '../git/snapshot.ts';
import type { SourcedAnalysis } from './snapshot-engine.ts';

export type CurrentRequest = Pick<AnalysisRequest, 'paths' | 'examples' | 'subset'>;

/**
 * A finding is paired with one of the same rule, in the same file or in a file that is gone (see `findingRounds`).
 * A hotspot is paired with one in the same file. Undefined: all files.
 */
export function filesWithPartners(
  base: Snapshot,
  current: SourcedAnalysis,
  { paths = [], subset }: CurrentRequest,
): FileSubset | undefined {
  const { root, fileSystem, findings, hotspots = [] } = current;
  const exists = existsIn(root, fileSystem);
  const sources = base.files.map(({ path }) => path).filter(isSourcePath);
  const gone = findings.length === 0 ? [] : sources.filter((path) => !exists(path));
  // Findings outside the given paths compete for those of a file that is gone, unless they have partners of their own.
  const hasCompetitors = gone.length > 0 && paths.length > 0;
  if (hasCompetitors && subset === undefined) return undefined;

  const reported = [...findings, ...hotspots].map(({ location }) => location.path);
  const wanted = new Set([...gone, ...(hasCompetitors && subset ? subset.files : reported)]);
  // A hotspot depends on every rule that could answer it.
  const rules = hotspots.length === 0 ? [...new Set(findings.map(({ rule }) => rule))] : undefined;
  return {
    files: sources.filter((path) => wanted.has(path)),
    hotspotsAnsweredBy: subset?.hotspotsAnsweredBy ?? 'all-files',
    ...(rules && { rules }),
    isForPairing: true,
  };
}
