// The kind of a statement, by its keywords.
import { keywords } from './keywords.ts';

/** Requires more than the verb, so that a message such as `update failed` does not match. */
export const DATA_STATEMENT =
  /^\s*(?:select\s[\s\S]*\sfrom\s|insert\s+(?:ignore\s+)?into\s|update\s+\S+\s[\s\S]*?\bset\s|delete\s+from\s|with\s+\w+\s+as\s*\()/i;
export const SELECT_STATEMENT = /^\s*select\b/i;
export const DELETE_STATEMENT = /^\s*delete\b/i;
export const DELETE_OR_TRUNCATE = /^\s*(delete|truncate)\b/i;
export const INSERT_KEYWORD = keywords(/\binsert\b/i);
export const SET_OR_INTO_KEYWORD = /\b(set|into)\s/i;
export const WRITES_NO_ROWS = /^\s*(select|begin|commit|rollback|create|set)\b/i;
export const SESSION_CONTROL = /^\s*(begin|commit|rollback|start transaction|set |savepoint)/i;
export const UPDATES_ON_CONFLICT = keywords(/\bdo\s+update\b|\bon\s+duplicate\s+key\b/i);
export const HANDLES_CONFLICT = keywords(/\bon\s+conflict\b|\bon\s+duplicate\s+key\b|\binsert\s+ignore\b|\bwhere\s+not\s+exists\b/i);
