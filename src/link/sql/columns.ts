/** The columns that SQL declares, lists and joins on. */
import { splitValues } from './clauses.ts';
import { schemaName, statementsOf, tableKey } from './migrations.ts';
import { clausesOf, queriesIn } from './queries.ts';
import { sourceOf } from './tokens.ts';

/** Each declaration of a column or change of its default, in order: the name, and the text after it. */
export function columnsOfMigrations(migrations: readonly string[], table: string): readonly (readonly [string, string])[] {
  return migrations.flatMap(statementsOf).flatMap((statement) => {
    const [, name = '', body = ''] = /\b(?:create|alter) table (\S+) \(?(.*)/.exec(statement) ?? [];
    return (tableKey(name) === table ? splitValues(body) : []).flatMap((item) => {
      const [, verb, column = '', text = ''] = /^(?:(add|alter|modify) (?:column )?)?(\w+) (.*)/.exec(item.trim()) ?? [];
      return verb === 'alter' && !text.includes('default') ? [] : [[schemaName(column), text] as const];
    });
  });
}

/** The first word of each item in all such clauses: `m.at` and `id` for `ORDER BY m.at DESC, id`. */
export function listedIn(sql: string, keyword: 'order' | 'select'): readonly string[] {
  return queriesIn(sql)
    .flatMap((query) => clausesOf(query, keyword))
    .flatMap(({ tokens }) => splitValues(sourceOf(sql, tokens()).replace(/^by\s/i, '')))
    .map((item) => /\S+/.exec(item.replaceAll(/["`]/g, ''))?.[0] ?? '');
}

/** If a column such as `m.at` comes from a join: its table, and that table's columns in the join's condition. */
export function joinedTable(sql: string, column: string): { readonly table: string; readonly keys: readonly string[] } | undefined {
  const owner = column.split('.').at(-2);
  const [, ...joins] = sql.replaceAll(/["`]/g, '').split(/\bjoin\b/i);
  for (const join of joins) {
    const [names, condition = []] = join.split(/\b(?:on|where|order)\b/i).map((part): readonly string[] => part.match(/[\w.]+/g) ?? []);
    if (owner !== undefined && names?.includes(owner) === true)
      return { table: tableKey(names[0] ?? ''), keys: condition.filter((name) => name.startsWith(`${owner}.`)) };
  }
  return undefined;
}
