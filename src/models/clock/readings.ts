/** Which calls and expressions give the current time, and in what unit. */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { CLOCK_METHOD, TO_SECONDS } from '../../link/heuristics/index.ts';
import { literalAt, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import type { Program, Ref } from '../../link/values/index.ts';
import { derivationOf, timeInputsOf } from './conversions.ts';
import { clockReadingAt, MS_PER_SECOND, readingTakenBy, type ClockReading } from './origin.ts';

/** The readings that the file takes by calls without arguments. */
export const readingsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly ClockReading[] =>
    unit.facts.calls.filter((call) => call.arguments.length === 0).flatMap((call) => readingTakenBy(program, { unit, call }) ?? []),
  { initial: [] },
);

/** The call that reads the clock, if the value is that instant in any format: `new Date()` in `+new Date()`. */
export function currentTimeCall(program: Program, unit: FileUnit, id: ValueId): CallEvent | undefined {
  const reading = clockReadingAt(program, unit, id);
  return reading?.shifted === false && !reading.saved ? reading.call : undefined;
}

/** Whether the value is an unshifted clock reading, or is named like one: `deps.now()`, `date.getTime()`. */
export function mayBeCurrentTime(program: Program, unit: FileUnit, id: ValueId): boolean {
  const reading = clockReadingAt(program, unit, id);
  if (reading !== undefined) return !reading.shifted;
  const name = unit.identifier(unit.callOf(id)?.callee ?? id) ?? '';
  return name === 'getTime' || CLOCK_METHOD.test(name);
}

/** Whether the value is computed from a reading. It may be a duration or a comparison: `Date.now() - startedAt > 5000`. */
export function readsClock(program: Program, { unit, id: start }: Ref): boolean {
  return flowsFrom(unit, start, {
    edges: ['binary', 'unary', 'awaited', 'default', 'merge', 'variable', 'member'],
    follow: ({ kind }, id) => (kind === 'result' ? timeInputsOf(unit, id) : undefined),
    matches: (_value, id) => {
      const call = unit.callOf(id);
      return call !== undefined && readingTakenBy(program, { unit, call }) !== undefined;
    },
  }).found;
}

/** Milliseconds per unit of the times: 1000 for `Date.now() / 1000` and `dayjs().unix()`. The outermost change of unit decides. */
export function resolutionMs(program: Program, unit: FileUnit, times: readonly ValueId[]): number {
  let resolution = changeOfUnit(unit, times);
  let reading = times.map((id) => clockReadingAt(program, unit, id)).find((one) => one !== undefined);
  for (; reading?.wraps !== undefined; reading = reading.wraps.reading) {
    resolution ??= changeOfUnit(reading.wraps.reading.unit, [reading.wraps.returned]);
  }
  return resolution ?? reading?.resolutionMs ?? 1;
}

function changeOfUnit(unit: FileUnit, times: readonly ValueId[]): number | undefined {
  for (const id of derivationOf(unit, times)) {
    const value = unit.value(id);
    if (TO_SECONDS.test(unit.callName(unit.callOf(id)))) return MS_PER_SECOND;
    if (value?.kind !== 'binary') continue;
    if (value.operator === '*') return 1;
    if (value.operator === '/') return literalAt(unit, value.right) === MS_PER_SECOND ? MS_PER_SECOND : 1;
  }
  return undefined;
}
