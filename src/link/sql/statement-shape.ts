/** Questions about a whole statement, answered from its tokens and clauses. */
import { clausesOf, hasClause, queriesIn } from './queries.ts';
import { sourceOf, tokensOf, type Token } from './tokens.ts';

function hasSequence(tokens: readonly Token[], ...words: readonly string[]): boolean {
  return tokens.some((_, start) => words.every((word, offset) => tokens[start + offset]?.text === word));
}

export function hasSubqueryOrJoin(sql: string): boolean {
  const tokens = tokensOf(sql);
  return hasSequence(tokens, '(', 'select') || hasSequence(tokens, 'join');
}

export function selectsCount(sql: string): boolean {
  const tokens = tokensOf(sql);
  const from = tokens.findIndex(({ text }) => text === 'from');
  return hasSequence(from < 0 ? tokens : tokens.slice(0, from), 'count', '(');
}

/** It names an advisory or table lock, or has an interpolation where no value is expected, which may be `FOR UPDATE`. */
export function mayTakeLock(sql: string): boolean {
  return tokensOf(sql).some(({ kind, text, start }, index, tokens) => {
    if (text !== '?') return kind === 'code' && (text === 'lock' || text.includes('advisory'));
    const before = tokens[index - 1];
    return (
      before !== undefined &&
      before.end < start &&
      /[\w')?]$/.test(before.text) &&
      !['limit', 'offset', 'from', 'update'].includes(before.text)
    );
  });
}

/** A pg_cron job or a MySQL event. */
export function definesSchedule(migration: string): boolean {
  const tokens = migration.toLowerCase().includes('schedule') ? tokensOf(migration) : [];
  return (
    hasSequence(tokens, 'on', 'schedule') || ['schedule', 'schedule_in_database'].some((name) => hasSequence(tokens, 'cron', '.', name))
  );
}

function contentOf(literal: string): string {
  const quoteLength = literal.startsWith('$') ? literal.indexOf('$', 1) + 1 : 1;
  return literal.slice(quoteLength, -quoteLength).replaceAll("''", "'");
}

/** The conditions of updates and CTEs, including those of a command that is passed as a string. */
export function updateConditions(migration: string): readonly string[] {
  const commands = tokensOf(migration).flatMap(({ kind, text }) => (kind === 'string' ? contentOf(text) : []));
  return [migration, ...commands].flatMap((sql) =>
    queriesIn(sql)
      .filter((query) => query.name !== undefined || hasClause(query, 'update', 'set'))
      .flatMap((query) => clausesOf(query, 'from', 'where').map(({ tokens }) => sourceOf(sql, tokens()))),
  );
}
