/** Whose ratings, outcome and entries for whole problems a review counts: those of one service, or those of the repository. */
import type { Place } from './place.ts';
import type { MeetingOutcome } from './review-conclusion.ts';

/** Its texts are untrusted. */
export interface RecordScope {
  /** The service whose entries count. Absent: those of the repository do. */
  readonly service?: string;
  /** The review is limited to paths, but the entries are for all of that service or repository. */
  readonly isPart?: true;
  /** In the review of a service: the repository's entries that do not count there. Absent if there are none. */
  readonly repository?: UncountedEntries;
  /** In the review of the repository: the reviewed services that have entries of their own, which do not count there. */
  readonly services?: readonly ServiceOutcome[];
  /** The entries that were recorded under a name which has since been replaced or split. They count for `service`. */
  readonly toConfirm?: readonly { readonly recordedFor: string; readonly service: string; readonly text: string }[];
  /** Services' entries that no review counts. */
  readonly unused?: readonly { readonly entry: Place; readonly problem: string }[];
}

export interface UncountedEntries {
  /** It has no `since`. */
  readonly meeting?: MeetingOutcome;
  /** The number of rated guidelines, without drafts. */
  readonly rated: number;
}

export interface ServiceOutcome {
  readonly service: string;
  /** It has no `since`. */
  readonly meeting?: MeetingOutcome;
}
