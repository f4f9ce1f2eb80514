/** Reverse indexes of one file, for questions that are asked of many values and would otherwise scan the file each time. */
import type { CallEvent, FileFacts, ValueId } from '../../extract/file-facts.ts';
import { defineLocalQuery } from '../query/query.ts';
import { append } from './group-by.ts';
import type { FileUnit } from './unit.ts';

/** Declares an index that is built on first use. Its entries keep the order in which they are added. */
export function defineLookup<K, V>(
  build: (facts: FileFacts, add: (key: K, entry: V) => void) => void,
): (unit: Pick<FileUnit, 'facts'>, key: K) => readonly V[] {
  const indexOf = defineLocalQuery((facts: FileFacts): ReadonlyMap<K, readonly V[]> => {
    const index = new Map<K, V[]>();
    build(facts, (key, entry) => {
      append(index, key, entry);
    });
    return index;
  });
  return ({ facts }, key) => indexOf(facts).get(key) ?? [];
}

/** The values `await x` of a value `x`. */
export const awaitsOf = defineLookup<ValueId, ValueId>(({ values }, add) => {
  values.forEach((value, id) => {
    if (value.kind === 'awaited') add(value.value, id);
  });
});

/** The calls `x.method(…)` of a value `x`. */
export const callsOnReceiver = defineLookup<ValueId, CallEvent>(({ values, calls }, add) => {
  for (const call of calls) {
    const callee = values[call.callee];
    if (callee?.kind === 'member') add(callee.object, call);
  }
});
