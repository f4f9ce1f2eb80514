/** The open places that a branch adds, without a whole review of either side. */
import type { Finding, Hotspot } from '../../rules/finding.ts';
import { pair, type Exists } from '../../src/baseline/index.ts';
import type { Analysis } from '../../src/engine/result.ts';
import type { SystemModel } from '../../src/system/index.ts';
import { settleHotspots, settlementFinder } from '../answers/hotspots.ts';
import type { AnswersFile, NewPlace, Worker } from '../model/review.ts';
import { hotspotPlaces, ignoredPlaces, workerPlaces, type FoundPlace } from '../page/places.ts';
import { questionsOf } from '../page/questions.ts';
import { selectReviewed, type ReviewMeta, type ReviewRun } from '../scope/reviewed.ts';
import { inventoryRows } from '../sections/inventory-rows.ts';
import { workerTable } from '../sections/worker-table.ts';
import { openPlacesWith, placeRounds, singleHotspots, type SinglePlace } from './pair-places.ts';

/** What the places of some files are made from. It is plain data, and depends on no answer and no date. */
export interface PlaceFacts {
  readonly rows: readonly FoundPlace[];
  readonly workers: readonly Worker[];
  readonly hotspots: readonly Hotspot[];
  readonly suppressed: readonly Finding[];
}

interface Branch {
  readonly date: string;
  readonly exists: Exists;
  /** The answers, resolved against the hotspots and these other places. */
  readonly answersFor: (places: readonly FoundPlace[]) => Pick<AnswersFile, 'hotspots' | 'risks'>;
}

/** Those of the judged files. */
export function placeFactsOf(analysis: Analysis, meta: ReviewMeta, system: SystemModel | undefined, run: ReviewRun): PlaceFacts {
  const reviewed = selectReviewed(analysis, meta, system, [], run);
  const judged = new Set(reviewed.sites.map(({ path }) => path));
  return {
    rows: inventoryRows(run, reviewed),
    workers: workerTable(reviewed, run).filter(({ at }) => judged.has(at.path)),
    hotspots: analysis.hotspots ?? [],
    suppressed: reviewed.findings.filter(({ suppression }) => suppression),
  };
}

/** In the order of the page. During a merge, a place is new only if neither side has it. */
export function placesAdded(current: PlaceFacts, bases: readonly PlaceFacts[], { date, exists, answersFor }: Branch): readonly NewPlace[] {
  const othersIn = ({ workers, suppressed }: PlaceFacts): readonly FoundPlace[] => [
    ...workerPlaces(workers),
    ...ignoredPlaces({ findings: suppressed, date }),
  ];
  const singlesIn = (facts: PlaceFacts): readonly SinglePlace[] => [...facts.rows, ...singleHotspots(facts.hotspots), ...othersIn(facts)];
  const now = singlesIn(current);
  const partners = bases.map((base) => pair(singlesIn(base), now, placeRounds(exists)));
  const added = now.filter((place) => !partners.some((paired) => paired.has(place)));

  const others = othersIn(current);
  const answers = answersFor([...current.rows, ...others]);
  const hotspots = hotspotPlaces([{ hotspots: settleHotspots(current.hotspots, answers, date) }], current.workers);
  return openPlacesWith(added, questionsOf([...current.rows, ...hotspots, ...others], settlementFinder(answers, date)));
}
