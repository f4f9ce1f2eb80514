import { cures } from '../shared/advice/cures.ts';
import type { Message } from '../shared/core/define-rule.ts';

export type MessageId = 'order' | 'lastWriteWins' | 'version' | 'watermark' | 'cursor' | 'page' | 'tie' | 'monotonicAcross';

export const TIES = 'Rows that share a time, as those of one transaction can, are skipped or repeated at the end of a page.';

export const messages: Readonly<Record<MessageId, Message>> = {
  order: {
    what: 'Order is decided by {name}, {flaw}.',
    why: '{harm}',
    fix: '{advice}',
  },
  lastWriteWins: {
    what: 'The later {name} wins, but {flaw}.',
    why: '{harm}',
    fix: '{advice}',
  },
  version: {
    what: 'The wall clock supplies {name}, a number that orders changes.',
    why: 'Two changes can get the same number, and a later one a lower number.',
    fix: '{advice}',
  },
  watermark: {
    what: "Reading resumes from {name}, a time from this machine's clock.",
    why: 'A row that is written during the run, commits late or comes from a slower clock can be missed for good.',
    fix: cures.cursor.variants.watermark,
  },
  cursor: {
    what: 'The query resumes after {name}, with no {safeguard}.',
    why: '{harm}',
    fix: '{advice}',
  },
  page: {
    what: 'The next page starts from {name} alone, with no tie-break.',
    why: TIES,
    fix: '{advice}',
  },
  tie: {
    what: 'These messages get the same {name}, and a query relies on it for their order.',
    why: 'The database returns equal times in any order, so an answer can come before its question.',
    fix: '{advice}',
  },
  monotonicAcross: {
    what: 'Monotonic times in {name} are compared across processes.',
    why: 'Monotonic clocks have no common starting point, so the comparison is meaningless.',
    fix: '{advice}',
  },
};
