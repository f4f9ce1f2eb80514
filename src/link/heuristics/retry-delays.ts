// Names of sleeps, and of the values that a delay is computed from.
import { heuristic } from './define.ts';

export const DURATION_SETTING_GETTER = heuristic(
  /^ms$|(config|settings|env)\w*\.get(OrThrow|Number|Int)?$/i,
  ['config.get', 'ms'],
  ['cache.get'],
);
export const RETRY_AFTER_HEADER = heuristic(
  /^(x-)?(retry-after|rate-?limit-reset)/i,
  ['Retry-After', 'x-ratelimit-reset'],
  ['x-ratelimit-limit'],
);
export const EVENT_WAIT_FUNCTION = heuristic(/^waitFor[A-Z]/, ['waitForNavigation'], ['waitFor']);
export const HEADERS_NAME = heuristic(/^(response|res)?_?headers$/i, ['headers', 'responseHeaders'], ['requestHeaders']);
export const RETRY_AFTER_NAME = heuristic(/retry[-_]?after|rate[-_]?limit[-_]?reset/i, ['retryAfter', 'rate_limit_reset'], ['retryDelay']);
export const ATTEMPT_FIELD = heuristic(/count|attempt|retr(y|ies)|times|tries|number/i, ['attemptNumber', 'retries'], ['delay']);
export const SETTINGS_SOURCE = heuristic(
  /(config(uration)?|cfg|settings|options|opts)(Service|Manager)?(\(\))?(\.get\w*)?$/i,
  ['config.getRetryDelay', 'loadSettings'],
  ['config.reload'],
);
/** Converts a unit, or merges options with their defaults. */
export const SETTINGS_CONVERSION = heuristic(
  /(^|\.)(ms|(as|to|\w+To)(Milliseconds|Millis|Ms)|assign|merge|defaults(Deep)?)$/,
  ['secondsToMilliseconds', 'Object.assign'],
  ['computeDelay'],
);
export const SLEEP_FUNCTION = heuristic(
  /^(sleep|delay|wait|pause|snooze|backoff|backOff|waitFor|setTimeout)(Ms|For|Async|Seconds|Between\w*|Before\w*)?$|^(apply|do|perform)Backoff$/,
  ['sleep', 'applyBackoff'],
  ['waitForJob'],
);
/** A sleep only if a duration is its sole argument. */
export const SLEEP_ALIAS = heuristic(
  /^\$?(async|promise|p|do)?_?(sleep|delay|wait|timeout|timer)(Promise|Millis(econds)?|Time|Util)?\$?$/i,
  ['timeout', 'asyncWait'],
  ['withTimeout'],
);
/** An argument that counts attempts, and so is not a duration. */
export const ATTEMPT_NUMBER = heuristic(
  /^(i|(attempts?|retry|retries|tries|failures)(Count|Number)?)$/,
  ['attempt', 'retryCount'],
  ['retryDelay'],
);
