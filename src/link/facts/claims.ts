/** Rows that a worker marks as its own, in a table that is used as a work queue. */
import type { LockAcquisition } from './locks.ts';
import type { Location, NamedCall } from './place.ts';
import type { MethodChange } from './races.ts';
import type { StoreSyntax } from './side-effects.ts';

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
  /** It is also a row lease whose expiry is judged at its lock site. */
  readonly isLock: boolean;
  /** Why two runs can both claim the same row, and what starts overlapping runs, if that is known. */
  readonly race: { readonly cause: 'unconditional' | 'ignored'; readonly overlapsAt: Location | undefined } | undefined;
  readonly methodChange?: MethodChange | undefined;
  /** A finishing write that may still succeed after the row has gone to another worker. */
  readonly lateFinish: Location | undefined;
  /** Its finishing writes were found, and each tests a value that the claim wrote. */
  readonly isFenced: boolean;
}

/** The claim of a table whose old claims pass to another worker, while a late holder can still end them. */
export interface LateFinish extends NamedCall {
  /** Empty if its name is unresolved. */
  readonly table: string;
  readonly otherClaims: readonly Location[];
  readonly takeover: Location;
  /** The writes that end a claim and do not test its holder. */
  readonly finishes: readonly [NamedCall, ...NamedCall[]];
  /** False if no path leads from a claim to these writes, and they receive no value that it stored. */
  readonly isByHolder: boolean;
  readonly storeSyntax?: StoreSyntax | undefined;
  /** The lock sites of the same claims, in any file. */
  readonly locks: readonly LockAcquisition[];
}
