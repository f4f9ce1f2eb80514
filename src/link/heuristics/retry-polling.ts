// Names that tell a retry from polling and from waiting for a lock.
import { heuristic } from './define.ts';

export const STATUS_OR_ATTEMPT = heuristic(/status|code|attempt/i, ['statusCode', 'attempt'], ['length']);
export const BOOLEAN_QUERY = heuristic(/^(is|has|exists)(?![a-z])|Exists$/, ['isConfirmed', 'bucketExists'], ['issueTicket']);
export const SAVING_VERB = heuristic(/^[_#]*(update|upload|save|store|write|persist)(?![a-z])/, ['saveOrder', 'upload'], ['storedOrder']);
export const ACQUIRE_METHOD = heuristic(
  /^(try)?_?(acquire|lock|obtainLock|getLock|takeLock|setnx|setIf(Absent|NotExists?))(Lock|_)?$/i,
  ['acquire', 'setnx'],
  ['unlock'],
);
export const ACQUIRE_NAMED_LOCK = heuristic(
  /^[_#]?(try|attempt|acquire|obtain|get|take|insert)\w*(Lock|_lock)$/,
  ['acquireJobLock'],
  ['releaseJobLock'],
);
export const TRY_LOCK_ARGUMENT = heuristic(/^NX$|pg_try_advisory|\bGET_LOCK\(/i, ['NX', 'SELECT pg_try_advisory_lock(1)'], ['XX']);
export const QUEUE_POSITION_READ = heuristic(/^(lindex|lpos|zrank)$|lock\w*queue|queue\w*lock/i, ['zrank', 'lockWaitQueue'], ['zadd']);
export const LOCKING_FUNCTION = heuristic(
  /^[#_]?(try|with|acquire|obtain|get|take)?_?(lock|mutex)$|^[#_]?(try|with|acquire|obtain|take)\w*(Lock|Mutex|Semaphore)$/,
  ['withLock', 'acquireMutex'],
  ['unlock'],
);
export const LOCK_LOG_TEXT = heuristic(
  /(acquir|obtain)\w* .{0,40}\b(lock|mutex|semaphore)\b|\block (acquisition|not (acquir|obtain)ed)/i,
  ['Could not acquire the lock'],
  ['Lock released'],
);
export const LOOKUP_PREFIX = heuristic(/^(get|exists|find|read|is|has|check)/, ['getStatus', 'check'], ['sendMail']);
export const PROGRESS_WORD = heuristic(
  /pending|processing|progress|running|queued|ready|complete|finished|done|succeeded|confirm|active|exist|found|until|poll|check|verif|condition|predicate/i,
  ['pending', 'isReady'],
  ['failed'],
);
export const LOOKUP_VERB = heuristic(
  /^[_#]*(get|exists|find|read|is|has|can|fetch|load|query|lookup|ping|probe|test)(?![a-z])/,
  ['fetchStatus', 'ping'],
  ['cancel'],
);
export const TRANSACTION_HELPER = heuristic(/transaction/i, ['retryTransaction'], ['retryRequest']);
export const RETRY_COUNTER = heuristic(/tries|retry_?(count|number|left)/i, ['retries', 'retryCount'], ['page']);
export const TRANSPORT_OUTCOME = heuristic(/^(ok|errors?|\d{3})$/, ['ok', '503'], ['expired']);
