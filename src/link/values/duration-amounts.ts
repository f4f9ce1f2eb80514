/** The length of an evaluated duration, such as the TTL of a lock or lease. */
import { possibleValuesOf, type Abstract, type CallRef } from './abstract.ts';
import { textOf } from './words.ts';

const MS_PER_UNIT: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const ENDLESS_GLOBALS = new Set(['Infinity', 'Number.POSITIVE_INFINITY', 'Number.MAX_SAFE_INTEGER', 'Number.MAX_VALUE']);

/** The milliseconds in a unit as date libraries spell it: `m`, `minute` or `minutes`. */
export function msPerUnit(name: string): number | undefined {
  if (/^(?:ms|milliseconds?)$/.test(name)) return 1;
  return /^(?:[smhd]|(?:second|minute|hour|day)s?)$/.test(name) ? MS_PER_UNIT[name.charAt(0)] : undefined;
}

/** The smallest amount that the source shows: 600 for `slow ? 900 : 600` and for `process.env.LOCK_TTL ?? 600`. */
export function shortestAmount(value: Abstract): number | undefined {
  const alternatives = possibleValuesOf(value);
  const inSource = alternatives.filter(({ is }) => is !== 'environment');
  // A value may have two defaults: `process.env.TTL ?? 600`, and that of a wrapper's parameter. The first one takes precedence.
  const isSetting = value.is === 'choice' && value.fallback && alternatives[0]?.is === 'environment';
  const amounts = (isSetting ? inSource.slice(0, 1) : inSource).map(amountOf);
  if (amounts.length === 0 || !amounts.every((amount) => amount !== undefined)) return undefined;
  return Math.min(...amounts);
}

export function amountOf(value: Abstract): number | undefined {
  if (isEndlessTtl(value)) return Infinity;
  if (value.is === 'constant')
    return typeof value.value === 'number' || /^[1-9]\d*$/.test(String(value.value)) ? Number(value.value) : undefined;
  const unresolvedCall = value.is === 'unknown' ? value.made : undefined;
  return unresolvedCall && resultOfMsCall(unresolvedCall);
}

/** Evaluates `ms('5m')` of the `ms` package, for seconds, minutes, hours and days. */
function resultOfMsCall({ unit, call }: CallRef): number | undefined {
  const callee = unit.callee(call);
  if ((callee?.kind !== 'import' && callee?.kind !== 'module') || callee.specifier !== 'ms') return undefined;
  const text = textOf(unit.argument(call, 0)) ?? '';
  const [, count, timeUnit = ''] = /^(\d+) ?(?!ms|mil|mo)([smhd])[a-z]*$/.exec(text) ?? [];
  return count === undefined ? undefined : Number(count) * (MS_PER_UNIT[timeUnit] ?? 1);
}

/** Whether the value is effectively infinite, such as `Number.MAX_SAFE_INTEGER` or `Infinity`. */
export function isEndlessTtl(value: Abstract): boolean {
  if (value.is === 'constant') return typeof value.value === 'number' && value.value >= Number.MAX_SAFE_INTEGER;
  return value.is === 'global' && ENDLESS_GLOBALS.has([value.name, ...value.path].join('.'));
}
