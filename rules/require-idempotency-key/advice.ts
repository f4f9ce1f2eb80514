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

type Keyed = Pick<RepeatedEffect, 'syntax' | 'providerKey' | 'keyOption' | 'repeats'>;

export function keyAdvice({ syntax, providerKey, keyOption, repeats }: Keyed): Advice {
  const { sameKey, ifHonoured, ifForThisCall } = cures.idempotencyKey.variants;
  const pays = repeats?.kind === 'payment';
  // A header that the receiver ignores would only clear the finding, so code is printed for a known provider alone.
  if (providerKey === undefined) {
    const fix = keyOption === undefined ? ifHonoured : `The library takes a key as \`${keyOption}\`. ${ifForThisCall}`;
    return { fix, notes: pays ? [retryNotes.declined, moneyExamples.payment] : [] };
  }
  return { fix: withCode(keyLine(syntax), sameKey), notes: pays ? [providerKey, moneyExamples.payment] : [providerKey] };
}

/** What must hold, and the example. A recipe in prose loses conditions that the example has. */
export function paymentAdvice({ syntax, providerKey = retryNotes.receiver, runner: { kind } }: JobPayment | RoutePayment): Advice {
  const { invoice, payment } = cures.idempotencyKey.variants;
  if (syntax === 'invoice') return { fix: invoice, notes: [providerKey, moneyExamples.payment] };
  const isScheduled = kind === 'schedule' || kind === 'cron route';
  return { fix: payment, notes: [providerKey, moneyExamples[kind === 'route' ? 'route' : isScheduled ? 'schedule' : 'payment']] };
}
