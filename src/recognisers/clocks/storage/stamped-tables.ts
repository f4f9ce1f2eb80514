/** Tells fields of one name apart by their table: this program's clock may fill `remarks.timestamp` and never `laps.timestamp`. */
import { CREATION_TIME, ORM_MANAGED_TIME, ROW_KEY } from '../../../link/heuristics/index.ts';
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { awaitedCall, type CallRef, type Program } from '../../../link/values/index.ts';
import { fieldReadAt, isFromClock, type FieldRead } from '../../../models/clock/index.ts';
import { hasSameTable, sideEffectsAt, type Store } from '../../../models/side-effects/index.ts';
import { assignedFieldsIn, isSameFieldName, literalFieldsIn } from '../code/fields.ts';
import { someFile } from '../code/scopes.ts';
import { sinksOf } from './sinks.ts';

/** Whether the record is a row of a known table, and every clock reading in a field of that name is seen to go to another table. */
export function isStampedOnlyInOtherTables(program: Program, unit: FileUnit, { name, record }: FieldRead): boolean {
  // An ORM may set these without a visible write.
  const table = ORM_MANAGED_TIME.test(name) || CREATION_TIME.test(name) ? undefined : tableOfRow(program, unit, record);
  if (table === undefined) return false;
  const mayStamp = (file: FileUnit): boolean =>
    stampedTables(program, file, name).some((other) => other?.library !== table.library || hasSameTable(other, table));
  return !mayStamp(unit) && !someFile(program, mayStamp);
}

/** The table of `row` after `row = await find()`, and in `for (const row of await findAll())`. */
function tableOfRow(program: Program, unit: FileUnit, row: ValueId): Store | undefined {
  const value = unit.value(row);
  const call = awaitedCall(unit, value?.kind === 'element' ? value.of : row);
  return call && tableAt(program, { unit, call });
}

/** A clock reading, or a field of a stored row, which may hold one. */
function mayBeReading(program: Program, unit: FileUnit, id: ValueId): boolean {
  const copied = fieldReadAt(program, unit, id);
  return isFromClock(program, unit, id) || (copied !== undefined && tableOfRow(program, unit, copied.record) !== undefined);
}

/** The table of each write that may set the field from the clock. It is undefined where the value may end up anywhere. */
const stampedTables = defineQuery(
  (program: Program, unit: FileUnit, field: string): readonly (Store | undefined)[] =>
    [...literalFieldsIn(unit), ...assignedFieldsIn(unit)]
      .filter(({ key, value }) => isSameFieldName(key, field) && mayBeReading(program, unit, value))
      .flatMap(({ container }) => {
        const sinks = sinksOf(program, unit, container);
        // A nested write may fill a related table.
        return sinks.length === 0
          ? [undefined]
          : sinks.map((sink) => (sink.keys.every((key) => ROW_KEY.test(key)) ? tableAt(program, sink) : undefined));
      }),
  { initial: [undefined], key: (_program, { path }, field) => `${path}#${field}` },
);

function tableAt(program: Program, ref: CallRef): Store | undefined {
  const [effect, ...others] = sideEffectsAt(program, ref);
  if (effect?.callee.library.category !== 'database' || others.length > 0) return undefined;
  // SQL may join other tables. A table without a name is known by its place in the code, which may be one of several.
  return effect.statement.sql === undefined && effect.resource.table?.includes(':') === false ? effect.resource : undefined;
}
