/** Resolves `singleton('db', () => new Pool())`: a helper that stores a value under a key, and returns the entry for that key. */
import type { FunctionFacts, ValueId } from '../../extract/file-facts.ts';
import { returnsOf } from '../ir/exits.ts';
import { sameValue } from '../ir/same-value.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import { choose, possibleValuesOf, type Abstract, type CallRef, type FunctionValue } from './abstract.ts';
import { areClientsOrInstances } from './collections.ts';
import type { Program } from './program.ts';

/**
 * The client or instance that a call of a get-or-create helper stores. An earlier call with that key is assumed to store an equal value.
 */
export function createdByHelper(program: Program, ref: CallRef, fn: FunctionValue): Abstract | undefined {
  const { unit } = fn;
  const facts = unit.function(fn.function);
  const stored = facts === undefined ? [] : storedAndReturned(program, facts, unit);
  const frame = stored.length === 0 ? undefined : program.frame(fn, ref);
  if (frame === undefined) return undefined;
  const values = stored.flatMap((id) => possibleValuesOf(program.evaluate({ unit, id, frame })));
  return areClientsOrInstances(values) ? choose(values) : undefined;
}

const storedAndReturned = defineQuery((_program: Program, facts: FunctionFacts, unit: FileUnit): readonly ValueId[] => {
  const stored = returnsOf(facts.body).map(({ value }) => (value === undefined ? [] : storedAt(unit, facts, value)));
  return stored.every((values) => values.length > 0) ? stored.flat() : [];
});

/** The values that the function writes to the entry that `read` reads: `table[key]` or `table.get(key)`. */
function storedAt(unit: FileUnit, fn: FunctionFacts, read: ValueId): readonly ValueId[] {
  const { values, calls } = unit.facts;
  const value = values[read];
  if (value?.kind === 'member' && typeof value.property === 'number') {
    const literal = values[value.object];
    // If the table starts with entries, the key may select one of those instead of the value that this function stores.
    if (literal?.kind === 'object' && literal.members.length > 0) return [];
    return [...unit.index.memberWrites]
      .flatMap(([table, writes]) => (sameValue(unit, table, value.object) ? writes : []))
      .flatMap((write) => (write.function === fn.id && write.property === value.property ? (write.event.value ?? []) : []));
  }
  const get = value?.kind === 'result' ? calls[value.call] : undefined;
  const getter = get && values[get.callee];
  if (getter?.kind !== 'member' || getter.property !== 'get') return [];
  return unit.callsIn(fn.id).flatMap(({ callee, arguments: [key, given] }) => {
    const setter = values[callee];
    const isSameTable = setter?.kind === 'member' && setter.property === 'set' && sameValue(unit, setter.object, getter.object);
    return isSameTable && given !== undefined && key?.value === get?.arguments[0]?.value ? given.value : [];
  });
}
