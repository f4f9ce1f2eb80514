import type { LibraryFacts } from '../schema.ts';



export default {
  id: 'rss-parser',
  title: 'rss-parser',
  packages: ['rss-parser'],
  category: 'http',
  checked: '3.13.0',
  exports: { '.': 'Client', default: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', options: [0], deadline: 'client' } },
    client: { members: { parseURL: { is: 'remote-call', effect: 'read', judged: 'client' } } },
  },
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'finite',
        ms: 60000,
        coverage: 'attempt',
        evidence: [{ kind: 'proven', result: 'lab/results/rss-parser.json#deadlines.client.byDefault' }],
      },
      options: [
        {
          path: 'timeout',
          at: 'client',
          form: 'duration',
          unit: 'ms',
          coverage: 'attempt',
          zero: 'ignored',
          evidence: [{ kind: 'proven', result: 'lab/results/rss-parser.json#deadlines.client.options[timeout]' }],
        },
      ],
      fix: 'set `timeout: 5000` in the options of `new Parser`',
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/rss-parser.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
