// Whether a statement returns a list of rows.
import { keywords } from './keywords.ts';

/** A `SELECT` needs a table to return more than one row. */
export const NAMES_TABLE = keywords(/\bfrom\b/i);
/** Folds many rows into few. */
export const AGGREGATE_CALL = keywords(/\b(count|sum|avg|min|max|exists)\s*\(/i);
/** Selects by a list of keys, which bounds the result. */
export const SELECTS_FROM_LIST = keywords(/\b(in|any)\s*\(/i);
/** Reads the result of a function, whose body may set a limit. */
export const SELECTS_FROM_FUNCTION = keywords(/\bfrom\s+[\w.]+\(/i);
