/**
 * Decides whether an assignment ends a loop by making its condition false.
 * In `while (retries > 0) { await connect(); retries = 0; }`, the assignment acts as a `break`.
 */
import { readsWriteTarget, sameValue, type Atom, type FileUnit, type ValueId, type WriteEvent } from '../../../link/ir/index.ts';
import { addTest, type Path } from '../conditions/path.ts';
import { compareNumbers } from '../iterations/numbers.ts';
import { withoutConditions } from './path-predicates.ts';

/** Records on the path what the loop condition evaluates to after the write. A later write replaces that result. */
export function applyConditionWrite(unit: FileUnit, conditions: readonly Atom[], path: Path, write: WriteEvent): Path {
  const condition = conditions.find(({ value }) => readsWriteTarget(unit, testedOperand(unit, value), write));
  if (condition === undefined || write.operator !== '=') return path;
  // If the result is unknown, the loop is assumed to continue.
  const truth = truthAfterWrite(unit, condition.value, write) ?? condition.truth;
  return addTest(
    withoutConditions(path, (id) => id === condition.value),
    condition.value,
    truth,
  );
}

/** `retries` in `retries > 0`, or the whole condition if it is a flag. */
function testedOperand(unit: FileUnit, condition: ValueId): ValueId {
  const test = unit.value(condition);
  return test?.kind === 'binary' ? test.left : condition;
}

function truthAfterWrite(unit: FileUnit, condition: ValueId, write: WriteEvent): boolean | undefined {
  if (write.value === undefined) return undefined;
  const test = unit.value(condition);
  if (test?.kind === 'binary') return evaluateLiteralComparison(unit, write.value, test.operator, test.right);
  const assigned = unit.value(write.value);
  return assigned?.kind === 'constant' ? Boolean(assigned.value) : undefined;
}

/** Compares two constants, or a value with itself, as `attempt < max` does after `attempt = max`. */
function evaluateLiteralComparison(unit: FileUnit, leftId: ValueId, operator: string, rightId: ValueId): boolean | undefined {
  const isEquality = /^[!=]==?$/.test(operator);
  if (!isEquality && !/^[<>]=?$/.test(operator)) return undefined;
  if (sameValue(unit, leftId, rightId)) return compareNumbers(operator, 0, 0);
  const [left, right] = [unit.value(leftId), unit.value(rightId)];
  if (left?.kind !== 'constant' || right?.kind !== 'constant') return undefined;
  if (typeof left.value === 'number' && typeof right.value === 'number') return compareNumbers(operator, left.value, right.value);
  return isEquality ? (left.value === right.value) === operator.startsWith('=') : undefined;
}
