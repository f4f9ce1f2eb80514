/** Matches a baseline against a run that may cover only part of the repository. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { matchBaseline, type Baseline, type Matches } from '../../baseline/index.ts';
import { existsIn, type FileSystem } from '../../discover/index.ts';
import type { AnalysisRequest } from '../../engine/request.ts';
import type { Analysis } from '../../engine/result.ts';
import { analyseSelection, type RuleSelection } from '../check/analyse-selection.ts';
import type { SourcedAnalysis } from '../check/snapshot-engine.ts';
import type { Session } from '../session.ts';

/** The analysis of all paths, where a run of some paths needs it: the file of an entry is gone, and may have moved anywhere. */
export async function analyseForMoves(
  baseline: Baseline | undefined,
  input: Omit<AnalysisRequest, 'contexts'>,
  options: RuleSelection,
  session: Session,
  fileSystem?: FileSystem,
): Promise<Analysis | undefined> {
  if (baseline === undefined || (input.paths ?? []).length === 0) return undefined;
  const exists = existsIn(input.root, fileSystem);
  const isFileGone = baseline.entries.some(({ path, traits }) => traits !== undefined && !exists(path));
  return isFileGone ? await analyseSelection({ ...input, paths: [] }, options, session) : undefined;
}

/** Findings that the run does not show get their entries first, so that a copy is reported by the run that sees it. */
export function matchRun(baseline: Baseline, analysis: SourcedAnalysis, whole?: Analysis, isChanged?: (path: string) => boolean): Matches {
  const judged = new Set(analysis.files.filter((file) => file.judged).map(({ path }) => path));
  const outside = whole?.findings.filter(({ location }) => !judged.has(location.path)) ?? [];
  const rank = ({ location }: Finding): number => Number(isChanged?.(location.path) ?? false);
  const exists = existsIn(analysis.root, analysis.fileSystem);
  return matchBaseline(baseline, [...outside, ...analysis.findings.toSorted((a, b) => rank(a) - rank(b))], exists);
}
