/** What an SQL expression computes. */
import { sourceOf, tokensOf, type Token } from './tokens.ts';

/** The constant, or the result of each branch of a CASE, where undefined stands for anything but a string. Otherwise empty. */
export function constantResults(expression: string): readonly unknown[] {
  const tokens = tokensOf(expression);
  const first = tokens.find(({ kind }) => kind !== 'open')?.text ?? '';
  if (tokens.length === 1 && (first === 'null' || first === 'false')) return [JSON.parse(first)];
  if (tokens.length === 1 && Number.isInteger(Number(first))) return [Number(first)];
  if (first !== 'case') return [];
  return tokens
    .filter((_, index) => ['then', 'else'].includes(tokens[index - 1]?.text ?? ''))
    .map(({ kind, start, end }) => (kind === 'string' ? expression.slice(start + 1, end - 1) : undefined));
}

/** The sign may be part of a number's token. */
const isPlus = ({ text }: Token): boolean => text.startsWith('+');

/** A sum or a call, and not a bare placeholder. */
export function isComputed(expression: string): boolean {
  return tokensOf(expression).some((token) => token.text === '(' || isPlus(token));
}

/** Whether a condition may compute a due time, as `failed_at + delay < now()` does. */
export function mayComputeTime(condition: string): boolean {
  return tokensOf(condition).some((token) => isPlus(token) || ['date_add', 'extract', 'coalesce', 'timestampdiff'].includes(token.text));
}

/** `SELECT …`, `ANY` or `picked.id`, as the operand of a comparison. */
export function refersToRows(operand: string): boolean {
  const [first, second] = tokensOf(operand).map(({ text }) => text);
  return first === 'select' || first === 'any' || second === '.';
}

interface Threshold {
  readonly column: string;
  readonly addsOne: boolean;
  readonly operator: string;
  readonly operand: string;
}

/** `tries < 5` and `coalesce(tries, 0) + 1 >= ?0?`, in any clause. */
export function thresholdsIn(sql: string): readonly Threshold[] {
  const code = tokensOf(sql).filter(({ kind }) => kind !== 'string');
  const text = sourceOf(sql, code)
    .replaceAll(/["`()]|, ?0(?=\))/g, ' ')
    .replaceAll(/ +/g, ' ');
  return [...text.matchAll(/\b(\w+)( ?\+ ?1)? ?([<>]=?) ?([\w?$:]+)/g)].map(([, column = '', plusOne, operator = '', operand = '']) => ({
    column,
    addsOne: plusOne !== undefined,
    operator,
    operand,
  }));
}
