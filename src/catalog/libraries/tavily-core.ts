import type { LibraryFacts } from '../schema.ts';

const ask = { is: 'remote-call', effect: 'read', judged: 'client', options: [1] } as const;

export default {
  id: 'tavily-core',
  title: '@tavily/core',
  packages: ['@tavily/core'],
  category: 'vendor',
  checked: '0.7.13',
  exports: { tavily: 'Client' },
  kinds: {
    Client: { call: { is: 'client', returns: 'client', options: [0], deadline: 'client' } },
    client: { members: { search: ask, extract: ask, crawl: ask, map: ask, searchQNA: ask, searchContext: ask } },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'finite',
        ms: 60000,
        coverage: 'idle',
        evidence: [{ kind: 'proven', result: 'lab/results/tavily-core.json#deadlines.client.byDefault' }, { kind: 'source', version: '0.7.13', file: 'dist/index.js', says: 'timeout ?? 60, in seconds' }],
      },
      options: [
        {
          path: 'timeout',
          at: 'call',
          form: 'duration',
          unit: 's',
          coverage: 'idle',
          evidence: [{ kind: 'proven', result: 'lab/results/tavily-core.json#deadlines.client.options[timeout]' }],
        },
      ],
      fix: 'set `timeout: 10` in the options of the call, in seconds',
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/tavily-core.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/tavily-core.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
