/** Plans how to set options in the argument that the callee actually reads. */
import type { Operation } from '../../catalog/schema.ts';
import { contains } from '../../link/ir/index.ts';
import { argumentsFrom, optionsIncludingUnresolved, possibleValuesOf, type CallRef, type Program } from '../../link/values/index.ts';
import { changeAt, planInCopy, planInLiteral, type Plan, type WantedOption } from './in-object.ts';

/** Sets options in a library call. `preferred` is the argument position that the catalog names, if any. */
export function planInCall(
  program: Program,
  ref: CallRef,
  operation: Operation,
  wanted: readonly WantedOption[],
  preferred?: number,
): Plan {
  const position = optionsPosition(program, ref, operation, preferred);
  if (position === undefined) return undefined;
  const count = ref.call.arguments.length;
  const omitsBody = operation.is === 'remote-call' && operation.body === count && position === count + 1;
  if (position > count && !omitsBody) return undefined;
  // A library that takes a completion callback expects it last.
  const endsWithCallback = operation.is !== 'retry' && argumentsFrom(program, ref, 0).at(-1)?.is === 'function';
  return position >= count && endsWithCallback ? undefined : planInArgument(program, ref, position, wanted);
}

/** Sets options in the argument at `position`, adding the argument if it is missing. */
export function planInArgument(program: Program, { unit, call }: CallRef, position: number, wanted: readonly WantedOption[]): Plan {
  if (call.tagged || !call.anchors.parenthesised || call.arguments.some(({ spread }) => spread)) return undefined;
  const { open, afterLast } = call.anchors;
  const count = call.arguments.length;
  const given = call.arguments[position];
  if (given === undefined) return [changeAt({ kind: 'argument', offset: afterLast, index: position, count }, wanted)];

  const ref = { unit, id: given.value };
  const value = unit.value(given.value);
  if (value?.kind === 'object' && contains(call.span, value.span)) return planInLiteral(program, ref, wanted);
  if (position !== 0 && position !== count - 1) return undefined;
  const which = position === 0 ? 'first' : 'last';
  return planInCopy(program, program.evaluate(ref), { kind: 'named-argument', span: [open, afterLast], which }, wanted);
}

/** The argument in which `planInCall` sets options. */
export function optionsPosition(program: Program, ref: CallRef, operation: Operation, preferred: number | undefined): number | undefined {
  const { options: positions } = operation;
  if (positions === undefined) return preferred;
  if (positions !== 'any' && positions.length <= 1) return positions[0];

  // The signature is overloaded, like `f(options)` and `f(url, options)`: a second options object would be ignored.
  const isAllowed = (position: number): boolean => positions === 'any' || positions.includes(position);
  const given = argumentsFrom(program, ref, 0);
  const existing = given.findLastIndex((value, index) => isAllowed(index) && possibleValuesOf(value).some(({ is }) => is === 'object'));
  if (existing === -1) {
    return isAllowed(given.length) && optionsIncludingUnresolved(program, ref, positions).is === 'undefined' ? given.length : undefined;
  }
  // In `f(method, url, data, options)` an object before the last position may be the payload.
  const mayBePayload = operation.is === 'remote-call' && positions !== 'any' && existing !== 0 && existing !== positions.at(-1);
  return mayBePayload ? undefined : existing;
}
