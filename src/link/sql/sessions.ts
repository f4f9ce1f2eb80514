// Statements that change the state of a connection.

export const OPENS_TRANSACTION = /^(?:begin|start transaction)\b/i;
/** Stricter, for text that may not be SQL. */
export const UNMISTAKABLE_BEGIN = /^\s{0,40}(?:start transaction|begin\s{0,40}(?:;|$|transaction|work|isolation|read))/i;
export const SETS_SESSION_TIMEOUT =
  /\bset\s{1,9}(?:session\s{1,9})?(?:statement_timeout|max_execution_time)\b(?!\s{0,9}(?:=|to)\s{0,9}'?0\b)/i;
export const LISTEN_OR_UNLISTEN = /^\s{0,20}(un)?listen\b/i;
/** Statements that keep a connection busy for long when the server is healthy. */
export const RUNS_LONG = /^\s{0,40}(?:copy|vacuum|reindex|cluster|call|lock|alter table|refresh materialized|create (?:unique )?index)\b/i;
export const WAITS_ON_SERVER = /\b(?:pg_sleep|pg_advisory(?:_xact)?_lock(?:_shared)?|get_lock)\s?\(/i;
