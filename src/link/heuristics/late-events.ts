/** Names in handlers that store an event's state. Columns and fields are in lower case, without underscores. */
import { heuristic } from './define.ts';

export const ENTITLEMENT_COLUMN = heuristic(
  /plan(?:id|name|type)?$|tier(?:id)?$|(?:price|variant|product)id$|^(?:is)?(?:pro|premium|active|subscribed)$|^subscription$/,
  ['planid', 'ispro'],
  ['subscriptionid'],
);
/** The status of these rows is that of the handler's own work. */
export const HANDLING_TABLE = heuristic(/event|webhook|inbox|outbox|idempoten|processed|job/i, ['stripe_events'], ['deliveries']);
export const UNPAID_STATUS = heuristic(/fail|cancel|declin/i, ['payment_failed'], ['paid']);
export const SETTLED_STATUS = heuristic(/^(?:paid|succe|complete|captured|confirmed|delivered)/i, ['succeeded'], ['unpaid']);
/** An end that no later event undoes, or the progress of the handler itself. */
export const NO_ENTITLEMENT_STATUS = heuristic(/^(?:cancel|expired|process|handled)/i, ['canceled', 'processed'], ['active']);
export const ORDERING_FIELD = heuristic(
  /^created|occurred|modified|updated|synced|timestamp|(?:event|webhook)\w*(?:at|time|created|ts|date)|periodend|sequence|rank|(?:cancell?ed|ended|paid|delivered)at/,
  ['lasteventat', 'currentperiodend'],
  ['lasteventid', 'version'],
);
export const FINAL_MARK = heuristic(/^(?:is)?(?:cancell?ed|ended|paid|delivered)(?:at)?$/, ['ispaid', 'canceledat'], ['amountpaid']);
export const ORDER_CHECK = heuristic(
  / (?:stale|out of order|outdated|newer|older|transition|superseded?|regress\w*|rank|terminal|should apply) /,
  [' is stale event '],
  [' create folder '],
);
export const STATE_FETCH = heuristic(
  /(?:retrieve|fetch|get|list)\w{0,20}(?:Subscription|Payment|Transaction)|^fetch$/,
  ['retrieveSubscription'],
  ['cancelSubscription'],
);
