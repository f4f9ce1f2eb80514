/** Splits a condition at `&&`, `||` and `!` into the parts whose truth value is known. */
import type { FileFacts, ValueId } from '../../extract/file-facts.ts';
import { withoutNegation } from './negation.ts';

/** A part of a condition, and the truth value that it is known to have. */
export interface Atom {
  readonly value: ValueId;
  readonly truth: boolean;
}

/** The facts that follow when the condition has this value. A true `a && !b` gives `a` true and `b` false; a true `a || b` stays whole. */
export function atomsOf(facts: FileFacts, condition: ValueId | undefined, isTrue: boolean): readonly Atom[] {
  if (condition === undefined) return [];
  const [test, truth] = withoutNegation(facts, condition, isTrue);
  const value = facts.values[test];
  if (value?.kind === 'choice' && (value.operator === '&&' || value.operator === '||')) {
    const all = value.operator === '&&' ? truth : !truth;
    return all ? value.options.flatMap((option) => atomsOf(facts, option, truth)) : [{ value: test, truth }];
  }
  return [{ value: test, truth }];
}
