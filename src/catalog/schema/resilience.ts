/** Circuit breakers, idempotency keys and built-in concurrency limits. */
import type { Evidence } from './evidence.ts';

export interface BreakerFacts {
  /** The breaker method that runs the protected function and passes its arguments on: `fire` in `breaker.fire(id)`. */
  readonly firedBy?: string;
  /** The path of the option whose predicate selects the errors that do not count as failures. */
  readonly ignores?: string;
  /** The path of the option that sets how long an open breaker waits, in ms, before it allows a trial call. */
  readonly resets?: string;
  /** The path of the option that sets the error rate, in percent, above which the breaker opens. */
  readonly opensAbovePercent?: string;
  /** Error codes, classes and members by which code recognises an open breaker. */
  readonly openNames?: readonly string[];
  readonly evidence: readonly Evidence[];
}

export interface IdempotencyFacts {
  /** Whether the library generates a key for the writes that it retries. */
  readonly automatic: boolean;
  /** The options and headers that can carry a key. */
  readonly options: readonly string[];
  readonly headers: readonly string[];
  /** By method, those of the `options` that it rejects or drops. They are neither a key nor a precondition there. */
  readonly notSent?: Readonly<Record<string, readonly string[]>>;
  /** The first argument position at which the idempotency key option may appear. Earlier arguments are the payload. */
  readonly optionsFrom?: number;
  /** The key is a plain argument that follows the body, at this position or a later one. */
  readonly positionalFrom?: number;
  readonly evidence: readonly Evidence[];
}

export interface ConcurrencyFacts {
  /** The default maximum of concurrent requests per client. Further requests are queued. */
  readonly most: number;
  readonly evidence: readonly Evidence[];
}
