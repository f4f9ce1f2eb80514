/** How retries use the clock: for deadlines, and in hand-written delays that poll it. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { contains, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { currentTimeCall, readsClock } from '../../../models/clock/index.ts';
import type { Iteration } from './iteration.ts';

/**
 * A deadline compares a reading from before the first attempt with a fresh one. This matches a comparison whose two readings
 * are both taken before the loop, or both in each attempt: `for (;;) { const start = Date.now(); … Date.now() - start > 5000 }`.
 */
export function missesTotalTime(program: Program, comparison: Ref, { unit, body, beforeAttempt }: Iteration): boolean {
  if (comparison.unit !== unit) return false;
  const terms = sourcesOf(unit, comparison.id, { edges: ['binary'], matches: ({ kind }) => kind !== 'binary' }).ids;
  const [first, second, ...others] = [...terms]
    .filter((id) => readsClock(program, { ...comparison, id }))
    .map((id) => readingAt(program, unit, id));
  if (first === undefined || second?.function !== first.function || others.length > 0) return false;
  if (body !== undefined) return contains(body, first.span) === contains(body, second.span);
  return beforeAttempt !== undefined && [first, second].some(({ span }) => contains(beforeAttempt, span));
}

/** Matches a loop that continues only while `Date.now() > deadline` or `Date.now() - start > 5000`. */
export function holdsOnceLate(program: Program, { unit, id }: Ref, truth: boolean, iteration: Iteration): boolean {
  const comparison = unit.value(id);
  if (comparison?.kind !== 'binary' || !comparison.operator.startsWith(truth ? '>' : '<')) return false;
  const left = unit.value(comparison.left);
  const call = readingAt(program, unit, left?.kind === 'binary' && left.operator === '-' ? left.left : comparison.left);
  if (call?.arguments.length !== 0 || iteration.unit !== unit || iteration.body === undefined) return false;
  return contains(iteration.body, call.span);
}

/** A variable that is assigned again in the loop holds no single reading. */
function readingAt(program: Program, unit: FileUnit, id: ValueId): CallEvent | undefined {
  return unit.value(id)?.kind === 'merge' ? undefined : currentTimeCall(program, unit, id);
}
