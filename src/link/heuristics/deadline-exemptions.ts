// Names of calls and clients that need no timeout.
import { heuristic } from './define.ts';

export const LONG_WAIT_FUNCTION = heuristic(
  /^(?:subscribe|listen|watch|stream|long_?poll)(?![a-z])|(?:Subscribe|Subscription|Listen|Watch|Stream|Long_?[Pp]oll)(?![a-z])/,
  ['subscribeToInvoice', 'startLongPoll'],
  ['watchlist'],
);
export const LONG_WAIT_PATH = heuristic(
  /\/(?:subscribe|subscriptions?|watch|listen|stream|long-?poll)(?:[/?]|$)/i,
  ['/v1/subscribe', '/long-poll?id=1'],
  ['/streamers'],
);
export const REQUEST_URL_KEY = heuristic(/^(?:url|uri|path)$/, ['url', 'path'], ['body']);
export const CONNECTION_LIFECYCLE_METHOD = heuristic(
  /^(?:connect|on|once|off|addListener|removeListener|removeAllListeners|disconnect|quit|end|close|destroy)$/,
  ['connect', 'once', 'quit'],
  ['get'],
);
export const DISCONNECT_METHOD = heuristic(/^(?:disconnect|destroy)$/, ['disconnect', 'destroy'], ['connect']);
