// What a variable or file of one process holds. The patterns for variables are matched in snake case.
import { heuristic } from './define.ts';

/** Limits, sessions, locks and records of what was done: wrong as soon as a second process has its own. */
export const COORDINATING_STATE = heuristic(
  /(^|_)(rate_?limit\w*|throttl\w+|quotas?|attempts|cooldowns?|sessions?|otps?|nonces?|locks?|locked|mutex(es)?|dedup\w*|idempoten\w+|processed|seen|blocked|revoked|(black|block|deny)_?list\w*)(_|$)/,
  ['login_attempts', 'rate_limit_cache', 'processed_events'],
  ['clock', 'attempt'],
);
/** Work that waits, or that is under way. */
export const PENDING_STATE = heuristic(
  /(^|_)(pending|queued?|buffer(ed)?|batch(es)?|jobs|tasks|timers|timeouts|scheduled|waiting|running|processing|syncing|in_progress)(_|$)/,
  ['pending_orders', 'is_running'],
  ['queues'],
);
/** What a process can build again, or that concerns only itself: caches, callbacks, clients, statistics and its own life cycle. */
export const REBUILT_STATE = heuristic(
  /cach|memo(?!ry)|(^|_)(listeners?|callbacks?|handlers?|hooks?|subscribers|observers|emitters?|registry|registered|plugins?|providers?|strategies|adapters?|modules?|models?|instances?|clients?|pools?|agents?|queues|workers|loggers?|logs?|metrics?|stats|gauges?|histograms?|schemas?|templates?|config\w*|settings|promises?|in_?flight|init\w*|loaded|loading|ready|started|starting|(re|dis)?connect(ed|ing)?|warn\w*|logged|shut\w+|stop\w*|clos(ed|ing)|destroyed|disposed)(_|$)/,
  ['provider_cache', 'price_callbacks', 'is_initialized', 'reconnect_attempts'],
  ['memory_store', 'logins'],
);
/** A path, or a part of one, for a file that nothing needs later. */
export const DISPOSABLE_PATH = heuristic(
  /(^|[^a-z])(tmp\w*|temp|temporary|mkdtemp|cache[ds]?|logs?|debug|dump|pid|heap\w*|profile)([^a-z]|$)/,
  ['os.tmpdir', '/tmp/a', 'temp_file', 'error.log'],
  ['template', 'uploads'],
);
