import type { LibraryFacts } from '../schema.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;

export default {
  id: 'tronweb',
  title: 'tronweb',
  packages: ['tronweb'],
  category: 'rpc',
  checked: '6.5.1',
  exports: { TronWeb: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', options: [0], deadline: 'client' } },
    client: { deep: true, members: { '*': call } },
  },
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'finite',
        ms: 30000,
        coverage: 'idle',
        evidence: [{ kind: 'proven', result: 'lab/results/tronweb.json#deadlines.client.byDefault' }],
      },
      options: [],
      fix: 'set `fullNode: new HttpProvider(url, 10000)` in the options',
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/tronweb.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
