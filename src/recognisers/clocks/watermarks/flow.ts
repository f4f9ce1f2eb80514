/**
 * Whether a stored time is a watermark: the position from which the next run fetches newer items.
 * The search follows the time forwards through conversions, objects and project functions.
 */
import { search } from '../../../link/dataflow/index.ts';
import { usesOfValue, type CallEvent, type FileUnit, type Use, type ValueId } from '../../../link/ir/index.ts';
import { callees, type Program, type Ref } from '../../../link/values/index.ts';
import { conversionOf, isClockOperation, timeInputsOf } from '../../../models/clock/index.ts';
import { invocationsOf, receivingParameters, resultsInCallers } from '../code/calls.ts';
import { isLargeShift } from '../times/offsets.ts';
import { isBoundOfListFilter, isLowerBoundOfRequest } from './lower-bounds.ts';

interface TrackedTime extends Ref {
  /** Set if the value is an object that holds the time under this key. */
  readonly key?: string;
}

/** Whether the time becomes the lower bound of a query or an API call. */
export function boundsRequest(program: Program, unit: FileUnit, time: ValueId): boolean {
  return reaches(program, { unit, id: time }, (ref) => isLowerBoundOfRequest(program, ref.unit, ref.id));
}

/** Also accepts a filter over a list. Use it only for a persisted time: a time in memory may filter the process's own items. */
export function boundsRequestOrFilter(program: Program, unit: FileUnit, time: ValueId): boolean {
  return reaches(
    program,
    { unit, id: time },
    (ref) => isLowerBoundOfRequest(program, ref.unit, ref.id) || isBoundOfListFilter(program, ref.unit, ref.id),
  );
}

/** The values that hold the time in the functions that it is passed down to. */
export function passedDown(program: Program, starts: readonly Ref[]): readonly Ref[] {
  return search<TrackedTime>(starts, timeFlow(program, { followsReturns: false })).visited.filter(({ key }) => key === undefined);
}

function reaches(program: Program, start: Ref, isBound: (time: Ref) => boolean): boolean {
  return search<TrackedTime>([start], {
    ...timeFlow(program, { followsReturns: true }),
    matches: (time) => time.key === undefined && isBound(time),
  }).found;
}

function timeFlow(program: Program, { followsReturns }: { readonly followsReturns: boolean }): Parameters<typeof search<TrackedTime>>[1] {
  return {
    order: 'breadth-first',
    key: ({ unit, id, key = '' }) => `${unit.path}:${String(id)}:${key}`,
    next: (time) =>
      usesOfValue(time.unit, time.id)
        .filter((use) => followsReturns || use.as !== 'return')
        .flatMap((use) => [
          ...acrossFunctions(program, time.unit, use).map(({ unit, id }) => ({ ...time, unit, id })),
          ...(time.key === undefined ? followTime(program, time, use) : followObjectWithTime(time, use)),
        ]),
    maxNodes: 'clocks.watermarkValues',
  };
}

/** Steps from a return value to the callers, and from an argument to the parameter. */
function acrossFunctions(program: Program, unit: FileUnit, use: Use): readonly Ref[] {
  if (use.as === 'return') return resultsInCallers(program, unit, use.function);
  // Entering a shared converter such as `toUnixTime` would lead to all of its unrelated callers.
  if (use.as !== 'argument' || conversionOf(unit, use.call) !== undefined) return [];
  return receivingParameters(program, unit, use.call, use.index);
}

function followTime(program: Program, time: Ref, use: Use): readonly TrackedTime[] {
  const { unit } = time;
  if (use.as === 'same') return [{ unit, id: use.by }];
  if (use.as === 'property') return [{ unit, id: use.by, key: use.key }];
  if (use.as === 'operand') return staysClose(program, time, use.by) ? [{ unit, id: use.by }] : [];
  if (use.as === 'argument') return convertedBy(program, time, use.call);
  if (use.as !== 'object') return [];
  // A settings table returns the time as `row.value`.
  if (use.property === 'value') return [{ unit, id: use.by }];
  return invocationsOf(unit, use.by).flatMap((call) => convertedBy(program, time, call));
}

/** Follows `{ from: time }` until the code reads `from` again. */
function followObjectWithTime(object: TrackedTime, use: Use): readonly TrackedTime[] {
  if (use.as === 'object') return use.property === object.key ? [{ unit: object.unit, id: use.by }] : [];
  return use.as === 'same' || use.as === 'spread' ? [{ ...object, id: use.by }] : [];
}

/** The call's result, if it still stands for the time: `time.toISOString()`, `Math.max(time, earliest)`. */
function convertedBy(program: Program, time: Ref, call: CallEvent): readonly Ref[] {
  const { unit } = time;
  const keepsTime =
    conversionOf(unit, call) === undefined
      ? unit.callName(call) === 'max' || callees(program, { unit, call }).some(isClockOperation)
      : staysClose(program, time, call.result);
  return keepsTime ? [{ unit, id: call.result }] : [];
}

function staysClose(program: Program, { unit, id }: Ref, derived: ValueId): boolean {
  return timeInputsOf(unit, derived).includes(id) && !isLargeShift(program, unit, derived);
}
