/** Chooses the advice for a repeated call that needs a key. */
import type { JobPayment, Note, RepeatedEffect, RoutePayment } from '../../src/link/program-facts.ts';
import { withCode } from '../shared/advice/code-lines.ts';
import { cures } from '../shared/advice/cures.ts';
import { keyLine } from '../shared/advice/key-advice.ts';
import { moneyExamples } from '../shared/advice/money-examples.ts';
import { retryNotes } from '../shared/advice/retry-notes.ts';

export interface Advice {
  readonly fix: string;
  readonly notes: readonly Note[];
}

type Keyed = Pick<RepeatedEffect, 'syntax' | 'providerKey' | 'repeats'>;

/** A header that the receiver ignores would only clear the finding, so code is printed for a known provider alone. */
function withKeyPlace({ syntax, providerKey }: Keyed | JobPayment | RoutePayment, cure: string, ...examples: readonly Note[]): Advice {
  return providerKey === undefined
    ? { fix: cure, notes: [retryNotes.receiver, ...examples] }
    : { fix: withCode(keyLine(syntax), cure), notes: [providerKey, ...examples] };
}

export function keyAdvice(write: Keyed): Advice {
  const { sameKey, ifHonoured } = cures.idempotencyKey.variants;
  const pays = write.repeats?.kind === 'payment';
  if (write.providerKey !== undefined) return withKeyPlace(write, sameKey, ...(pays ? [moneyExamples.payment] : []));
  return { fix: ifHonoured, notes: pays ? [retryNotes.declined, moneyExamples.payment] : [] };
}

export function paymentAdvice(paid: JobPayment | RoutePayment): Advice {
  const { invoice, payment, routePayment, scheduledPayment } = cures.idempotencyKey.variants;
  const { kind } = paid.runner;
  if (paid.syntax === 'invoice') return withKeyPlace(paid, invoice, moneyExamples.payment);
  if (kind === 'route') return withKeyPlace(paid, routePayment, moneyExamples.route);
  if (kind === 'schedule' || kind === 'cron route') return withKeyPlace(paid, scheduledPayment, moneyExamples.schedule);
  return withKeyPlace(paid, payment, moneyExamples.payment);
}
