/**
 * Recognises timeout values that the library reads differently than intended: the wrong unit, 0 for "no limit", or a duration confused
 * with a timestamp.
 */
import type { DeadlineOption } from '../../../catalog/schema.ts';
import type { IneffectiveOption } from '../../../link/program-facts.ts';
import type { Abstract, Program, Ref } from '../../../link/values/index.ts';
import { currentTimeCall, resolutionMs } from '../../../models/clock/index.ts';

export interface WrongValue {
  readonly why: string;
  readonly does: IneffectiveOption['does'];
  /** The same duration in the option's own unit. */
  readonly converted?: number;
}

/** A millisecond timeout below this value is assumed to be meant as seconds. */
const MIN_PLAUSIBLE_MS = 30;

/** A timeout in seconds above this value is assumed to be meant as milliseconds. */
const MAX_PLAUSIBLE_SECONDS = 3600;

/** A date in 1973, in epoch milliseconds. A smaller number was meant as a duration. */
const MIN_TIMESTAMP = 100_000_000_000;

/** `row` is the catalog's description of the option. Undefined if the value is plausible or unresolved. */
export function wrongValue(program: Program, row: DeadlineOption, value: Abstract): WrongValue | undefined {
  if (row.form === 'absolute') return row.relative === true ? timestampAsDuration(program, value) : durationAsTimestamp(value);
  if (row.form !== 'duration' || row.ineffective !== undefined || value.is !== 'constant' || typeof value.value !== 'number')
    return undefined;
  if (row.off?.includes(value.value) === true) return undefined;
  return value.value === 0 ? misusedZero(row) : wrongUnit(row, value.value);
}

/** `timeout: 0` in a library where 0 does not mean "no limit". */
function misusedZero({ zero }: DeadlineOption): WrongValue | undefined {
  if (zero === undefined || zero === 'unset') return undefined;
  return zero === 'at-once'
    ? { why: '0 does not disable the timeout, it makes every call fail immediately', does: 'fails-at-once' }
    : { why: '0 does not disable the timeout, so the default limit still applies', does: 'stays-limited' };
}

function wrongUnit({ unit }: DeadlineOption, amount: number): WrongValue | undefined {
  if (unit === 'ms' && amount > 0 && amount < MIN_PLAUSIBLE_MS) {
    const why = `it is read as milliseconds, and ${String(amount)} ms expires before a response can arrive`;
    return { why, does: 'fails-at-once', converted: Math.round(amount * 1000) };
  }
  if (unit === 's' && amount > MAX_PLAUSIBLE_SECONDS) {
    const why = `it is read as seconds, and ${String(amount)} s is more than an hour`;
    return { why, does: 'nothing', ...(amount % 1000 === 0 && { converted: amount / 1000 }) };
  }
  return undefined;
}

/** `deadline: 5000`, where the library expects a point in time. */
export function durationAsTimestamp(value: Abstract): WrongValue | undefined {
  const amount = value.is === 'constant' ? value.value : undefined;
  if (typeof amount !== 'number' || amount <= 0 || amount >= MIN_TIMESTAMP) return undefined;
  return {
    why: `it is a point in time, and ${String(amount)} is a date in the 1970s, so every call fails immediately`,
    does: 'fails-at-once',
  };
}

/** `deadline: Date.now() + 5000`, where the library reads a number as a duration. */
function timestampAsDuration(program: Program, value: Abstract): WrongValue | undefined {
  const isEpochConstant =
    value.is === 'constant' && typeof value.value === 'number' && value.value >= MIN_TIMESTAMP && value.value !== Infinity;
  const isTimestamp = isEpochConstant || (value.is === 'computed' && addsToClock(program, value.ref));
  return isTimestamp
    ? { why: 'a number is read as a duration here, so a timestamp means decades (use a Date for a point in time)', does: 'nothing' }
    : undefined;
}

/** `Date.now() + 5000`. */
export function addsToClock(program: Program, { unit, id }: Ref): boolean {
  const value = unit.value(id);
  if (value?.kind !== 'binary' || value.operator !== '+') return false;
  return [value.left, value.right].some(
    (side) => currentTimeCall(program, unit, side) !== undefined && resolutionMs(program, unit, [side]) === 1,
  );
}
