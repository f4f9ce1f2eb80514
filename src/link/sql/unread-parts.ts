/** Tells an interpolated piece of SQL from an interpolated value, by where it stands. */
import { clausesOf, hasClause, queriesIn } from './queries.ts';
import type { Token } from './tokens.ts';

const CONNECTIVE = /^(?:and|or|not)$/;
const WORD_OPERATOR = /^(?:is|in|not|i?like|between|glob|regexp|escape)$/;
const WORD_BEFORE_VALUE = /^(?:and|or|case|when|then|else|interval|zone|select|from|join|on|as|of|to|by|where|limit|offset|only|binary)$/;

/** Whether a `?` stands for a test or its column, as in `WHERE id = $1 AND ?`, or may add one, as in `SET done = true ?`. */
export function hasInterpolatedCondition(sql: string): boolean {
  if (!sql.includes('?')) return false;
  return queriesIn(sql).some((query) => {
    const isFiltered = hasClause(query, 'where');
    return clausesOf(query, ...(isFiltered ? ['where'] : ['set', 'from'])).some(({ tokens }) =>
      tokens().some(({ text }, at, all) => text === '?' && (followsOperand(all, at) || (isFiltered && standsForTest(all, at)))),
    );
  });
}

function followsOperand(tokens: readonly Token[], at: number): boolean {
  const before = tokens[at - 1]?.text ?? '';
  // `tags ? 'urgent'` is an operator of PostgreSQL.
  if (/^['$]/.test(tokens[at + 1]?.text ?? '')) return false;
  return /[\w?'"`)\]]$/.test(before) && !WORD_OPERATOR.test(before) && !WORD_BEFORE_VALUE.test(before);
}

function standsForTest(tokens: readonly Token[], at: number): boolean {
  const before = tokens.slice(0, at).flatMap(({ text }) => (text === '(' ? [] : text));
  if (!CONNECTIVE.test(before.pop() ?? 'and')) return false;
  if (before.findLast((word) => word === 'between' || CONNECTIVE.test(word)) === 'between') return false;
  const rest = tokens.slice(at + 1, at + 4).map(({ text }) => text);
  // `? > fence` and `?.owner` name their column, and only a value is cast.
  return !/^(?:[<>=!]+["`a-z_]|[.:])/.test(rest.join(''));
}
