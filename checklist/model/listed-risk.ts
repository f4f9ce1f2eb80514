import type { CitedLines } from './review-citations.ts';
import type { ReviewerRisk } from './review-decisions.ts';

/** A reviewer's risk outside a review: in `check --show risks` and in the editor. */
export interface ListedRisk extends Omit<ReviewerRisk, 'at' | 'also' | 'count' | 'citations' | 'services' | 'rank' | 'firstPage'> {
  /** Where its code is today, without the files that are gone. A risk without places is shown at its `entry`. */
  readonly places: readonly CitedLines[];
  /** Follows from the recorded id, so it stays the same when the code or the entry is edited or moved. */
  readonly fingerprint: string;
}
