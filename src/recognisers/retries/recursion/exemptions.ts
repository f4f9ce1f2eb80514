/** Exempts call cycles that follow a failure but are not retries themselves. */
import { watches } from '../../../catalog/index.ts';
import { TRANSPORT_OUTCOME } from '../../../link/heuristics/index.ts';
import { enclosing, functionBody, isAwaited, isInCatch, nodesIn, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { hasWait } from '../../../models/sleep/index.ts';
import { isApiCall } from '../../../models/libraries/index.ts';
import { failureKeywords } from '../conditions/keywords.ts';
import { isConnectCall, isConnectFunction, isRestartFunction } from '../conditions/names.ts';
import { hasDelay, isContentionPath } from '../loops/path-predicates.ts';
import { retryLoopsIn } from '../loops/recognise-loop.ts';
import { errorMayPersist } from '../policy/recovery.ts';
import { closingCallSpan, encloses, hasFailureEvent, type Cycle } from './cycles.ts';
import type { RecursiveRetry } from './recognise.ts';

/** The longest chain of unrelated functions that still ties a failure event to the next attempt. */
const MAX_HANDLER_CHAIN = 2;

/**
 * Matches `if (stored.status === 'failed') { await remove(key); return claim(key); }`. There is no exception, delay or
 * transport failure: the function repairs or refetches the state and starts over.
 */
export function restartsAfterRepair(program: Program, { unit, failurePaths, retriedCalls }: RecursiveRetry): boolean {
  const refetchesInput = retriedCalls.some((call) => call.arguments.some(({ value }) => unit.value(value)?.kind === 'awaited'));
  return failurePaths.every((path) => {
    if (path.failure?.by !== 'test' || isContentionPath(path) || hasDelay(path)) return false;
    const mayChangeState = path.repaired || path.possibleWaits.length > 0 || refetchesInput;
    return mayChangeState && !failureKeywords(program, unit, path).some((word) => errorMayPersist(word) || TRANSPORT_OUTCOME.test(word));
  });
}

/** In `catch { token = await renew(); continue; }`, `renew` may call this function again, but the loop is the retry. */
export function isRecoveryStepOfLoop(unit: FileUnit, { chain, closing }: Cycle): boolean {
  return (
    chain.length > 0 &&
    [closing, ...chain].some(({ trigger, call }) => {
      if (trigger !== 'call' || call === undefined || !isAwaited(call)) return false;
      const innermostBlock = enclosing(unit, call).at(-1)?.block;
      return innermostBlock?.at(-1)?.kind === 'continue' && isInCatch(unit, call);
    })
  );
}

/** In `socket.on('close', reconnect)`, where `reconnect` contains a retry loop, the loop is the retry. */
export function restartsRetryLoop(program: Program, unit: FileUnit, cycle: Cycle): boolean {
  return (
    hasFailureEvent(cycle) &&
    retryLoopsIn(program, unit)
      .filter(({ loop }) => loop.function === cycle.start)
      .some(({ retriedCalls }) => isRestartFunction(unit, cycle.start) || retriedCalls.some((call) => isConnectCall(unit, call)))
  );
}

/**
 * Matches `on('error', async () => { await checkState(); start(); })`, and handlers that reach the start through many
 * functions. Such code may call the function for other reasons than the failure.
 */
export function isIndirectEventHandler(program: Program, unit: FileUnit, cycle: Cycle): boolean {
  const { start, chain, closing } = cycle;
  if (closing.trigger === 'timer' || !hasFailureEvent(cycle)) return false;
  const isDistant = chain.length > MAX_HANDLER_CHAIN && !chain.every(({ to }) => encloses(unit, start, to));
  if (isDistant && !isRestartFunction(unit, closing.from)) return true;

  const earlierAwaits = nodesIn(functionBody(unit, closing.from))
    .filter((node) => node.kind === 'await')
    .filter(({ span }) => span[1] < closingCallSpan(closing)[0]);
  const delays = earlierAwaits.filter(({ value }) => hasWait(program, { unit, id: value }));
  // In `await close(); await sleep(ms); connect()`, the other awaits are only clean-up.
  const isDelayedReconnect = delays.length > 0 && isConnectFunction(unit, start);
  return delays.length < earlierAwaits.length && !isDelayedReconnect;
}

/** Matches `zk.create(path, (error) => zk.exists(path, attempt, …))`. The next attempt waits until the node changes or is gone. */
export function waitsOnWatch(program: Program, { unit, cycle, retriedCalls }: RecursiveRetry): boolean {
  const setsWatch = (call: CallEvent): boolean =>
    watches.some(
      (facts) => facts.ends === 'first-event' && call.arguments.length === facts.arity && isApiCall(program, { unit, call }, facts),
    );
  // A watching call that is repeated after its own failure is an ordinary retry.
  return !retriedCalls.every(setsWatch) && [...cycle.chain, cycle.closing].some(({ call }) => call !== undefined && setsWatch(call));
}
