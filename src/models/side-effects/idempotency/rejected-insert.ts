/** Does a unique key reject the row that a second run inserts? */
import { EXTERNAL_ID_COLUMN, REFERENCE_COLUMN, SURROGATE_KEY } from '../../../link/heuristics/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { schemaName, type UniqueKey } from '../../../link/sql/index.ts';
import { fieldsOf, type Program } from '../../../link/values/index.ts';
import { isSameColumn, mayBeGenerated, possibleKeysOf } from '../../summaries/index.ts';
import type { Certainty } from '../holds/connections.ts';
import type { SideEffect } from '../side-effect.ts';
import { argumentsAt, passedValue } from '../statements/callback-uses.ts';
import { modelClassOf, schemaOf } from '../statements/models.ts';
import { tableNameOf } from '../statements/selectors.ts';
import type { StatementColumn } from '../statements/statement.ts';
import { declaresNoneUnique, expectsDuplicates, skipsDuplicates } from '../statements/unique.ts';
import { insertedColumns, namedKeyColumns } from './row-key.ts';

export const isRejectedAsDuplicate = defineQuery((program: Program, insert: SideEffect): Certainty => {
  const { ref, callee, statement } = insert;
  // Firestore's `add` makes an id, and a collection has no other key.
  if (callee.name === 'add') return 'no';
  const columns = columnsOfNewRow(program, insert);
  // In `given ?? randomUUID()` the given value is the usual one, so choices are not followed.
  const kept = columns
    .filter(({ value }) => value === undefined || !mayBeGenerated(program, value, ['awaited']))
    .map(({ name }) => schemaName(name));
  const model = modelClassOf(program, ref) ?? schemaOf(program, callee.on) ?? callee.on?.creation;
  const { keys, isComplete } = possibleKeysOf(program, ref.unit.path, tableNameOf(insert) ?? '', model?.unit.path);
  const isKept = (column: string): boolean => kept.some((name) => isSameColumn(name, column));
  const isFilled = (key: UniqueKey): boolean => (key.isLoose === true ? key.columns.some(isKept) : key.columns.every(isKept));
  if (keys.some(isFilled))
    return declaresNoneUnique(
      program,
      callee.on,
      columns.map(({ name }) => name),
    )
      ? 'maybe'
      : 'yes';
  if ((!isComplete || columns.length === 0) && insert.guard === 'unique-key') return 'yes';
  if (kept.some((name) => SURROGATE_KEY.test(name))) return 'yes';
  if (!isComplete) return columns.length === 0 || kept.some(mayIdentifyEvent) ? 'maybe' : 'no';
  if (expectsDuplicates(ref) || skipsDuplicates(program, ref, statement)) return 'maybe';
  // A column of a compound key may have a default.
  const mayBeFilled = ({ columns: names }: UniqueKey): boolean =>
    columns.length === 0 ||
    (names.some(isKept) && !columns.some(({ name }) => names.includes(schemaName(name)) && !isKept(schemaName(name))));
  return keys.some((key) => key.isPrimary !== true && mayBeFilled(key)) ? 'maybe' : 'no';
});

export const mayIdentifyEvent = (column: string): boolean => EXTERNAL_ID_COLUMN.test(column) || REFERENCE_COLUMN.test(column);

/** Like `insertedColumns`, and also for `new Payment({ … }).save()` and `payments.save(payments.create({ … }))`. */
export function columnsOfNewRow(program: Program, insert: SideEffect): readonly StatementColumn[] {
  const { ref, callee, assignments } = insert;
  // An upsert also inserts the fields of its filter.
  if (callee.name !== 'save') return [...insertedColumns(program, insert), ...namedKeyColumns(program, insert)];
  const receiver = ref.unit.receiverId(ref.call);
  const entities = [...argumentsAt(ref), ...(receiver === undefined ? [] : [{ ...ref, id: receiver }])].map((one) => passedValue(one));
  const fields = entities.flatMap((entity) => {
    const call = entity.unit.callOf(entity.id);
    return call === undefined ? [] : argumentsAt({ ...entity, call }).flatMap((given) => fieldsOf(program, given));
  });
  return [
    ...fields.map(({ key, ref: value }) => ({ name: key, value })),
    ...assignments.map(({ column, values: [value] }) => ({ name: column, ...(value && { value }) })),
  ];
}
