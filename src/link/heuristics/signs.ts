/** Broad vocabulary that keeps a review item from n/a. It raises no finding or hotspot. Phrases come from `spacedWords`. */
import { heuristic } from './define.ts';

export const RETRY_SIGN = heuristic(
  / (retry(?! (after|writes|reads))|retries|backoff|requeue|(next|max) attempts?|attempt count) /,
  [' retry count ', ' next attempt at '],
  [' retry after ', ' login attempts '],
);
export const LOCK_SIGN = heuristic(
  / ((acquire|release|obtain|with|try|take|advisory|distributed|get|xact) (\w+ )?(lock|lease)|lock (key|id|owner|token|ttl)|locked by|setnx|leader election) /,
  [' acquire job lock ', ' locked by '],
  [' lock account ', ' team leader '],
);
export const LEASE_SIGN = heuristic(
  / ((lease|leased|lock|locked|claim|claimed) (at|until|expires|expiry)|last heartbeat|heartbeat at|(processing|running) (since|started)) /,
  [' lease expires at '],
  [' token expires at '],
);
export const TRANSACTION_CALL = heuristic(
  /^(\$?transaction|(start|begin|with|run|runIn|in)Transaction|[Tt]ransactional|begin|tx)$/,
  ['$transaction', 'startTransaction'],
  ['createTransaction'],
);
/** Routes through which a sender reports an event, without the word webhook. */
export const CALLBACK_ROUTE = heuristic(
  /^(?!.*(auth|login|sso|saml|oidc)).*(callback|postback|\bnotify\b|\binbound\b|\bhook\b|pubsub)/i,
  ['POST /payments/callback'],
  ['POST /auth/callback'],
);
/** The displayed name of a route that receives no event. */
export const NON_POST_NAME = heuristic(/^(GET|HEAD|PATCH|DELETE|OPTIONS)\b/i, ['GET /webhooks'], ['POST /webhooks']);
export const LISTENING_METHOD = heuristic(/^(on|onAny|onMessage|onEvent|subscribe|consume)$/, ['on'], ['once']);
/** Events of a process, connection or stream. */
export const LIFECYCLE_EVENT = heuristic(
  /^(SIG|uncaught|unhandled|beforeExit|exit|error|close|end|finish|open|ready|listening|data$|(dis|re)?connect)/,
  ['SIGTERM', 'connected'],
  ['order.paid'],
);
