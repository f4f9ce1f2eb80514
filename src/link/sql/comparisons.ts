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

/** `= ANY(ARRAY['a', 'b'])` and `= ANY('{a,b}')` as `IN ('a', 'b')`, and `<> ALL` as `NOT IN`. */
function asList(_match: string, operator: string, array: string): string {
  const literals = /^'\{([\w, -]*)\}'$/.exec(array)?.[1]?.replaceAll(/[\w-]+/g, "'$&'");
  return `${operator.startsWith('=') ? '' : ' not'} in (${literals ?? array.replace(/^array ?\[(.*)\]$/i, '$1')})`;
}

/** `fence < ?0?`, `?0? > fence` and `coalesce(fence, 0) < ?0?` give the same comparison. */
export function comparisonsIn(condition: string): readonly SqlComparison[] {
  const text = withoutComments(condition)
    .replaceAll(/["`]|::\w+(?:\[\])?/g, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/ is distinct from /gi, ' <> ')
    .replaceAll(/\b(?:datetime|julianday|unixepoch)\(([\w.?]+)\)/gi, '$1')
    .replaceAll(/(= ?any|(?:<>|!=) ?all) ?\(([^()]*)\)/gi, asList);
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
