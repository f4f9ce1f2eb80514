/** Which timestamp fields the operands of a comparison read. */
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { fieldReadAt, type FieldRead } from '../../../models/clock/index.ts';
import { isSameFieldName } from '../code/fields.ts';
import type { OperandPair } from '../comparisons/in-code.ts';
import { isOnlySetFromClock, isTimestampField } from './timestamp-fields.ts';

export type FieldPair = readonly [FieldRead, FieldRead];

/** Matches `row.updatedAt` and `new Date(row.updatedAt)`, if the field is known to hold a timestamp. */
export function timestampAt(program: Program, unit: FileUnit, id: ValueId): FieldRead | undefined {
  const field = fieldReadAt(program, unit, id);
  return field !== undefined && isTimestampField(program, unit, field.name) ? field : undefined;
}

/** Matches `a.updatedAt > b.createdAt`, and `a.x > b.x` for any field `x` that the program sets only from the clock. */
export function comparedTimestamps(program: Program, unit: FileUnit, sides: OperandPair): FieldPair | undefined {
  const left = timestampAt(program, unit, sides.left);
  const right = timestampAt(program, unit, sides.right);
  if (left !== undefined && right !== undefined) return [left, right];
  const fields = sameFieldOnBothSides(program, unit, sides);
  return fields !== undefined && isOnlySetFromClock(program, unit, fields[0].name) ? fields : undefined;
}

/** Matches `a.x > b.x`, where either side may be converted but neither is shifted. */
export function sameFieldOnBothSides(program: Program, unit: FileUnit, sides: OperandPair): FieldPair | undefined {
  const left = fieldReadAt(program, unit, sides.left);
  if (left === undefined || left.shifted || left.name === 'length') return undefined;
  const right = fieldReadAt(program, unit, sides.right);
  return right?.shifted === false && isSameFieldName(right.name, left.name) ? [left, right] : undefined;
}
