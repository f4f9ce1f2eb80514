/** The site types for liveness checks, coordination in handlers, and resources that are created on every call. */
import type { LibraryRef } from './deadlines.ts';
import type { Location, Note, Related, Unknown } from './place.ts';

/** The handler of a liveness check. */
export interface LivenessCheck {
  /** The handler's call that leads to the first dependency, if it is in the same file as the route. Otherwise the route. */
  readonly location: Location;
  /** The URL path of the route. */
  readonly route: string;
  readonly known:
    | { readonly by: 'path' }
    | { readonly by: 'handler'; readonly name: string }
    /** `at`: the file with the livenessProbe. */
    | { readonly by: 'manifest'; readonly at: string };
  /** A livenessProbe in a manifest requests this path. Set only for a check of a dependency. */
  readonly probed?: true;
  /** What the handler checks besides the process itself. */
  readonly checks:
    | { readonly kind: 'nothing' }
    | { readonly kind: 'dependency'; readonly callee: string; readonly reaches: { readonly callee: string; readonly library: LibraryRef } }
    | Unknown;
  readonly related: readonly Related[];
}

/** A lock, or an operation of a coordination service, that an entry point reaches. */
export interface CoordinationOnEntry {
  /** The handler's call that leads to the operation, if it is in the same file as the registration. Otherwise the registration. */
  readonly location: Location;
  /** `what` names the entry point, as in `app.post /orders`. `by` is its trigger. */
  readonly entry: { readonly what: string; readonly by: 'request' | 'message' | 'job' | 'cron' };
  /** Absent if a limit ended the search before it found one. */
  readonly operation?: {
    readonly kind: 'lock' | 'service';
    readonly callee: string;
    readonly library: LibraryRef;
    /** The call may change the service's data, so a watch cannot replace it. */
    readonly mayWrite?: boolean;
  };
  readonly reached: { readonly kind: 'always' } | Unknown;
  readonly related: readonly Related[];
}

/** A breaker, limiter or connection that should be long-lived, but that a function creates each time it runs. */
export interface ShortLivedGuard {
  /** The construction. */
  readonly location: Location;
  /** As written: `new CircuitBreaker`. */
  readonly what: string;
  readonly library: LibraryRef;
  readonly sort: 'breaker' | 'limiter' | 'connections';
  /** It is one connection of a library that also offers a pool. */
  readonly isSingleConnection?: boolean;
  /** What it needs to survive a dropped connection once it is shared. */
  readonly needsWhenShared?: Note | undefined;
  /** It is known to survive a dropped connection as it is. */
  readonly isSafeToShare?: boolean;
  /** 'kept': the object outlives the function, or is used there more than once. `how` is the explanation to show. */
  readonly life: { readonly kind: 'call' } | { readonly kind: 'kept'; readonly how: string } | Unknown;
  readonly related: readonly Related[];
}
