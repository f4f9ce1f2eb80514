/** The third step of `check`: keeps the findings, hotspots and risks that the baseline and the merge base did not have. */
import type { BranchPlace, ReviewedHotspot } from '../../../checklist/index.ts';
import type { Analysis } from '../../engine/result.ts';
import type { Io } from '../io.ts';
import { launcherIn } from '../launcher.ts';
import type { Analysed } from './analyse-input.ts';
import type { Input } from './choose-input.ts';
import { filterFindings, type Filtered, type Filters } from './filter-findings.ts';
import { hotspotsToCount } from './list-hotspots.ts';
import { newPlaces } from './list-places.ts';
import { recordedRisks, type RecordedRisks } from './list-risks.ts';
import { redundantCalls } from './new-calls.ts';
import { openBases, type Paired, type Preexisting } from './new-since.ts';
import { pairWithBase } from './pair-with-base.ts';
import { selfComparisonWarnings } from './self-comparison.ts';
import { entriesInBase } from './spent-entries.ts';

export interface Compared extends Filtered, Pick<Analysed, 'uncheckedBefore'> {
  /** Before anything was left out. */
  readonly whole: Analysis;
  readonly hotspots: readonly ReviewedHotspot[];
  readonly hotspotNotes: readonly string[];
  /** `--show places`. */
  readonly places: readonly BranchPlace[] | undefined;
  readonly placeNotes: readonly string[];
  readonly recorded: RecordedRisks;
  /** Say that the merge base is the checked code itself. They quote no input, so they need no escaping. */
  readonly baseWarnings: Analysis['warnings'];
}

export async function compareWithBefore(input: Input, analysed: Analysed, io: Io): Promise<Compared> {
  const { options, sources, subset, bases, listHotspots } = input;
  const { analysis: whole, allPaths, earlier, uncheckedBefore, analyseAll } = analysed;
  const { show = [], startedIn = io.cwd } = options;
  const filters: Filters = { ...input.filters, analyseAll, ...(await filtersOfBase(input, analysed, io)) };
  const noted = { ...whole, notes: [...whole.notes, ...input.notes] };
  const filtered = await filterFindings(noted, filters, { buffers: sources.buffers, allPaths }, launcherIn(startedIn));
  const analysis = await withUntouched(filtered.analysis, earlier, filters.preexisting);
  const { hotspots, notes: hotspotNotes } = listHotspots
    ? { hotspots: listHotspots(analysis, filters), notes: [] }
    : await hotspotsToCount(analysis, filters, io);
  const { places, notes: placeNotes = [] } = earlier && show.includes('places') ? await newPlaces(whole, earlier, filters, io) : {};
  const risks = { ...sources, isShown: show.includes('risks'), isChanged: filters.isChanged, stagedFiles: subset?.files, bases };
  const recorded = await recordedRisks(analysis, risks, io);
  const baseWarnings = selfComparisonWarnings(whole, options, io.env);
  return { ...filtered, analysis, whole, uncheckedBefore, hotspots, hotspotNotes, places, placeNotes, recorded, baseWarnings };
}

async function filtersOfBase(
  { options: { newSince }, sources: { root, buffers }, index, filters: { isChanged } }: Input,
  { analysis, allPaths, earlier, analyseFiles }: Analysed,
  { env }: Io,
): Promise<Pick<Filters, 'preexisting' | 'redundant' | 'readEntriesInBase'>> {
  if (newSince === undefined || earlier === undefined) return {};
  const preexisting = await pairWithBase(earlier, { analysis, buffers, allPaths, isChanged, analyse: analyseFiles });
  return {
    preexisting,
    redundant: await redundantCalls(analysis, preexisting.matches, analyseFiles),
    // With snapshots of its own, since one that lacks the baseline in a partial clone would fail later reads.
    readEntriesInBase: () => entriesInBase(root, openBases(newSince, root, env, index), earlier),
  };
}

async function withUntouched(analysis: Analysis, earlier: Preexisting | undefined, paired: Paired | undefined): Promise<Analysis> {
  if (earlier === undefined || paired === undefined || analysis.findings.length === 0) return analysis;
  // This loads the diff library, which a clean run does without.
  const { markUntouched } = await import('./untouched-findings.ts');
  return { ...analysis, findings: markUntouched(analysis, earlier.bases, paired) };
}
