/** Operations for delays, clocks and randomness. */
import type { OperationBase } from './calls.ts';

/** Resolves or calls back after a time. */
export interface DelayOperation extends OperationBase {
  readonly is: 'delay';
  readonly duration: { readonly argument: number };
  readonly unit: 'ms' | 's';
  /** The position of the callback, as in `setTimeout(fn, ms)`. */
  readonly runs?: number;
  /** The callback runs repeatedly, as with `setInterval`. */
  readonly repeats?: boolean;
  /** The delay is synchronous and blocks the event loop. */
  readonly blocks?: true;
}

/** Reads a clock. */
export interface ClockOperation extends OperationBase {
  readonly is: 'clock';
  readonly clock: 'wall' | 'monotonic';
  readonly gives: 'ms' | 's' | 'date' | 'id';
  /** The call reads the clock only if it has no arguments: `new Date()`, `dayjs()`. */
  readonly withoutArguments?: boolean;
}

/** Generates a random number or id, which may serve as jitter or make a key differ between attempts. */
export interface RandomOperation extends OperationBase {
  readonly is: 'random';
  readonly gives: 'number' | 'id';
  /** It takes `(max)` or `(min, max)`. */
  readonly takesRange?: true;
}
