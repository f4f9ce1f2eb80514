/** Circuit breakers, keys that tell the second time from the first, and how much goes out at once. */
import type { Evidence } from './evidence.ts';

export interface BreakerFacts {
  /** The method that passes its arguments on to the action. */
  readonly firedBy?: string;
  /** Path of the function that says which errors do not count. */
  readonly ignores?: string;
  /** Path of the time until it tries again, ms. */
  readonly resets?: string;
  /** Path of the error rate that must be exceeded for it to open. */
  readonly opensAbovePercent?: string;
  /** Error codes, classes and members by which code recognises that it is open. */
  readonly openNames?: readonly string[];
  readonly evidence: readonly Evidence[];
}

export interface IdempotencyFacts {
  /** The library makes a key by itself for writes that it repeats. */
  readonly automatic: boolean;
  /** Option or header that carries a key. */
  readonly options: readonly string[];
  readonly headers: readonly string[];
  /** The first argument that can hold those options. Earlier arguments are the payload. */
  readonly optionsFrom?: number;
  readonly evidence: readonly Evidence[];
}

export interface ConcurrencyFacts {
  /** Requests that a client has under way at once unless told otherwise; further ones wait for one of these to end. */
  readonly most: number;
  readonly evidence: readonly Evidence[];
}
