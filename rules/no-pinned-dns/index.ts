import { cures } from '../shared/advice/cures.ts';
import { defineRule } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'pinned' | 'pinnedInstance';

export default defineRule<object, MessageId>({
  id: 'no-pinned-dns',
  description: 'Disallow resolving a name once at start-up and keeping the address.',
  question: 'Is every name resolved again for new connections?',
  fallacy: 'topology does not change',
  severity: 'low',
  preset: 'strict',
  items: ['5.5'],
  messages: {
    pinned: {
      what: 'The address from `{what}` is resolved only once.',
      why: 'After a failover, connections go to the old address until the process restarts.',
      fix: cures.freshAddress.variants.hostName,
    },
    pinnedInstance: {
      what: 'The address from `{what}` is never looked up again.',
      why: 'When that instance fails or is replaced, requests go to its address until the process restarts.',
      fix: cures.freshAddress.variants.registry,
    },
  },
  judge: (sites) => sites.dnsLookups.map((site) => judgeUsage(site, 'repeated', 'the name is resolved again')),
});
