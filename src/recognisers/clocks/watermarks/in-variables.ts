/** Finds watermarks that a poller sets from the local clock and keeps in a variable between runs. */
import { TIMESTAMP } from '../../../link/heuristics/index.ts';
import { usesOfValue, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { clockReadingAt, isFieldRead, isFromClock, originOf } from '../../../models/clock/index.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { findValues, valueKind } from '../code/values.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { sendsArguments } from '../storage/remote-calls.ts';
import { decisionAt, decisionAtReading } from '../times/decision.ts';
import { latestReading } from '../times/latest-reading.ts';
import { boundsRequest } from './flow.ts';
import { isWatermarkName } from './reads.ts';

/** Matches `find({ updatedAt: { gt: lastSync } })`, where `lastSync` holds an earlier reading. It is reported at the condition. */
export function watermarkInQuery(program: Program, unit: FileUnit, condition: QueryCondition): ClockDecision | undefined {
  if (!condition.isLowerBound || !TIMESTAMP.test(condition.column)) return undefined;
  const reading = clockReadingAt(program, unit, condition.value);
  if (reading === undefined || reading.shifted) return undefined;
  if (!reading.saved && !isFromPreviousIteration(program, unit, condition.value)) return undefined;
  const query = receivingCall(program, unit, condition.container);
  if (query === undefined || !sendsArguments(program, unit, query)) return undefined;
  return decisionAt(unit, condition.span, { decides: 'watermark', subject: condition.column }, reading);
}

/** Matches the argument in `while (true) { await rowsAfter(since); since = new Date(); }`. */
function isFromPreviousIteration(program: Program, unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  // Values are numbered in evaluation order, so an input with a greater id comes from later in the loop.
  const loopInputs = value?.kind === 'merge' ? value.values.filter((input) => input > id) : [];
  return loopInputs.some((input) => valueKind(unit, input) === 'result' && latestReading(program, unit, input) !== undefined);
}

/**
 * Matches `let seen = new Date(); async function poll() { await api.list({ since: seen }); seen = new Date(); }`.
 * `reported` holds the offsets of the readings that `watermarkInQuery` already covers.
 */
export function variableWatermarksIn(program: Program, unit: FileUnit, reported: ReadonlySet<number>): readonly ClockDecision[] {
  return unit.facts.bindings.flatMap(({ name, captured, writes, function: declaredIn }, binding) => {
    // Skips the initialisation: the declaring function's writes if a closure captures the variable, or else the first write.
    const updates = captured ? writes.filter((write) => write.function !== declaredIn) : writes.slice(1);
    if (updates.length === 0) return [];
    // A loop variable needs the name of a watermark, because a loop may also step through a range of dates.
    const survivesRun = captured || (isWatermarkName(name) && updates.some(({ value }) => feedsNextIteration(program, unit, value)));
    if (!survivesRun) return [];
    const origins = writes.map(({ value }) => originOf(program, unit, value));
    const isAdvancedFromRows = origins.some(isFieldRead);
    if (isAdvancedFromRows || origins.some((origin) => origin?.is === 'clock' && reported.has(origin.call.span[0]))) return [];

    const reading = updates.flatMap(({ value }) => latestReading(program, unit, value) ?? []).at(-1);
    if (reading === undefined) return [];
    const reads = findValues(unit, (value) => (value.kind === 'variable' || value.kind === 'merge') && value.binding === binding);
    return reads.some((id) => boundsRequest(program, unit, id)) ? [decisionAtReading(reading, 'watermark', name)] : [];
  });
}

/** Whether the value is a reading that flows back to the head of a loop. */
function feedsNextIteration(program: Program, unit: FileUnit, id: ValueId): boolean {
  return (
    isFromClock(program, unit, id) &&
    usesOfValue(unit, id).some((use) => use.as === 'same' && use.by < id && valueKind(unit, use.by) === 'merge')
  );
}
