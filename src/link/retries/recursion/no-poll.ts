/** A function that calls itself after an answer that is of no use, as after a failure: it retries, unless it waits for something to be there. */
import type { FileUnit } from '../../program/unit.ts';
import type { Path } from '../flow/path.ts';
import type { Circle } from './circles.ts';

/** Not attempts: those of a poll are counted as well. */
const retries = /tries|retry_?(count|number|left)/i;

/** A poll gives it time, and does not speak of retries: `load(id, retriesLeft - 1)`. */
export function isNoPoll({ facts }: FileUnit, { start, closing }: Circle, paths: readonly Path[]): boolean {
  if (closing.how !== 'call' || closing.to !== start) return false;
  const counters = (facts.functions[start]?.parameters ?? []).filter((_, index) => facts.values[closing.call?.arguments[index]?.value ?? -1]?.kind === 'binary');
  return counters.some(({ name = '' }) => retries.test(name) || paths.every(({ waits, opaque }) => waits.length + opaque.length === 0));
}
