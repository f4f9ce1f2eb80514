import type { Guideline } from './item.ts';

export const tradeOffsAreExplicit: Guideline = {
  number: 10,
  title: 'Trade-offs are explicit',
  question: 'Are the guarantees written down, and kept?',
  items: [
    {
      id: '10.1',
      title: 'Decision records exist and are recent',
      question: 'Are design decisions written down, for example as ADRs, and is the latest one recent?',
      check: 'decisionRecords',
    },
    {
      id: '10.2',
      title: 'Each non-default timeout, retry and consistency choice is explained or linked',
      question: 'Does the code explain each timeout, retry and consistency level?',
      subject: 'dependency',
      needsPerson: true,
      open: {
        question: 'Why were these timeouts and retry counts chosen, and where is that written down?',
        lookAt: 'Comments and links beside timeouts and retry options; decision records.',
      },
    },
    {
      id: '10.3',
      title: 'Suppressions carry a reason',
      question: 'Does every comment that silences a finding give a reason?',
      suppressions: 'have a reason',
      scope: { appliesWith: ['suppression'], looksFor: 'suppression comments' },
    },
    {
      id: '10.4',
      title: 'Accepted risks have an owner and an expiry, none expired',
      question: 'Does every accepted risk have an owner and an expiry date in the future?',
      suppressions: 'have owner and expiry',
      scope: { appliesWith: ['suppression'], looksFor: 'suppression comments' },
    },
    {
      id: '10.5',
      title: 'Delivery and consistency guarantees are stated for each interface',
      question: 'Does each API, topic and queue document whether it can duplicate, reorder or return old data?',
      needsPerson: true,
      open: {
        question: 'What does each API, topic and queue promise about duplicates, ordering and staleness?',
        lookAt: 'API descriptions, topic schemas, and the README of each service.',
      },
    },
  ],
};
