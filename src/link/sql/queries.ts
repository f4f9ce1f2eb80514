/** Cuts SQL text into queries and their clauses, by bracket depth. */
import { memoiseByText } from './memo.ts';
import { tokensOf, type Token } from './tokens.ts';

/** A statement, a subquery, a common table expression (CTE), or a statement in the body of a function. */
export interface Query {
  /** The first has the keyword '', and holds whatever precedes the others, such as `CREATE FUNCTION f() AS …`. */
  readonly clauses: Clause[];
  /** The name of a CTE. */
  readonly name: string | undefined;
  /** The number of brackets around it. */
  readonly depth: number;
}

export interface Clause {
  /** Its first word: `order` for ORDER BY, `for` for FOR UPDATE. ON DUPLICATE KEY UPDATE counts as `set`. */
  readonly keyword: string;
  /** Those after the keyword, including the tokens of subqueries. */
  readonly tokens: () => readonly Token[];
  readonly subqueries: Query[];
}

/** An open bracket. Without a query it is an expression, as in `extract(day FROM at)`, and its keywords cut nothing. */
interface Scope {
  readonly query: Query | undefined;
  readonly parent: Clause | undefined;
  range: { readonly from: number; to?: number };
  /** The name of the CTE that is being defined. */
  cte?: string | undefined;
}

const QUERY_START = /^(?:select|with|insert|update|delete|merge)$/;
/** A keyword, followed by the next two tokens. */
const CLAUSE_START =
  /^(?:(?:select|update|delete|into|set|from|using|where|having|limit|returning|union|intersect|except) (?!=)|(?:insert|merge) \w|(?:order|group) by |for (?:update|share|no|key) |on (?:conflict|duplicate) |do (?:update|nothing) |when (?:not )?matched\b|output (?:inserted|deleted) )/;

/** All queries of the text, at any depth, in the order in which they start. */
export const queriesIn = memoiseByText((sql): readonly Query[] => {
  const tokens = tokensOf(sql);
  const queries: Query[] = [];
  const outer: Scope[] = [];

  function startClause(scope: Scope, keyword: string, from: number): Scope {
    const range: Scope['range'] = (scope.range = { from });
    scope.query?.clauses.push({ keyword, tokens: () => tokens.slice(from, range.to), subqueries: [] });
    return scope;
  }

  function startQuery(parent: Clause | undefined, from: number, name?: string): Scope {
    const query: Query = { clauses: [], name, depth: outer.length };
    queries.push(query);
    parent?.subqueries.push(query);
    return startClause({ query, parent, range: { from } }, '', from);
  }

  let scope = startQuery(undefined, 0);
  for (const [index, { kind, text }] of tokens.entries()) {
    const clause = scope.query?.clauses.at(-1);
    const next = tokens[index + 1]?.text ?? '';
    if (kind === 'open') {
      outer.push(scope);
      const parent = clause ?? scope.parent;
      const isQuery = text.startsWith('$') || (text === '(' && QUERY_START.test(next));
      const name = clause?.keyword === 'with' ? scope.cte : undefined;
      scope = isQuery ? startQuery(parent, index + 1, name) : { query: undefined, parent, range: { from: index } };
    } else if (kind === 'close' || text === ';') {
      scope.range.to = index;
      scope = (kind === 'close' ? outer.pop() : undefined) ?? startQuery(scope.parent, index + 1);
    } else if (clause !== undefined) {
      if (text === 'with' || text === 'recursive' || text === ',') scope.cte = next.replaceAll(/["`]/g, '');
      const keyword = keywordAt(tokens, index, clause.keyword);
      if (keyword === undefined) continue;
      scope.range.to = index;
      startClause(scope, keyword, index + 1);
    }
  }
  return queries;
});

function keywordAt(tokens: readonly Token[], index: number, current: string): string | undefined {
  const [before = '', word = '', next = '', last = ''] = [-1, 0, 1, 2].map((offset) => tokens[index + offset]?.text);
  // `t.limit`, `:from`, `IS DISTINCT FROM`, `CHARACTER SET`, `ON DELETE`.
  if (/^(?:[.:@#$]|distinct|character|on)$/.test(before)) return undefined;
  if (word === 'with') return current === '' ? word : undefined;
  if (word === 'values') return current === 'into' || current === 'insert' || current === 'output' ? word : undefined;
  if (word === 'update' && current === 'on') return 'set';
  // `FOR UPDATE`, `DO UPDATE`, and the index predicate in `ON CONFLICT (key) WHERE active`.
  if (word === 'update' ? /^(?:for|do|when)$/.test(current) : word === 'where' && current === 'on') return undefined;
  return CLAUSE_START.test(`${word} ${next} ${last}`) ? word : undefined;
}

export function clausesOf(query: Query | undefined, ...keywords: readonly string[]): readonly Clause[] {
  return query?.clauses.filter(({ keyword }) => keywords.includes(keyword)) ?? [];
}

export function hasClause(query: Query, ...keywords: readonly string[]): boolean {
  return clausesOf(query, ...keywords).length > 0;
}

/** The queries that change rows, innermost first, so that a CTE precedes its statement. */
export function writesIn(sql: string): readonly Query[] {
  return queriesIn(sql)
    .filter((query) => hasClause(query, 'insert', 'update', 'delete', 'merge'))
    .sort((a, b) => b.depth - a.depth);
}
