// What SQL text says about the number of rows that it returns.
import { keywords } from './keywords.ts';

/** A condition on a column that selects few rows. */
export const SELECTS_BY_UNIQUE_COLUMN = /(?:where|and)\s+(?:\w+\.)?["`]?(?:id|uuid|email|token|phone|role)["`]?\s*(?:=|in\b)/i;
/** Captures the first column of `GROUP BY`. */
export const GROUP_BY_COLUMN = /\bgroup\s+by\s+([\w."`]+)/i;
/** A comparison that may leave many rows. */
export const RANGE_OPERATOR = /^([<>]=?|!=|<>|in|not in|is not)$/i;
/** A placeholder; captures what stands before it: `valid_until <= $1`, `id IN (:ids)`. */
export const PLACEHOLDER_WITH_PREFIX = /(\S{0,12}?)\s{0,3}(?:\$[\d/({<[]|\?|(?<![:\w]):[a-z.]|@[a-z]|\{\w+:)/gi;
/** The text before a placeholder that does not narrow the result. */
export const RANGE_PREFIX = /(?:(?<![@-])[<>]=?|!=|[-+]|\b(?:between|interval|offset|from|join))['"(]?$/i;
/** Reads the database's own catalog, which has a row per table or connection. */
export const READS_SYSTEM_CATALOG = /^\s*show\b|\b(pg_|information_schema)/i;
/** A limit other than one row. In MySQL's `LIMIT 1, 20`, the 1 is an offset. */
export const LIMIT_OF_SEVERAL = keywords(/\b(?:limit|fetch\s+first)\b(?!\s+(?:1\b(?!\s*[,+])|row\b))/i);
/** A fragment of a limit clause. */
export const LIMIT_KEYWORD = keywords(/\b(limit|fetch\s+first)\b/i);
/** A limit with its count, in SQL or in a query string. */
export const LIMIT_CLAUSE_OR_PARAMETER = keywords(
  /\b(?:limit|top|fetch\s+first)\s+(\d+|[?$:@])|[?&](?:limit|per_page|page_?size|size|count|max\w*|top|first)=/i,
);
