// SQL that locks rows or tables, or sets an isolation level.
import { keywords } from './keywords.ts';

export const EXCLUSIVE_ROW_LOCK = keywords(/\bfor\s+(?:no\s+key\s+)?update\b|\b(?:updlock|xlock)\b/i);
export const SHARED_ROW_LOCK = keywords(/\bfor\s+share\b|\block\s+in\s+share\s+mode\b/i);
/** Captures the first table. */
export const TABLE_LOCK = /^\s*lock\s+(?:tables?\s+)?(?:only\s+)?([\w."`]+)/i;
/** A table lock or advisory lock that two transactions can hold at once. */
export const SHARED_LOCK_MODE = /\bin\s+(?:(?:access\s+|row\s+)?share|row\s+exclusive)\s+mode\b|_lock_shared\b/i;
/** A lock request that returns without the lock if another session has it. */
export const REFUSABLE_LOCK = keywords(/\bpg_try_|\bget_lock\b|\bskip\s+locked\b/i);
/** Captures the first word of the level. */
export const ISOLATION_LEVEL = /\b(?:isolation\s+level\s+|(?:default_)?transaction_isolation\s*(?:=|to)\s*)(\S+)/i;
export const SESSION_SETTING = /^\s*set\s+(?:session\b|default_)/i;
/** A condition that names several rows. */
export const LISTS_ROWS = keywords(/\bin\s*\(|\bor\b/i);
