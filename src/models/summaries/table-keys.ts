/** The unique keys of a table, from the schemas, entities and migrations of its repository. */
import { append } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { keysOfMigrations, keysOfPrismaSchema, MENTIONS_TABLE, schemaName, tableKey, tablesInCode } from '../../link/sql/index.ts';
import type { TablesInCode, UniqueKey } from '../../link/sql/index.ts';
import { filesMentioning, type Program } from '../../link/values/index.ts';
import { isPrismaSchema, schemaFilesAround, schemaFilesBelow } from './schema-files.ts';

export interface TableKeys {
  readonly keys: readonly UniqueKey[];
  /** The table's definition was read, so it has no other key. */
  readonly isComplete: boolean;
}

/** The keys that certainly hold for all rows: those of the nearest folder above the file whose Prisma schema or SQL declares any. */
export function certainKeysOf(program: Program, path: string, table: string): readonly UniqueKey[] {
  const name = schemaName(table);
  const folders = path.split('/').slice(0, -1);
  for (let length = folders.length; length >= 0; length -= 1) {
    const keys = keysBelow(program, folders.slice(0, length).join('/')).filter((key) => key.table === name && key.isLoose !== true);
    if (keys.length > 0) return keys;
  }
  return [];
}

/** Every key that the table may have. `model` is the file that defines its model, which a run on one file would not read. */
export function possibleKeysOf(program: Program, path: string, table: string, model = path): TableKeys {
  const read = [tablesAround(program, path), tablesInSources(program), tablesInFile(program, model)];
  const name = tableKey(table);
  return { keys: read.flatMap(({ keys }) => keys.get(name) ?? []), isComplete: read.some(({ defined }) => defined.has(name)) };
}

/** Whether a key may have one of these columns, unless each side has a column that the other lacks. Without columns, any key but the primary one counts. */
export function mayHaveUniqueKey(program: Program, path: string, table: string, columns: readonly string[]): boolean {
  const names = [...new Set(columns.map(schemaName))];
  return possibleKeysOf(program, path, table).keys.some((key) => {
    if (names.length === 0) return key.isPrimary !== true;
    const shared = names.filter((name) => key.columns.some((column) => isSameColumn(column, name)));
    return shared.length >= (key.isLoose === true ? 1 : Math.min(names.length, key.columns.length));
  });
}

/** A model may name a relation, and a query its id. */
export const isSameColumn = (a: string, b: string): boolean => a === b || a === `${b}id` || b === `${a}id`;

/** By `tableKey`. */
interface Tables {
  readonly keys: ReadonlyMap<string, readonly UniqueKey[]>;
  readonly defined: ReadonlySet<string>;
}

const keysBelow = defineQuery((program: Program, directory: string) => keysOfSchemaFiles(program, schemaFilesBelow(program, directory)));

const tablesAround = defineQuery(
  (program: Program, path: string): Tables => tablesInFiles(program, schemaFilesAround(program, path).join('\n')),
  {
    key: (_program, path) => path.slice(0, path.lastIndexOf('/') + 1),
  },
);

/** Most folders have the same schema files around them, so the joined list is the key. */
const tablesInFiles = defineQuery((program: Program, list: string): Tables => {
  const files = list.split('\n');
  const keys = keysOfSchemaFiles(program, files);
  const defined = keys.filter(({ isPrimary }) => isPrimary).map(({ table }) => table);
  return indexed([{ keys, defined }, ...files.filter((file) => /\.[cm]?[jt]s$/i.test(file)).map((file) => readCode(program, file))]);
});

const tablesInSources = defineQuery((program: Program): Tables =>
  indexed(filesMentioning(program, MENTIONS_TABLE).map((file) => readCode(program, file))),
);

const tablesInFile = defineQuery((program: Program, file: string): Tables => indexed([readCode(program, file)]));

const readCode = defineQuery((program: Program, file: string): TablesInCode => tablesInCode(file, textOf(program, file)));

function keysOfSchemaFiles(program: Program, files: readonly string[]): readonly UniqueKey[] {
  const migrations = files.filter((file) => /\.sql$/i.test(file)).map((file) => textOf(program, file));
  return [...files.filter(isPrismaSchema).flatMap((file) => keysOfPrismaSchema(textOf(program, file))), ...keysOfMigrations(migrations)];
}

function indexed(read: readonly TablesInCode[]): Tables {
  const keys = new Map<string, UniqueKey[]>();
  for (const key of read.flatMap((one) => one.keys)) append(keys, tableKey(key.table), key);
  return { keys, defined: new Set(read.flatMap(({ defined }) => defined.map(tableKey))) };
}

const textOf = ({ manifests }: Program, file: string): string => manifests?.readText(file) ?? '';
