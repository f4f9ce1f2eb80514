/** How a table's columns are declared. */
import { unitsMentioning } from '../../link/callgraph/index.ts';
import { argumentId, callsNamed, literalProperties, type FileUnit } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { columnsOfMigrations, fieldsOfPrismaModel, schemaName, tableKey } from '../../link/sql/index.ts';
import { textOf, textOfFile, variableNamesOf, type Program } from '../../link/values/index.ts';
import { prismaSchemasOf } from '../../models/summaries/index.ts';
import { migrationsAround } from './table-index.ts';

/** The text after each column's name, by `schemaName`. A migration's default overrides Drizzle's. Prisma fills in its own. */
export const declaredColumns = defineQuery(
  (program: Program, unit: FileUnit, table: string): ReadonlyMap<string, string> => {
    const { name = table, columns = [] } = drizzleTable(program, unit, table) ?? {};
    const migrated = columnsOfMigrations(migrationsAround(program, unit), tableKey(name));
    const fields = prismaSchemasOf(program, unit.path).flatMap((file) => fieldsOfPrismaModel(textOfFile(program, file) ?? '', table));
    return new Map([...migrated, ...columns, ...migrated.filter(([, text]) => /\bdefault\b/.test(text)), ...fields]);
  },
  { key: (_program, { path }, table) => `${path}#${table}` },
);

function drizzleTable(program: Program, from: FileUnit, table: string): { name: string; columns: [string, string][] } | undefined {
  for (const unit of [from, ...unitsMentioning(program, from, 'drizzle-orm')]) {
    for (const call of callsNamed(unit, ['pgTable', 'mysqlTable', 'sqliteTable'])) {
      const name = textOf(unit.argument(call, 0)) ?? table;
      if (!variableNamesOf(unit, call.result).map(tableKey).includes(table)) continue;
      const text = textOfFile(program, unit.path) ?? '';
      const fields = literalProperties(unit, argumentId(call, 1));
      return { name, columns: fields.map(({ key, value, span }) => [schemaName(key), text.slice(...(unit.value(value)?.span ?? span))]) };
    }
  }
  return undefined;
}
