// Names by which code selects the errors that it retries.
import { heuristic } from './define.ts';

export const ERROR_CLASSIFIER = heuristic(
  /retr(y|i)able|shouldRetry|isRetry|canRetry|permanent|transient|recoverable|AbortError|nonRetr|unretr|isAxiosError|isNetworkError|isTimeout|isClientError|isServerError|(^|\.)bail$|StopError|\.abort$/i,
  ['isRetryable', 'bail'],
  ['logError'],
);
export const ERROR_KIND_FIELD = heuristic(
  /^(status|statusCode|status_code|code|errno|name|type|kind|httpStatus|httpStatusCode|\$metadata)$/,
  ['status', 'code'],
  ['message'],
);
export const CONTROLLER_ABORT = heuristic(/(controller|ctrl|\bac)\.abort$/i, ['controller.abort'], ['retry.abort']);
export const ERROR_CODE_NAME = heuristic(/^(\w*(status|code)|errno|name|type|kind)$/i, ['statusCode', 'errno'], ['message']);
/** Failures, and tests for them, after which a retry duplicates nothing. */
export const REFUSAL_NAME = heuristic(
  /rate_?limit|too_?many|throttl|quota|busy|overload|unauthori[sz]ed|forbidden|expired|not_?found|^is(Idempotent|Safe)(Request|Method)/i,
  ['RateLimitError', 'isThrottled'],
  ['TimeoutError'],
);
export const TRANSIENT_PREDICATE = heuristic(
  /^(is|should|can)_?(Retr|Transient|Tempor|Recover)/i,
  ['isRetryable', 'isTransient'],
  ['isError'],
);
export const ERROR_DETAIL = heuristic(
  /status|code|errno|message|msg|reason|method|^(name|type|error)$/i,
  ['status', 'message'],
  ['attempt'],
);
export const IDEMPOTENT_FLAG = heuristic(/^(is)?_?(idempotent|safe)(Method|Request)?$/i, ['idempotent', 'isSafeMethod'], ['unsafe']);
export const NON_ERROR_LITERAL = heuristic(/^(true|false|null|-?\d|2\d\d|)$/, ['200', 'null'], ['429']);
export const ERROR_REPORTING_CALL = heuristic(
  /^(log\w*|debug|info|warn|error|capture\w+|stringify|String)$/,
  ['logError', 'captureException'],
  ['reject'],
);
export const NON_RETRYABLE_ERROR = heuristic(
  /^(Abort|Unrecoverable|NonRetr[iy]able)Error$|^nonRetryable$/,
  ['AbortError', 'UnrecoverableError'],
  ['TimeoutError'],
);
export const FAILURE_SIGNAL = heuristic(/^(moveTo|reject|nack|retry|(re)?throw|handle)/, ['reject', 'moveToFailed'], ['resolve']);
export const STATUS_OR_ERRNO = heuristic(/^(?:\d{3}|E[A-Z]{4,}|UND_ERR\w+)$/, ['503', 'ECONNRESET'], ['Error']);
export const PREDICATE_ERROR_PARAMETER = heuristic(/^_?(?:e|ex|err|error|reason|exception)$/i, ['error', '_reason'], ['attempt']);
export const ERROR_CLASS_NAME = heuristic(/(Error|Exception)$/, ['ParseError'], ['ErrorCode']);
/** The response arrived, but its content is unusable. */
export const CONTENT_ERROR = heuristic(
  /Invalid|Validation|Pars(e|ing)|Syntax|Schema|Format|NoObject|NoOutput|EmptyResponseBody/i,
  ['ValidationError', 'EmptyResponseBodyError'],
  ['NetworkError'],
);
/** Failures after which the request may have been carried out. */
export const AMBIGUOUS_FAILURE = heuristic(
  /^(408|post|patch)$|^5(?!03)|time[ds]?[ _-]?out|deadline|reset|abort|pipe|socket|hang|network|fetch|terminat|connection(?![ _]?refused)|disconnect|(?<!channel )closed|premature|lost|interrupt|broken|eof|gateway|internal|server[ _]?error|unknown|transient|retr|tempor|^(\w*(axios|http|api|request|response|type))?_?(error|exception|fail(ed|ure)?)$/i,
  ['ETIMEDOUT', '500', '5xx'],
  ['429', '503', '503 Service Unavailable', 'ECONNREFUSED'],
);
export const HTTP_STATUS_FIELD = heuristic(/^(status|statusCode|httpStatus)$/, ['statusCode'], ['statusText']);
/** The code or name of an error that comes without an HTTP response. */
export const NO_RESPONSE_ERROR = heuristic(
  /^(ECONN[A-Z]+|ETIMEDOUT|ENOTFOUND|EPIPE|EAI_AGAIN|ERR_NETWORK|ERR_CANCELED|AbortError|TimeoutError)$/,
  ['ECONNRESET', 'AbortError'],
  ['ERR_BAD_REQUEST'],
);
