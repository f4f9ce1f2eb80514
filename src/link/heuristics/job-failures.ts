/** Names in a message handler and its catch clauses. */
import { heuristic } from './define.ts';

export const ONLY_FORMATS = heuristic(
  /^(new )?(String|Number|\w*Error|Date|JSON\.stringify|(Date|performance)\.now|Math\.\w+)$|\.(toISOString|toString|toFixed|getTime|slice|includes|startsWith)$/,
  ['JSON.stringify', 'error.toString'],
  ['Promise.reject'],
);
export const REPORTS_ERROR = heuristic(/^(captureException|captureMessage|noticeError)$/, ['captureException'], ['capturePayment']);
export const KEEPS_MESSAGE = heuristic(
  /^(retry|retryAll|nack|reject|seek|exit|moveTo\w+|abandonMessage|deadLetterMessage)$/,
  ['retry', 'moveToFailed'],
  ['notify'],
);
/** A member of a handler's result that the platform reads. */
export const LISTS_FAILED_MESSAGES = heuristic(/^batchItemFailures$/, ['batchItemFailures'], ['success']);
export const MESSAGE_TYPE = heuristic(/^(job|event|message)?(name|type|kind|topic|queue)$/i, ['name', 'eventType'], ['status']);
export const REPORTS_PROGRESS = heuristic(/^(updateProgress|progress|heartbeat)$/, ['updateProgress'], ['update']);

/** The batch utility of Powertools for AWS Lambda, which returns that list. */
export const PROCESSES_PARTIAL_BATCH = heuristic(/^processPartialResponse(?:Sync)?$/, ['processPartialResponse'], ['processResponse']);

export const ADDS_ELEMENT = heuristic(/^(push|unshift|add)$/, ['push'], ['pop']);
export const LIST_METHOD = heuristic(
  /^(forEach|map|flatMap|flat|filter|find|findIndex|some|every|reduce|entries|includes|join)$/,
  ['filter', 'some'],
  ['save'],
);
/** The code or name of an error that refuses one request. An outage does not have it. */
export const EXPECTED_ERROR_CODE = heuristic(
  /^(P2002|P2025|23505|11000|40[0-49]|410|422|ENOENT|ER_DUP_ENTRY|SyntaxError|ZodError)$|not_?found|validation|duplicate|ConditionalCheck/i,
  ['P2002', 'ValidationError'],
  ['ECONNRESET', '429'],
);
/** An error class that an outage may have. */
export const OUTAGE_ERROR_CLASS = heuristic(
  /^(Retry|Retri|Transient|Temporary|Recoverable|Network|Axios)|Connection|Unavailable/,
  ['RetryableError', 'AxiosError'],
  ['NonRetryableError'],
);
export const ITERATES_CALLBACK = heuristic(/map|each|reduce|parallel|concurren|batch|chunk|^from$/i, ['flatMap', 'pMap'], ['$transaction']);
export const COUNTS_DELIVERIES = heuristic(
  /redelivered|delivery(Count|Attempt)|x-death|retry.?count/i,
  ['redelivered', 'x-retry-count'],
  ['retryable'],
);
/** Selects the end of a batch: `batch.lastOffset()`, `messages.at(-1)`, `messages[messages.length - 1]`. */
export const END_OF_BATCH = heuristic(/^(lastOffset|highWatermark|at|length)$/, ['lastOffset'], ['firstOffset']);
/** Ends a transaction from within its callback. */
export const ENDS_TRANSACTION = heuristic(/^(commit|rollback)(Transaction)?$/, ['commit'], ['commitOffsets']);
/** In the key of a Redis collection, or the function that pops from it: the elements are work, not a pool of values. */
export const QUEUED_WORK = heuristic(
  /queue|job|task|event|message|outbox|pending|webhook|worker|consume|drain/i,
  ['mail:queue'],
  ['spare-numbers'],
);
/** Redis commands that together take a job from a list or a sorted set. */
export const READS_ELEMENTS = heuristic(/^(lindex|lrange|zrange(ByScore)?)$/i, ['lRange', 'zrangebyscore'], ['lmove']);
export const REMOVES_ELEMENT = heuristic(/^[lz]rem$/i, ['lRem', 'zrem'], ['zremrangebyscore']);
