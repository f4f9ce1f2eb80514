/** Decides whether an expression, usually a condition, depends on an error. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { REJECTION_PARAMETER } from '../../../link/heuristics/index.ts';
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';

/** Whether the value is computed from a caught error or a parameter named like one: `error.status >= 500`, `isTransient(err)`. */
export function dependsOnError(unit: FileUnit, id: ValueId): boolean {
  return flowsFrom(unit, id, {
    edges: ['binary', 'unary', 'member', 'awaited', 'argument', 'receiver'],
    matches: ({ kind }, source) => kind === 'caught' || (kind === 'parameter' && REJECTION_PARAMETER.test(unit.identifier(source) ?? '')),
  }).found;
}

/** Matches `error.code === '23505'` after `const { error } = await insert()`. Some clients return errors instead of throwing them. */
export function comparesReturnedError(unit: FileUnit, id: ValueId): boolean {
  const test = unit.value(id);
  const field = test?.kind === 'binary' ? unit.value(test.left) : undefined;
  const error = field?.kind === 'member' ? unit.value(field.object) : undefined;
  return error?.kind === 'member' && error.property === 'error' && unit.value(error.object)?.kind === 'awaited';
}
