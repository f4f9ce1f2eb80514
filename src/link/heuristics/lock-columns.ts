// Tables and columns that hold a lock. Most columns are matched in lower case without underscores.
import { heuristic } from './define.ts';

export const BUSY_COLUMN = heuristic(
  /^(is)?(locked|processing|running|syncing|busy)$|^lock(ed)?(at|since|on)$/,
  ['islocked', 'lockedat'],
  ['blocked'],
);
export const NORMALISED_TIME_COLUMN = heuristic(/(at|time|date|since|until|on)$|expir|heartbeat/, ['startedat', 'heartbeat'], ['status']);
export const TIME_COLUMN = heuristic(/at$|time|date|since|until|expir/, ['lockedat', 'expiry'], ['locked']);
export const ROW_UPDATE_METHOD = heuristic(/^(update|save|patch|set)/i, ['update'], ['create']);
export const WORK_STARTED_COLUMN = heuristic(
  /(claim(ed)?|started)(at|on|since)$|(processing|running|syncing|inflight|inprogress)(at|since)$/,
  ['claimedat', 'processingsince'],
  ['createdat'],
);
export const CLAIM_COLUMN = heuristic(/^(lease|claimed)/, ['leaseuntil'], ['lockeduntil']);
/** A lock even if nothing clears it: a finished row needs no release. */
export const LEASE_COLUMN = heuristic(/locked(at|until)$|^lease|^claimed/, ['lockeduntil', 'claimedat'], ['startedat']);
export const HOLDER_COLUMN = heuristic(
  /^(owner|holder|leader|lease|lock(ed)?|claimed|held|taken)(by|owner|holder|id|token|worker|instance|node)?$/,
  ['lockedby', 'owner'],
  ['lockedat'],
);
export const COLUMN_LOCK_OWNER = heuristic(/owner|holder|by$|token|worker|(lock|lease|claim)id|instance/, ['lockedby', 'workerid'], ['id']);
export const ENDS_IN_ID = heuristic(/id$/i, ['leaseId'], ['idle']);
export const STATE_COLUMN = heuristic(/^stat(e|us)$/i, ['status'], ['syncStatus']);
export const STATE_SUFFIX = heuristic(/stat(e|us)$/i, ['status', 'syncState'], ['statement']);
export const LOCK_COLUMN = heuristic(
  /^(is)?lock(ed)?(at|by|until|owner|token|expires(at)?|id)?$/,
  ['lockedat', 'lockowner'],
  ['lockreason'],
);
export const OWNER_OR_TIME_COLUMN = heuristic(
  /owner|holder|lockedby|token|worker|(lock|lease|claim)id|lockedat|until/,
  ['owner', 'lockedat'],
  ['id'],
);
export const FAILED_ATTEMPTS_COLUMN = heuristic(/attempt|fail|wrong/i, ['failedAttempts'], ['lockedAt']);
export const LOCK_BOOKKEEPING_COLUMN = heuristic(/lock|lease|claim|^updatedat$/, ['lockedat', 'updatedat'], ['status']);
export const MODEL_SUFFIX = heuristic(/(Model|Repository|Repo|Collection|Table|Entity)$/, ['lockRepository'], ['lockService']);
export const TABLE_SUFFIX = heuristic(/_?table_?(name)?$/i, ['LOCK_TABLE_NAME'], ['tableLock']);
export const LOCK_TABLE = heuristic(/(^|[._-])(locks?|locking|mutex(es)?|leases?)$/i, ['locks', 'main.locks', 'job_locks'], ['blocks']);
export const CAMEL_CASE_LOCK_TABLE = heuristic(/[a-z](Locks?|Mutex(es)?|Leases?)$/, ['distributedLock'], ['jobLockHistory']);
export const ROW_LOCK_OWNER = heuristic(
  /owner|holder|token$|by$|^(worker\w*|lockid|instance\w*|nodeid|hostname|lockvalue|value)$/,
  ['owner', 'lockedby'],
  ['name'],
);
export const LOCK_IDENTITY_COLUMN = heuristic(
  /(^id|^[ps]k|name|key|type|kind|resource|scope|tenant|entity)(id)?$/,
  ['name', 'resourceid'],
  ['expiresat'],
);

/** Whether a table or model name ends in a word for a lock: `locks`, `job_locks`, `distributedLock`. */
export function isLockTable(name: string): boolean {
  return LOCK_TABLE.test(name) || CAMEL_CASE_LOCK_TABLE.test(name);
}

export const AGE_COLUMN = heuristic(
  /(at|on|^ts|created|acquired|seen)$|time|date|since|until|expir|ttl|deadline/,
  ['createdat', 'lastseen'],
  ['attempts'],
);
export const WORKING_STATE = heuristic(
  /^(processing|running|in[_ -]?(progress|flight)|claimed|locked|sending|syncing|executing|working)$/i,
  ['PROCESSING'],
  ['shipped'],
);
