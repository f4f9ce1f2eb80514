import { defineRule } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'stale';

export default defineRule<object, MessageId>({
  id: 'no-stale-coordination-read',
  description: 'Disallow deciding leadership, locks or membership from a read that may be stale.',
  question: 'Is coordination state read consistently?',
  fallacy: 'coordination',
  severity: 'medium',
  preset: 'strict',
  items: ['5.6'],
  messages: {
    stale: {
      what: '`{what}` decides a leader, lock or membership from a possibly stale read.',
      why: 'A lagging replica can still show the previous leader, holder or members.',
      fix: '{advice}.',
    },
  },
  judge: (sites) => sites.coordinationReads.map((site) => judgeUsage(site, 'consistent', 'no setting sends the read to a replica')),
});
