// Names in a table that is used as a work queue. Columns are normalised.
import { heuristic } from './define.ts';

export const POLLED_STATE = heuristic(
  /^(?:(?:en)?queued|waiting|pending|new|ready|idle|scheduled|created|received|uploaded|unsent|unprocessed|available|failed|retry(?:ing|able)?)$|^(?:pending|retry)[_-]|[_-](?:pending|retry)$/i,
  ['QUEUED', 'retry_scheduled'],
  ['active'],
);
export const CLAIMED_STATE = heuristic(
  /^(?:(?:process|runn|send|sync|execut|work|publish|dispatch|deliver|generat|index|import|export|upload|download|transcod|analy[sz]|render|post)ing|in[_ -]?(?:progress|flight)|claimed|locked|leased)$/i,
  ['PROCESSING', 'publishing'],
  ['pending'],
);
export const COMPLETION_COLUMN = heuristic(
  /^(?:is)?(?:processed|published|sent|delivered|dispatched|completed|finished|done|synced|handled|notified|relayed)(?:at|on)?$/,
  ['publishedat', 'sent'],
  ['deletedat'],
);
export const DUE_COLUMN = heuristic(
  /^next(?:run|attempt|retry|try|fetch|poll|check|sync)|^(?:run|due|retry|available|scheduled|send|execute|visible|process)(?:at|after|for|time)$|^notbefore$/,
  ['nextattemptat', 'runat'],
  ['createdat'],
);
export const IDENTITY_COLUMN = heuristic(/(?<!pa|val)id$|^(?:user|owner|email|token|key|slug|reference)$/, ['id', 'userid'], ['paid']);
/** A worker may poll one of these parts of a table. */
export const PARTITION_COLUMN = heuristic(/^(?:tenant|queue|worker|shard|partition|campaign|batch)id$/, ['queueid'], ['orderid']);
export const COUNTING_METHOD = heuristic(/^(?:count|getCount|exists|aggregate|groupBy)/, ['countDocuments'], ['findMany']);
/** The time at which a claim began, was renewed or ends. */
export const CLAIM_TIME_COLUMN = heuristic(
  /^(?:running|processing|claim(?:ed)?|reserved)(?:since|at|until|startedat|expiresat)$/,
  ['runningsince', 'claimedat'],
  ['createdat'],
);
export const REAPER_NAME = heuristic(
  /stale|stuck|(?<!in)stalled|orphan|recover|reclaim|reap(?!p)|zombie|interrupted/i,
  ['resetStuckJobs'],
  ['listJobs'],
);
/** A framework or platform may call it by this name. */
export const HOOK_NAME = heuristic(
  /^(?:on[A-Z]|handle|[A-Z]+$|(?:default|scheduled|register|main|run|process|execute)$)|Handler$/,
  ['onModuleInit'],
  ['startWorker'],
);
export const RECORD_METHOD = heuristic(/^(?:save|update|updateOne|destroy|deleteOne)$/, ['save'], ['reload']);
/** Any other activity, in lower case. It marks a claim only in a table whose old rows are taken over. */
export const PROGRESSIVE_STATE = heuristic(
  /^(?!await|wait|pend|miss|upcom|trial|cancel)[a-z]+ing(?:[_-]|$)/,
  ['generating_text'],
  ['awaiting_payment'],
);
/** Such a state is meant to override the holder. */
export const WITHDRAWN_STATE = heuristic(/cancel|abort|archiv|delet/, ['cancelled'], ['failed']);
export const LEASE_STAMP_COLUMN = heuristic(
  /(?:(?<!b|un)lock|(?<!re)lease|claim|processing)\w{0,20}(?:at|until|since|expiry|expires)$|heartbeat/,
  ['lockexpiresat', 'lastheartbeat'],
  ['releasedat'],
);
export const HOLDER_WORD = heuristic(
  /holder|worker|token|version|fenc|epoch|(?:lock|lease|claim)\w{0,20}(?:by|id|owner)/i,
  ['locked_by', 'leasetoken'],
  ['status'],
);
