/** The table, the condition and the written values of a statement. */
import { withoutComments } from './comments.ts';
import { memoiseByText } from './memo.ts';
import { clausesOf, hasClause, queriesIn, writesIn, type Clause, type Query } from './queries.ts';
import { sourceOf, splitTokens, tokensOf, type Token } from './tokens.ts';

/** The columns that an SQL statement compares and sets. */
export interface SqlParts {
  readonly condition: readonly string[];
  readonly written: readonly string[];
}

export interface ColumnValue {
  /** Without quotes, its table and the `#` of a DynamoDB alias. */
  readonly column: string;
  readonly value: string;
  /** The offset of the value in the statement. */
  readonly at: number;
}

const COMPARED = /\b(\w+)["`]? ?(?:[=<>]|!=|\b(?:is|in|between)\b)/gi;
const REMOVED_KEY = /[^-]- ?'(\w+)'/g;

/** The query that a text is about: its update, or else another write, or else the outermost read. */
function mainQuery(sql: string): Query | undefined {
  const writes = writesIn(sql);
  const all = queriesIn(sql).toSorted((a, b) => a.depth - b.depth);
  return writes.find((query) => hasClause(query, 'set')) ?? writes[0] ?? all.find((query) => hasClause(query, 'from', 'where')) ?? all[0];
}

/** The main query, and the CTEs and derived tables from which it takes its rows. */
const rowSources = memoiseByText((sql): readonly Query[] => {
  const ctes = new Map(queriesIn(sql).map((query) => [query.name, query]));
  const main = mainQuery(sql);
  const sources = new Set(main && [main]);
  for (const query of sources) {
    for (const { keyword, tokens, subqueries } of clausesOf(query, 'update', 'from', 'using', 'where')) {
      if (keyword !== 'where') for (const subquery of subqueries) sources.add(subquery);
      // The tokens of a derived table were searched with those of the query around it.
      if (query !== main && query.name === undefined) continue;
      tokens().forEach(({ text }, index, all) => {
        const namesTable = /^(?:from|using|join|,)$/.test(all[index - 1]?.text ?? keyword);
        const cte = namesTable ? ctes.get(unquoted(text)) : undefined;
        if (cte !== undefined) sources.add(cte);
      });
    }
  }
  return [...sources];
});

/** The condition that selects the statement's rows, or ''. It includes those of its row sources, but not of subqueries in SET or SELECT. */
export const whereClause = memoiseByText((sql): string => {
  const conditions = rowSources(sql).flatMap((query) => clausesOf(query, 'where').map(({ tokens }) => tokens()));
  const needsBrackets = (tokens: readonly Token[]): boolean => conditions.length > 1 && splitTokens(tokens, 'or').length > 1;
  return conditions.map((tokens) => (needsBrackets(tokens) ? `(${sourceOf(sql, tokens)})` : sourceOf(sql, tokens))).join(' AND ');
});

/** The main query's own WHERE as written, with its offset, for readers that count placeholders. */
export function ownCondition(sql: string): { readonly condition: string; readonly start: number } {
  const tokens = clausesOf(mainQuery(sql), 'where').at(-1)?.tokens() ?? [];
  const start = tokens[0]?.start ?? 0;
  return { condition: sql.slice(start, tokens.at(-1)?.end ?? 0), start };
}

/**
 * The names in a write's WHERE, outside its subqueries. PostgreSQL tests only these again after waiting for another writer.
 * Undefined for a read, and if there is no subquery or one of them locks its rows.
 */
export function recheckedNames(sql: string): readonly string[] | undefined {
  const queries = queriesIn(sql);
  if (writesIn(sql).length === 0 || queries.length === 1 || queries.some((query) => hasClause(query, 'for'))) return undefined;
  return clausesOf(mainQuery(sql), 'where').flatMap(({ tokens, subqueries }) => {
    const nested = new Set(subqueries.flatMap(({ clauses }) => clauses.flatMap((clause) => clause.tokens())));
    return tokens().flatMap((token) => (nested.has(token) ? [] : token.text.split(/\W+/)));
  });
}

/** The table that is written, or else read, in lower case and without its schema. Undefined if it is interpolated. */
export function firstTable(sql: string): string | undefined {
  return /^\w+/.exec(tableReference(sql))?.[0].toLowerCase();
}

/** As `firstTable`, but in its own case. An interpolated table gives its placeholder, and no table gives ''. */
export function tableReference(sql: string): string {
  if (!/\b(?:from|into|update)\b/i.test(sql)) return '';
  const [write] = writesIn(sql);
  if (write !== undefined) return tableIn(sql, clausesOf(write, 'update', 'into', 'from')[0]);
  const ctes = new Set(queriesIn(sql).map(({ name }) => name));
  for (const query of rowSources(sql)) {
    const table = tableIn(sql, clausesOf(query, 'from')[0] ?? clausesOf(query, 'into')[0]);
    if (table !== '' && !ctes.has(table.toLowerCase())) return table;
  }
  return '';
}

function tableIn(sql: string, clause: Clause | undefined): string {
  const tokens = clause?.tokens() ?? [];
  if (tokens[0]?.text === '(') return '';
  const text = unquoted(sourceOf(sql, tokens));
  return /^(?:(?:only|ignore|low_priority|or \w+) )?\s*(?:[\w?-]+\s*\.\s*)*([\w?]+)/i.exec(text)?.[1] ?? '';
}

/** The columns that a condition bounds from above: `lease_expires_at < now()`, `coalesce(locked_at, 0) < $1`. */
export function upperBoundedColumns(condition: string): readonly string[] {
  return namesIn(withoutComments(condition), /\b(\w{1,64})["`]?(?:, ?0\))?\s*<(?!>)/g);
}

/** `data ->> 'lockedAt'` and `data #>> '{job,lockedAt}'` count as a column of that name, as does `data - 'lockedAt'` among what is set. */
export const parseSql = memoiseByText((sql): SqlParts => {
  const keys = whereClause(sql).replaceAll(/[-#]>>? ?'(?:\{(?:\w+, ?)*)?(\w+)\}?'\)?(?:::\w+)?/g, ' $1');
  return {
    condition: namesIn(keys.replaceAll(/'[^']*'/g, "''"), COMPARED),
    written: assignments(sql).flatMap(({ column, value }) => [column, ...namesIn(value, REMOVED_KEY)]),
  };
});

function namesIn(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].flatMap(([, name]) => name ?? []);
}

const unquoted = (name: string): string => name.replaceAll(/["`[\]]/g, '');

function setItems(query: Query | undefined): readonly (readonly Token[])[] {
  return clausesOf(query, 'set').flatMap(({ tokens }) => splitTokens(tokens()));
}

/** The items of SET or ON DUPLICATE KEY UPDATE, as written. `(a, b) = ($1, $2)` gives two. */
export function assignments(sql: string): readonly ColumnValue[] {
  return /\b(?:set|duplicate)\b/i.test(sql) ? readAssignments(sql) : [];
}

const readAssignments = memoiseByText((sql) => assignmentsOfQuery(sql, mainQuery(sql)));

/** Those of every write in the text. */
export const allAssignments = memoiseByText((sql): readonly ColumnValue[] =>
  writesIn(sql).flatMap((query) => assignmentsOfQuery(sql, query)),
);

function assignmentsOfQuery(sql: string, query: Query | undefined): readonly ColumnValue[] {
  return setItems(query).flatMap((item) => {
    const [target = []] = splitTokens(item, '=');
    const value = item.slice(target.length + 1);
    if (target[0]?.text !== '(') return columnValue(sql, target, value);
    const row = value[1]?.text === 'select' ? undefined : listIn(value);
    return listIn(target).flatMap((column, index) => columnValue(sql, column, row?.[index] ?? value));
  });
}

/** `SET name = $1, ${changes}`. */
export function setsInterpolatedColumns(sql: string): boolean {
  return setItems(mainQuery(sql)).some(([first]) => first?.text.includes('?'));
}

/** `SET total = (SELECT …)`, with no other column set from a parameter. */
export function setsFromSubquery(sql: string): boolean {
  const others = assignments(sql).filter(({ value }) => !/^\( ?select\b/i.test(value));
  return others.length < assignments(sql).length && !others.some(({ value }) => /^[$?:@]/.test(value));
}

/** The assignments, with the inserted value in place of `EXCLUDED.x`. */
export function setClauses(sql: string): readonly ColumnValue[] {
  const inserted = (_: string, name: string): string => insertedValues(sql).find(({ column }) => column === name)?.value ?? '?';
  return assignments(sql).map((one) => ({ ...one, value: one.value.replaceAll(/\bexcluded\."?(\w+)"?/gi, inserted) }));
}

/** The SQL expression that an INSERT writes to the first column that matches the pattern. */
export function insertedValue(sql: string, column: RegExp): string | undefined {
  return insertedValues(sql).find((one) => column.test(one.column))?.value;
}

/** The columns of an INSERT with the values of its first row, as written. */
export const insertedValues = (sql: string): readonly ColumnValue[] => insertedRows(sql)[0] ?? [];

export const insertedRows = memoiseByText((sql): readonly (readonly ColumnValue[])[] => {
  const insert = queriesIn(sql).find((query) => hasClause(query, 'values'));
  const [into = [], rows = []] = clausesOf(insert, 'into', 'values').map(({ tokens }) => tokens());
  const columns = listIn(into);
  return splitTokens(rows)
    .map(listIn)
    .map((values) => columns.flatMap((column, index) => columnValue(sql, column, values[index] ?? [])));
});

/** The items in the first pair of brackets. */
function listIn(tokens: readonly Token[]): readonly (readonly Token[])[] {
  const open = tokens.findIndex(({ text }) => text === '(');
  return open < 0 ? [] : splitTokens(tokens.slice(open + 1));
}

function columnValue(sql: string, target: readonly Token[], value: readonly Token[]): readonly ColumnValue[] {
  const column = /^(?:\w+\.)*#?(\w+)$/.exec(unquoted(sourceOf(sql, target)))?.[1];
  return column === undefined || value[0] === undefined ? [] : [{ column, value: sourceOf(sql, value), at: value[0].start }];
}

/** Splits at a separator outside brackets and quotes, up to the bracket that closes the list. */
export function splitValues(text: string, separator = ','): readonly string[] {
  return splitTokens(tokensOf(text), separator).map((item) => sourceOf(text, item));
}
