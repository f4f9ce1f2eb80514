// Names of stored sync positions, and of the queries that resume from them.
import { heuristic } from './define.ts';
import { READ_RECEIPT } from './time-names.ts';

export const WATERMARK = heuristic(
  /^(since|(updated|modified|changed|created)_?(since|after)|water_?mark|last_?(sync(ed)?|synchroni[sz]ed|poll(ed)?|pull(ed)?|fetch(ed)?|import(ed)?)(_?(at|on|time|date|ts|timestamp))?)$/i,
  ['lastSyncedAt', 'since'],
  ['lastLoginAt'],
);
/** Names a watermark even if no reader is found. `syncedAt` and `lastRunAt` are too often only shown. */
export const SYNC_POSITION = heuristic(
  / (last (\w+ )?(sync(ed)?|synchroni[sz]ed|poll(ed)?|pull(ed)?|fetch(ed)?)|water ?mark|checkpoint|cursor|sync token|next since|(synced|polled|fetched) (until|through|up to))( (at|on|time|date|ts|timestamp|ms|key))* $/,
  [' last synced at ', ' orders cursor '],
  [' last sync error at ', ' synced at '],
);
export const PROGRESS_TIME = heuristic(
  /^(last|latest|prev(ious)?)_?(successful_?)?(run|ran|sync(ed)?|scan(ned)?|check(ed)?|process(ed)?|execut(ed|ion)|index(ed)?|export(ed)?|crawl(ed)?|harvest(ed)?)(_?(at|on|time|date|ts|timestamp))?$|^(sync(ed)?|poll(ed)?|pull(ed)?|fetch(ed)?|import(ed)?|export(ed)?|index(ed)?|process(ed)?|scan(ned)?)_?(at|on|until|till|up_?to|cursor|time|date|checkpoint)$/i,
  ['lastRunAt'],
  ['nextRunAt'],
);
export const POSSIBLE_PROGRESS_TIME = heuristic(
  /(^last|[a-z]_?last)_?\w+(at|time|date|timestamp|ts|ms)$|(cursor|checkpoint|water_?mark|sync_?token|last_?(time_?)?(sync|poll|fetch|run|check|update)(ed|d)?|^last_?\w+(sync|poll|fetch|scan|check|import)|(sync|poll|fetch|import|export|index)ed_?(at|until|through))$/i,
  ['ordersCursor'],
  ['createdAt'],
);
export const USER_ACTIVITY = heuristic(
  /log(ged)?_?in|sign(ed)?_?in|activ|online|used|reset|notif|remind|digest|e?mail/i,
  ['lastLoginAt'],
  ['lastPollAt'],
);
export const LATEST_SEEN = heuristic(/water_?mark|cursor|^(last|latest|newest|max)/i, ['newest'], ['requested']);
export const GENERIC_TIME_FIELD = heuristic(/^(time(stamp)?|date|value|at|position)$/, ['timestamp'], ['updatedAt']);
export const CHECKPOINT_ROW = heuristic(/checkpoint|cursor|water_?mark|sync_?(state|status|log|meta)/i, ['checkpoint'], ['order']);
export const LOWER_BOUND = heuristic(
  /^ (since|after|oldest|newer than|(date|time) from|(start|from|min|begin|since|after) (date|time|timestamp|ts|date time|updated|modified|created)( at)?|(\w+ )?(updated|modified|changed|created|edited|received)( at| on| date| time)? (since|after|from|min|start|gte?)) $/,
  [' since ', ' updated after '],
  [' updated before '],
);
export const QUERY_PARAMETER_AT_END = heuristic(/[?&]([\w[\].-]{1,40})=$|\b(after|since):$/, ['/events?since=', 'after:'], ['/events/']);
export const READER = heuristic(/^(list|get|fetch|search|query|history)/, ['listEvents'], ['report']);
export const QUERY_PARAMETERS = heuristic(/params$/i, ['searchParams'], ['headers']);
export const INCREMENTAL_READER = heuristic(
  /^(list|fetch|pull|poll)[A-Z]|[a-z](Since|After)$|^get(New|Updated|Changed|Modified|Changes)/,
  ['changesSince', 'listOrders'],
  ['getOrder'],
);
export const WRITER_OR_REPORTER = heuristic(
  /^(update|save|upsert|create|insert|set|put|post|log|info|debug|warn|error|json|send|emit|track|render|notify)/,
  ['save', 'log'],
  ['search'],
);
export const CURSOR_SETTER = heuristic(
  /^(?:hSet|h?set|save|store|update|write|put|record|persist|remember|advance|commit)([A-Z]\w*)?$/,
  ['saveLastSync'],
  ['settle'],
);
export const GETTER_PREFIX = heuristic(/^(get|load|read|fetch|find|retrieve)/, ['getLastSync'], ['setLastSync']);
export const SYNC_TOKEN_FIELD = heuristic(
  /^(server_?(time(stamp)?|now)|sync_?(token|time(stamp)?|cursor)|next_?(since|cursor|sync_?token)|synced_?at|cursor|checkpoint|as_?of|timestamp|last_?(updated|modified))$/i,
  ['serverTime'],
  ['serverName'],
);
export const RESPONDER = heuristic(/^(json|send|ok|success|stringify|resolve)$/, ['json'], ['log']);
export const CHANGED_SINCE = heuristic(/(updated|modified|changed)_?since$/i, ['updatedSince'], ['memberSince']);
export const LAST_SYNC = heuristic(/^last_?(pull|sync)/i, ['lastPulledAt'], ['lastSeenAt']);
export const LAST_PREFIX = heuristic(/^last/i, ['lastModified'], ['serverTime']);
export const SYNC_TOKEN_PARAMETER = heuristic(/^(last_?(pull|sync)\w*|sync_?token)$/i, ['syncToken'], ['accessToken']);
export const CURSOR = heuristic(/ (cursors?|checkpoint|water ?mark) /, [' next cursor '], [' since ']);
/** May name a cursor, but also the start of a report's period. */
export const RESUME_WORD = heuristic(/ (cursors?|checkpoint|water ?mark|since|after|last|latest|position) /, [' since '], [' start date ']);
export const SYNC_CODE = heuristic(
  / (sync(ed|er)?|synchroni[sz]e|replicat(e|ion|or)|pull(ed)?(?! request)|poll(er|ed|ing)|changes|changed|delta|incremental|catch ?up|relay|etl|cdc|checkpoint|water ?mark) |^ poll $/,
  [' sync orders ', ' changes after '],
  [' list orders ', ' pull requests ', ' poll votes '],
);
export const LAST_ROW = heuristic(/^(at|pop|last)$/, ['at'], ['find']);
export const TIE_BREAK_COLUMN = heuristic(/ (id|uuid|seq|sequence|key) $/, [' event id '], [' paid ']);
export const FILTER_CALLBACK = heuristic(/^((and|or)?where|\$?if|when|modify|brackets)$/i, ['andWhere'], ['get']);
export const RETURNS_NO_FEED = heuristic(
  /^(count|getCount|exists|sum|groupBy|update|delete|destroy|findFirst|findOne)/,
  ['countDocuments'],
  ['findMany'],
);

/** When a job last ran. It is a watermark if rows are queried by it. */
export function isProgressTime(name: string): boolean {
  if (PROGRESS_TIME.test(name)) return true;
  return POSSIBLE_PROGRESS_TIME.test(name) && !READ_RECEIPT.test(name) && !USER_ACTIVITY.test(name);
}
/** Where a page starts. `createdBefore` is a filter. */
export const PAGE_POSITION = heuristic(/ cursors? |(?<!ed) (?:before|after) /, [' before date '], [' created before ']);
