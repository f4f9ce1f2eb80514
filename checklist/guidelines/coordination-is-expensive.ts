import type { Guideline } from './item.ts';

export const coordinationIsExpensive: Guideline = {
  number: 6,
  title: 'Coordination is expensive',
  items: [
    {
      id: '6.1',
      title: 'Inventory of every lock, what it protects, and the order in which several are taken',
      question: 'Is it known what each lock protects, and in which order several are taken?',
      subject: 'lock',
      needsPerson: true,
      open: {
        question: 'Is the lock inventory complete, and are locks always taken in the same order?',
        lookAt: 'The lock inventory; code that takes a second lock while it holds one; locks in SQL or in other languages.',
      },
    },
    {
      id: '6.2',
      title: 'No coordination on the per-request path',
      question: 'Are requests served without waiting for a lock or a coordination service?',
      subject: 'lock',
      rules: [{ rule: 'no-coordination-in-hot-path' }],
      open: {
        question: 'Which locks in the inventory are taken while a user waits?',
        lookAt: 'The callers of the critical sections in the lock inventory.',
      },
    },
    {
      id: '6.3',
      title: 'Idempotency, unique constraints or single-writer considered instead',
      question: 'Was a cheaper alternative ruled out for each lock?',
      subject: 'lock',
      needsPerson: true,
      open: {
        question: 'Could an idempotent operation, a unique constraint or a single writer replace each lock?',
        lookAt: 'What each critical section writes; decision records.',
      },
    },
    {
      id: '6.4',
      title: 'Lock hold time is bounded and shorter than the lease',
      question: 'Does every critical section end before its lease does, even in the worst case?',
      subject: 'lock',
      rules: [{ rule: 'no-lease-shorter-than-work' }],
      open: {
        question: 'Is the worst case of each critical section, retries included, shorter than its lease?',
        lookAt: 'The TTL column of the lock inventory, and the timeouts of the calls under each lock.',
      },
    },
    {
      id: '6.5',
      title: 'A read that decides a write is atomic with it',
      question: 'Can only one of two concurrent requests pass a check that guards money or stock, and is no update lost?',
      rules: [{ rule: 'no-check-then-act' }, { rule: 'no-lost-update', againstOnly: true }],
      movedRule: { rule: 'no-lost-update', from: '4.6' },
      scope: { appliesWith: ['write to a store'], looksFor: 'tests of a stored status or limit that guard money or stock' },
    },
  ],
};
