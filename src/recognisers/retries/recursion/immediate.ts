/** Checks whether a cycle without a visible delay really retries immediately. If that is in doubt, its delay is unknown. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentId, argumentIds, EXPRESSION, functionArguments, guardsUpTo, isAwaited } from '../../../link/ir/index.ts';
import type { FileUnit, Value, ValueId } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { isFinishedBefore } from '../../../models/calls/index.ts';
import { hasWait } from '../../../models/sleep/index.ts';
import { isConnectCall, isRestartFunction } from '../conditions/names.ts';
import { SMALLER_BATCH, splitsBatch } from '../policy/split-batches.ts';
import { hasFailureEvent, type Cycle } from './cycles.ts';
import type { RecursiveRetry } from './recognise.ts';
import { reconnectsOnStatus } from './reconnects.ts';

/** The reason for doubt, or undefined if the retry is immediate. */
export function reasonToDoubtImmediacy(program: Program, retry: RecursiveRetry, attempts: RetryConstruct['attempts']): string | undefined {
  const { unit, cycle, retriedCalls } = retry;
  if (retriedCalls.some((call) => hasWait(program, { unit, id: call.result }))) return 'the retried call has its own delay';
  if (hasFailureEvent(cycle) && waitsBeforeListening(program, unit, cycle)) return 'the next attempt may begin with a delay';
  if (retry.failurePaths.every((path) => splitsBatch(retry.iteration, path))) return SMALLER_BATCH;
  // The remaining doubts concern code that may not be a plain retry. A counter of attempts outweighs them.
  if (attempts.kind === 'finite' && attempts.by === 'count') return undefined;
  const isStatusReconnect = reconnectsOnStatus(program, retry);
  if ((hasFailureEvent(cycle) || isStatusReconnect) && listensAfterConnecting(unit, cycle))
    return 'a failed connection attempt is not retried';
  if (usesUnresolvedScheduler(unit, cycle)) return 'the next attempt is passed to a function that may delay it';
  return !isStatusReconnect && passesThroughOtherFunctions(unit, cycle)
    ? 'the functions in the cycle may move on to other work'
    : undefined;
}

/** Matches `later(() => open(), ms)` after the failure, where it is unknown how `later` runs its callback. */
function usesUnresolvedScheduler(unit: FileUnit, { chain, closing }: Cycle): boolean {
  const failureIndex = chain.findLastIndex(({ trigger }) => trigger === 'failed-event' || trigger === 'rejected' || trigger === 'event');
  return (
    failureIndex >= 0 &&
    [...chain.slice(failureIndex + 1), closing].some(
      ({ trigger, runner, call, to }) =>
        trigger === 'call' && runner === undefined && call !== undefined && functionArguments(unit, call).includes(to),
    )
  );
}

/** `if (delay) await sleep(delay); socket.on('close', reopen)`. Constants rule it out: `if (isFirst) await sleep(…)`, and `reopen(false)`. */
function waitsBeforeListening(program: Program, unit: FileUnit, { start, chain: [first], closing }: Cycle): boolean {
  const isConstant = (id: ValueId | undefined): boolean => id === undefined || unit.value(id)?.kind === 'constant';
  const isFixed = (value: Value): boolean => value.kind === 'parameter' && isConstant(argumentId(closing.call, value.index));
  return unit.callsIn(start).some((call) => {
    const isEarlier = first?.call !== undefined && isAwaited(call) && isFinishedBefore(call, first.call);
    if (!isEarlier || !hasWait(program, { unit, id: call.result })) return false;
    const inputs = [...argumentIds(call), ...guardsUpTo(unit, call, start).map(({ test }) => test)];
    return !flowsFrom(unit, inputs, { edges: EXPRESSION, matches: isFixed }).found;
  });
}

/** In `const link = await connect(); link.on('close', open)`, a failed `connect` throws before the listener is added. */
function listensAfterConnecting(unit: FileUnit, { start, chain: [first] }: Cycle): boolean {
  return unit.callsIn(start).some((call) => first?.call !== undefined && isFinishedBefore(call, first.call) && isConnectCall(unit, call));
}

/** In `runJob → finish → runJob`, `finish` may take the next job instead of the failed one. */
function passesThroughOtherFunctions(unit: FileUnit, { chain }: Cycle): boolean {
  // The functions before a failure event only add its listener.
  const afterFailure = chain.slice(chain.findLastIndex(({ trigger }) => trigger === 'failed-event') + 1);
  // A synchronous `reconnect()` does not count, because restarting is its only purpose. Nor does a named Promise executor.
  return afterFailure.some(
    ({ to, trigger, call }) =>
      trigger === 'call' &&
      call?.construct !== true &&
      unit.function(to)?.name !== undefined &&
      (unit.function(to)?.async === true || !isRestartFunction(unit, to)),
  );
}
