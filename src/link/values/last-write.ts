/** Finds assignments to the properties of an object after its creation. */
import type { ValueId, WriteEvent } from '../../extract/file-facts.ts';
import { functionBody } from '../ir/enclosing.ts';
import { functionAndParents } from '../ir/functions.ts';
import { guardsAtSpan } from '../ir/guards.ts';
import type { FileUnit } from '../ir/unit.ts';
import type { MemberWrite } from '../ir/file-index.ts';
import { defineLocalQuery } from '../query/query.ts';
import type { Abstract, CallRef, Ref } from './abstract.ts';
import { callPathOf } from './frames.ts';

/** The last assignment to `object[name]`. Direct assignments take precedence over those through an expression that aliases the object. */
export function lastWriteTo(unit: FileUnit, object: ValueId, name: string): WriteEvent | undefined {
  if (unit.index.memberWrites.size === 0) return undefined;
  const isOfName = ({ property, event }: MemberWrite): boolean => property === name && event.value !== undefined;
  return (unit.index.memberWrites.get(object)?.findLast(isOfName) ?? indirectWritesIn(unit).get(object)?.findLast(isOfName))?.event;
}

/**
 * The value of the last assignment `object.name = value` before the call `use`.
 * Only functions that lead to `use`, and the function that built the object, are searched.
 */
export function assignedBefore(
  use: CallRef,
  object: Abstract,
  wanted: (name: string) => boolean,
): { readonly value: Ref; readonly isConditional: boolean } | undefined {
  if (object.is !== 'object') return undefined;
  const { unit, id, frame } = object.ref;
  const write = unit.index.memberWrites.get(id)?.findLast(({ property, event, function: writer }) => {
    if (typeof property !== 'string' || !wanted(property)) return false;
    const next = callPathOf(use).find(
      (ref) => ref.unit === unit && functionAndParents(unit, ref.call.function).some((fn) => fn.id === writer),
    );
    return next === undefined ? frame?.function === writer : event.span[1] <= next.call.span[0];
  });
  if (write?.event.operator !== '=' || write.event.value === undefined) return undefined;
  const isConditional = guardsAtSpan(functionBody(unit, write.function), write.event.span).length > 0;
  return { value: { unit, id: write.event.value, frame }, isConditional };
}

/**
 * Indexes indirect writes by the object literal that they modify: the `{}` in `options = options ?? {}; options.timeout = 500` and in
 * `options.http = {}; options.http.timeout = 500`.
 */
const indirectWritesIn = defineLocalQuery((unit: FileUnit): ReadonlyMap<ValueId, readonly MemberWrite[]> => {
  const index = new Map<ValueId, MemberWrite[]>();
  for (const [target, writes] of unit.index.memberWrites) {
    const literal = aliasedLiteral(unit, target);
    if (literal === undefined || literal === target) continue;
    const list = index.get(literal);
    if (list === undefined) index.set(literal, [...writes]);
    else for (const write of writes) list.push(write);
  }
  return index;
});

function aliasedLiteral({ facts, index }: FileUnit, target: ValueId): ValueId | undefined {
  const path = new Set([target]);
  for (const id of path) {
    const value = facts.values[id];
    if (value?.kind === 'object') return id;
    if (value?.kind === 'choice' && (value.operator === '??' || value.operator === '||')) path.add(value.options[1]);
    if (value?.kind !== 'member') continue;
    const held = index.memberWrites.get(value.object)?.findLast(({ property }) => property === value.property)?.event.value;
    if (held !== undefined) path.add(held);
  }
  return undefined;
}
