/** The only reader of the `!` operator. */
import type { FileFacts, Value, ValueId } from '../../extract/file-facts.ts';

export function isNegation(value: Value | undefined): value is Extract<Value, { kind: 'unary' }> & { readonly operator: '!' } {
  return value?.kind === 'unary' && value.operator === '!';
}

/** The operand under any number of `!`, and its truth value when `test` has this one. */
export function withoutNegation(facts: FileFacts, test: ValueId, truth: boolean): readonly [operand: ValueId, truth: boolean] {
  const value = facts.values[test];
  return isNegation(value) ? withoutNegation(facts, value.operand, !truth) : [test, truth];
}
