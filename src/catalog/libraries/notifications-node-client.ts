import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;

export default {
  id: 'notifications-node-client',
  title: 'notifications-node-client',
  packages: ['notifications-node-client'],
  category: 'mail',
  checked: '8.5.0',
  exports: { NotifyClient: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', deadline: 'client' } },
    client: { members: { '*': call }, notMembers: ['setProxy', 'setClient', 'prepareUpload'] },
  },
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/notifications-node-client.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/notifications-node-client.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/notifications-node-client.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
