/** How long is a TTL value, and does it make the lock expire at all? */
import { isDisablingValue, possibleValuesOf, type Abstract, type CallRef } from '../../../values/abstract.ts';
import { ENDLESS_TTL, type Ttl } from '../model/site-fields.ts';
import { firstArgumentText } from '../model/syntax.ts';

const DAY_MS = 86_400_000;
/** A TTL of a year or more frees a crashed holder's lock too late to help. */
const ENDLESS_MS = 365 * DAY_MS;
const MS_PER_UNIT: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: DAY_MS };
const ENDLESS_GLOBALS = new Set(['Infinity', 'Number.POSITIVE_INFINITY', 'Number.MAX_SAFE_INTEGER', 'Number.MAX_VALUE']);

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

/** `slow ? 900 : 600` and `process.env.LOCK_TTL ?? 600` have no single length, but a shortest one that the source shows. */
function ttlOfAlternatives(value: Abstract, unit: 'ms' | 's'): Ttl {
  const alternatives = possibleValuesOf(value);
  const inSource = alternatives.filter(({ is }) => is !== 'environment');
  // The variable's own default hides that of a wrapper to which it is passed.
  const isSetting = value.is === 'choice' && value.fallback && alternatives[0]?.is === 'environment';
  const amounts = (isSetting ? inSource.slice(0, 1) : inSource).map(amountOf);
  if (amounts.length === 0 || !amounts.every((amount) => amount !== undefined)) return { kind: 'finite' };
  return { kind: 'finite', shortestMs: Math.min(...amounts) * (MS_PER_UNIT[unit] ?? 1) };
}

function amountOf(value: Abstract): number | undefined {
  if (isEndlessTtl(value)) return Infinity;
  if (value.is === 'constant')
    return typeof value.value === 'number' || /^[1-9]\d*$/.test(String(value.value)) ? Number(value.value) : undefined;
  const unresolvedCall = value.is === 'unknown' ? value.made : undefined;
  return unresolvedCall && resultOfMsCall(unresolvedCall);
}

/** Evaluates `ms('5m')` of the `ms` package, for seconds, minutes, hours and days. */
function resultOfMsCall({ unit, call }: CallRef): number | undefined {
  const callee = unit.facts.values[call.callee];
  if ((callee?.kind !== 'import' && callee?.kind !== 'module') || callee.specifier !== 'ms') return undefined;
  const [, count, timeUnit = ''] = /^(\d+) ?(?!ms|mil|mo)([smhd])[a-z]*$/.exec(firstArgumentText(unit, call)) ?? [];
  return count === undefined ? undefined : Number(count) * (MS_PER_UNIT[timeUnit] ?? 1);
}

/** `Number.MAX_SAFE_INTEGER`, `Infinity`. */
export function isEndlessTtl(value: Abstract): boolean {
  if (value.is === 'constant') return typeof value.value === 'number' && value.value >= Number.MAX_SAFE_INTEGER;
  return value.is === 'global' && ENDLESS_GLOBALS.has([value.name, ...value.path].join('.'));
}
