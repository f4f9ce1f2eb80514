// Parts of a statement that decide what happens when it runs twice.
import { ownCondition, setClauses } from './clauses.ts';
import { UPDATES_ON_CONFLICT } from './verbs.ts';
import { keywords } from './keywords.ts';

/** An INSERT that skips or replaces an existing row. */
export const CONDITIONAL_INSERT = keywords(/\binsert\s+(ignore|or\s+(ignore|replace))\b|\binsert\b.*\b(where|and|if)\s+not\s+exists\b/is);
export const INSERT_STATEMENT = /^\s*insert\s/i;
/** `ADD points :p`, `SET total = if_not_exists(total, :zero) + :amount`. */
export const ADDITIVE_UPDATES = /\badd\s+[#\w.]+\s+(:\w+)|([#\w.]+)\s*=\s*(?:\2|if_not_exists\(\s*\2\s*,[^()]*\))\s*[+-]\s*(:\w+)/gi;

/** What a fragment has before `DO NOTHING`, `DO UPDATE` or MySQL's `UPDATE`, if it starts with a conflict clause. */
export const CONFLICT_CLAUSE_HEAD = /^\s*on\s+(?:conflict\b.*?(?=\bdo\s)|duplicate\s+key\b)/is;
/** `likes = marks.likes + 1`, `log = marks.log || excluded.log`. */
export const ADDS_TO_COLUMN = /=\s*[^\s,=-][^,=]*(?:-(?!>)|\|\|)|\+/;
/** In text from `sqlParts`, a fragment where a conflict clause would stand: `VALUES ($1) ?0?`. It captures the number. */
export const FRAGMENT_AFTER_VALUES = /\)\s*\?(\d+)\?\s*(?:returning\b|;|$)/i;

/** The columns of `ON CONFLICT (a, b)`. */
export function conflictColumnsIn(text: string): readonly string[] {
  return /\bon\s+conflict\s*\(([^()]*)\)/i.exec(text)?.[1]?.match(/\w+/g) ?? [];
}

/** An upsert that adds a parameter with no condition. Its id selects the row, and rejects no duplicate. */
export function addsOnConflict(text: string): boolean {
  if (!UPDATES_ON_CONFLICT.test(text) || UPDATES_ON_CONFLICT.test(text.slice(0, ownCondition(text).start))) return false;
  return setClauses(text).some(
    ({ column, value }) => /^(?:["`\w]+\.)?["`]?(\w+)["`]? ?[+-] ?(?:[$?]|values\()/i.exec(value)?.[1] === column,
  );
}

/** `WITH added AS (INSERT …) UPDATE …` with no conflict clause: a duplicate row fails the whole statement. */
export function failsWithItsInsert(text: string): boolean {
  return /^\s*with\s/i.test(text) && /\binsert\s+into\b/i.test(text) && !/\bon\s+(?:conflict|duplicate)\b/i.test(text);
}

/** `WITH added AS (INSERT … DO NOTHING) UPDATE …`, where nothing reads `added`: the update also runs for a duplicate. */
export function ignoresSkippedInsert(text: string): boolean {
  const name = /^\s*with\s+(\w+)\s+as\s*\(\s*insert\b/i.exec(text)?.[1]?.toLowerCase();
  if (name === undefined || !/\bdo\s+nothing\b/i.test(text)) return false;
  const words = text.toLowerCase().split(/\W+/);
  return words.indexOf(name) === words.lastIndexOf(name) && !words.includes('select');
}
