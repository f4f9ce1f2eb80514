import type { CitedLines } from './review-citations.ts';
import type { ClosedRisk, ReviewerRisk } from './review-decisions.ts';

/** A reviewer's risk outside a review: in `check --show risks` and in the editor. */
export interface ListedRisk extends Omit<ReviewerRisk, 'at' | 'also' | 'count' | 'citations' | 'services' | 'rank' | 'firstPage'> {
  /** Where its code is today, without the places that are lost. A risk without places is shown at its `entry`. */
  readonly places: readonly CitedLines[];
  /** The places that were not found, as recorded. Their lines may now hold other code. */
  readonly lostPlaces?: readonly CitedLines[];
  /** With `--new-since`: the merge base has this risk, and the change edits its cited code. */
  readonly touched?: boolean;
  /** Follows from the recorded id, so it stays the same when the code or the entry is edited or moved. */
  readonly fingerprint: string;
}

/** A risk that is open at the merge base and no longer is. */
export interface NewlyClosedRisk extends Pick<ListedRisk, 'id' | 'number' | 'origin' | 'what' | 'severity' | 'fingerprint'> {
  /** Absent if the entry was removed, or is an answer that changed. */
  readonly outcome?: ClosedRisk['outcome'];
}
