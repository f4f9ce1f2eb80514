// Names in retries whose state is kept in a row or a job.
import { heuristic } from './define.ts';

/** A column or field that counts attempts. */
export const ATTEMPT_COLUMN = heuristic(
  /^(?!.*(?:max|limit|allowed|remaining|login|last|next))(?:\w*(?:attempts?|retries|retry_?count)|tries|try_?count|fail(?:ure)?_?count)(?:_?(?:count|made|number|no))?$/i,
  ['attempts', 'retry_count', 'deliveryAttempts', 'attemptsMade', 'tries'],
  ['maxAttempts', 'nextAttempt', 'entries', 'failedLoginAttempts'],
);
export const MENTIONS_RETRY = heuristic(/attempt|retr[yi]|\btries|fail(?:ure)?_?count/i, ['SET attempts = 1', 'nextRetryAt'], ['entries']);
/** A function that may record a failed attempt. */
export const RECORDS_FAILURE = heuristic(
  /fail|retry|attempt|resched|queue|defer|postpone|nack|^add$|^mark|status$/i,
  ['markFailed', 'rescheduleJob', 'setStatus'],
  ['warn'],
);
/** A column that a failed attempt may change. */
export const RETRY_STATE = heuristic(/stat(?:e|us)|attempt|tr(?:y|ies)|fail|err|lock/i, ['status', 'lastError'], ['balance']);
export const FAILURE_FLAG = heuristic(/^(?:err|error|failed|failure)$/, ['error'], ['errors']);
/** The time at which a row is due again. */
export const DUE_TIME = heuristic(
  /^next|(?:retry|run|available|visible|due|send|process|execute)_?(?:at|after|time)$|^scheduled|not_?before/i,
  ['nextRetryAt', 'run_at', 'scheduled_for'],
  ['processedAt'],
);
/** A time by which a retry may give up. */
export const AGE_FIELD = heuristic(/^(?:created|enqueued|first|expir|deadline)/i, ['createdAt', 'expires_at'], ['updatedAt']);
/** A time of a row by which code may postpone its next attempt. */
export const TIME_FIELD = heuristic(
  /(?:At|_at|[Aa]fter|[Uu]ntil)$|^(?:last|next)_?(?:[Aa]ttempt|[Rr]etry)$/,
  ['lastTriedAt', 'next_retry'],
  ['format'],
);
