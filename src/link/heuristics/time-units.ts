// The unit of time at the end of a name. The patterns take snake case.
import { heuristic } from './define.ts';
import { snakeCase } from './tokenise.ts';

export const MILLISECONDS_SUFFIX = heuristic(
  /(?:(?<=^|[^a-z]|timeout(?:in)?)ms|millis|(?:m|milli_?)sec(?:ond)?s?)$/,
  ['ttl_ms', 'timeoutms', 'ttl_millis', 'delay_msec', 'delay_milli_seconds'],
  ['items', 'minimum_secs'],
);
export const SECONDS_SUFFIX = heuristic(
  /(?<!(?:micro|nano)_?|(?:^|_)[mun]_|(?:^|_)[un])sec(?:ond)?s?$/,
  ['ttl_seconds'],
  ['secret', 'delay_microseconds', 'delay_usec'],
);

/** Undefined if the name ends in another unit, or in none. */
export function unitOfName(name: string): 'ms' | 's' | undefined {
  const words = wordsOf(name);
  if (MILLISECONDS_SUFFIX.test(words)) return 'ms';
  return SECONDS_SUFFIX.test(words) ? 's' : undefined;
}

/** In lower case and without separators: `queryTimeoutInMs` becomes `querytimeout`. */
export function withoutUnit(name: string): string {
  const unit = unitOfName(name);
  const words = wordsOf(name);
  const stem = unit === undefined ? words : words.replace(unit === 'ms' ? MILLISECONDS_SUFFIX : SECONDS_SUFFIX, '').replace(/in[_-]?$/, '');
  return stem.replaceAll(/[_-]/g, '');
}

export function isTimeoutInMs(name: string): boolean {
  return unitOfName(name) === 'ms' && withoutUnit(name).endsWith('timeout');
}

/** Also splits after an acronym, as in `lockTTLMs`. */
function wordsOf(name: string): string {
  return snakeCase(name.replace(/(?<=[A-Z]{2})(?=[A-Z][a-z])/g, '_'));
}
