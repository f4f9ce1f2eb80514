/** The site type for work that waits in a table or a queue. */
import type { Location } from './place.ts';
import type { RetryConstruct } from './retries.ts';

export type PollerKind = 'interval' | 'loop' | 'timer';

/** One table or queue, as one driver works on it. */
export interface BackgroundSite {
  /** The poll, or else the retry. */
  readonly location: Location;
  readonly source: 'table' | 'queue';
  /** Empty if it is unresolved. */
  readonly name: string;
  readonly driver: BackgroundDriver | undefined;
  /** It was found from its timer, loop or schedule, and not from its claim or retry. */
  readonly isPoller: boolean;
  readonly claim?: { readonly location: Location; readonly state: string; readonly recovery: Location | 'none' | 'unknown' } | undefined;
  /** A poll that locks its rows. */
  readonly lockedAt?: Location | undefined;
  readonly retry?: RetryConstruct | undefined;
}

export interface BackgroundDriver {
  readonly kind: PollerKind | 'schedule' | 'request' | 'message';
  readonly at: Location;
  readonly periodMs?: number | undefined;
  /** No path from start-up to it was found. */
  readonly startNotSeen?: true;
}
