/** Finds the calls that a retry repeats, and distinguishes them from its delays and its logging. */
import { callsBehind as callsFlowingInto } from '../../../link/dataflow/index.ts';
import { RETRY_PREDICATE } from '../../../link/heuristics/index.ts';
import { callsInBlock, hasCallback, isDropped, rootOf, variableReadBy } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { callees, type Program, type Ref } from '../../../link/values/index.ts';
import { reachOfCall, reachOfFunction } from '../../../models/calls/index.ts';
import { awaitedIn, hasWait, wrapsWait } from '../../../models/sleep/index.ts';
import { callDeliveringTo, callIgnoringAwait } from '../conditions/call-results.ts';
import { awaitOperandsIn } from '../conditions/expressions.ts';
import type { Failure, Path } from '../conditions/path.ts';
import { isLocalCallWithBackoff } from './backoff-evidence.ts';

/** The possibly remote calls whose failure leads to these paths. */
export function findRetriedCalls(program: Program, unit: FileUnit, paths: readonly Path[]): readonly CallEvent[] {
  const candidates = new Set(paths.flatMap(({ failure }) => (failure === undefined ? [] : possibleCauses(unit, failure))));
  return [...candidates].filter((call) => {
    if (isRetryPredicateCall(unit, call)) return false;
    if (isLocalCallWithBackoff(program, unit, call)) return true;
    const reach = reachOfCall(program, { unit, call }).locality;
    if (reach !== 'unknown') return reach === 'remote';
    // An unresolved call whose result is discarded is usually logging or a metric.
    return !isDropped(call) && !isOnlyDelay(program, unit, call);
  });
}

function possibleCauses(unit: FileUnit, failure: Failure): readonly CallEvent[] {
  switch (failure.by) {
    case 'catch': {
      // The awaited call may start before the block: `const pending = load(); try { await pending; }`.
      const { block } = failure.region;
      return [...callsInBlock(block), ...awaitOperandsIn(block).flatMap((id) => unit.callOf(id) ?? [])];
    }
    case 'rejected': {
      const promise = unit.receiverId(failure.call);
      return promise === undefined ? [] : sourceCallsOf(unit, promise);
    }
    case 'test':
      return sourceCallsOf(unit, failure.value);
    case 'entry':
      return [];
  }
}

/** Matches `shouldRetry(response)` and `isTransient(error)`. `retry()` and `retry(() => …)` make attempts, so they are excluded. */
export function isRetryPredicateCall(unit: FileUnit, call: CallEvent): boolean {
  const callee = rootOf(unit.facts, call.callee, ['default']);
  const name = variableReadBy(unit, callee) === undefined ? unit.identifier(callee) : undefined;
  if (name === undefined || (name === 'retry' && call.arguments.length === 0)) return false;
  return RETRY_PREDICATE.test(name) && !hasCallback({ unit, call });
}

/** Matches `sleep(100)`, but not `load()` or `timed(() => load())` where `load` both sleeps and makes a request. */
function isOnlyDelay(program: Program, unit: FileUnit, call: CallEvent): boolean {
  if (!hasWait(program, { unit, id: call.result })) return false;
  if (!hasCallback({ unit, call })) return !calleeMakesAttempt(program, unit, call);
  // If the wait is inside the callback, the callback may be the attempt itself.
  return !callees(program, { unit, call }).some((callee) => callee.is === 'function' && wrapsWait(program, callee.fn, { unit, call }));
}

/** Whether the callee is a project function that makes a remote call, or awaits a call that may be remote. */
export function calleeMakesAttempt(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return callees(program, { unit, call })
    .filter((callee) => callee.is === 'function')
    .some(({ fn }) => {
      const reach = reachOfFunction(program, fn).locality;
      return reach === 'remote' || (reach === 'unknown' && awaitedIn(program, fn).some((id) => isAttempt(program, { unit: fn.unit, id })));
    });
}

/** Whether the value is the result of a possibly remote call that contains no delay. */
export function isAttempt(program: Program, ref: Ref): boolean {
  const call = callIgnoringAwait(ref.unit, ref.id);
  return call !== undefined && !hasWait(program, ref) && reachOfCall(program, { unit: ref.unit, call }).locality !== 'local';
}

/** The calls whose results flow into the value, also through the parameter of a callback. The outermost call comes first. */
export function sourceCallsOf(unit: FileUnit, id: ValueId | undefined): readonly CallEvent[] {
  return callsFlowingInto(unit, id, {
    edges: ['receiver', 'argument', 'awaited', 'default', 'member', 'binary', 'unary', 'choice', 'merge'],
    follow: (value) => {
      const call = callDeliveringTo(unit, value);
      return call && [call.result];
    },
  });
}
