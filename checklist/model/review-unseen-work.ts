/** The part of a review that says which background work it could not list. */
import type { Place } from './place.ts';

/** A queue or workflow library behind which work runs that `workers` does not list. */
export interface UnseenWork {
  /** Deprecated. A product or a package. */
  readonly library: string;
  /** Deprecated. The first of these that applies. */
  readonly reason:
    | 'unresolved-handler'
    | 'shared-registration'
    | 'unlisted-workflows'
    | 'no-trigger'
    | 'no-worker'
    | 'untraced'
    | 'unknown-package';
  /** One sentence: the service, the library, and what was not seen. */
  readonly what: string;
  /** Deprecated. */
  readonly question: string;
  readonly at: Place;
  /** Deprecated. Those for which any reason applies. */
  readonly services: readonly string[];
  /** Deprecated. The queues and topics that are sent to, and for which no worker was found. */
  readonly queues?: readonly string[];
}
