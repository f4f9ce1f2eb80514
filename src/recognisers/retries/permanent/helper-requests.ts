/**
 * Finds the requests behind a generic helper such as `withRetry(task)`. The helper sends none itself, so it retries
 * permanent errors only if some caller passes a request whose errors are unfiltered: `withRetry(() => axios.get(url))`.
 */
import { callersOf, factsOf } from '../../../link/callgraph/index.ts';
import { callsWithin, type FileUnit, type FunctionFacts, type FunctionId } from '../../../link/ir/index.ts';
import { possibleValuesOf, type Abstract, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import type { Outgoing } from '../../../models/summaries/index.ts';
import { failureReachesCaller } from '../attempts/failure-propagation.ts';
import { callbacksPassedToHelper, helpersOf } from '../helpers/helper.ts';
import { distinguishesErrors, errorsReachingRetry, requestsOfCallback } from './retried-failures.ts';

/** The requests of the first such caller. `id` is the helper or a function inside it. */
export function requestsFromCallers(
  program: Program,
  unit: FileUnit,
  id: FunctionId,
  seen = new Set<FunctionFacts>(),
): readonly Outgoing[] {
  const fn = enclosingHelper(program, unit, id);
  const facts = fn && factsOf(fn);
  if (fn === undefined || facts === undefined || seen.has(facts)) return [];
  seen.add(facts);
  for (const caller of callersOf(program, fn)) {
    for (const callback of helpersOf(program, fn).flatMap((helper) => callbacksPassedToHelper(program, caller, helper))) {
      const requests = unfilteredRequests(program, caller, callback, seen);
      if (requests.length > 0) return requests;
    }
  }
  return [];
}

/** The requests of the callback. If it only forwards a parameter, the caller is another helper and the search goes up. */
function unfilteredRequests(program: Program, { unit, call }: CallRef, callback: Abstract, seen: Set<FunctionFacts>): readonly Outgoing[] {
  if (callback.is === 'parameter') return requestsFromCallers(program, unit, call.function, seen);
  if (callback.is !== 'function') return [];
  const requests = requestsOfCallback(program, callback);
  const code = { unit: callback.unit, function: callback.function, span: factsOf(callback)?.span };
  if (requests.length > 0) return errorsReachingRetry(code, requests).kind === 'all' ? requests : [];
  return forwardsToParameter(program, callback) && !distinguishesErrors(code)
    ? requestsFromCallers(program, unit, call.function, seen)
    : [];
}

/** Matches `() => task()`, where `task` is a parameter and its failure propagates. */
function forwardsToParameter(program: Program, { unit, function: id }: FunctionValue): boolean {
  const calls = callsWithin(unit, id).filter((call) =>
    possibleValuesOf(program.evaluate({ unit, id: call.callee })).some(({ is }) => is === 'parameter'),
  );
  return calls.length > 0 && calls.every((call) => failureReachesCaller(program, { unit, call }));
}

function enclosingHelper(program: Program, unit: FileUnit, id: FunctionId | undefined): FunctionValue | undefined {
  if (id === undefined) return undefined;
  const fn: FunctionValue = { is: 'function', unit, function: id };
  return helpersOf(program, fn).length > 0 ? fn : enclosingHelper(program, unit, factsOf(fn)?.parent);
}
