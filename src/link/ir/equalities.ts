/** Reads a test that compares one value with a list of others, as the labels of a `case` do. */
import type { FileFacts, ValueId } from '../../extract/file-facts.ts';
import { atomsOf } from './atoms.ts';

export interface Equality {
  readonly subject: ValueId;
  readonly label: ValueId;
}

/** The equalities of which one must hold: two for a true `a === 1 || a === 2`. Empty if the test can have this value without any. */
export function equalitiesOf(facts: FileFacts, test: ValueId, truth = true): readonly Equality[] {
  const alternatives = atomsOf(facts, test, !truth);
  const equalities = alternatives.flatMap((atom) => {
    const value = facts.values[atom.value];
    const isEquality = value?.kind === 'binary' && value.operator.startsWith(atom.truth ? '!=' : '==');
    return isEquality ? [{ subject: value.left, label: value.right }] : [];
  });
  return equalities.length === alternatives.length ? equalities : [];
}
