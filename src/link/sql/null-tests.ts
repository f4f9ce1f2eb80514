/** The parts of a condition that are no comparisons: `IS NULL` and `NOT`. */
import type { SqlComparison } from './comparisons.ts';
import { blankStrings } from './keywords.ts';

/** `done_at IS NULL` as `done_at = null`, and likewise `IS NOT`, `TRUE` and `FALSE`. */
export function nullTestsIn(condition: string): readonly SqlComparison[] {
  return [...condition.matchAll(/\b(\w{1,64})["`]?\s+is\s+(not\s+)?(null|true|false)\b/gi)].map(([, column = '', not, operand = '']) => ({
    column,
    operator: not === undefined ? '=' : '!=',
    operand: operand.toLowerCase(),
  }));
}

/** Whether `NOT` applies to a whole test, unlike in `NOT IN` and `IS NOT NULL`. */
export function negatesTest(condition: string): boolean {
  return /\bnot\b(?!\s+(?:in|null|true|false|like|between|distinct)\b)/i.test(blankStrings(condition));
}
