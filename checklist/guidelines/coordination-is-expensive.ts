import type { Guideline } from './item.ts';

export const coordinationIsExpensive: Guideline = {
  number: 6,
  title: 'Coordination is expensive',
  question: 'Do atomic or idempotent writes replace locks?',
  items: [
    {
      id: '6.1',
      title: 'Inventory of every lock, what it protects, and the order in which several are taken',
      question: 'Is it known what each lock protects, and in which order several are taken?',
      subject: 'lock',
      needsPerson: true,
      open: {
        question: 'Are there locks that this review does not list, and does code that takes several always use the same order?',
        lookAt:
          'The table of locks on the checklist page; code that takes a second lock while it holds one; locks in SQL or in other languages.',
      },
    },
    {
      id: '6.2',
      title: 'No coordination on the per-request path',
      question: 'Are requests served without waiting for a distributed lock or a service such as etcd?',
      subject: 'lock',
      rules: [{ rule: 'no-coordination-in-hot-path' }],
      open: {
        question: 'Which locks are taken while a user waits?',
        lookAt: 'The callers of the critical sections in the table of locks on the checklist page.',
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
      question: 'Does the work under each lock finish before the lock expires, even in the worst case?',
      subject: 'lock',
      rules: [{ rule: 'no-lease-shorter-than-work' }],
      open: {
        question: 'Does the work under each lock, with all its timeouts and retries, finish before the lock expires?',
        lookAt: 'The Expiry column in the table of locks on the checklist page, and the timeouts of the calls under each lock.',
      },
    },
    {
      id: '6.5',
      title: 'A read that decides a write is atomic with it',
      question: 'When two requests check and update the same balance, stock or status at once, is a double spend or lost update prevented?',
      rules: [{ rule: 'no-check-then-act' }, { rule: 'no-lost-update', againstOnly: true }],
      movedRule: { rule: 'no-lost-update', from: '4.6' },
      scope: { appliesWith: ['write to a store'], looksFor: 'tests of a stored status or limit that guard money or stock' },
    },
  ],
};
