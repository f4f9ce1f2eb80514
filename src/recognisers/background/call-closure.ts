/** The calls that one run of a timer, loop or handler may make. */
import { callersOf } from '../../link/callgraph/index.ts';
import { search } from '../../link/dataflow/index.ts';
import { isTestOrMockPath } from '../../link/heuristics/index.ts';
import type { CallEvent } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { argument, callees, passedValues, possibleValuesOf } from '../../link/values/index.ts';
import type { Abstract, CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import { callsRunNow, functionsRunBy } from '../../models/calls/index.ts';
import { onlyFunctions } from '../../models/entries/index.ts';
import { calleesByCallers } from '../../models/summaries/index.ts';

export function callsOfFunction({ unit, function: id, frame }: FunctionValue): readonly CallRef[] {
  return callsRunNow(unit, id).map((call) => ({ unit, call, frame }));
}

/** These calls and all that they lead to, nearest first. A call that `accepts` rejects is left out and not followed. */
export function callClosure(
  program: Program,
  starts: readonly CallRef[],
  accepts: (ref: CallRef) => boolean = () => true,
): ReadonlyMap<CallEvent, CallRef> {
  const { visited } = search(starts.filter(accepts), {
    key: ({ call }) => call,
    next: (ref) => targetsOf(program, ref).flatMap(callsOfFunction).filter(accepts),
    order: 'breadth-first',
  });
  return new Map(visited.map((ref) => [ref.call, ref]));
}

const targetsOf = defineQuery(
  (program: Program, ref: CallRef): readonly FunctionValue[] =>
    calleesByCallers(program, ref).flatMap((callee) => {
      if (callee.is === 'function') return [callee.fn, ...functionsRunBy(program, ref, callee)];
      if (callee.is === 'operation') return functionsRunBy(program, ref, callee);
      const callback = ['then', 'finally', 'map', 'forEach'].includes(ref.unit.callName(ref.call)) ? argument(program, ref, 0) : undefined;
      return callback === undefined ? functionsRunBy(program, ref, callee) : onlyFunctions(callback);
    }),
  { initial: [], key: (_program, { unit, frame }) => frame ?? unit, variant: (_program, { call }) => call.id },
);

/** The functions that a value may be. A parameter, such as `work` in `every(ms, work)`, is what any caller outside tests passes. */
export function functionsIn(program: Program, value: Abstract): readonly FunctionValue[] {
  return possibleValuesOf(value).flatMap((one) => {
    if (one.is !== 'parameter') return onlyFunctions(one);
    const passed = passedValues(program, one, (_program, { unit, function: id }) =>
      callersOf(program, { unit, function: id }).filter((caller) => caller.unit === unit || !isTestOrMockPath(caller.unit.path)),
    );
    return passed.flat().flatMap(onlyFunctions);
  });
}

/** Adds the calls of the callbacks that these calls invoke. Deeper callbacks are followed from the call that passes them. */
export function withCallbacks(program: Program, calls: readonly CallRef[]): readonly CallRef[] {
  const parameters = calls.flatMap((ref) => callees(program, ref)).filter((callee) => callee.is === 'parameter');
  return [...calls, ...parameters.flatMap(({ value }) => functionsIn(program, value)).flatMap(callsOfFunction)];
}
