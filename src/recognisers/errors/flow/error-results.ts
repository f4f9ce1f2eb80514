/** Calls that report a failure by resolving with `{ data: null, error }`. */
import { responses } from '../../../catalog/index.ts';
import { Mentions } from '../../../link/dataflow/index.ts';
import { argumentIds, callsWithin, conditionsKnownAt } from '../../../link/ir/index.ts';
import { calleeOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { followValue } from './follow.ts';
import { ERROR, promiseOf, type FailureFlow, type Known } from './model.ts';

const DATA = 'data';
const ERROR_RESULT: Known = {
  is: 'object',
  fields: [
    [responses.errorMember, ERROR],
    [DATA, { is: 'constant', value: null }],
  ],
};

/** What happens when the last call of the path resolves with an error. Undefined if it may reject instead. */
export function followErrorResult(program: Program, path: readonly CallRef[]): FailureFlow | undefined {
  const last = path.at(-1);
  if (last === undefined || !resolvesWithError(program, last) || path.some(isMadeToReject)) return undefined;
  const flow = followValue(program, path, promiseOf({ rejects: false, result: ERROR_RESULT }));
  return path.some(readsMissingData) ? { ...flow, isComplete: false } : flow;
}

/** An HTTP client with such a result uses it for 4xx and 5xx, and may still reject when the connection is lost. */
function resolvesWithError(program: Program, ref: CallRef): boolean {
  const callee = calleeOf(program, ref);
  if (callee.is !== 'operation' || callee.library.category === 'http') return false;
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
