// SQL statements that manage a session, a transaction or the schema.

/** `SELECT 1`. */
export const CONNECTION_PROBE = /^select 1;?$/i;
/** Releases or discards something. */
export const CLEANUP_STATEMENT = /^\s*(rollback|abort|drop|unlisten|close|deallocate|discard)\b/i;
/** Creates or alters a table or an index. */
export const SCHEMA_STATEMENT = /^\s*(create\s+(unique\s+)?(index|table)|alter\s+table)\b/i;
/** Begins a transaction. */
export const BEGIN_STATEMENT = /^\s*(begin|start\s+transaction)\b/i;
/** Ends a transaction, and not only a savepoint. */
export const END_STATEMENT = /^\s*(commit|rollback|end)\b(?!\s+(to|prepared))/i;
/** Takes an advisory lock until the transaction ends. */
export const TRANSACTION_ADVISORY_LOCK = /\bpg_(try_)?advisory_xact_lock(_shared)?\s*\(/i;
/** Reads rows or settings, or sets a session variable. */
export const NON_WRITING_STATEMENT = /^\s*(select|set|show)\b/i;
/** A keyword of statements that may only prepare a transaction. */
export const SESSION_KEYWORD = /\b(set|savepoint|select|rollback|commit|begin|lock)\b/i;
/** A keyword that introduces a table. */
export const TABLE_KEYWORD = /\b(from|into|update)\b/i;
