/** Decides by syntax whether expressions refer to the same value, variable or member. */
import type { BindingId, ValueId, WriteEvent } from '../../extract/file-facts.ts';
import type { FileUnit } from './unit.ts';

/** Whether two expressions are the same value, or the same member of the same object. Writes between the two reads are ignored. */
export function sameValue(unit: FileUnit, a: ValueId | undefined, b: ValueId | undefined): boolean {
  if (a === b) return true;
  const [one, other] = [unit.value(a), unit.value(b)];
  if (one?.kind === 'member' && other?.kind === 'member')
    return one.property === other.property && sameValue(unit, one.object, other.object);
  return one?.kind === 'this' && other?.kind === 'this';
}

/** Whether the value reads the variable or member that the write assigns. */
export function readsWriteTarget(unit: FileUnit, id: ValueId, { target }: WriteEvent): boolean {
  const value = unit.value(id);
  if (value?.kind === 'merge' || value?.kind === 'variable') return target.kind === 'binding' && target.binding === value.binding;
  return (
    value?.kind === 'member' &&
    target.kind === 'member' &&
    value.property === target.property &&
    sameValue(unit, value.object, target.object)
  );
}

/** The reassignable variable that the value reads, if any. */
export function variableReadBy(unit: FileUnit, id: ValueId | undefined): BindingId | undefined {
  const value = unit.value(id);
  return value?.kind === 'merge' || value?.kind === 'variable' ? value.binding : undefined;
}
