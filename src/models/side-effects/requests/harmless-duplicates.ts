/** Writes whose duplicate is only noise: telemetry, logs, alerts, counters and pops from a work list. */
import { ALERT_WORD, COUNTER_COMMAND, COUNTER_WITH_STEP, POP_COMMAND, TELEMETRY_WORD, tokenise } from '../../../link/heuristics/index.ts';
import { argument, calleeText, type CallRef, type Program } from '../../../link/values/index.ts';
import { isCostly, namesCreation } from './effect-names.ts';
import { firstNameShowingPurpose, identifiersInUrl } from './non-idempotent.ts';
import { addressText } from './safe-posts.ts';

/**
 * Decides by the words of the call, its URL and the function that makes it; for telemetry, also by the file name.
 * `names` are those of the functions between the retry and the call, innermost first.
 */
export function isHarmlessDuplicate(program: Program, ref: CallRef, names: readonly (string | undefined)[]): boolean {
  const callee = calleeText(ref.unit, ref.call);
  const purpose = firstNameShowingPurpose(names) ?? '';
  const words = [callee, purpose, addressText(program, ref), ...identifiersInUrl(ref)].flatMap(tokenise);
  if (words.some(isCostly)) return false;
  if (tokenise(purpose).at(-1) === 'log') return true;
  // `createAlert` and `slack.conversations.create` leave a second object behind, not just a second message.
  if ([purpose, callee.split('.').at(-1) ?? ''].some(namesCreation)) return false;
  const fileWords = tokenise(ref.unit.path.split('/').at(-1) ?? '');
  return words.some((word) => ALERT_WORD.test(word)) || [...words, ...fileWords].some((word) => TELEMETRY_WORD.test(word));
}

/** Whether the call is named like a counter command: `redis.hincrby(usage, day, tokens)`. */
export const isCounter = ({ unit, call }: CallRef): boolean => COUNTER_COMMAND.test(unit.callName(call));

/** Whether the call changes a counter by one, as for a statistic or a sequence number. Any other step may be an amount that matters. */
export function countsByOne(program: Program, ref: CallRef): boolean {
  if (!isCounter(ref)) return false;
  const name = ref.unit.callName(ref.call);
  if (!COUNTER_WITH_STEP.test(name)) return true;
  const step = argument(program, ref, /^h/i.test(name) ? 2 : 1);
  return step?.is === 'constant' && step.value === 1;
}

/** Whether the call pops an element (`lpop`, `zpopmin`). It adds nothing, and no two callers get the same element. */
export const isPopCommand = ({ unit, call }: CallRef): boolean => POP_COMMAND.test(unit.callName(call));
