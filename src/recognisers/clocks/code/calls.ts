/** Small questions about one call: its arguments and what it resolves to. */
import { callersByName, type FunctionRef } from '../../../link/callgraph/index.ts';
import { argumentIds, arrayElements, chainOf, parameterIds, usesOfValue } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, ValueId } from '../../../link/ir/index.ts';
import { callees, projectCallees, type Program, type Ref } from '../../../link/values/index.ts';

/** The calls that take the value as an argument. */
export function callsTaking(unit: FileUnit, id: ValueId | undefined): readonly CallEvent[] {
  return usesOfValue(unit, id).flatMap((use) => (use.as === 'argument' ? [use.call] : []));
}

/** The calls that invoke the value, which is a function or a method. */
export function invocationsOf(unit: FileUnit, id: ValueId): readonly CallEvent[] {
  return usesOfValue(unit, id).flatMap((use) => (use.as === 'callee' ? [use.call] : []));
}

/** Returns `[row, index]` for `rows.map((row, index) => …)`. */
export function callbackParameters(unit: FileUnit, call: CallEvent): readonly ValueId[] {
  const callback = unit.argument(call, 0);
  return callback?.kind === 'function' ? parameterIds(unit, callback.function) : [];
}

/**
 * A `follow` step for a backward flow, from `Number(text)` to `text` if the call's name matches `wrapper`.
 * Any other call ends the flow. For a value that is not a call it returns undefined, so that the flow's edges apply.
 */
export function throughWrapper(unit: FileUnit, id: ValueId, wrapper: RegExp): readonly ValueId[] | undefined {
  const call = unit.callOf(id);
  if (call === undefined) return undefined;
  return wrapper.test(unit.callName(call)) ? argumentIds(call).slice(0, 1) : [];
}

/** Whether the callee's body is unavailable: it belongs to a library or is unresolved. */
export function hasNoProjectCallee(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return projectCallees(program, { unit, call }).length === 0;
}

/** The parameters that receive the argument at `index`, one for each project function that the call may invoke. */
export function receivingParameters(program: Program, unit: FileUnit, call: CallEvent, index: number): readonly (Ref & FunctionRef)[] {
  return projectCallees(program, { unit, call }).flatMap((callee) => {
    const parameter = callee.unit.function(callee.function)?.parameters[index];
    return parameter === undefined ? [] : [{ unit: callee.unit, id: parameter.value, function: callee.function }];
  });
}

/** The result of each call of the function. */
export function resultsInCallers(program: Program, unit: FileUnit, fn: FunctionId): readonly Ref[] {
  return callersByName(program, unit, fn).map((caller) => ({ unit: caller.unit, id: caller.call.result }));
}

/** Whether the call may go to a catalogued library of the category. */
export function callsLibrary(program: Program, unit: FileUnit, call: CallEvent, category: 'database' | 'http' | 'lock'): boolean {
  return callees(program, { unit, call }).some((callee) => callee.is === 'operation' && callee.library.category === category);
}

/** Whether the call may send a command to a catalogued cache, such as Redis. */
export function sendsCacheCommand(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return callees(program, { unit, call }).some(
    (callee) => callee.is === 'operation' && callee.operation.is === 'remote-call' && callee.library.category === 'cache',
  );
}

/** Returns `[a, b]` for `query(sql, [a, b])`, `run(sql, a, b)` and `prepare(sql).run(a, b)`, on any client. */
export function statementParameters(program: Program, unit: FileUnit, call: CallEvent | undefined): readonly ValueId[] {
  if (call === undefined) return [];
  const chain = chainOf(program, unit, call);
  const afterSql = chain.slice(chain.indexOf(call)).flatMap(argumentIds).slice(1);
  return arrayElements(unit, afterSql[0]) ?? afterSql;
}
