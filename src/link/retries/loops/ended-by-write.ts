/** `await connect(); retries = 0;`: a turn ends the loop by writing what its head asks for. */
import type { ValueId, WriteEvent } from '../../../extract/file-facts.ts';
import type { FileUnit } from '../../program/unit.ts';
import type { Atom } from '../flow/atoms.ts';
import { sameValue } from '../flow/same-value.ts';
import { compareNumbers } from '../turns/compare.ts';

/** Whether this part of the head fails once the write has been made. */
export function isEndedBy(unit: FileUnit, { value: id, truth }: Atom, write: WriteEvent): boolean {
  if (write.operator !== '=' || write.value === undefined) return false;
  const [test, given] = [unit.facts.values[id], unit.facts.values[write.value]];
  if (test?.kind === 'binary') return isWritten(unit, test.left, write) && outcome(unit, write.value, test.operator, test.right) === !truth;
  return given?.kind === 'constant' && isWritten(unit, id, write) && Boolean(given.value) !== truth;
}

function isWritten(unit: FileUnit, id: ValueId, { target }: WriteEvent): boolean {
  const value = unit.facts.values[id];
  if (value?.kind === 'merge' || value?.kind === 'variable') return target.kind === 'binding' && target.binding === value.binding;
  return value?.kind === 'member' && target.kind === 'member' && value.property === target.property && sameValue(unit, value.object, target.object);
}

/** Of two constants, or of a thing and itself. */
function outcome(unit: FileUnit, left: ValueId, operator: string, right: ValueId): boolean | undefined {
  if (!/^[<>]=?$|^[!=]==?$/.test(operator)) return undefined;
  if (sameValue(unit, left, right)) return compareNumbers(operator, 0, 0);
  const [one, other] = [unit.facts.values[left], unit.facts.values[right]];
  if (one?.kind !== 'constant' || other?.kind !== 'constant') return undefined;
  if (typeof one.value === 'number' && typeof other.value === 'number') return compareNumbers(operator, one.value, other.value);
  return /^[!=]/.test(operator) ? (one.value === other.value) === operator.startsWith('=') : undefined;
}
