// Names and messages that tell a poll or a health probe from a retry.
import { heuristic } from './define.ts';

export const NOT_READY_MESSAGE = heuristic(
  /in progress|(not|n't) (yet|ready|finished|completed?|confirmed)\b|(not|n't) [a-z ]{1,30} yet\b|still (pending|processing|running|starting|waiting)|wait(ing)? (for|until) .{1,60} to (be|come|start|finish|complete|appear)/i,
  ['not ready', 'still pending'],
  ['request failed'],
);
export const POLLING_FUNCTION = heuristic(
  /^(wait|await)(?=[A-Z_]|$)|^poll|Poll|^until(?=[A-Z]|$)|(Ready|Readiness|Healthy)$/,
  ['pollStatus', 'waitForSchema'],
  ['waiter'],
);
/** Exceptions to POLLING_FUNCTION. */
export const NON_POLLING_FUNCTION = heuristic(
  /AndRetry|(For|Acquire)\w*Lock$|(^mark|Mark|^set)\w*(Ready|Healthy)$/,
  ['waitAndRetry', 'waitForLock', 'markReady'],
  ['waitUntilReady'],
);
export const WAIT_SCRIPT_PATH = heuristic(/(^|\/)wait-for-(?![^/]*lock)[^/]+$/, ['scripts/wait-for-db.ts'], ['wait-for-lock.ts']);
export const POLL_SETTING = heuristic(/^poll|Poll|(^|_)POLL/, ['pollIntervalMs', 'JOB_POLL_MS'], ['apollo']);
export const PACING_OPTION = heuristic(/delay|interval|minTimeout|retries|attempts/i, ['delay', 'minTimeout'], ['signal']);
export const HEALTH_CHECK_NAME = heuristic(
  /[hH]ealth[-_]?([cC]hecks?|z|[pP]robes?|[iI]ndicators?)(?![a-z])|[lL]iveness|[rR]eadiness|\b_?check(Status|Connection|Connectivity)(?![a-z])/,
  ['healthCheck', 'readiness'],
  ['healthRecord'],
);
export const NOT_READY_ERROR = heuristic(
  /not_?(ready|yet|present|available|generated|created)|in_?progress|(still|is)_?(pending|processing|running|creating)|^pending$|initiali[sz]ing|no_?such|not_?found|not_?exist/i,
  ['ReportNotReadyException', 'NoSuchKey'],
  ['AccessDenied'],
);
export const POLLED_READ = heuristic(
  /^(get|fetch|read|find|list|load|describe|head|status|lookup|poll)(?![a-z])/,
  ['getStatus'],
  ['listen'],
);
export const PROBE_URL = heuristic(
  /\/_?(status|health|healthz|healthcheck|ready|readyz|livez|ping)\/?$/,
  ['/health', '/_status/'],
  ['/health/records'],
);
export const CONNECTIVITY_CHECK = heuristic(
  /^(ping([A-Z]\w*)?|health[cC]heck|(check|test|verify)(Health|Server|Connection|Connectivity|Database|D[bB]))$/,
  ['ping', 'checkConnection'],
  ['checkBalance'],
);
