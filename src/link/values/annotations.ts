/** Per-file indexes of type annotations and of functions in object literals, built from syntax alone. */
import type { TypeFacts, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';

/** The declared type of each value: `const db: Database = …`, `… as Database`. The type of `await x` is recorded for `x`. */
export const annotationsIn = defineLocalQuery((unit: FileUnit): ReadonlyMap<ValueId, TypeFacts> => {
  const { assertions, bindings, values } = unit.facts;
  const declared = bindings.flatMap(({ type, writes, kind }) =>
    type === undefined || kind === 'parameter' ? [] : writes.map(({ value }) => ({ value, type })),
  );
  const found = new Map<ValueId, TypeFacts>();
  for (const { value: id, type } of [...assertions, ...declared]) {
    const value = values[id];
    found.set(value?.kind === 'awaited' ? value.value : id, type);
  }
  return found;
});

interface ContainingObject {
  readonly object: ValueId;
  readonly key: string;
}

const containingObjectsIn = defineLocalQuery((unit: FileUnit): ReadonlyMap<ValueId, ContainingObject> => {
  const holders = new Map<ValueId, ContainingObject>();
  for (const { id: object, members } of unit.index.objects) {
    for (const member of members) {
      if (member.kind !== 'property' || unit.value(member.value)?.kind !== 'function') continue;
      holders.set(member.value, { object, key: member.key });
    }
  }
  return holders;
});

/** The object literal that has this function as a member. */
export function containingObjectOf(unit: FileUnit, id: ValueId): ContainingObject | undefined {
  return containingObjectsIn(unit).get(id);
}
