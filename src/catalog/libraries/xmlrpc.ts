import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const make = { is: 'client', returns: 'client', options: [0], deadline: 'client' } as const;

export default {
  id: 'xmlrpc',
  title: 'xmlrpc',
  packages: ['xmlrpc'],
  category: 'rpc',
  checked: '1.3.2',
  exports: { createClient: 'Client', createSecureClient: 'Client', Client: 'Type' },
  kinds: {
    Client: { call: make },
    Type: { instance: 'client' },
    client: { members: { methodCall: { is: 'remote-call', effect: 'unknown', judged: 'client' } } },
  },
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/xmlrpc.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/xmlrpc.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
