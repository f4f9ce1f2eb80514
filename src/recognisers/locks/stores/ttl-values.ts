/** How long is a TTL value, and does it make the lock expire at all? */
import { amountOf, isDisablingValue, possibleValuesOf, shortestAmount, type Abstract } from '../../../link/values/index.ts';
import { ENDLESS_TTL, type Ttl } from '../model/site-fields.ts';

const DAY_MS = 86_400_000;
/** A TTL of a year or more frees a crashed holder's lock too late to help. */
const ENDLESS_MS = 365 * DAY_MS;

/** Converts an evaluated argument or option. An unresolved value counts as a finite TTL of unknown length. */
export function ttlFromValue(value: Abstract, unit: 'ms' | 's'): Ttl {
  const alternatives = possibleValuesOf(value);
  if (alternatives.some(isDisablingValue)) {
    // `process.env.LOCK_TTL ?? 0`
    const variable = alternatives.find((alternative) => alternative.is === 'environment')?.name;
    if (variable !== undefined)
      return { kind: 'unknown', reason: `the TTL comes from env ${variable}, and there is none if that is unset` };
    return { kind: 'none', why: alternatives.length > 1 ? 'the TTL defaults to 0' : 'the TTL is 0' };
  }
  const [only] = alternatives;
  const amount = only !== undefined && alternatives.length === 1 ? amountOf(only) : undefined;
  if (amount === undefined) return ttlOfAlternatives(value, unit);
  const ms = unit === 's' ? amount * 1000 : amount;
  return ms < ENDLESS_MS ? { kind: 'finite', ms } : ENDLESS_TTL;
}

function ttlOfAlternatives(value: Abstract, unit: 'ms' | 's'): Ttl {
  const amount = shortestAmount(value);
  return amount === undefined ? { kind: 'finite' } : { kind: 'finite', shortestMs: unit === 's' ? amount * 1000 : amount };
}
