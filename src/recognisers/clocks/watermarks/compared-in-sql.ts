/** Finds a sync time that a query compares with a column set by the database's clock. */
import { argumentId, callsNamed, type FileUnit } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';
import { columnsComparedWith, columnsSetToNow, firstTable } from '../../../link/sql/index.ts';
import { stringsIn, type Program } from '../../../link/values/index.ts';
import { someFile } from '../code/scopes.ts';
import { stringAt } from '../code/values.ts';
import { isDeclaredAsDatabaseTime } from '../storage/timestamp-fields.ts';

const statementsIn = defineLocalQuery((unit: FileUnit): readonly string[] =>
  stringsIn(unit)
    .map(({ text }) => text)
    .filter((text) => firstTable(text) !== undefined),
);

export function isComparedWithDatabaseTime(program: Program, unit: FileUnit, field: string): boolean {
  return isComparedInStatement(program, unit, field) || isComparedInBuilder(program, unit, field);
}

/** Matches `syncedAt` in a file with `.andWhere('e.updatedAt > e.syncedAt')`, given `@UpdateDateColumn() updatedAt`. */
function isComparedInBuilder(program: Program, unit: FileUnit, field: string): boolean {
  return callsNamed(unit, ['where', 'andWhere', 'orWhere'])
    .flatMap((call) => columnsComparedWith(`WHERE ${stringAt(unit, argumentId(call, 0)) ?? ''}`, field))
    .some((column) => isDeclaredAsDatabaseTime(program, unit, column));
}

/** Matches `synced_at` in a file with `WHERE updated_at > synced_at`, if the program has `SET updated_at = now()` for that table. */
function isComparedInStatement(program: Program, unit: FileUnit, field: string): boolean {
  return statementsIn(unit).some((query) =>
    columnsComparedWith(query, field).some((column) => {
      const setsToNow = (file: FileUnit): boolean =>
        statementsIn(file).some((update) => firstTable(update) === firstTable(query) && columnsSetToNow(update).includes(column));
      return setsToNow(unit) || someFile(program, setsToNow);
    }),
  );
}
