/** What a call does with a function or a promise that it receives. */
import { isMemoiser } from '../../../catalog/index.ts';
import { factsOf } from '../../../link/callgraph/index.ts';
import { DEFERS_CALLBACK, PROMISE_CHAIN_METHOD } from '../../../link/heuristics/index.ts';
import { isAwaited, isAwaitedOrReturned, isPromiseClass, isReturned, rootOf, type ValueId } from '../../../link/ir/index.ts';
import { libraryCalleeOf, projectCallees, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import type { Host } from './function-uses.ts';

/**
 * When the call runs its callback. `later`: from a timer or for an event. `ignored`: at once, and it drops the promise. `waited`: the
 * call's result fails with the callback, which is assumed for any call that is awaited or returned.
 */
export function timingAt(program: Program, ref: CallRef): 'later' | 'ignored' | 'waited' | 'unknown' {
  const { unit, call } = ref;
  const name = unit.callName(call);
  if (DEFERS_CALLBACK.test(name)) return 'later';
  // A stream's `forEach` is awaited, and passes the error on. An array's gives nothing to await.
  if ((name === 'forEach' && !isAwaited(call)) || isPromiseClass(unit.callee(call))) return 'ignored';
  const operation = libraryCalleeOf(program, { unit, call })?.operation.is;
  if (operation === 'handler') return 'unknown';
  const isWaited = isAwaitedOrReturned(call) || PROMISE_CHAIN_METHOD.test(name) || name === 'map';
  return isWaited || operation === 'retry' ? 'waited' : 'unknown';
}

/** `return trace(handler)` or `new Worker(handler)`, where nothing shows that the result is a promise. */
export function mayReturnWrapper(program: Program, { unit, call }: CallRef): boolean {
  if (call.construct) return true;
  if (!isReturned(call) || PROMISE_CHAIN_METHOD.test(unit.callName(call))) return false;
  const isRetry = libraryCalleeOf(program, { unit, call })?.operation.is === 'retry';
  return !isRetry && !projectCallees(program, { unit, call }).some((fn) => factsOf(fn)?.async === true);
}

export function memoises({ unit, call }: CallRef): boolean {
  const root = unit.value(rootOf(unit.facts, call.callee));
  if (root?.kind !== 'import' && root?.kind !== 'module') return false;
  return isMemoiser(root.specifier, unit.callName(call)) || isMemoiser(root.specifier, 'default');
}

/** The parameter that takes the argument, for each project function that the call may invoke. Undefined where none has it alone. */
export function parametersAt(
  program: Program,
  { unit, call, index }: Host,
): readonly ({ readonly fn: FunctionValue; readonly id: ValueId } | undefined)[] {
  return projectCallees(program, { unit, call }).map((fn) => {
    const parameter = factsOf(fn)?.parameters[index];
    return parameter === undefined || parameter.rest ? undefined : { fn, id: parameter.value };
  });
}
