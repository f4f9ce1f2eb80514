/** Reads the comparisons of a WHERE clause. */
import { withoutComments } from './comments.ts';

export interface SqlComparison {
  readonly column: string;
  /** As if the column stood on the left. */
  readonly operator: string;
  /** A bound value such as `?0?`, a literal, a word or a list in brackets. */
  readonly operand: string;
}

const OPERAND = String.raw`\?\d+\?|'[^']*'|\([^()]*\)|[:@]?[\w.]+`;
const COLUMN_FIRST = new RegExp(String.raw`\b([a-z_]\w{0,63})(?:, ?-?\d\))? ?(<>|[<>!]?=|[<>]| not in\b| in\b) ?(${OPERAND})`, 'gi');
const VALUE_FIRST = /(\?\d+\?) ?([<>]?=|[<>]) ?(?:coalesce\()?(?:\w+\.)?([a-z_]\w*)/gi;
const MIRRORED: Readonly<Record<string, string>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' };

/** `fence < ?0?`, `?0? > fence` and `coalesce(fence, 0) < ?0?` give the same comparison. */
export function comparisonsIn(condition: string): readonly SqlComparison[] {
  const text = withoutComments(condition)
    .replaceAll(/["`]|::\w+/g, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/ is distinct from /gi, ' <> ');
  return [
    ...[...text.matchAll(COLUMN_FIRST)].map(([, column = '', operator = '', operand = '']) => ({
      column,
      operator: operator.trim(),
      operand,
    })),
    ...[...text.matchAll(VALUE_FIRST)].map(([, operand = '', operator = '', column = '']) => ({
      column,
      operator: MIRRORED[operator] ?? operator,
      operand,
    })),
  ];
}
