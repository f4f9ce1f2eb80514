/** Statements that give a row to one of several concurrent callers. */
import { keywords } from './keywords.ts';

export const SKIPS_LOCKED_ROWS = keywords(/\bskip\s+locked\b/i);
export const NEXT_IN_SEQUENCE = /^\s*select\s+nextval\s*\(/i;
export const TRIES_LOCK = keywords(/\bpg_try_advisory|\bget_lock\s*\(/i);
/** `< now()`, without an interval. */
export const BEFORE_NOW = /<=?\s*(?:now\(\)|current_timestamp)(?!\s*-)/i;
