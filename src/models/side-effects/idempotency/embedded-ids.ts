/** An id inside a column names another record: `{ title, createdBy: { id } }`. */
import { SURROGATE_KEY } from '../../../link/heuristics/index.ts';
import { schemaName } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Attempt } from '../requests/fresh-values.ts';
import { memberSent } from '../requests/payload.ts';
import { argumentFactsOf } from '../statements/arguments.ts';
import { schemaOf } from '../statements/models.ts';
import type { Access } from '../statements/operation.ts';
import { hasNestedUniqueField } from '../statements/unique.ts';
import { assessKeyBeside } from './idempotency.ts';
import type { KeyAssessment } from './key-value.ts';
import { knownColumns, mayFillMore } from './new-row.ts';

const isBareId = (name: string): boolean => SURROGATE_KEY.test(schemaName(name));

/** The key of an insert without those ids. Undefined for any other write, and if a bare id may be a key. */
export function keyBesideEmbeddedIds(program: Program, insert: Access, attempt: Attempt): KeyAssessment | undefined {
  if (!insertsWithoutId(program, insert) || fillsNestedKey(program, insert)) return undefined;
  const key = assessKeyBeside(program, insert, attempt, isBareId);
  return key === 'none' && mayFillMore(program, insert) ? 'unknown' : key;
}

/** No known column is the row's own id, and there is no nested insert, whose id would reject the whole write. */
function insertsWithoutId(program: Program, insert: Access): boolean {
  const { ref, callee, operation, statement } = insert;
  if (operation !== 'insert' || callee.library.category !== 'database' || statement.sql !== undefined) return false;
  const { nestedInserts = [] } = argumentFactsOf(callee);
  const columns = knownColumns(program, insert);
  return (
    columns.length > 0 &&
    !columns.some(({ name }) => isBareId(name)) &&
    memberSent(program, ref, (key) => nestedInserts.includes(key)) === undefined
  );
}

function fillsNestedKey(program: Program, insert: Access): boolean {
  const schema = schemaOf(program, insert.callee.on);
  const columns = knownColumns(program, insert).map(({ name }) => name);
  return schema !== undefined && hasNestedUniqueField(program, schema, columns);
}
