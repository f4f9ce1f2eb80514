// Concurrency limiters and the life of connections.
import { heuristic } from './define.ts';

/** A limiter. */
export const LIMITER_NAME = heuristic(
  /(limit(er|ed)?|throttle[rd]?|semaphore|sema|bottleneck|mutex|bulkhead|concurrency\w*|acquire|debounce[rd]?|tokenBucket|waitFor\w*(Slot|Token|Turn|Capacity|Quota)|rateLimit\w*)$/i,
  ['semaphore'],
  ['client'],
);
/** Asks a limiter for a slot. */
export const LIMITER_METHOD = heuristic(
  /^(acquire|schedule|wait\w*|run\w*|exec\w*|add|take|use|consume|removeTokens|wrap|limit|enter|lock|start|call)$/,
  ['schedule'],
  ['release'],
);
/** Closes a connection. */
export const CONNECTION_CLOSE = heuristic(/^\$?(destroy|end|close|quit|disconnect|shutdown|terminate)$/, ['$disconnect'], ['connect']);
export const CONNECTION_ADDRESS = heuristic(/(?:ur[li]|string)$/i, ['env.DATABASE_URL', 'connectionString'], ['pool']);
/** Dedicates a connection to a subscriber. */
export const SUBSCRIBE_COMMAND = heuristic(/^[ps]?subscribe$/i, ['psubscribe'], ['unsubscribe']);
/** Runs many tasks through a limiter. */
export const BULK_LIMITER_METHOD = heuristic(/^(addAll|map|wrap|process)$/, ['addAll'], ['add']);
/** Says whether a connection is open. */
export const CONNECTION_STATE = heuristic(
  /^_?(readyState|(is|has|already)?(db|mongo)?(connected|initiali[sz]ed)|isOpen|isReady)$/i,
  ['readyState', 'isConnected'],
  ['isDisconnected'],
);
