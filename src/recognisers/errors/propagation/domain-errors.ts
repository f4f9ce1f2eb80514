/** Recognises errors with which the program refuses a request: `new SeatTaken()`, unlike `new RequestFailed(status)` for an outage. */
import { ERROR_CODE_FIELD, REFUSAL_CODE, REFUSAL_ERROR_CLASS } from '../../../link/heuristics/index.ts';
import { exitsOf, nodesIn, type Block, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { callees, calleeText, type CallRef, type Program } from '../../../link/values/index.ts';
import { literalOptions } from './calls.ts';

/** Whether one of the values that the block throws is such an error. One thrown in a `catch` only wraps another, and does not count. */
export function throwsDomainError(program: Program, unit: FileUnit, block: Block, thrown: readonly ValueId[]): boolean {
  if (thrown.length === 0) return false;
  const handlers = nodesIn(block).flatMap((node) => (node.kind === 'try' ? (node.catch?.body ?? []) : []));
  const wrapping = new Set(exitsOf(handlers, ['throw']).map(({ value }) => value));
  const constructions = thrown.filter((id) => !wrapping.has(id)).flatMap((id) => unit.callOf(id) ?? []);
  return constructions.some((call) => hasRefusalCode(unit, call) || hasRefusalClass(program, { unit, call }));
}

/** `new SeatTaken()` or `Forbidden()`, declared in the project. */
function hasRefusalClass(program: Program, ref: CallRef): boolean {
  const name = calleeText(ref.unit, ref.call).replace(/^new /, '');
  return REFUSAL_ERROR_CLASS.test(name) && callees(program, ref).some(({ is }) => is === 'class' || is === 'function');
}

/** `new TRPCError({ code: 'UNAUTHORIZED' })`, or `error.status = 403; throw error;` */
function hasRefusalCode(unit: FileUnit, call: CallEvent): boolean {
  const writes = unit.writesTo(call.result);
  const assigned = writes.filter(({ property }) => ERROR_CODE_FIELD.test(String(property))).map(({ event }) => unit.value(event.value));
  return [...assigned, ...literalOptions(unit, call, 'code')].some(
    (code) => code?.kind === 'constant' && REFUSAL_CODE.test(String(code.value)),
  );
}
