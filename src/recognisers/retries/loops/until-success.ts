/**
 * Decides whether a loop is a retry although it can also repeat without a failure.
 * Most such loops are polls or the main loop of a worker, so only the forms in this file count.
 */
import { RECONNECT_MENTION as RECONNECT_LOOP_FUNCTION } from '../../../link/heuristics/index.ts';
import { atomsOf, contains, functionName, nodesIn, variableReadBy } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { awaitedCall, type Program } from '../../../link/values/index.ts';
import { isMutatingRequest } from '../attempts/mutating-requests.ts';
import { sourceCallsOf } from '../attempts/retried-calls.ts';
import { isConnectCall, testsAttemptCounter } from '../conditions/names.ts';
import { catchClausesOn } from '../conditions/path.ts';
import { valueTestedAsMissing } from '../effects/existence-checks.ts';
import { stopReasonOfFlag } from '../iterations/lifecycle.ts';
import { variablesIn } from '../policy/attempts.ts';
import { hasAttemptLimit } from './attempt-counters.ts';
import { isCountedLoop, loopConditions, variableName, writesInLoop } from './loop-facts.ts';
import { hasDelay, isCatchPath, isImmediate } from './path-predicates.ts';
import { pollsAtOneInterval, pollsResponseContent } from './polling.ts';
import type { LoopCandidate } from './recognise-loop.ts';
import type { Sameness } from './same-operation.ts';

export function isRetryDespiteSuccessPaths(program: Program, candidate: LoopCandidate, operation: Sameness): boolean {
  if (isNamedReconnect(candidate) || reopensStream(candidate)) return true;
  if (operation === 'same' && countsAttemptsUntilDone(program, candidate)) return true;

  const iteratesOverItems = operation === 'counter' || candidate.loop.region.over !== undefined;
  if (iteratesOverItems || pollsAtOneInterval(program, candidate) || pollsResponseContent(program, candidate)) return false;
  return (
    hasAttemptLimit(program, candidate) ||
    repeatsUntilFlagChanges(candidate) ||
    countsFailuresUntilResult(program, candidate) ||
    repeatsUntilAssigned(candidate) ||
    isConnectionLoop(program, candidate)
  );
}

/** A loop in `reconnect()` that catches errors is a retry, even if it also waits for a peer that is not ready. */
function isNamedReconnect({ loop: { unit, function: id }, paths }: LoopCandidate): boolean {
  return paths.exitsOnSuccess && RECONNECT_LOOP_FUNCTION.test(functionName(unit, id)) && paths.failurePaths.every(isCatchPath);
}

/** `while (true) { try { for await (const event of client.subscribe()) … } catch { … } }` reopens a stream whenever it ends. */
function reopensStream({ loop: { unit, region }, paths, retriedCalls }: LoopCandidate): boolean {
  if (region.over !== undefined || !paths.failurePaths.every(isCatchPath)) return false;
  return nodesIn(region.body)
    .flatMap((node) => (node.kind === 'loop' && node.form === 'for-await' ? sourceCallsOf(unit, node.over) : []))
    .some((call) => retriedCalls.includes(call) && isConnectCall(unit, call));
}

/** Matches `while (unsent.length > 0 && attempt < 5)`. If the loop sleeps after a success and only reads, it is a poll. */
function countsAttemptsUntilDone(program: Program, { loop, paths, retriedCalls }: LoopCandidate): boolean {
  const conditions = loopConditions(loop);
  const bounds = conditions.filter(({ value }) => testsAttemptCounter(loop.unit, value));
  if (bounds.length === 0 || bounds.length === conditions.length || !isCountedLoop(program, loop)) return false;
  return !paths.successPaths.some(hasDelay) || retriedCalls.every((call) => isMutatingRequest(program, loop.unit, call));
}

/** Matches `while (exists) { try { await remove(); exists = await check(); } catch { await sleep(ms); } }`. */
export function repeatsUntilFlagChanges({ loop, paths }: LoopCandidate): boolean {
  const {
    unit,
    region: { test },
  } = loop;
  if (test === undefined || !paths.failurePaths.every(hasDelay) || !paths.successPaths.every(isImmediate)) return false;
  return [...loopConditions(loop), ...atomsOf(unit.facts, test, false)].some(({ value }) => {
    const flag = variableReadBy(unit, value);
    // A flag such as `running` or `stopped` controls a worker, and is not the result of an attempt.
    const isLifecycleFlag = [true, false].some((truth) => stopReasonOfFlag(variableName(unit, flag), truth) !== undefined);
    return !isLifecycleFlag && writesInLoop(loop, flag).some((write) => unit.value(write.value)?.kind !== 'constant');
  });
}

/** Matches `while (!row && failures < 10)`, where only a `catch` clause advances the counter. */
function countsFailuresUntilResult(program: Program, { loop, paths }: LoopCandidate): boolean {
  const { unit } = loop;
  const isResult = (id: ValueId): boolean => {
    const value = unit.value(id);
    if (value?.kind === 'member') {
      return unit.value(value.object)?.kind === 'this' && typeof value.property === 'string' && !isStopFlag(value.property);
    }
    const variable = variableReadBy(unit, id);
    return !isStopFlag(variableName(unit, variable)) && writesInLoop(loop, variable).length > 0;
  };
  const countsFailures = (id: ValueId): boolean => {
    const writes = unit.value(id)?.kind === 'binary' ? variablesIn(unit, id).flatMap((variable) => writesInLoop(loop, variable)) : [];
    return writes.length > 0 && writes.every(({ span }) => catchClausesOn(paths.failurePaths).some((clause) => contains(clause, span)));
  };
  return (
    paths.successPaths.every(isImmediate) &&
    loopConditions(loop).some(({ value, truth }) => !truth && isResult(value)) &&
    loopConditions(loop).some(({ value }) => countsFailures(value)) &&
    isCountedLoop(program, loop)
  );
}

/** In `while (!stock) { try { stock = await load(); } catch { … } }`, only a failure leaves the variable empty. */
export function repeatsUntilAssigned({ loop, paths, retriedCalls }: LoopCandidate): boolean {
  const { unit } = loop;
  if (!paths.successPaths.every(isImmediate) || !paths.failurePaths.every(isCatchPath)) return false;
  return loopConditions(loop).some(({ value, truth }) => {
    const variable = variableReadBy(unit, valueTestedAsMissing(unit, value, truth));
    const writes = isStopFlag(variableName(unit, variable)) ? [] : writesInLoop(loop, variable);
    return writes.length > 0 && writes.every((write) => isWholeResponse(unit, write.value, retriedCalls));
  });
}

/** A name such as `stopped` in `while (!stopped)`. */
function isStopFlag(name: string): boolean {
  return stopReasonOfFlag(name, false) !== undefined;
}

/** Matches `await load()` and its `data` or `body`. Any other property may be one that a poll is waiting for. */
function isWholeResponse(unit: FileUnit, id: ValueId, retriedCalls: readonly CallEvent[]): boolean {
  const value = unit.value(id);
  const isBody = value?.kind === 'member' && (value.property === 'data' || value.property === 'body');
  const call = awaitedCall(unit, isBody ? value.object : id);
  return call !== undefined && retriedCalls.includes(call);
}

/** `while (running) { try { await connect(); … } catch { … } }` keeps a connection open. An iterator's `next()` does not. */
function isConnectionLoop(program: Program, { loop, retriedCalls }: LoopCandidate): boolean {
  const isIterator = loop.unit.function(loop.function)?.name === 'next';
  return !isIterator && retriedCalls.some((call) => isConnectCall(loop.unit, call)) && !isCountedLoop(program, loop);
}
