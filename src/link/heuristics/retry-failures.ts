// Names by which code tests whether an attempt has failed.
import { heuristic } from './define.ts';

export const RETRY_PREDICATE = heuristic(
  /^(?:should|must|needs?|want|may|can|is|do)_?(?:be)?_?(?:retr(?:y|ied|iable|yable)|tryagain)|^retr(?:y|yable|iable)_?(?:if|on|when|for)?$|retr[yi]able_?(?:error|failure|status|response)$|^(?:is|has)_?(?:fail|transient|rate_?limit|throttl)/i,
  ['shouldRetry', 'isTransient'],
  ['retryCount'],
);
export const FAILURE_FIELD = heuristic(
  /^(errors?|failed|is(Error|Failure)|(is|should|can)?_?[rR]etry(able)?|(is)?[rR]etriable|Failed(\w+Count)?)$/,
  ['error', 'isRetryable'],
  ['errorRate'],
);
/** Helpers that turn a rejection into `[error, result]`. */
export const ERROR_TUPLE_HELPER = heuristic(
  /^(?:to|tryit|(?:try|safe|attempt|settle|catch|guard)(?:Catch|Async|Await|Promise|Sync|Call|Error)?|(?:go|await)To(?:Js)?)$/i,
  ['tryCatch', 'to'],
  ['toJSON'],
);
export const ERROR_VARIABLE = heuristic(/^e$|err|fail|reason|problem/i, ['fetchError', 'e'], ['result']);
export const RETRY_OUTCOME = heuristic(/^retry(_?able)?$/i, ['retry', 'RETRYABLE'], ['retried']);
export const PENDING_ERROR_CODE = heuristic(
  /pending|not_?ready|in_?progress|processing|slow_down/i,
  ['authorization_pending', 'slow_down'],
  ['access_denied'],
);
export const FAILURE_STATUS_LIST = heuristic(/retr|transient|fail|error/i, ['retryStatuses'], ['okStatuses']);
export const FAILED_STATE = heuristic(
  /^(rejected|error|fail(ed|ure)?|retry(able)?|transient|rate[-_]?limited)$/i,
  ['failed', 'rejected'],
  ['pending'],
);
export const SUCCEEDED_STATE = heuristic(/^(fulfilled|ok)$/, ['ok', 'fulfilled'], ['done']);
export const DISCONNECTED_STATE = heuristic(/^(closed?|disconnected)$/i, ['closed', 'disconnected'], ['closing']);
export const RESULT_KIND_FIELD = heuristic(/^(status|state|kind|type|outcome|result)$/, ['status', 'outcome'], ['statusText']);
/** The part of a batch that has to be sent again. */
export const UNPROCESSED_FIELD = heuristic(/^unprocessed(Items|Keys)?$/i, ['UnprocessedItems'], ['processedItems']);
export const RETRY_LOG_TEXT = heuristic(
  /(fail|unsuccessful|not successful|could not|unable to|error).*(retr(y|ies)|try(ing)? again)|(retrying|attempt).*fail/i,
  ['Request failed; retrying'],
  ['Request failed'],
);
export const RETRY_OR_ATTEMPT_NAME = heuristic(/retr(y|ies)|backoff|^attempt/i, ['maxRetries', 'attemptCount'], ['pageCount']);
/** A file without such a binding is not searched for retry wrappers. */
export const RETRY_VOCABULARY = heuristic(/retr|attempt|tries|backoff|sleep|delay/i, ['retries', 'sleep'], ['timeout']);
