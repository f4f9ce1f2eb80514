/** Cautions for the advice on retried and redelivered work. */
import type { Location, Note } from '../../../src/link/program-facts.ts';

export const retryNotes = {
  retryAfter: { tag: 'retry-after', text: 'Never wait less than a `Retry-After` header demands.' },
  receiver: {
    tag: 'receiver',
    inFix: true,
    text: 'Put the key in the field that the receiver documents. If it has none, wait until the last attempt must have ended, and look up its outcome first.',
  },
  honoured: {
    tag: 'receiver',
    inFix: true,
    text: 'The receiver must support and still remember it. Otherwise look up the outcome before resending, once the attempt must have ended.',
  },
  declined: { tag: 'decline', inFix: true, text: "Replace a payment's key only after a definite decline, which a timeout or 5xx is not." },
  remembered: { tag: 'key lifetime', inFix: true, text: 'A repeat must arrive before the receiver forgets the key.' },
  safeMethods: {
    tag: 'safe methods',
    inFix: true,
    text: 'Or retry only safe methods, such as GET, in the wrapper; callers then handle a failed write themselves.',
  },
  smtp: { tag: 'smtp', text: 'SMTP takes no idempotency key, and other connection errors may come after the mail was sent.' },
  rollback: {
    tag: 'event key',
    text: 'If this also writes to another service, give each such call its own idempotency key, since a rollback cannot undo it. Keep that key in every repeat, unless the call was definitely declined.',
  },
  samePayment: {
    tag: 'same payment',
    inFix: true,
    text: "Use an id that is never null, such as the checkout's. If a webhook credits it too, both must store the same id, not the event's.",
  },
  otherWrites: {
    tag: 'other writes',
    inFix: true,
    text: 'A retry repeats the other writes, so give each a unique key, inserted in its transaction or sent as an idempotency key.',
  },
  session: {
    tag: 'session',
    text: 'MongoDB needs a replica set, and `session` on every write. Catch error 11000 outside `withTransaction()`.',
  },
  reset: { tag: 'reset', inFix: true, text: 'If it also reconnects after a drop, reset the delay once it has connected.' },
  uncapped: { tag: 'no cap', inFix: true, text: 'That strategy has no cap, so lower the attempts if the last wait would be too long.' },
  repeatable: { tag: 'redelivery', inFix: true, text: 'The message may then arrive twice, so first make the work safe to repeat.' },
  brokerDeadline: {
    tag: 'broker deadline',
    text: "Work that outlasts the broker's deadline returns each time, so extend that deadline while it runs.",
  },
} satisfies Record<string, Note>;

/** General advice, followed by the library's options for it. */
export function withMeans(advice: string, means: string | undefined): string {
  return means === undefined ? advice : `${advice} Use ${means}.`;
}

export function throttlingNote(status: number): Note {
  return {
    tag: `throttling ${String(status)}`,
    inFix: true,
    text: `The service may report throttling as ${String(status)}, so keep retrying those errors.`,
  };
}

/** For any other cure of a handler that marks its event as seen before the work. */
export function oldMarkNotes(mark: { readonly location: Location } | undefined): readonly Note[] {
  if (mark === undefined) return [];
  const { path, start } = mark.location;
  const text = `The mark at ${path}:${String(start.line)} has to go too: it commits before the work, so a redelivery would be dropped as a duplicate.`;
  return [{ tag: 'old mark', inFix: true, text }];
}
