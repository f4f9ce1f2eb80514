/** Separates a sleep from work that pauses somewhere inside. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { argumentId, literalAt, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { defineFunctionQuery } from '../../link/query/index.ts';
import { callees, calleeText, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';
import { reachOfCall, reachOfFunction } from '../calls/index.ts';
import { awaitedIn, callsThatMayResolve, isWithResolvers, passesResolve, promiseSource } from './promises.ts';
import { executorWaits, libraryWaits, presumedWaits } from './timers.ts';
import { hasWait } from './wait.ts';

/** Whether the call may wait for a timer and makes no known remote call, like `Promise.race([sleep(ms), woken])`. */
export function pausesLocally(program: Program, ref: CallRef): boolean {
  return hasWait(program, { unit: ref.unit, id: ref.call.result }) && reachOfCall(program, ref).locality !== 'remote';
}

/** Whether the call waits for a timer and nothing else. Its name counts only if the callee is unresolved. */
export function isSleep(program: Program, ref: CallRef): boolean {
  if (ref.call.construct || isWithResolvers(ref)) return executorWaits(program, ref).length > 0 && !executorStartsWork(program, ref);
  const resolved = callees(program, ref).filter((callee) => callee.is === 'function' || callee.is === 'operation');
  // `queue.pause()` and `transaction.wait()` have no duration.
  if (resolved.length === 0) return ref.call.arguments.length > 0 && presumedWaits(program, ref).length > 0;
  return resolved.every((callee) =>
    callee.is === 'function'
      ? onlySleeps(program, callee.fn)
      : callee.operation.is === 'delay' && libraryWaits(program, ref, callee.operation).length > 0,
  );
}

/** Whether the executor makes a remote call, or lets something other than a timer or an abort signal settle the promise. */
function executorStartsWork(program: Program, promise: CallRef): boolean {
  const { unit } = promise;
  const settlers = callsThatMayResolve(program, promise).filter(
    (call) =>
      literalAt(unit, argumentId(call, 0)) !== 'abort' &&
      call.arguments.some((_, position) => passesResolve(program, { unit, call }, position, promise)),
  );
  return settlers.length > 1 || reachOfCall(program, promise).locality === 'remote';
}

const onlySleeps = defineFunctionQuery(
  (program: Program, fn: FunctionValue): boolean => {
    const { unit } = fn;
    const calls = awaitedIn(program, fn)
      .flatMap((id) => alternativesOf(unit, id))
      .filter((id) => !['constant', 'undefined'].includes(unit.value(id)?.kind ?? ''))
      .map((id) => promiseSource(unit, id))
      .filter((call) => call === undefined || !isSettledPromise(unit, call));
    return (
      calls.length > 0 &&
      calls.every((call) => call !== undefined && isSleep(program, { unit, call })) &&
      reachOfFunction(program, fn).locality !== 'remote'
    );
  },
  { initial: false },
);

function alternativesOf(unit: FileUnit, id: ValueId): readonly ValueId[] {
  return [...sourcesOf(unit, id, { edges: ['awaited', 'choice'], matches: ({ kind }) => kind !== 'awaited' && kind !== 'choice' }).ids];
}

/** `if (ms <= 0) return Promise.resolve();`, or `Promise.reject(signal.reason)` in a sleep that can be aborted. */
function isSettledPromise(unit: FileUnit, call: CallEvent): boolean {
  const name = calleeText(unit, call);
  return name === 'Promise.reject' || (name === 'Promise.resolve' && call.arguments.length === 0);
}
