/** Rows that a worker marks as its own, in a table that is used as a work queue. */
import type { Location } from './place.ts';
import type { MethodChange } from './races.ts';

export interface ClaimSite {
  readonly location: Location;
  readonly callee: string;
  /** The table name, as `tableKey` normalises it. */
  readonly table: string;
  /** The working status, or the column that holds the time of the claim. */
  readonly state: string;
  /** The query that polls for rows. Undefined for a conditional update by id. */
  readonly polledAt: Location | undefined;
  /** The code that releases the claim of a crashed worker. */
  readonly recovery: Location | 'none' | 'unknown';
  /** It is also a row lease, which has a lock site. */
  readonly isLock: boolean;
  /** Why two runs can both claim the same row, and what starts overlapping runs, if that is known. */
  readonly race: { readonly cause: 'unconditional' | 'ignored'; readonly overlapsAt: Location | undefined } | undefined;
  readonly methodChange?: MethodChange | undefined;
  /** A finishing write that still succeeds after the row has gone to another worker. */
  readonly lateFinish: Location | undefined;
  /** Its finishing writes were found, and each tests a value that the claim wrote. */
  readonly isFenced: boolean;
}
