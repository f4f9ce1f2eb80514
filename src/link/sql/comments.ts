/** Removes the comments from text that is SQL. */
import { memoiseByText } from './memo.ts';
import { regionsOf } from './regions.ts';

export const COMMENT_MARK = /--|\/\*|#\s/;
/** A statement or a trailing clause, but not `Update failed -- retrying`, `DELETE /files/*` or `start --watch`. */
const SQL_START = [
  /^[\s(]*(?:select|where|(?:order|group)\s+by|delete\s+from|(?:merge|replace)\s+into|start\s+transaction)\s/i,
  /^\s*(?:update|insert|with|create|alter|drop|lock|refresh|copy)(?=\s)[\s\S]*\s(?:set|into|as|tables?|index|view|mode|stdin|stdout)\b/i,
  /^\s*(?:begin|commit|rollback|end|abort|savepoint|set|show|explain|truncate|call|(?:un)?listen|vacuum|reindex|discard)(?:[\s;]|$)/i,
];

/** A comment and the white space around it become one space, or nothing at either end. */
export function withoutComments(sql: string): string {
  return COMMENT_MARK.test(sql) ? strip(sql) : sql;
}

/** For any string of the program. URLs, shell commands and Lua scripts are returned unchanged. */
export function withoutCommentsIfSql(text: string): string {
  const code = withoutComments(text);
  return code !== text && SQL_START.some((pattern) => pattern.test(code)) ? code : text;
}

const strip = memoiseByText((sql): string => {
  const pieces = [''];
  for (const { kind, text } of regionsOf(sql)) pieces.push(kind === 'comment' ? '' : (pieces.pop() ?? '') + text);
  return pieces.length === 1 ? sql : pieces.flatMap((piece) => piece.trim() || []).join(' ');
});
