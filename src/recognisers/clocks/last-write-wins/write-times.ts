/** Whether an operand of a comparison is a write time: the time at which a record was written or a message was sent. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { isWriteTime, LOGICAL_CLOCK } from '../../../link/heuristics/index.ts';
import { ALIAS, argumentId, argumentIds, literalAt, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { awaitedCall, variableNamesOf, type Program } from '../../../link/values/index.ts';
import { clockReadingAt, derivationOf, isUnshiftedWallClock, originOf, type ClockReading } from '../../../models/clock/index.ts';
import { valuesWrittenTo } from '../code/fields.ts';
import { hasWords, stringAt, valueKind } from '../code/values.ts';
import { toleratesSkew } from '../storage/timestamp-fields.ts';
import { ownStampOf } from './own-stamps.ts';

export interface ComparedTime {
  /** The value without its conversions and defaults: `row.at` for `new Date(row.at ?? 0)`. */
  readonly base: ValueId;
  readonly name: string;
  /** The record, if the operand is one of its fields. */
  readonly record: ValueId | undefined;
  /** The reading, if the operand is the current time. */
  readonly reading: ClockReading | undefined;
  readonly isWriteTime: boolean;
  /** The calls that set it to the current time, if only they show it to be a write time. */
  readonly stamps: readonly CallEvent[] | undefined;
}

/** Describes an operand. Returns undefined for a constant, and for a cutoff such as `now - maxAge`. */
export function comparedTimeAt(program: Program, unit: FileUnit, id: ValueId | undefined): ComparedTime | undefined {
  if (id === undefined) return undefined;
  const origin = originOf(program, unit, id);
  if (origin?.shifted === true) return undefined;
  const expression = unit.value(id);
  const withoutUnaryPlus = expression?.kind === 'unary' && expression.operator === '+' ? expression.operand : id;
  const steps = derivationOf(unit, [withoutUnaryPlus]);
  const hasUnknownArithmetic = origin === undefined && steps.some((step) => valueKind(unit, step) === 'binary');
  // The base is the outermost step that has a name, or else the innermost one that is not a constant.
  const base = steps.find((step) => unit.identifier(step) !== undefined) ?? steps.findLast((step) => !isConstant(unit, step));
  if (base === undefined || hasUnknownArithmetic) return undefined;

  const value = unit.value(base);
  const name = unit.identifier(base) ?? nameInCacheKey(unit, base) ?? steps.flatMap((step) => variableNamesOf(unit, step))[0] ?? '';
  const record = value?.kind === 'member' && typeof value.property === 'string' ? value.object : undefined;
  const reading = origin?.is === 'clock' && !origin.saved && record === undefined ? origin : undefined;
  const isKnown = reading !== undefined || holdsWriteTime(program, unit, name);
  const stamp = isKnown ? undefined : ownStampOf(program, unit, base);
  return { base, name: stamp?.name ?? name, record, reading, isWriteTime: isKnown || stamp !== undefined, stamps: stamp?.writes };
}

/** Returns `ts` for `await redis.hget(key, 'ts')` and for `await redis.get('price:ts')`. */
function nameInCacheKey(unit: FileUnit, id: ValueId): string | undefined {
  const key = stringAt(unit, argumentId(awaitedCall(unit, id), -1));
  return key?.split(':').find((part) => /^\w+$/.test(part) && isWriteTime(part));
}

function isConstant(unit: FileUnit, id: ValueId): boolean {
  const kind = valueKind(unit, id);
  return kind === 'constant' || kind === 'undefined';
}

/** A field holds a write time if the file sets it from the wall clock, or if it is named like one and is not a logical clock. */
export function holdsWriteTime(program: Program, unit: FileUnit, field: string): boolean {
  const written = valuesWrittenTo(unit, field);
  if (written.map((id) => originOf(program, unit, id)).some(isUnshiftedWallClock)) return !toleratesSkew(field);
  return isWriteTime(field) && !written.some((id) => isLogicalClock(program, unit, id));
}

/** Whether the file advances the field like a counter, `this.timestamp += 1`, and never sets it from the clock. */
export const isLogicalCounter = defineQuery(
  (program: Program, unit: FileUnit, field: string): boolean => {
    const written = valuesWrittenTo(unit, field);
    return written.some((id) => isLogicalClock(program, unit, id)) && !written.some((id) => originOf(program, unit, id)?.is === 'clock');
  },
  { variant: (_program, _unit, field) => field },
);

/** Matches `Math.max(now, previous + 1)`. */
export function isHybridClock(program: Program, unit: FileUnit, call: CallEvent | undefined): boolean {
  if (call === undefined || unit.callName(call) !== 'max') return false;
  const [reading] = argumentIds(call).flatMap((id) => clockReadingAt(program, unit, id) ?? []);
  const previous = argumentIds(call).filter((id) => clockReadingAt(program, unit, id)?.call !== reading?.call);
  const steps = derivationOf(unit, previous).map((id) => unit.value(id));
  return steps.some((step) => step?.kind === 'binary' && step.operator === '+');
}

/** Matches `++clock`, `Math.max(a, b) + 1`, `lamport.tick()` and a hybrid clock. */
function isLogicalClock(program: Program, unit: FileUnit, start: ValueId): boolean {
  return flowsFrom(unit, start, {
    edges: [...ALIAS, 'callee', 'member'],
    matches: (value, id) => {
      const isIncrement = value.kind === 'binary' && value.operator === '+' && literalAt(unit, value.right) === 1;
      return isIncrement || isHybridClock(program, unit, unit.callOf(id)) || hasWords(LOGICAL_CLOCK, unit.identifier(id) ?? '');
    },
  }).found;
}
