/** The second step of `check`: analyses the input and, under `--new-since`, the merge base. */
import type { AnalysisRequest, FileSubset } from '../../engine/request.ts';
import type { Analysis } from '../../engine/result.ts';
import { analyseForMoves } from '../baseline/match-run.ts';
import type { Session } from '../session.ts';
import { analyseSelection } from './analyse-selection.ts';
import { answeredFiles } from './answered-files.ts';
import { withCache } from './cached-engine.ts';
import type { CheckOptions } from './check-options.ts';
import type { Input } from './choose-input.ts';
import { findPreexisting, openBases, type Preexisting } from './new-since.ts';
import { searchOfBranch } from './place-search.ts';
import { withPlaceSearch, withSharedFacts, withSnapshot, type SourcedAnalysis } from './snapshot-engine.ts';
import { uncheckedInBase } from './unchecked-in-base.ts';

export interface Analysed {
  readonly analysis: SourcedAnalysis;
  /** The analysis of all paths, if a run of some needs it to follow a file that is gone. */
  readonly allPaths: Analysis | undefined;
  /** What the merge base has. */
  readonly earlier: Preexisting | undefined;
  /** The untouched files that the merge base could not check either. */
  readonly uncheckedBefore: ReadonlySet<string> | undefined;
  /** Judges files outside the run. */
  readonly analyseFiles: (subset: FileSubset) => Promise<Analysis>;
  /** Judges all files. Undefined if that is done. */
  readonly analyseAll: (() => Promise<Analysis>) | undefined;
}

export async function analyseInput({ options, sources, index, subset, bases, filters }: Input, session: Session): Promise<Analysed> {
  const { root, paths } = sources;
  const request = { ...sources, hotspots: needsHotspots(options), ...(subset && { subset }) };
  const sharing = withPlaceSearch(withSharedFacts(session));
  const current = index ? withSnapshot(sharing, options, index) : withCache(sharing, options);
  const analyse = (what: Omit<AnalysisRequest, 'contexts'>): Promise<Analysis> => analyseSelection(what, options, current);
  // With snapshots of its own, since one that lacks the answers file in a partial clone would fail the analysis.
  const answered =
    options.newSince !== undefined && options.show?.includes('places')
      ? await answeredFiles(root, openBases(options.newSince, root, session.io.env, index), index)
      : undefined;
  const search = bases && answered && { places: searchOfBranch(root, bases, answered, index, subset?.files) };
  const analysis = await analyse({ ...request, ...search });
  const earlier = bases && (await findPreexisting(bases, analysis, request, options, sharing, answered));
  const allPaths =
    (await analyseForMoves(filters.baseline, request, options, current, index)) ??
    (await analyseForMoves(earlier?.baseline, request, options, current, index));
  const seesAll = subset === undefined && (paths.length === 0 || allPaths !== undefined);
  return {
    analysis,
    allPaths,
    earlier,
    uncheckedBefore: bases && (await uncheckedInBase(bases, analysis, request, options, sharing)),
    analyseFiles: (files) => analyse({ ...request, paths: [], subset: files }),
    analyseAll: seesAll ? undefined : (): Promise<Analysis> => analyse({ ...sources, paths: [] }),
  };
}

/** Whether the output has hotspots or their number. Recorded risks and new places are matched with them too. */
function needsHotspots({ format, quiet = false, show = [], summaryFile }: CheckOptions): boolean {
  const hasOnlyFindings = format === 'sarif' || format === 'gitlab' || (format === 'terminal' && quiet);
  return !hasOnlyFindings || summaryFile !== undefined || show.some((list) => list !== 'unknown');
}
