/** The string literals that a statement requires of a column, or assigns to it. */
import { assignments, whereClause } from './clauses.ts';

/** Returns `new` for `WHERE status = 'new' AND (…)`, and nothing if an `OR` bypasses that test. */
export function requiredString(statement: string, column: string): string | undefined {
  const condition = outsideParentheses(whereClause(statement));
  return /\bor\b/i.test(condition) ? undefined : stringEqualTo(condition.split(/\b(?:and|returning)\b/i), column);
}

/** Returns `done` for `SET status = 'done'`. */
export function assignedString(statement: string, column: string): string | undefined {
  return stringEqualTo(assignments(statement), column);
}

function stringEqualTo(terms: readonly string[], column: string): string | undefined {
  return terms.map((term) => /^["`]?(\w+)["`]?\s*=\s*'([^']*)'$/.exec(term.trim())).find((match) => match?.[1] === column)?.[2];
}

function outsideParentheses(text: string): string {
  let depth = 0;
  let outside = '';
  for (const character of text) {
    if (character === '(') depth++;
    if (depth === 0) outside += character;
    if (character === ')') depth--;
  }
  return outside;
}
