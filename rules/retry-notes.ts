/** Cautions for the advice on retried and redelivered work. */
import type { Note } from '../src/link/program-facts.ts';

export const retryNotes = {
  retryAfter: { tag: 'retry-after', text: 'Never wait less than a `Retry-After` header demands.' },
  receiver: { tag: 'receiver', text: 'The key helps only if the receiver deduplicates on it.' },
  smtp: { tag: 'smtp', text: 'SMTP takes no idempotency key, and other connection errors may come after the mail was sent.' },
  rollback: {
    tag: 'event key',
    text: 'If this also writes to another service, send it the event id as an idempotency key: a rollback cannot undo that.',
  },
  session: {
    tag: 'session',
    text: 'This needs a replica set, and `session` on every write. Rethrow if `error.keyPattern` names another key.',
  },
  sharedClient: { tag: 'shared client', text: 'Other calls through the same client may lose their retries too.' },
  repeatable: { tag: 'redelivery', inFix: true, text: 'The message may then arrive twice, so make the work safe to repeat.' },
} satisfies Record<string, Note>;

export function throttlingNote(status: number): Note {
  return {
    tag: `throttling ${String(status)}`,
    inFix: true,
    text: `The service may report throttling as ${String(status)}, so keep retrying those errors.`,
  };
}
