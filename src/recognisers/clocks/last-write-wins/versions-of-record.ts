/** Tells last-write-wins from other orders of two times. */
import { isChangeTime } from '../../../link/heuristics/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Comparison } from '../comparisons/in-code.ts';
import { sameFieldOnBothSides } from '../storage/compared-fields.ts';
import { lastWriteWinsInCode } from './in-code.ts';

/** Whether a comparison that is known to guard a write chooses between two versions of a record. */
export function picksVersion(program: Program, unit: FileUnit, comparison: Comparison): boolean {
  const field = sameFieldOnBothSides(program, unit, comparison)?.[0].name ?? '';
  return isChangeTime(field) || lastWriteWinsInCode(program, unit, comparison)?.decides === 'last-write-wins';
}
