/** Where the first delay in a library's options comes from. */
import type { Ref } from '../../../link/values/index.ts';
import { mayBeExactDelay } from '../delays/exact-delay.ts';
import { shapeOf } from '../delays/shape-of.ts';
import type { Iteration } from '../iterations/iteration.ts';
import { readOption, type RetryConfig } from './config.ts';

/** `backoff: { delay: retryAfter || 1000 }`, which a library's own jitter could shorten. */
export function mayHaveExactBaseDelay(config: RetryConfig): boolean {
  return someBaseDelay(config, (ref, iteration) => mayBeExactDelay(config.program, ref, iteration));
}

export function hasRandomBaseDelay(config: RetryConfig): boolean {
  return someBaseDelay(config, (ref, iteration) => shapeOf(config.program, ref, iteration).random);
}

function someBaseDelay(config: RetryConfig, matches: (ref: Ref, iteration: Iteration) => boolean): boolean {
  const { base, constant } = config.facts.delay;
  return [base, constant]
    .flatMap((path) => readOption(config, path).written)
    .map(({ ref, value }) => ref ?? (value.is === 'computed' ? value.ref : undefined))
    .some((ref) => ref !== undefined && matches(ref, { unit: ref.unit, parameters: new Map() }));
}
