import type { TSESTree } from '@typescript-eslint/utils';
import type { Location } from '../link/index.ts';

/** A mark ends with its first line, so that a long call hides no other report. The start is that of `check`. */
export function markedRange({ start, end }: Pick<Location, 'start' | 'end'>, lines: readonly string[]): TSESTree.SourceLocation {
  const from = { line: start.line, column: start.column - 1 };
  const column = end.line === start.line ? end.column - 1 : Math.max(from.column, (lines[start.line - 1] ?? '').trimEnd().length);
  return { start: from, end: { line: start.line, column } };
}
