// Names of the events, handlers and strategies that start the next attempt.
import { heuristic } from './define.ts';

export const FAILURE_EVENT = heuristic(
  /^(?:(?:connect(?:ion)?|socket|channel|stream|ws)[-_:.]?)?(?:error|closed?|end|disconnect(?:ed)?|abort(?:ed)?|timeout|failed|failure|lost|dropped|reconnecting|unexpected-response|crash)$/i,
  ['error', 'close', 'connect_error'],
  ['message'],
);
export const DISCONNECTED_STATUS = heuristic(/^(?:closed?|disconnect(?:ed)?)$/i, ['close', 'DISCONNECTED'], ['failed', 'open']);
export const OPEN_STREAM_METHOD = heuristic(/^(?:subscribe|stream|watch|listen|onSnapshot)/, ['subscribe', 'watch'], ['unsubscribe']);
export const DISCONNECT_HANDLER = heuristic(/^on(?:close|disconnect(?:ed)?|connectionLost)$/i, ['onClose', 'onDisconnected'], ['onOpen']);
export const OBSERVER_ERROR_PARAMETER = heuristic(/^(err|error)$/, ['error', 'err'], ['e']);
export const REMOVE_LISTENER_METHOD = heuristic(/^(off|remove(Event)?Listener|unsubscribe)$/, ['off', 'removeListener'], ['remove']);
export const RETRY_HELPER_NAME = heuristic(/retr(y|ies)|backoff/i, ['withRetry', 'backOff'], ['retrieve']);
export const HANDLER_PROPERTY = heuristic(/^on[a-z]/, ['onclose'], ['onClose']);
export const RECONNECT_FUNCTION = heuristic(
  /^[_#]?(?:(?:schedule|handle|on|attempt|try|queue)_?)?(?:retry|reconnect(?:ion)?|resubscribe|disconnect(?:ed)?|lost_?connection|connection_?(?:lost|loss|closed?|error|failure))$/i,
  ['scheduleReconnect', 'onConnectionLost'],
  ['connect'],
);
export const CONNECTION_CLASS = heuristic(/Socket|Connection$|^EventSource$/, ['WebSocket', 'EventSource'], ['ConnectionError']);
export const LINEAR_STRATEGY = heuristic(/linear/i, ['linear'], ['exponential']);
/** Stream operators whose callback computes the delay for each error. */
export const PER_ERROR_OPERATOR = heuristic(
  /^(delayWhen|mergeMap|concatMap|switchMap|flatMap|exhaustMap)$/,
  ['mergeMap', 'delayWhen'],
  ['take'],
);
/** Unlike `retryOnConflict`, the name does not restrict what is retried. */
export const GENERAL_RETRY_HELPER = heuristic(
  /^(?:p|async|promise|(?:run|call|execute)?with)?(?:retry|retries|backoff)(?:async|operation|request|call|with(?:exponential)?(?:backoff|jitter))?$/i,
  ['retry', 'withRetries', 'retryWithBackoff'],
  ['retryOnConflict', 'onRetry', 'retryTransaction'],
);
export const ATTEMPT_COUNT_OPTION = heuristic(
  /^(?:max|num|numOf)?_?(?:retries|retry_?count|attempts|tries|times)$/i,
  ['retries', 'maxAttempts'],
  ['retryIf'],
);
/** It affects when the next attempt starts, and not whether. */
export const SCHEDULE_OPTION = heuristic(
  /(?:delay|timeout|interval|backoff|wait|base|cap|factor|multiplier|jitter|randomi[sz]e)(?:_?ms)?$/i,
  ['minTimeout', 'delayMs'],
  ['shouldRetry', 'idempotencyKey'],
);
