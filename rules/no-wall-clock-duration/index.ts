import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, safeguarded } from '../shared/core/define-rule.ts';
import type { Note } from '../../src/link/program-facts.ts';

const SHARED_TIME: Note = { tag: 'shared time', inFix: true, text: 'Keep `Date.now()` for any time that leaves the process.' };

export type MessageId = 'loop' | 'operation';

export default defineRule<object, MessageId>({
  id: 'no-wall-clock-duration',
  description: 'Disallow measuring timeouts and retry budgets with the wall clock.',
  question: 'Are time limits measured with a monotonic clock?',
  fallacy: 'time',
  severity: 'low',
  preset: 'strict',
  items: ['4.4'],
  messages: {
    loop: {
      what: "The loop's time limit is measured with the wall clock.",
      why: 'If the clock is adjusted, the loop gives up early or runs past its limit.',
      fix: cures.monotonicClock.variants.readings,
    },
    operation: {
      what: "The operation's time limit is measured with the wall clock.",
      why: 'If the clock is adjusted, the limit is reached too early or too late.',
      fix: cures.monotonicClock.variants.readings,
    },
  },
  judge: ({ timeLimits }) =>
    timeLimits.map(({ location, clock, ends, start }) => {
      if (clock === 'monotonic') return safeguarded(location, 'measured with a monotonic clock');
      return breaks(location, ends, {}, { notes: [SHARED_TIME], related: [{ location: start, message: 'the measurement starts here' }] });
    }),
});
