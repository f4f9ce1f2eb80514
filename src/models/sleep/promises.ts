/** What a function awaits, and what resolves a promise. The searches for timed waits and for event waits share these queries. */
import { factsOf } from '../../link/callgraph/index.ts';
import { callsWithin, isPromiseClass, nodesIn, type CallEvent, type FileUnit, type FunctionId, type ValueId } from '../../link/ir/index.ts';
import { argumentAt, returnsOf, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';

/** The values that a function returns, awaits or yields. A caller that awaits the function waits for them too. */
export function awaitedIn(program: Program, fn: FunctionValue): readonly ValueId[] {
  const facts = factsOf(fn);
  if (facts === undefined) return [];
  const returned = returnsOf(program, facts).flatMap(({ value }) => value ?? []);
  const awaited = nodesIn(facts.body).flatMap((node) => (node.kind === 'await' || node.kind === 'yield' ? (node.value ?? []) : []));
  return [...new Set([...returned, ...awaited])];
}

/** The `promise` of `promise.then(…)`, `promise.catch(…)` or `promise.finally(…)`. */
export function chainedPromise({ unit, call }: CallRef): ValueId | undefined {
  const callee = unit.callee(call);
  return callee?.kind === 'member' && /^(then|catch|finally)$/.test(String(callee.property)) ? callee.object : undefined;
}

/** The function that is passed at a position, if it is defined in the file of the call. */
function localCallbackAt(program: Program, ref: CallRef, position: number): FunctionId | undefined {
  const argument = argumentAt(ref, position);
  const callback = argument && program.evaluate(argument);
  return callback?.is === 'function' && callback.unit === ref.unit ? callback.function : undefined;
}

export function isWithResolvers({ unit, call }: CallRef): boolean {
  return unit.methodName(call) === 'withResolvers' && isPromiseClass(unit.value(unit.receiverId(call)));
}

/** The call that gives this promise, either as its result or as in `Promise.withResolvers().promise`. */
export function promiseSource(unit: FileUnit, id: ValueId): CallEvent | undefined {
  const value = unit.value(id);
  if (value?.kind !== 'member' || value.property !== 'promise') return unit.callOf(id);
  const call = unit.callOf(value.object);
  return call !== undefined && isWithResolvers({ unit, call }) ? call : undefined;
}

/** The calls that have the promise's `resolve` in scope. */
export function callsThatMayResolve(program: Program, promise: CallRef): readonly CallEvent[] {
  return callsWithin(promise.unit, isWithResolvers(promise) ? promise.call.function : localCallbackAt(program, promise, 0));
}

/** Whether an argument is the promise's `resolve`, or a callback that uses it: `() => resolve()`, `() => finish(resolve)`. */
export function passesResolve(program: Program, ref: CallRef, position: number, promise: CallRef): boolean {
  const isResolve = (id: ValueId | undefined): boolean => {
    const value = ref.unit.value(id);
    if (value?.kind === 'member') return value.object === promise.call.result && value.property === 'resolve';
    return value?.kind === 'parameter' && value.index === 0 && value.function === localCallbackAt(program, promise, 0);
  };
  if (isResolve(argumentAt(ref, position)?.id)) return true;
  const callback = localCallbackAt(program, ref, position);
  if (callback === undefined) return false;
  return callsWithin(ref.unit, callback).some((call) => isResolve(call.callee) || call.arguments.some(({ value }) => isResolve(value)));
}
