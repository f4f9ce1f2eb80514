/** Recognises a timeout that is disabled on purpose, for a subscription or a long poll. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { LONG_WAIT_FUNCTION, LONG_WAIT_PATH, REQUEST_URL_KEY } from '../../../link/heuristics/index.ts';
import { nearestFunctionName, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { Deadline } from '../../../link/program-facts.ts';
import type { CallRef } from '../../../link/values/index.ts';

/** `timeout: 0` in `subscribeToInvoice`: the deadline becomes unknown if the function's name or the URL suggests a long wait. */
export function unknownIfIntentionalWait({ unit, call }: CallRef, deadline: Deadline): Deadline {
  if (deadline.kind !== 'none' || deadline.cause !== 'disabled') return deadline;
  const isOnPurpose =
    LONG_WAIT_FUNCTION.test(nearestFunctionName(unit, call.function) ?? '') ||
    call.arguments.some(({ value }) => hasLongWaitUrl(unit, value));
  return isOnPurpose ? { kind: 'unknown', reason: 'the timeout is disabled for an intentionally long wait' } : deadline;
}

/** Searches the constant parts of a URL argument, or of the `url` option in an options argument. */
function hasLongWaitUrl(unit: FileUnit, argument: ValueId): boolean {
  return flowsFrom(unit, argument, {
    edges: ['binary'],
    follow: (value) => {
      if (value.kind !== 'object') return undefined;
      return value.members.flatMap((member) => (member.kind === 'property' && REQUEST_URL_KEY.test(member.key) ? [member.value] : []));
    },
    matches: (value) => {
      if (value.kind === 'template') return value.quasis.some((text) => LONG_WAIT_PATH.test(text));
      return value.kind === 'constant' && LONG_WAIT_PATH.test(String(value.value));
    },
  }).found;
}
