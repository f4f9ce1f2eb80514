/** Calls that report a failure by resolving with `{ data: null, error }`, or with an error status. */
import { responses } from '../../../catalog/index.ts';
import { Mentions } from '../../../link/dataflow/index.ts';
import { argumentIds, callsWithin, conditionsKnownAt, type FunctionId } from '../../../link/ir/index.ts';
import { calleeOf, callees, libraryCalleeOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { followFailure, followValue } from './follow.ts';
import { ERROR, promiseOf, type FailureFlow, type Known } from './model.ts';

const DATA = 'data';
const ERROR_RESULT: Known = {
  is: 'object',
  fields: [
    [responses.errorMember, ERROR],
    [DATA, { is: 'constant', value: null }],
  ],
};

const UNAVAILABLE: Known = {
  is: 'object',
  fields: [
    ['ok', { is: 'constant', value: false }],
    ['status', { is: 'constant', value: 503 }],
  ],
};

/** One flow for each way in which the last call of the path reports an outage. With `resolves`, that is `{ error }`. */
export function followOutages(program: Program, path: readonly CallRef[], root: FunctionId, resolves: boolean): readonly FailureFlow[] {
  if (resolves) return [followValue(program, path, promiseOf({ rejects: false, result: ERROR_RESULT }), root)];
  const last = path.at(-1);
  const callee = last && calleeOf(program, last);
  const hasStatus = callee?.is === 'operation' && callee.operation.is === 'remote-call' && callee.operation.failureIn?.[0] === 'ok';
  const failed = followFailure(program, path, root);
  return hasStatus ? [failed, followValue(program, path, promiseOf({ rejects: false, result: UNAVAILABLE }), root)] : [failed];
}

/** What happens when the last call of the path resolves with an error. Undefined if it may reject instead. */
export function followErrorResult(program: Program, path: readonly CallRef[], root?: FunctionId): FailureFlow | undefined {
  const last = path.at(-1);
  if (last === undefined || !resolvesWithError(program, last) || path.some(isMadeToReject)) return undefined;
  const flow = followValue(program, path, promiseOf({ rejects: false, result: ERROR_RESULT }), root);
  return path.some(readsMissingData) ? { ...flow, isComplete: false } : flow;
}

/** An HTTP client with such a result uses it for 4xx and 5xx, and may still reject when the connection is lost. */
function resolvesWithError(program: Program, ref: CallRef): boolean {
  // A client that may be null has several callees.
  const callee = callees(program, ref).some(({ is }) => is === 'function') ? undefined : libraryCalleeOf(program, ref);
  if (callee === undefined || callee.library.category === 'http') return false;
  return callee.operation.is === 'remote-call' && callee.operation.failureIn?.[0] === responses.errorMember;
}

/** `.throwOnError()` may be called in a later statement, or by a caller that completes the query. */
function isMadeToReject({ unit, call }: CallRef): boolean {
  const query = new Mentions(unit, [call.result]);
  return callsWithin(unit, call.function).some((one) => responses.rejectingOptions.includes(unit.callName(one)) && query.in(one.callee));
}

/** `log(data.id)` throws a `TypeError`, unless a test of the result guards it. */
function readsMissingData({ unit, call }: CallRef): boolean {
  const result = new Mentions(unit, [call.result]);
  const reads = unit.facts.values.flatMap((value, id) => {
    const object = value.kind === 'member' && !value.optional ? unit.value(value.object) : undefined;
    return object?.kind === 'member' && object.property === DATA && result.in(object.object) ? id : [];
  });
  if (reads.length === 0) return false;
  const read = new Mentions(unit, reads);
  return callsWithin(unit, call.function).some(
    (one) =>
      [one.callee, ...argumentIds(one)].some((id) => read.in(id)) && !conditionsKnownAt(unit, one).some(({ value }) => result.in(value)),
  );
}
