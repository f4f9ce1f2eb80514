/** Finds a pause that a reconnect makes before it opens the connection, and not in the listener that starts it. */
import { dominates, functionBody, guardsOf, type CallEvent, type ValueId } from '../../../link/ir/index.ts';
import { defineFunctionQuery } from '../../../link/query/index.ts';
import { possibleValuesOf, projectCallees, type CallRef, type FunctionValue, type Program, type Ref } from '../../../link/values/index.ts';
import { isFinishedBefore, reachOfCall } from '../../../models/calls/index.ts';
import { hasWait, waitsOf } from '../../../models/sleep/index.ts';
import type { Path } from '../conditions/path.ts';
import { opensConnection } from './cycle-calls.ts';
import type { RecursiveRetry } from './recognise.ts';

/** The failure paths, with the pause of `await sleep(ms); new WebSocket(url).on('close', reopen)`. An event drops earlier waits from a path. */
export function pathsWithLeadingPauses(program: Program, retry: RecursiveRetry): readonly Path[] {
  const followsEvent = retry.cycle.chain.some(({ trigger }) => trigger === 'failed-event' || trigger === 'event');
  const pauses = followsEvent ? pausesBeforeConnecting(program, retry) : [];
  if (pauses.length === 0) return retry.failurePaths;
  return retry.failurePaths.map((path) => ({ ...path, waits: [...new Set([...path.waits, ...pauses])] }));
}

function pausesBeforeConnecting(program: Program, { unit, cycle, retriedCalls }: RecursiveRetry): readonly ValueId[] {
  const connects = retriedCalls.filter((call) => opensConnection(program, { unit, call }));
  const attempts = connects.length > 0 ? connects : retriedCalls;
  const precedesEveryAttempt = (call: CallEvent): boolean =>
    attempts.every((attempt) => isFinishedBefore(call, attempt) && dominates(unit, call, attempt));
  const isPause = (call: CallEvent): boolean =>
    alwaysPauses(program, { unit, call }) &&
    reachOfCall(program, { unit, call }).locality === 'local' &&
    !waitsOf(program, { unit, id: call.result }).some(({ duration }) => duration !== undefined && isSwitchedOff(program, duration));
  return unit
    .callsIn(cycle.start)
    .filter((call) => precedesEveryAttempt(call) && isPause(call))
    .map(({ result }) => result);
}

/** A helper that pauses only under a condition is no better than that condition in its place. */
function alwaysPauses(program: Program, ref: CallRef): boolean {
  if (!hasWait(program, { unit: ref.unit, id: ref.call.result })) return false;
  return projectCallees(program, ref).every((helper) => hasUnguardedPause(program, helper));
}

const hasUnguardedPause = defineFunctionQuery(
  (program: Program, { unit, function: id }: FunctionValue): boolean =>
    unit.callsIn(id).some((call) => guardsOf(functionBody(unit, id), call).length === 0 && alwaysPauses(program, { unit, call })),
  { initial: false },
);

/** `sleep(isFirst ? 500 : 0)`. */
function isSwitchedOff(program: Program, duration: Ref): boolean {
  const values = possibleValuesOf(program.evaluate(duration));
  return values.every(({ is }) => is === 'constant') && values.some((one) => one.is === 'constant' && one.value === 0);
}
