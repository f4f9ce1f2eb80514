/** Finds the places that keep a promise for later, and the code that reads it back. */
import { readsOfCollection, readsOfField } from '../../../link/dataflow/index.ts';
import { callsOnReceiver, rootOf, sameValue, usesOfValue, type FileUnit, type Use, type ValueId } from '../../../link/ir/index.ts';

export interface Keeping {
  /** The reads of the fields and maps that keep it. Those of a variable are among its uses already. */
  readonly readers: readonly ValueId[];
  /** False if another file can reach a place that keeps it, or if no code reads that place. */
  readonly areAllReaders: boolean;
  /** Whether other code empties or replaces each of those places. */
  readonly isCleared: boolean;
}

interface Store {
  /** The object whose member or entry it is. */
  readonly holder?: ValueId;
  readonly reads: readonly ValueId[];
  readonly isCleared: boolean;
}

/** `ids` are a value and its aliases. */
export function keepingOf(unit: FileUnit, ids: ReadonlySet<ValueId>): Keeping {
  const has = (id: ValueId | undefined): boolean => id !== undefined && ids.has(id);
  const stores = [...inMembers(unit, has), ...inFields(unit, has), ...inMaps(unit, ids)];
  const isExported = (id: ValueId): boolean => unit.facts.exports.some((one) => 'value' in one && one.value === id);
  const isShared = (holder: ValueId): boolean => {
    const root = rootOf(unit.facts, holder);
    return isExported(root) || ['parameter', 'import', 'module', 'global'].includes(unit.value(root)?.kind ?? '');
  };
  const isFollowed = ({ holder, reads }: Store): boolean => reads.length > 0 && (holder === undefined || !isShared(holder));
  // The declaration of `let loading = null` clears nothing.
  const assignments = unit.facts.bindings.map(({ writes, function: owner }) => writes.filter((write) => write.function !== owner));
  const variables = assignments.filter((writes) => writes.some(({ value }) => has(value)));
  return {
    readers: stores.flatMap(({ reads }) => reads),
    areAllReaders: stores.every(isFollowed) && !ids.values().some(isExported),
    isCleared: stores.every(({ isCleared }) => isCleared) && variables.every((writes) => writes.some(({ value }) => !has(value))),
  };
}

/** `pending.set(key, promise)` */
export function isPutInMap(unit: FileUnit, use: Use): boolean {
  return use.as === 'argument' && unit.methodName(use.call) === 'set';
}

/** `this.ready = promise` and `pending[key] = promise`. */
function inMembers(unit: FileUnit, has: (id: ValueId | undefined) => boolean): readonly Store[] {
  const writes = [...unit.index.memberWrites].flatMap(([holder, some]) => some.map((write) => ({ holder, ...write })));
  return writes
    .filter(({ event }) => has(event.value))
    .map(({ holder, property }) => {
      const isNamed = typeof property === 'string';
      const others = writes.filter((other) => sameValue(unit, other.holder, holder) && (!isNamed || other.property === property));
      return {
        holder,
        reads: isNamed ? readsOfField(unit, holder, property).map(({ id }) => id) : elementsOf(unit, holder),
        isCleared: others.some((other) => !has(other.event.value) && unit.function(other.function)?.kind !== 'constructor'),
      };
    });
}

/** `class Rates { ready = promise; }` */
function inFields(unit: FileUnit, has: (id: ValueId | undefined) => boolean): readonly Store[] {
  const fields = unit.facts.classes.flatMap((one) => one.fields).filter(({ initialiser }) => has(initialiser));
  return fields.map(({ name }) => ({
    reads: unit.facts.values.flatMap((value, id) =>
      value.kind === 'member' && value.property === name && unit.value(value.object)?.kind === 'this' ? id : [],
    ),
    isCleared: false,
  }));
}

function inMaps(unit: FileUnit, ids: ReadonlySet<ValueId>): readonly Store[] {
  return [...ids]
    .flatMap((id) => usesOfValue(unit, id))
    .flatMap((use) => (use.as === 'argument' && isPutInMap(unit, use) ? (unit.receiverId(use.call) ?? []) : []))
    .map((holder) => {
      const calls = readsOfCollection(unit, holder).flatMap(({ id }) => callsOnReceiver(unit, id));
      const reads = calls.filter((call) => unit.methodName(call) === 'get').map(({ result }) => result);
      return { holder, reads, isCleared: calls.some((call) => ['delete', 'clear'].includes(unit.methodName(call))) };
    });
}

function elementsOf(unit: FileUnit, holder: ValueId): readonly ValueId[] {
  return readsOfCollection(unit, holder)
    .flatMap(({ id }) => usesOfValue(unit, id))
    .flatMap((use) => (use.as === 'object' && typeof use.property !== 'string' ? use.by : []));
}
