// Lock helpers that are recognised by name, and the work that is passed to them.
import { heuristic } from './define.ts';

export const WORK_NAME = heuristic(
  /^(fn|func|function|cb|callback|work|job|task|run|runs|handler|execute|exec|operation|action|routine|section|body|process|\w+(Fn|Func|Callback))$/i,
  ['work', 'task'],
  ['logger'],
);
/** Excludes `job` and `task`, which may be records. */
export const WORK_FUNCTION_NAME = heuristic(/^(fn|func|cb|callback|work|routine|\w+(Fn|Func|Callback))$/, ['fn', 'workFn'], ['task']);
export const RUN_WITH_LOCK = heuristic(
  /^(with|using|(run|execute|do)(With|In|Under))\w*Lock/,
  ['withLock', 'runUnderJobLock'],
  ['acquireLock'],
);
export const ERROR_LIKE_PARAMETER = heuristic(/^(e|err\w*|\w+Err(or)?)$/, ['err', 'lockError'], ['event']);
export const ACQUIRE_PREFIX = heuristic(
  /^[_#]*(try|attempt|wait|do)?_?(to|for)?_?(acquire|obtain|take|grab|claim|get|set|create|add|request|lock)/i,
  ['acquireSyncLock', 'waitForLock'],
  ['releaseLock'],
);
export const RUN_UNDER_PREFIX = heuristic(
  /^[_#]*(with|using|(run|execute|do)(With|In|Under|(?=Locked|Exclusive)))/,
  ['withLock', 'runExclusive'],
  ['runJob'],
);
export const CLAIM_SUBJECT = heuristic(/^[_#]*(try)?_?([aA]cquire|[cC]laim)[A-Z]/, ['claimSync'], ['claimed']);
export const NON_EXCLUSIVE_RESOURCE = heuristic(
  /slot|permit|token|quota|credit|seat|connection|concurren|capacity|semaphore|idempoten|event|webhook/i,
  ['acquireSlot'],
  ['claimSync'],
);
export const BARE_ACQUIRE = heuristic(/^[_#]*(try)?_?(acquire|obtain|take)$/i, ['acquire', 'tryTake'], ['acquireSlot']);
export const EXPLICIT_ACQUIRE = heuristic(/acquire|obtain|^try/i, ['acquireLock', 'tryLock'], ['lockAccount']);
export const DISTRIBUTED_LOCK_CLASS = heuristic(/^(Distributed|Redis)|Mutex/, ['DistributedLock'], ['AccountLock']);
export const LOCK_METHOD = heuristic(
  /^(try|wait)?_?(for|to)?_?(acquire|take|obtain|get|set|with|using|(run|execute|do)(With|In|Under)|run)?(distributed|redis)?_?lock(ed)?$/i,
  ['acquireLock', 'withRedisLock'],
  ['unlock'],
);
export const SUBJECT_LOCK_METHOD = heuristic(
  /^(try|acquire|tryAcquire|obtain|with|set)[A-Z]\w*Lock$/,
  ['acquireAccountLock'],
  ['releaseAccountLock'],
);
export const LOCK_OBJECT_METHOD = heuristic(
  /^(try)?(acquire|obtain|take|using|run|execute|runExclusive)$/i,
  ['acquire', 'using'],
  ['release'],
);
export const LEASE_METHOD = heuristic(
  /^(try|acquire|tryAcquire|obtain|take|with|runWith)(Lease|Mutex)$/,
  ['acquireLease', 'withMutex'],
  ['signLease'],
);
export const WAIT_LIMIT = heuristic(/time_?out|wait|delay|retr|attempt|interval/i, ['timeoutMs', 'MAX_WAIT'], ['ttl']);
export const POOL_OR_LIMITER = heuristic(/pool|limit|bucket|throttl/i, ['pool', 'rateLimiter'], ['coordinator']);
export const PLAIN_ACQUIRE_METHOD = heuristic(/^(acquire|lock)$/, ['acquire', 'lock'], ['using']);
export const REDLOCK_VARIABLE = heuristic(/^_?redlock$/i, ['redlock'], ['redlockOptions']);
/** Excludes SQL databases, whose locks may end with a session. */
export const SHARED_LOCK_NAME = heuristic(
  /(distributed|redis|datastore|firestore|dynamo(db)?)_?(lock|mutex)/i,
  ['distributedLock', 'redis_mutex'],
  ['postgresLock'],
);
/** Excludes `lockManager`, the name of the in-process Web Locks API, and `advisoryLockService`, whose locks end with a session. */
export const LOCK_SERVICE = heuristic(
  /^[_#]?(lock(s|ing)?|leases?)_?(service|server|client)$/i,
  ['lockService', 'leaseClient'],
  ['lockManager', 'blockService'],
);
export const LOCK_KEY_OPTION = heuristic(/^(key|name|resource|lock(Key|Name))$/, ['key', 'lockName'], ['ttl']);
export const KEY_SUFFIX = heuristic(/key\b/i, ['orderKey'], ['keyboard']);
export const CHECK_STEP = heuristic(/^(get|has|exists|ttl|is|check)([A-Z]\w*)?$/, ['get', 'isLocked'], ['issue']);
export const SET_STEP = heuristic(
  /^(set|put|add|store|mark|lock|acquire|take|set_?ex|pset_?ex|setEx|pSetEx)([A-Z]\w*)?$/,
  ['set', 'markBusy'],
  ['settle'],
);
export const CLEAR_STEP = heuristic(/^(del|delete|remove|unlink|unlock|release|free|clear)([A-Z]\w*)?$/, ['del', 'clearBusy'], ['deliver']);
