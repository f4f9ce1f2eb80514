/** Cautions that several libraries share. */
import type { Caution } from '../schema/caution.ts';

export const errorListener: Caution = {
  tag: 'error listener',
  inFix: true,
  text: "Give it an `'error'` listener, or a dropped connection ends the process.",
};

export const bullAttempts: Caution = {
  tag: 'job attempts',
  text: "A failed job is retried only if it has `attempts`; add `backoff: { type: 'exponential', delay: 1000 }` too.",
};
