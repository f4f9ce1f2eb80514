import { cures } from '../shared/advice/cures.ts';
import type { Message } from '../shared/core/define-rule.ts';

export type MessageId =
  | 'webhook'
  | 'none'
  | 'redelivered'
  | 'perAttempt'
  | 'unasked'
  | 'constant'
  | 'misplaced'
  | 'outsideStep'
  | 'webhookD1'
  | 'movesValue'
  | 'overlap'
  | 'unattended'
  | 'confirmedAgain'
  | 'paidByRoute';

export const messages: Readonly<Record<MessageId, Message>> = {
  none: {
    what: '{write} is retried without an idempotency key.',
    why: 'A lost response causes a duplicate.',
    fix: '{remedy}',
  },
  redelivered: {
    what: '{write} has no idempotency key, and reruns on every redelivery.',
    why: 'A later failure causes a duplicate.',
    fix: '{remedy}',
  },
  perAttempt: {
    what: '{write} gets a new idempotency key on every retry.',
    why: 'The receiver treats every attempt as a new request, so the key prevents no duplicates.',
    fix: '{remedy}',
  },
  constant: {
    what: '{write} sends the same idempotency key for different operations.',
    why: 'The receiver takes the next operation for a duplicate of the first, and skips or rejects it.',
    fix: '{remedy}',
  },
  misplaced: {
    what: 'The idempotency key of {write} is in the wrong place.',
    why: 'The key is dropped or sent as ordinary data, so it prevents no duplicates.',
    fix: '{remedy}',
  },
  outsideStep: {
    what: '{write} is outside a step, so it reruns after `{what}`.',
    why: 'The function runs from its start on every resume and retry, and only completed steps are skipped.',
    fix: cures.idempotencyKey.variants.step,
  },
  unattended: {
    what: '`{callee}` pays with {key}, and the {runner} at {place} runs it again.',
    why: 'If its reply is lost, or the run fails before recording it, the next run pays twice.',
    fix: '{remedy}',
  },
  paidByRoute: {
    what: '`{callee}` pays with {key}, after a check that two requests to the route at {place} can both pass.',
    why: 'The row changes only after the payment, so a double click or a retry pays twice.',
    fix: '{remedy}',
  },
  confirmedAgain: {
    what: 'A second request that confirms the same payment {moves} `{target}` again{place}.',
    why: 'The provider says "paid" every time, so a reload is enough.',
    fix: '{remedy}',
  },
  unasked: {
    what: '{write} has no idempotency key, and {library} retries it by default.',
    why: 'If a response is lost, the retry creates a duplicate ({times}{off}).',
    fix: '{remedy}',
  },
  webhook: {
    what: '`{callee}` runs again whenever the {sender} webhook is redelivered{alsoPays}.',
    why: 'A slow or failed response makes a sender repeat the event, and nothing here detects the duplicate.',
    fix: '{remedy}',
  },
  webhookD1: {
    what: '`{callee}` runs again whenever the {sender} webhook is redelivered{alsoPays}.',
    why: 'A slow or failed response makes a sender repeat the event, and nothing here detects the duplicate.',
    fix: '{remedy}',
  },
  movesValue: {
    what: 'A redelivered {event} {moves} `{target}` again{place}{alsoPays}.',
    why: 'Timeouts and crashes cause such repeats.',
    fix: '{remedy}',
  },
  overlap: {
    what: 'Two deliveries of one {event} can both {move} `{target}`{place}{alsoPays}.',
    why: 'If they overlap, both pass the lookup before either has recorded its work.',
    fix: '{remedy}',
  },
};
