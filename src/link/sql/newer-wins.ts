/** Statements that write a row only if one of its columns grows, and the column that a query is ordered by. */
import { assignments, insertedValues, ownCondition, setClauses, splitValues, whereClause } from './clauses.ts';
import { placeholderIndexAt } from './placeholders.ts';
import { keywords } from './keywords.ts';

export interface GrowingColumn {
  readonly column: string;
  /** The positions of two parameters, written and compared, that must hold the same value. */
  readonly parameters?: readonly [number, number];
}

const UPSERT = keywords(/\b(?:do update|on duplicate key update|when matched)\b/i);
const PROPOSED_IS_GREATER = /\b(?:excluded\.|values ?\()(\w{1,64})\)? ?>/gi;
const STORED_IS_LESS = /<=? ?(?:excluded\.|values ?\()(\w{1,64})/gi;
const SAME_COLUMN = /\b(\w{1,64}) ?[<>]=? ?(?:\w{1,64}\.)?\1\b/g;
const DIFFERING_COLUMN = /\b(\w{1,64})(?: is distinct from | ?<> ?| ?!= ?)(?:\w{1,64}\.)?\1\b/gi;
const COLUMN_PAIR = /\b(\w{1,64}) ?[<>]=? ?(?:\w{1,64}\.)?(\w+)/g;
const BOUNDED = /\b(\w{1,64})(?:, ?[\w'-]{1,20}\))? ?<=? ?(\?|[$:@]\w+)|(\?|[$:@]\w{1,64}) ?>=? ?(?:\w{1,64}\.)?(\w+)/g;
export const DATABASE_CLOCK = /^(?:now\(|current_timestamp|clock_timestamp|default|getdate)/i;

const normalise = (text: string): string => text.replaceAll(/["`]/g, '').replaceAll(/\s+/g, ' ');

/**
 * The columns whose new value must exceed the stored one for the write to apply. Matches `… DO UPDATE SET … WHERE t.at < excluded.at`,
 * that condition alone, and `SET body = $1, at = $2 WHERE id = $3 AND at < $2`.
 */
export function growingColumns(statement: string): readonly GrowingColumn[] {
  if (storesEveryChange(statement)) return [];
  const text = normalise(statement);
  const written = assignments(text);
  const inserted = insertedValues(text);
  const proposed = [PROPOSED_IS_GREATER, STORED_IS_LESS, ...(UPSERT.test(text) ? [SAME_COLUMN] : [])]
    .flatMap((pattern) => [...text.matchAll(pattern)].map(([, column = '']) => ({ column })))
    .filter(({ column }) => inserted.length === 0 || inserted.some((one) => one.column === column && !DATABASE_CLOCK.test(one.value)));
  // A column that is written alone, or that only selects its own value, is a running maximum.
  return [...proposed, ...boundedByNewValue(text)].filter(({ column }) => {
    const conditional = written.filter((part) => /[<>]/.test(part.value));
    return written.length === 0 || (conditional.length > 0 ? conditional : written).some((part) => part.column !== column);
  });
}

/**
 * Matches `SET label = excluded.label, at = excluded.at WHERE excluded.label <> t.label OR excluded.at > t.at`.
 * A difference in any written column is enough, so the time never chooses between two values.
 */
export function storesEveryChange(statement: string): boolean {
  if (!UPSERT.test(statement)) return false;
  const text = normalise(statement);
  const condition = whereClause(text);
  if (/\b(?:and|not)\b/i.test(condition)) return false;
  const differing = [...condition.matchAll(DIFFERING_COLUMN)].map(([, column]) => column);
  const tested = [...differing, ...[...condition.matchAll(SAME_COLUMN)].map(([, column]) => column)];
  return differing.length > 0 && assignments(text).every((part) => tested.includes(part.column));
}

/** Whether the column is in one comparison, without arithmetic. `at < $1 - 60` tests an age, and two bounds make a window. */
export function comparesPlainly(statement: string, column: string): boolean {
  const tests = normalise(statement)
    .split(/\b(?:where|and|or|when|then|returning)\b/i)
    .filter((part) => /[<>]/.test(part) && part.split(/\W+/).includes(column));
  const isOneTest = tests.length === 1 || !/\bwhere\b/i.test(statement);
  return isOneTest && !tests.some((part) => /[-+*/]|\binterval\b/i.test(part));
}

function boundedByNewValue(text: string): readonly GrowingColumn[] {
  const { condition, start } = ownCondition(text);
  // Without a key in the condition it sweeps all older rows.
  if (!UPSERT.test(text) && !/[^<>!]=/.test(condition)) return [];
  return [...condition.matchAll(BOUNDED)].flatMap((bound): GrowingColumn[] => {
    const column = bound[1] ?? bound[4] ?? '';
    const compared = bound[2] ?? bound[3] ?? '';
    const write = assignments(text).find((one) => one.column === column);
    const written = /^(?:\?|[$:@]\w+)/.exec(write?.value ?? '')?.[0];
    if (write === undefined || written === undefined) return [];
    if (compared !== '?' && compared === written) return [{ column }];
    if (!/^(?:\?|\$\d)/.test(compared)) return [];
    const comparedAt = start + bound.index + bound[0].indexOf(compared);
    return [{ column, parameters: [placeholderIndexAt(text, write.at), placeholderIndexAt(text, comparedAt)] }];
  });
}

/** The first column of ORDER BY. Later ones only break ties. */
export function orderColumn(text: string): string | undefined {
  return /\border\s+by\s+(?:["`]?\w{1,64}["`]?\.)?["`]?(\w+)/i.exec(text)?.[1];
}

export function isOrderDescending(text: string): boolean {
  return /\border\s+by\s+[^\s,]+\s+desc\b/i.test(text);
}

/** Returns `updated_at` for the column `synced_at` in `WHERE t.updated_at > t.synced_at`. */
export function columnsComparedWith(statement: string, column: string): readonly string[] {
  return [...whereClause(normalise(statement)).matchAll(COLUMN_PAIR)].flatMap(([, left = '', right = '']) => {
    if (left === column) return [right];
    return right === column ? [left] : [];
  });
}

/** Returns `updated_at` for `SET label = $1, updated_at = now()`. */
export function columnsSetToNow(statement: string): readonly string[] {
  return assignments(statement).flatMap(({ column, value }) => (DATABASE_CLOCK.test(value) ? [column] : []));
}

/** `SET version = GREATEST($1, version + 1)`: the column grows, whatever value is sent. */
export function alwaysRaises(text: string, column: string): boolean {
  return setClauses(text).some((clause) => {
    const operands = splitValues(clause.value.replace(/^(?:greatest|max)\s*\(/i, ''));
    const incremented = operands.map((operand) => /^(?:["`\w]+\.)?["`]?(\w+)["`]? ?\+ ?1$/.exec(operand.trim())?.[1]);
    return clause.column === column && incremented.includes(column);
  });
}
