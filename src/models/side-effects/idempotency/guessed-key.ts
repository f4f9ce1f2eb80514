/** Inserts that expect a conflict, although nothing in sight could cause one. */
import { BUSINESS_ID_FIELD, EXTERNAL_ID_COLUMN, IDEMPOTENCY_FIELD } from '../../../link/heuristics/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { isRandomPerAttempt, type Attempt } from '../requests/fresh-values.ts';
import type { Access } from '../statements/operation.ts';
import type { StatementColumn } from '../statements/statement.ts';
import { declaresNoneUnique } from '../statements/unique.ts';
import { isIdColumn } from './fresh-target.ts';
import { insertedColumns, namedKeyColumns } from './row-key.ts';
import { rejectionByUniqueKey } from './unique-key.ts';

/**
 * The schema makes no inserted field unique, or the row's id is new in each attempt and no other column is declared or named as a key.
 * A migration that is not read may still add one.
 */
export function hasGuessedKey(program: Program, access: Access, attempt: Attempt): boolean {
  const { callee, statement } = access;
  if (statement.verb !== 'insert' || namedKeyColumns(program, access).length > 0) return false;
  const columns = insertedColumns(program, access);
  const names = columns.map(({ name }) => name);
  if (declaresNoneUnique(program, callee.on, names)) return true;
  const isNewId = ({ name, value }: StatementColumn): boolean =>
    isIdColumn(name) && value !== undefined && isRandomPerAttempt(program, value, attempt);
  return (
    columns.some(isNewId) &&
    !columns.some((column) => !isNewId(column) && isNamedAsKey(column.name)) &&
    rejectionByUniqueKey(program, access, attempt).rejects !== 'yes'
  );
}

function isNamedAsKey(name: string): boolean {
  return [IDEMPOTENCY_FIELD, BUSINESS_ID_FIELD, EXTERNAL_ID_COLUMN].some((pattern) => pattern.test(name));
}
