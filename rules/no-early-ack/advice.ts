import type { Acknowledgement } from '../../src/link/program-facts.ts';
import { cures } from '../cures.ts';
import { fill } from '../define-rule.ts';

/** How to fail a message with this library. */
export function failureAdvice({ failure, timing, isExplicit }: Acknowledgement): string {
  const { variants } = cures.failMessage;
  const variant = failure?.onThrow === 'redelivered' && failure.how !== undefined ? 'redeliveredWith' : failure?.onThrow;
  const advice = variant === undefined ? cures.failMessage.fix : fill(variants[variant], { how: failure?.how ?? '' });
  // A handler that acknowledges in `finally` may rethrow already.
  return timing.kind === 'swallowed' && isExplicit === true ? fill(cures.lateAcknowledgement.variants.onSuccess, { advice }) : advice;
}
