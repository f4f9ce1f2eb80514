/** The string literals that a statement requires of a column, or assigns to it. */
import { assignments, splitValues, whereClause } from './clauses.ts';

/** Returns `new` for `WHERE status = 'new' AND (…)`, and nothing if an `OR` bypasses that test. */
export function requiredString(statement: string, column: string): string | undefined {
  const condition = whereClause(statement);
  if (splitValues(condition, 'or').length > 1) return undefined;
  return splitValues(condition, 'and')
    .map((term) => /^["`]?(\w+)["`]? ?= ?'([^']*)'$/.exec(term))
    .find((match) => match?.[1] === column)?.[2];
}

/** Returns `done` for `SET status = 'done'`. */
export function assignedString(statement: string, column: string): string | undefined {
  return /^'([^']*)'$/.exec(assignments(statement).find((one) => one.column === column)?.value ?? '')?.[1];
}
