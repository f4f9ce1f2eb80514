/** Soft deletes that rename their row to free a unique name. Two such runs overwrite each other with no loss. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { ALIAS } from '../../link/ir/index.ts';
import type { Program, Ref } from '../../link/values/index.ts';
import { filterOf, normaliseColumnName, type Access } from '../../models/side-effects/index.ts';
import type { FieldWrite } from './writes.ts';

/** Whether the new value is text, and the same write sets a column that the read requires to be null or false. */
export function renamesRetiredRow(program: Program, read: Access, { effect, value }: FieldWrite): boolean {
  if (effect === undefined || !buildsText(value)) return false;
  const unsetColumns = filterOf(program, read)
    .filter(({ role, operator, constants }) => role === 'required' && operator === '=' && constants?.every(isUnset) === true)
    .map(({ column }) => column);
  const staysUnset = (ref: Ref): boolean => {
    const stored = program.evaluate(ref);
    return stored.is === 'constant' && isUnset(stored.value);
  };
  return effect.assignments.some(({ column, values }) => unsetColumns.includes(normaliseColumnName(column)) && !values.some(staysUnset));
}

function isUnset(value: unknown): boolean {
  return value === null || value === false;
}

function buildsText({ unit, id }: Ref): boolean {
  const { values } = sourcesOf(unit, id, { edges: [...ALIAS, 'binary'] });
  return values.some((one) => one.kind === 'template' || (one.kind === 'constant' && typeof one.value === 'string'));
}
