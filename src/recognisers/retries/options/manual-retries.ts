/**
 * When does a promise-retry callback request another attempt? That library retries only if the callback calls its `retry`
 * parameter. An uncaught error ends the retries.
 */
import type { RetryFacts } from '../../../catalog/schema.ts';
import { conditionsKnownAt, functionBody, nodesIn, type CallEvent, type ValueId } from '../../../link/ir/index.ts';
import type { FunctionValue, Program } from '../../../link/values/index.ts';
import { outcomeOfTest } from '../attempts/failure-test.ts';

/**
 * The `retry()` calls of a callback that retries on results only: `async (retry) => { if (!(await load()).done) retry(); }`.
 * Undefined if the callback may also retry an exception, or if the library has no `retry` parameter.
 */
export function resultBasedRetryCalls({ askedBy: position }: RetryFacts, callback: FunctionValue): readonly CallEvent[] | undefined {
  if (position === undefined) return undefined;
  const { unit } = callback;
  const isRetryParameter = (id: ValueId): boolean => {
    const value = unit.value(id);
    return value?.kind === 'parameter' && value.function === callback.function && value.index === position;
  };
  const mayCatch = nodesIn(functionBody(unit, callback.function)).some((node) => {
    if (node.kind === 'try') return node.catch !== undefined;
    return node.kind === 'call' && (unit.callName(node) === 'catch' || node.arguments.some(({ value }) => isRetryParameter(value)));
  });
  const retryCalls = unit.facts.calls.filter(({ callee }) => isRetryParameter(callee));
  const retriesInClosure = retryCalls.some((call) => call.function !== callback.function);
  return mayCatch || retriesInClosure || retryCalls.length === 0 ? undefined : retryCalls;
}

/** The callback polls if it retries on results only, and no `retry()` is guarded by a failure test such as `!response.ok`. */
export function pollsManually(program: Program, facts: RetryFacts, callback: FunctionValue): boolean {
  const guards = resultBasedRetryCalls(facts, callback)?.flatMap((call) => conditionsKnownAt(callback.unit, call));
  return guards?.every(({ value, truth }) => outcomeOfTest(program, callback.unit, value, truth)?.kind !== 'failed') === true;
}
