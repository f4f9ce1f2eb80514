/** Broad vocabulary for hotspots. It raises questions, never findings. Lower-case phrases come from `spacedWords`. */
import { heuristic } from './define.ts';

export const FAILURE_WORDS = heuristic(
  / (err|error|catch|fail(ed|ures?)?|retry|retries|reconnect|backoff|attempts?|tries) /,
  [' schedule reconnect ', ' on error '],
  [' entries '],
);
export const LOCK_WORDS = heuristic(
  / ((un)?locks?|locked (by|at|until)|leases?|leased|mutex|semaphore|leader|claimed (by|until)|setnx) /,
  [' lock key ', ' locked by '],
  [' block ', ' release ', ' is locked '],
);
/** A lock of the product's domain, or one that the database manages. */
export const OTHER_LOCK_WORDS = heuristic(
  / (login|password|lockout|xact|lock (table|timeout|mode)|transaction lock|(alter|create) table) /,
  [' failed login lock '],
  [' job lock '],
);
/** A client is shut out for a while. */
export const LOCKOUT_WORDS = heuristic(/ (rate ?limit(s|er)?|failed attempts|lockout) /, [' ratelimit lock '], [' job lock ']);
/** The holder is a process, and no person. */
export const WORKER_WORDS = heuristic(/ (worker|runner|instance|node|pod|host(name)?|pid) /, [' worker id '], [' passenger id ']);
export const VERSION_CONDITION = heuristic(/ (if match|if generation match|fencing) /, [' key if match '], [' if none match ']);
export const STORE_WRITE_METHOD = heuristic(
  /^(h?set(nx|ex)?|p?expire|put|del|delete|remove|destroy|insert|create|update|upsert|save|upload|findOneAnd\w+)(One|Many|Item|Object|Async)?$/i,
  ['setnx', 'updateOne'],
  ['setHeader'],
);
export const DELETE_WORDS = heuristic(/ (del|delete|remove|destroy|unlock|release) /, [' redis del '], [' model ']);
export const DATABASE_WORDS = heuristic(
  / (tx|trx|txn|transaction|session|manager|em|db|database|repo|repository|dao|models?|query|sql|commit|rollback|save|reload|destroy|find) /,
  [' order repository '],
  [' billing charge '],
);
export const CLIENT_FACTORY = heuristic(/^(connect|(create|new|make)\w*(Client|Connection))$/, ['newClient'], ['createHash']);
/** It makes a client only if it is given an address. */
export const API_FACTORY = heuristic(/^(create|new|make)\w*(Api|API|Sdk|SDK)$/, ['makeSdk', 'createVaultApi'], ['createApiKey']);
export const ADDRESS_WORDS = heuristic(/ (url|uri|host|endpoint) $|^ https? /, [' base url ', ' https vault example '], [' endpoints ']);
export const CLIENT_TYPE = heuristic(
  /(Client|Api|API|Sdk|SDK|Connection|Bot|(Rpc|Http)Provider)$/,
  ['LedgerClient', 'Bot'],
  ['ClientError', 'Robot'],
);
export const TIME_LIMIT_WORDS = heuristic(/timeout|deadline|signal/, [' request timeout ms '], [' time zone ']);
export const KEY_NAME = heuristic(/ (key|id|version|revision|sequence|seq|nonce|cursor) $/, [' object key ', ' job id '], [' key expiry ']);
export const DIAGNOSTIC_NAME = heuristic(/ (request|req|trace|span|correlation|log|te?mp|test) /, [' request id '], [' order id ']);
export const WRITE_STAMP = heuristic(/updated|modified|changed|timestamp|^ts$|mtime/i, ['updatedAt'], ['expiresAt']);
/** Too common to count outside a function that orders events. */
export const COMMON_EVENT_TIME = heuristic(
  /^(?:at|(?:event|local|client|server|wall)?_?time|wall_?clock(?:_?time)?|(?:created|sent|occurred)_?at)(?:_?ms)?$/i,
  ['time', 'wallClockMs'],
  ['logicalTime', 'startTime'],
);
export const CREATING_CALL = heuristic(
  /^(?:post|payout)$|^(?:create|place|submit|send|process|make|post)(?:[A-Z][a-z]+){0,2}(?:Order|Payment|Invoice|Booking|Transfer|Shipment|Email|Sms)(?:V?\d)?$/,
  ['post', 'placeOrder', 'placeLimitOrderV2'],
  ['createClient', 'makeTransferEstimate'],
);
/** `transferOwnership` and `creditScore` move no money, so those verbs do not count with an object. */
export const PAYING_CALL = heuristic(
  /^(?:pay|refund)(?:[A-Z]|$)|^(?:send|submit|make|process|issue|execute)(?:[A-Z][a-z]+){0,2}(?:Payment|Payout|Refund|Transfer|Withdrawal)(?:V?\d)?$/,
  ['payInvoice', 'sendPayment', 'submitSepaTransfer'],
  ['payload', 'getPayment', 'sendPaymentEmail', 'transferOwnership'],
);
export const DEDUPLICATION_WORDS = heuristic(/idempoten|dedup| key | request id /, [' idempotency key '], [' order ']);
export const IDEMPOTENCY_WORDS = heuristic(/idempoten|dedup/, [' idempotency key '], [' public key ']);
export const JITTER_WORDS = heuristic(/ (?:jitter|random)/, [' full jitter ', ' randomize '], [' delay ms ']);
export const PAUSE_WORDS = heuristic(/ (sleep|delay|wait|pause|backoff|timeout) /, [' sleep ms '], [' request ']);
/** Its client caches the results of functions that it is given, and sends nothing itself. */
export const QUERY_CACHE_PACKAGE = heuristic(/^(?:@tanstack\/.*query|react-query)/, ['@tanstack/react-query'], ['@acme/query']);
export const TELEMETRY_PACKAGE = heuristic(/telemetry|metric|tracing|statsd|logg/, ['@acme/telemetry'], ['ledger-sdk']);
/** A column of a lock or claim. */
export const LOCK_OR_CLAIM_WORDS = heuristic(/ (lock(ed)?|leased?|claim(ed)?|leader|mutex) /, [' claim expires at '], [' blocked at ']);
/** People, rentals and reserved funds. */
export const BUSINESS_LOCK_PHRASE = heuristic(
  / ((team|group|project|squad|crew|guild|clan|party|club|tour|shift|department) leader|leader (board|email|phone)|lease (agreement|contract|rent|amount|(start|end) date)|(un)?lock (funds|amount|achievement|badge)|unlock (time|date)) /,
  [' team leader id ', ' lease agreement '],
  [' leader id ', ' team lock ', ' balance lock '],
);
/** A property whose value is text for people, or says what happened. */
export const DESCRIPTIVE_KEY = heuristic(
  /^(action|description|message|reason|notes?|remarks?|title|subject|html|content|prompt|details|error|icon)$/i,
  ['description'],
  ['key', 'status'],
);
/** A call that computes in the process, wraps a result, or loads an association. */
export const LOCAL_WORK = heuristic(
  /^(ok|err|okAsync|errAsync|left|right|hash|genSalt|(hash|compare)Password|\$(get|count|has))$/,
  ['err', 'hashPassword'],
  ['verify', 'get'],
);
export const PLACEHOLDER_WORDS = heuristic(/ (mock|fake|dummy|stub|simulated) /, [' mock '], [' order ']);
