// Names of the counters, flags and checks that end a retry.
import { heuristic } from './define.ts';

export const ATTEMPT_COUNTER = heuristic(/[aA]ttempt|([rR]et|^t|_t|T)r(y|ies)/, ['attempt', 'maxRetries'], ['entries']);
export const STOPPED_STATE = heuristic(
  /stop|clos(e|ed|ing)|shut|destroy|dispos|terminat|quit|exit|ended|kill/i,
  ['stopped', 'isClosing'],
  ['pending'],
);
export const RUNNING_STATE = heuristic(
  /running|active|alive|started|enabled|opened|connected|keep|should(run|reconnect|retry)|reconnect|resubscribe/i,
  ['running', 'shouldReconnect'],
  ['done'],
);
export const CANCELLED_STATE = heuristic(/abort|cancell?/i, ['aborted', 'isCancelled'], ['stopped']);
export const RETRY_MESSAGE = heuristic(/\bretr(?:y|ies)/i, ['Retrying in 1s'], ['retrieving']);
export const THROWING_CHECK = heuristic(/throw|^(assert|ensure|check|consume|spend)/i, ['throwIfAborted', 'assertBudget'], ['recheck']);
/** Any other value that must stay below a limit may be a counter. */
export const NON_COUNTER = heuristic(/status|code|after|delay|wait|headers|random/i, ['status', 'delay'], ['failures']);
export const COUNTDOWN_NAME = heuristic(/attempts|tries|budget/i, ['attemptsLeft', 'budget'], ['size']);
export const RANGE_END_VARIABLE = heuristic(
  /^(from|to|start|end|first|last|low?|hi(gh)?|left|right)(?![a-z])/,
  ['from', 'endBlock'],
  ['total'],
);
export const TIMED_OUT_FLAG = heuristic(/deadline|timed?_?out|too_?late/i, ['timedOut'], ['timer']);
