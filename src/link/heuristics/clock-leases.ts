// Names that tell a lease or a claim on work from other times that expire.
import { heuristic } from './define.ts';

export const LOCK_WORD = heuristic(
  /(^|_)(lock|lease|leader)|(?<![bc]|un)lock(ed)?(At|Until|Expir|Time|$)|(?<!re)lease|(processing|claim(ed)?|running|in_?flight|invisible)_?(until|expir)/i,
  ['lockedUntil', 'lease'],
  ['releasedAt', 'blockedAt'],
);
export const LEASE_TIME_COLUMN = heuristic(/expir|until|locked|lease|heart_?beat|renew|taken|acquired/i, ['expiresAt'], ['createdAt']);
export const ABANDONED = heuristic(/stale|stuck|abandon|orphan|zombie|dead(?!line)/i, ['staleAfter'], ['deadline']);
/** Locking one of these is a lockout, not a lease. */
export const PERSON = heuristic(
  /^_?(users?|accounts?|members?|customers?|admins?|profiles?|logins?|credentials?|identit(y|ies)|passwords?|otps?)$|(User|Account|Login|Credential|Password)s?$/i,
  ['user'],
  ['job'],
);
export const IN_PROGRESS_STATE = heuristic(
  /^(in_?progress|processing|running|executing|started|working|sending|syncing|pulling|polling|importing|exporting|indexing|building|busy|claimed|locked|leased|reserved|picked(_?up)?)$/i,
  ['processing'],
  ['pending'],
);
export const WAITING_STATE = heuristic(
  /^(pending|queued|enqueued|ready|waiting|idle|scheduled|new|created|available|retry(ing)?|todo|open)$/i,
  ['pending'],
  ['failed'],
);
export const STATE_FIELD = heuristic(/(status|state)$/i, ['status'], ['statusCode']);
export const FLAG_PREFIX = heuristic(/^(is|currently)_?/, ['isRunning'], ['running']);
export const OPTIONS_OR_ENVIRONMENT = heuristic(/^(config|options|opts|env)$/i, ['config'], ['row']);
export const LOCKING = heuristic(/ (locks?|locked|leases?|leased|leader(ship)?|mutex) /, [' locked until '], [' blocked until ']);
export const LOCK_IMPLEMENTATION = heuristic(
  /(?<! with| under| in| without) (locks?|leases?|leader(ship)?|mutex|semaphore) /,
  [' acquire lock '],
  [' run with lock '],
);
export const LOCK_ACQUIRER = heuristic(
  /^ ((try|acquire|take|obtain|grab) )+(\w+ )?(lock|lease|leadership|mutex) $/,
  [' try acquire lock '],
  [' release lock '],
);
export const HOLDER_FIELD = heuristic(
  / (leader|holder|worker|runner|pod|claim|lease|lock) (id|name|token|owner) $|^ (leader|holder|owner|worker|(locked|claimed|leased|held) by) $/,
  [' locked by '],
  [' created by '],
);
export const CLAIMING = heuristic(
  / ((re)?claim(s|ed|able)?|processing|heart ?beat|in flight|invisible|visibility|picked|reserved) /,
  [' claimed at '],
  [' created at '],
);
export const WORK_START = heuristic(
  / (requested|started|begun|began|attempted|processed|heart ?beat) /,
  [' started at '],
  [' finished at '],
);
export const WORK_ACTIVITY = heuristic(
  / (updated?|modified|changed|created|expir\w+|attempt|dispatched|progress|activity|touched|start|run|processing|claimed|picked) /,
  [' updated at '],
  [' deleted at '],
);
export const EXPIRING = heuristic(
  / (until|expir\w*|exp|deadline|ttl|time ?out|stale|stuck|abandoned|orphan\w*|zombie|dead) /,
  [' expires at '],
  [' starts at '],
);
export const HOLDING_TIME = heuristic(
  / (acquired|obtained|granted|taken|held|acquire|renew(ed)?|refreshed|extended|seen|ping|alive|ends?|valid|stored|timestamp) |^ (last )?(at|on|time|ts|date|since|when)( ms)? $/,
  [' acquired at '],
  [' billed at '],
);
/** Lockouts, locked prices, rentals and retention periods. */
export const NOT_A_LEASE = heuristic(
  / (lock ?out|auto ?lock|log ?in|sign ?in|password|otp|totp|mfa|pin|auth\w*|brute|stak\w+|vest\w+|price|rate|quote|rent\w*|tenancy|reward|streak|cool ?down|(account|user) locked|(start|end) date|retention|days?|token expir\w+) /,
  [' lockout until ', ' price lock '],
  [' job lock '],
);
export const SCHEDULED_TIME_WORDS = heuristic(
  / (due|schedul\w+|run at|run after|next|publish\w*|send at|remind\w*|available|retry|wait|not before|process (at|after)|execute at|start at) /,
  [' run at '],
  [' locked at '],
);
export const JOB_ROW = heuristic(/ (jobs?|tasks?) /, [' job '], [' coupon ']);
export const LOCK_OR_CLAIM = heuristic(/ (lock|locked|claim) /, [' lock time '], [' lease end ']);
export const CLOSING_TIME = heuristic(/ locks? (at|on|date) $/, [' lock at '], [' locked at ']);
export const LOCKED_SUBJECT = heuristic(/(?:^| and) lock( .+)$/, [' lock voucher '], [' voucher lock ']);
export const CACHE = heuristic(/ cache /, [' cache ttl '], [' lock ttl ']);
export const SELF_REGISTRATION = heuristic(/beat|register/i, ['heartbeat'], ['takeOver']);
export const STARTED = heuristic(/ (started|began|begun) /, [' started at '], [' starts at ']);
export const PAST_RUN = heuristic(/^ last | (complet|finish|end)\w* /, [' last started at '], [' started at ']);
export const RUN_INTERVAL = heuristic(/ (every|interval|period|frequency) /, [' sync interval '], [' sync timeout ']);
export const BUSY = heuristic(/ (in progress|in flight|processing|running|syncing|busy) /, [' processing since '], [' processed at ']);
export const CLAIMED = heuristic(/ claimed /, [' claimed at '], [' claimable at ']);
export const WORK_LOCK_COLUMN = heuristic(/ (sync|job|task|processing|refresh|lease) /, [' sync locked until '], [' locked until ']);
export const ACCOUNT_FILE = heuristic(/ (users?|auth|mfa|accounts?|log ?in) /, [' auth service '], [' author service ']);
export const LOGIN_FAILURES = heuristic(/(failed|login)[\w-]{0,20}attempts/i, ['failedLoginAttempts'], ['maxAttempts']);
export const NOT_RUNNING_TIME = heuristic(/complet|finish|ended|queued/i, ['completedAt'], ['claimedAt']);
export const HEARTBEAT = heuristic(/beat/i, ['heartbeatAt'], ['claimedAt']);
export const CLAIMER = heuristic(/ (claim|reclaim|acquire|in progress) /, [' claim stale jobs '], [' count stale jobs ']);
export const HOLDER_OPERATION = heuristic(/^ (renew|extend|keep|touch|release|unlock) /, [' renew lease '], [' acquire lease ']);
export const HOLDER_THRESHOLD = heuristic(/ (renew\w*|warn\w*|log) /, [' renew after ms '], [' stale after ms ']);
export const EXPIRES = heuristic(/expir/i, ['expiresAt'], ['startedAt']);
export const REQUEUE = heuristic(/^re_?(en)?queue/i, ['requeueJob'], ['enqueue']);
export const STALENESS_CHECK = heuristic(
  / (stale|stuck|stalled|abandoned|orphan\w*|zombie|dead|alive) /,
  [' is stalled '],
  [' is installed '],
);

/** Accepts `jobLock` and `syncLock`, but not `block` or `clock`. */
export const hasLockWord = (name: string): boolean => LOCK_WORD.test(name.replace(/(?<=[bc])(?=Lock)/, '_'));
/** A column that records when a lease began or ends. */
export const isLeaseColumn = (name: string): boolean => LEASE_TIME_COLUMN.test(name);
/** A row that stands for a person or a login. */
export const isPersonName = (name: string): boolean => PERSON.test(name);
