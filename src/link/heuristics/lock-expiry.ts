// Names for the expiry of a lease and for its renewal.
import { heuristic } from './define.ts';

export const EXPIRY_WORD = heuristic(
  /(?<!se|thro|bo)ttl|expir|(?<!re)lease|until|stale|duration|(?<!(lock|statement)_)timeout|\binterval\b|lock_?time(?!stamp|out)|max_?age|cutoff|^(px|ex)$/i,
  ['ttl', 'expiresAt', 'lockTimeout'],
  ['throttle', 'statement_timeout', 'lock_timeout'],
);
export const EXPIRE_CALL = heuristic(/expire/i, ['expire', 'setExpire'], ['exists']);
export const EXPIRE_COMMAND = heuristic(/^p?expire/i, ['expire', 'pexpireat'], ['isExpired']);
export const EXPIRING_CALL = heuristic(/expire|setex|stale/i, ['setex', 'removeStale'], ['set']);
export const TTL_INDEX_OPTION = heuristic(/^(expireAfterSeconds|expires)$/, ['expireAfterSeconds'], ['expiresAt']);
export const LOCK_SWEEPER = heuristic(/(Expired|Stale)\w*(Lock|Lease)/, ['deleteExpiredLocks'], ['deleteExpiredSessions']);
/** Captures the `p` that means milliseconds. */
export const SETEX_COMMAND = heuristic(/^(p?)setex$/i, ['setex', 'psetex'], ['setnx']);
export const TTL_OPTION = heuristic(/ttl|expir|lease|duration/i, ['ttl', 'leaseMs'], ['timeout']);
export const EXPIRY_COLUMN = heuristic(/expir|ttl|until|valid/i, ['expires_at'], ['created_at']);
export const LOCK_RENEWAL = heuristic(
  /(extend|renew|refresh|prolong|touch)\w*(lock|lease|ttl|mutex)|(lock|lease)\w*(exten|renew|refresh)|keep_?alive$|heartbeat|watchdog/i,
  ['extendLock', 'heartbeat'],
  ['refreshToken'],
);
/** `withRefreshLock` and `refreshUnderLock` refresh something else, and `sendHeartbeat` tells a monitor. */
export const UNRELATED_RENEWAL = heuristic(
  /^[_#]*(with|(try)?acquire|release|send|ping)|(under|with)_?lock/i,
  ['withRefreshLock', 'sendHeartbeat'],
  ['refreshLock'],
);
export const BARE_RENEWAL = heuristic(
  /^[_#]*(setInterval|(start|schedule|auto)?(extend|renew|refresh|prolong)(al)?)$/i,
  ['extend', 'setInterval'],
  ['extendTrial'],
);
export const RENEWING_WRAPPER = heuristic(/^with\w*(heartbeat|renew|exten|keep)/i, ['withHeartbeat'], ['withRefreshLock']);
export const DEADLINE_WRAPPER = heuristic(/timeout|deadline|race/i, ['withTimeout'], ['withRetry']);

/** The path of a job that runs once a day or less often. */
export const INFREQUENT_JOB_PATH = heuristic(
  /(^|[/.])(daily|nightly|weekly|monthly|yearly)\//i,
  ['cron/daily/reminders.ts'],
  ['cron/hourly/sync.ts'],
);
