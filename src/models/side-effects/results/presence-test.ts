/** Tests that skip a claim only where it has nothing to work with: `if (event.id)`, `if (redis !== undefined)`. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { isIdentifier } from '../../../link/heuristics/index.ts';
import { atomsOf, sameValue, type Atom, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef } from '../../../link/values/index.ts';

/** Whether this truth of the test only says that the call's own key or store is present. */
export function onlyNeedsInputsOf({ unit, call }: CallRef, test: ValueId, truth: boolean): boolean {
  const subjectOf = (atom: Atom): ValueId | undefined => {
    const value = unit.value(atom.value);
    if (value?.kind !== 'binary') return atom.truth ? atom.value : undefined;
    const right = unit.value(value.right);
    const isNullish = right?.kind === 'undefined' || (right?.kind === 'constant' && right.value === null);
    return isNullish && value.operator.startsWith(atom.truth ? '!=' : '==') ? value.left : undefined;
  };
  const subjects = atomsOf(unit.facts, test, truth).map(subjectOf);
  if (subjects.includes(undefined)) return false;
  const stores = sourcesOf(unit, call.callee, { edges: ['receiver', 'member'] }).ids;
  const { ids } = sourcesOf(unit, call.result, { edges: ['receiver', 'argument', 'template', 'binary', 'array', 'property'] });
  const inputs = [...stores, ...ids.filter((id) => isIdentifier(unit.identifier(id) ?? ''))];
  return subjects.every((subject) => inputs.some((input) => sameValue(unit, input, subject)));
}
