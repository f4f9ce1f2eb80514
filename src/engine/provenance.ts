/** Keeps the linked program behind an analysis for a later review, without making it part of the public result. */
import type { Hotspot } from '../../rules/shared/core/finding.ts';
import type { Applications } from '../contexts/index.ts';
import type { DiskHost } from '../discover/index.ts';
import type { DisuseSearch, UnusedCode } from '../reachability/index.ts';
import type { JudgedFile } from './judge-files.ts';
import type { FileSubset } from './request.ts';
import type { Analysis, AnalysisOptions } from './result.ts';
import type { SettingsTree } from '../settings/index.ts';
import type { World } from './world.ts';

export interface Provenance {
  readonly options: AnalysisOptions;
  readonly disk: DiskHost;
  readonly settings: SettingsTree;
  readonly applications: Applications;
  readonly world: World;
  readonly judged: readonly JudgedFile[];
  /** Every source file, sorted. */
  readonly sources: readonly string[];
  /** Searches for the hotspots, which the analysis has only if they were asked for. */
  readonly hotspots: () => readonly Hotspot[];
  /** Judges some files with the rules of a review, in the same linked program. */
  readonly withAllRules: (subset: FileSubset) => Analysis;
  /** Searches one file for unused code. Undefined if no search is made. */
  readonly unusedIn: (path: string) => readonly UnusedCode[] | undefined;
  readonly disuse: () => DisuseSearch;
}

/** Keyed by the list of sites, so that a shallow copy of the analysis still finds it. */
const known = new WeakMap<Analysis['sites'], Provenance>();

/** Records where these sites came from, and returns them. */
export function withProvenance(sites: Analysis['sites'], provenance: Provenance): Analysis['sites'] {
  known.set(sites, provenance);
  return sites;
}

/** Undefined for an analysis that was deserialised or written by hand. */
export function provenanceOf({ sites }: Analysis): Provenance | undefined {
  return known.get(sites);
}
