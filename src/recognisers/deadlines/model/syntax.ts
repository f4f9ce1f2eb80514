/** Small syntactic lookups within one file that several deadline recognisers share. */
import { callsWithin, contains, type CallEvent, type FileUnit, type FunctionId, type Span, type ValueId } from '../../../link/ir/index.ts';

/** The calls inside the callback of `f(() => { … })`. */
export function callsInCallback(unit: FileUnit, call: CallEvent): readonly CallEvent[] {
  const callback = unit.argument(call, 0);
  return callback?.kind === 'function' ? callsWithin(unit, callback.function) : [];
}

/** Whether the span is inside the function's source text. */
export function isSpanInFunction(unit: FileUnit, id: FunctionId, span: Span): boolean {
  const fn = unit.function(id);
  return fn !== undefined && contains(fn.span, span);
}

/** Whether the value is assigned to a member anywhere in the file: `object.member = value`. */
export function isAssignedToMember({ index }: FileUnit, id: ValueId): boolean {
  return [...index.memberWrites.values()].some((writes) => writes.some(({ event }) => event.value === id));
}

/** The name of the class field that is initialised with the value or assigned it. */
export function fieldHolding({ facts }: FileUnit, id: ValueId): string | undefined {
  const allFields = facts.classes.flatMap(({ fields }) => fields);
  return allFields.find(({ initialiser, writes }) => initialiser === id || writes.some(({ value }) => value === id))?.name;
}
