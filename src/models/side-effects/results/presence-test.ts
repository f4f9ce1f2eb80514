/** Tests that skip a claim only where it has nothing to work with: `if (event.id)`, `if (redis !== undefined)`. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { DELIVERY_ID, isIdentifier } from '../../../link/heuristics/index.ts';
import { atomsOf, sameValue, type Atom, type ValueId } from '../../../link/ir/index.ts';
import { textOf, valueName, type CallRef } from '../../../link/values/index.ts';

/** Whether this truth of the test only says that the call's own key or store is present. */
export function onlyNeedsInputsOf({ unit, call }: CallRef, test: ValueId, truth: boolean): boolean {
  const subjectOf = (atom: Atom): ValueId | undefined => {
    const value = unit.value(atom.value);
    if (value?.kind !== 'binary') return atom.truth ? atom.value : undefined;
    const right = unit.value(value.right);
    const left = unit.value(value.left);
    if (left?.kind === 'unary' && left.operator === 'typeof' && textOf(right) === 'string')
      return value.operator.startsWith(atom.truth ? '==' : '!=') ? left.operand : undefined;
    const isNullish = right?.kind === 'undefined' || (right?.kind === 'constant' && right.value === null);
    return isNullish && value.operator.startsWith(atom.truth ? '!=' : '==') ? value.left : undefined;
  };
  const subjects = atomsOf(unit.facts, test, truth).map(subjectOf);
  if (subjects.includes(undefined)) return false;
  const stores = sourcesOf(unit, call.callee, { edges: ['receiver', 'member'] }).ids;
  const { ids } = sourcesOf(unit, call.result, { edges: ['receiver', 'argument', 'template', 'binary', 'array', 'property'] });
  const named = ids.filter((id) => isIdentifier(unit.identifier(id) ?? ''));
  // Beside the id of the event, that of a coupon is only another column.
  const ofEvent = named.filter((id) => DELIVERY_ID.test(valueName(unit, id)));
  const inputs = [...stores, ...(ofEvent.length > 0 ? ofEvent : named)];
  return subjects.every((subject) => inputs.some((input) => sameValue(unit, input, subject)));
}
