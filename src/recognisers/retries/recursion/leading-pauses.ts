/** Finds a pause that a reconnect makes before it opens the connection, and not in the listener that starts it. */
import { dominates, type CallEvent, type ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { isFinishedBefore, reachOfCall } from '../../../models/calls/index.ts';
import { hasWait } from '../../../models/sleep/index.ts';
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
    hasWait(program, { unit, id: call.result }) && reachOfCall(program, { unit, call }).locality === 'local';
  return unit
    .callsIn(cycle.start)
    .filter((call) => precedesEveryAttempt(call) && isPause(call))
    .map(({ result }) => result);
}
