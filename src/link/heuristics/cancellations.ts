// Cancelling a subscription, and forgetting it.
import { heuristic } from './define.ts';

/** Text without which a file is not searched for a cancellation. */
export const CANCELLATION_TEXT = heuristic(/cancel|subscription|billing|stripe/i, ['endBilling'], ['deleteUser']);
/** Text that tells a paid subscription from one to a feed. */
export const BILLING_TEXT = heuristic(/billing|pay(?!load)|stripe|paddle|polar|lemon|invoice/i, ['paypal'], ['payload']);
/** A function whose requests cancel a subscription. */
export const CANCELS_SUBSCRIPTION = heuristic(/^cancel\w*subscription/i, ['cancelPaypalSubscription'], ['cancelOrder']);
/** The text of such a request, unlike that of a notice which the function also sends. */
export const CANCELLING_REQUEST = heuristic(
  /\/cancel\b|subscriptions?\/|\bdelete\b|\(\s*(?:url|endpoint)\b/i,
  ["post('/subscription/disable')", 'fetch(url)'],
  ['post(slackUrl)'],
);
/** An address that shows that its request cancels. */
export const CANCELLING_ADDRESS = heuristic(
  /^\S*\/subscriptions\/[^/:]+\/cancel$/,
  ['x/subscriptions/x/cancel'],
  ['/subscriptions/:id/cancel'],
);
/** A callee that throws or ends the process. */
export const NEVER_RETURNS = heuristic(/^(?:redirect|notFound|\w+\.throw)$/, ['ctx.throw'], ['res.redirect']);
/** A table that may hold the subscription. */
export const SUBSCRIBER_TABLE = heuristic(/subscri|billing|user|account|customer|member|profile|org|team|workspace/i, ['users'], ['cart']);
/** A callee that removes whoever has the subscription. */
export const REMOVES_SUBSCRIBER = heuristic(
  /(?:delete|remove)(?:user|account|org|organi[sz]ation|team|workspace)(?:ById|Account|Data)?$|(?:user|account)s?(?:repo|repository|service)?\.(?:delete|destroy)$/i,
  ['auth.admin.deleteUser', 'this.users.delete'],
  ['deleteUserAvatar'],
);
/** A status or plan that is not billed. */
export const UNBILLED_STATE = heuristic(/^(?:cancell?ed|inactive|deleted|expired|free)$/i, ['CANCELED'], ['cancelling']);
/** A column that marks its row as cancelled or deleted. */
export const ENDED_COLUMN = heuristic(
  /^(?:is_?)?(?:deleted|cancell?ed)(?:_?at)?$|^cancel_?at_?period_?end$/i,
  ['deletedAt'],
  ['cancelPending'],
);
/** Holds the id of a subscription. */
export const SUBSCRIPTION_ID = heuristic(/subscription_?(?:id|code)$/i, ['stripeSubscriptionId'], ['userId']);
/** A table of work for a job. */
export const PENDING_WORK_TABLE = heuristic(/outbox|pending|(?:job|cancell?ation)s?$/i, ['pendingCancellation'], ['cancellationSurvey']);
/** Says that a call may fail. Outside a handler, a bare "continue" or "proceed" may as well be a warning. */
export const ACCEPTED_FAILURE = heuristic(
  /\b(?:best[- ]effort|non[- ]?(?:fatal|blocking))\b|(?:not|n't|never) block|\bdo(?: not|n't) (?:fail|throw)|\b(?:even if|regardless|(?:continue|proceed) (?:on|if))\b[^.]{0,60}\b(?:fail|error)/i,
  ['best effort', 'delete the user even if this fails'],
  ['or Stripe will continue to charge them', 'cancel before we proceed', 'this must not fail', 'they pay even if the account is gone'],
);
/** In a handler, says that the work is meant to go on. */
export const GOING_ON_COMMENT = heuristic(
  /\b(?:continu(?:e|ing)|proceed|anyway|regardless|(?:go|carry) on|even if|best[- ]effort|non[- ]?(?:fatal|blocking)|still (?:want|delete|update|mark))\b|(?:not|n't|never) (?:block|fail|stop|prevent|throw)/i,
  ['continue with the deletion', "don't block the deletion"],
  ['cancel the subscription', 'may already be cancelled'],
);
