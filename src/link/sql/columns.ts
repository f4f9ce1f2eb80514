/** The columns that SQL declares, lists and joins on. */
import { splitValues } from './clauses.ts';
import { schemaName, statementsOf, tableKey } from './migrations.ts';
import { clausesOf, queriesIn } from './queries.ts';
import { sourceOf } from './tokens.ts';

/** A column's name and the text after it: `['createdat', 'timestamp default now ()']`. */
type Declaration = readonly [column: string, definition: string];

interface JoinedTable {
  readonly table: string;
  /** Its columns in the join's condition. */
  readonly keys: readonly string[];
}

/** `create table messages (…` or `alter table messages …`. */
const TABLE_STATEMENT = /\b(?:create|alter) table (?<name>\S+) \(?(?<items>.*)/;
/** `at timestamp`, `add column at timestamp` or `alter column at set default now ()`. */
const COLUMN_ITEM = /^(?:(?<verb>add|alter|modify) (?:column )?)?(?<column>\w+) (?<definition>.*)/;
const NAME_QUOTES = /["`]/g;

/** Each declaration of a table's column, and each change of its default, in the order of the migrations. */
export function columnsOfMigrations(migrations: readonly string[], table: string): readonly Declaration[] {
  return migrations.flatMap(statementsOf).flatMap((statement) => {
    const { name = '', items = '' } = TABLE_STATEMENT.exec(statement)?.groups ?? {};
    return tableKey(name) === table ? splitValues(items).flatMap(declarationsIn) : [];
  });
}

function declarationsIn(item: string): readonly Declaration[] {
  const { verb, column = '', definition = '' } = COLUMN_ITEM.exec(item.trim())?.groups ?? {};
  const keepsDefault = verb === 'alter' && !definition.includes('default');
  return keepsDefault ? [] : [[schemaName(column), definition]];
}

/** The first word of each item in all such clauses: `m.at` and `id` for `ORDER BY m.at DESC, id`. */
export function listedIn(sql: string, keyword: 'order' | 'select'): readonly string[] {
  const clauses = queriesIn(sql).flatMap((query) => clausesOf(query, keyword));
  const items = clauses.flatMap(({ tokens }) => splitValues(sourceOf(sql, tokens()).replace(/^by\s/i, '')));
  return items.map((item) => /\S+/.exec(item.replaceAll(NAME_QUOTES, ''))?.[0] ?? '');
}

/** The join that a column comes from. For `m.at` and `JOIN messages m ON m.chat = c.id`, that is `messages`, with the key `m.chat`. */
export function joinedTable(sql: string, column: string): JoinedTable | undefined {
  const alias = column.split('.').at(-2);
  if (alias === undefined) return undefined;
  const [, ...joins] = sql.replaceAll(NAME_QUOTES, '').split(/\bjoin\b/i);
  for (const join of joins) {
    const [tableAndAlias = [], condition = []] = join.split(/\b(?:on|where|order)\b/i).map(namesIn);
    if (tableAndAlias.includes(alias))
      return { table: tableKey(tableAndAlias[0] ?? ''), keys: condition.filter((name) => name.startsWith(`${alias}.`)) };
  }
  return undefined;
}

function namesIn(sql: string): readonly string[] {
  return sql.match(/[\w.]+/g) ?? [];
}
