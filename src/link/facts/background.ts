/** The site type for work that waits in a table or a queue. */
import type { Location } from './place.ts';
import type { RetryConstruct } from './retries.ts';

export type PollerKind = 'interval' | 'loop' | 'timer';

/** A table or queue of pending work, with the poller, schedule or handler that processes it. */
export interface BackgroundSite {
  /** The location of the poll, or of the retry if there is no poll. */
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
  /** No call path from start-up to this driver was found. */
  readonly startNotSeen?: true;
}
