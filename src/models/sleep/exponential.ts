/** Whether an expression looks like exponential backoff. Unlike `shapeOf`, this check works before a retry has been recognised. */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { argumentId, type FileUnit, type Value, type ValueId } from '../../link/ir/index.ts';
import { calleeText } from '../../link/values/index.ts';

/** `100 * 2 ** attempt`, `Math.pow(2, attempt)`, `100 << attempt`, or `delay` after `delay *= 2`. */
export function isExponential(unit: FileUnit, id: ValueId): boolean {
  return flowsFrom(unit, id, {
    edges: ['binary', 'choice', 'default', 'argument', 'merge'],
    matches: (value) => hasVariableExponent(unit, value) || multipliesItself(unit, value),
  }).found;
}

/** `2 ** attempt`, but not the constant `2 ** 10`. */
function hasVariableExponent(unit: FileUnit, value: Value): boolean {
  const varies = (id: ValueId | undefined): boolean => id !== undefined && unit.value(id)?.kind !== 'constant';
  if (value.kind === 'binary') return (value.operator === '**' || value.operator === '<<') && varies(value.right);
  const call = value.kind === 'result' ? unit.call(value.call) : undefined;
  return call !== undefined && calleeText(unit, call) === 'Math.pow' && varies(argumentId(call, 1));
}

/** `delay = Math.min(delay * 2, cap)`: the product flows back into one of its own operands. */
function multipliesItself(unit: FileUnit, value: Value): boolean {
  return (
    value.kind === 'binary' &&
    value.operator === '*' &&
    [value.left, value.right].some(
      (operand) => flowsFrom(unit, operand, { edges: ['merge', 'argument'], matches: (source) => source === value }).found,
    )
  );
}
