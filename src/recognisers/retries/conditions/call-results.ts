/** Finds the call that produced a value, whether its result is awaited or passed to a callback. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { ERROR_FIRST_PARAMETER } from '../../../link/heuristics/index.ts';
import { rootOf, type CallEvent, type FileUnit, type Value, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef } from '../../../link/values/index.ts';
import { asPropertyRead, type Expression, type PropertyRead } from './expressions.ts';

const STATUS_PROPERTIES = new Set(['status', 'statusCode', 'StatusCode']);

/** Matches `response.status` and `response.statusCode`. */
export function asStatusRead(unit: FileUnit, id: ValueId | undefined): PropertyRead | undefined {
  const read = asPropertyRead(unit, id);
  return read !== undefined && STATUS_PROPERTIES.has(read.property) ? read : undefined;
}

/** The call of either `call()` or `await call()`. */
export function callIgnoringAwait(unit: FileUnit, id: ValueId): CallEvent | undefined {
  return unit.callOf(rootOf(unit.facts, id, ['awaited']));
}

/** The call that produced the value, followed back through variables and `.then()`: `load()` for `await load().then(parse)`. */
export function producingCall(unit: FileUnit, id: ValueId): CallRef | undefined {
  const directProducer = (value: Value): CallEvent | undefined =>
    value.kind === 'result' ? unit.call(value.call) : callDeliveringTo(unit, value);
  const receiverOfThen = (value: Value): readonly ValueId[] | undefined => {
    const callee = asPropertyRead(unit, directProducer(value)?.callee);
    return callee?.property === 'then' ? [callee.object] : undefined;
  };
  const { match } = flowsFrom(unit, id, {
    edges: ['awaited', 'default', 'merge'],
    follow: receiverOfThen,
    matches: (value) => directProducer(value) !== undefined && receiverOfThen(value) === undefined,
  });
  const result = unit.value(match);
  const call = result && directProducer(result);
  return call && { unit, call };
}

/** The call that receives the callback, given the parameter `result` of `.then((result) => …)` or `load((error, result) => …)`. */
export function callDeliveringTo(unit: FileUnit, parameter: Value): CallEvent | undefined {
  if (parameter.kind !== 'parameter') return undefined;
  const passedTo = unit.passedTo(parameter.function);
  if (passedTo === undefined) return undefined;
  // Only the first callback of `.then()` receives the result. The second receives the error.
  if (unit.callName(passedTo.call) === 'then') return passedTo.position === 0 ? passedTo.call : undefined;
  const isErrorFirst = ERROR_FIRST_PARAMETER.test(unit.function(parameter.function)?.parameters[0]?.name ?? '');
  return isErrorFirst && parameter.index === 1 ? passedTo.call : undefined;
}

/** Whether the value is an asynchronous result, or a literal that copies the status of one. */
export function isAsyncResult(unit: FileUnit, id: ValueId): boolean {
  return flowsFrom(unit, id, {
    edges: ['merge'],
    follow: (value) => (value.kind === 'object' ? statusSources(unit, value) : undefined),
    matches: (value) => value.kind === 'awaited' || callDeliveringTo(unit, value) !== undefined,
  }).found;
}

/** `response` in `{ status: response.status, body }`. */
function statusSources(unit: FileUnit, { members }: Expression<'object'>): readonly ValueId[] {
  return members.flatMap((member) => {
    const status = member.kind === 'property' && STATUS_PROPERTIES.has(member.key) ? unit.value(member.value) : undefined;
    return status?.kind === 'member' ? [status.object] : [];
  });
}
