import type { LibraryFacts } from '../schema.ts';

const call = { is: 'remote-call', effect: { option: 'method', otherwise: 'GET' }, judged: 'call', deadline: 'request', options: [0] } as const;

export default {
  id: 'sendgrid-client',
  title: '@sendgrid/client',
  packages: ['@sendgrid/client'],
  category: 'mail',
  checked: '8.1.6',
  exports: { '.': 'shared', default: 'shared', Client: 'Client' },
  kinds: {
    shared: { members: { request: call, Client: { kind: 'Client' } } },
    Client: { construct: { is: 'client', returns: 'client', deadline: 'request' } },
    client: { members: { request: { ...call, judged: 'client' } } },
  },
  baseError: 'unknown',
  deadlines: {
    request: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/sendgrid-client.json#deadlines.request.byDefault' }],
      },
      options: [
        {
          path: 'timeout',
          at: 'client',
          form: 'duration',
          unit: 'ms',
          coverage: 'idle',
          off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/sendgrid-client.json#deadlines.request.options[timeout]' }],
        },
      ],
      fix: "call `setDefaultRequest('timeout', 5000)` once, beside `setApiKey`",
      setOnce: true,
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/sendgrid-client.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/sendgrid-client.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
