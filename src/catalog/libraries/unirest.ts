import type { LibraryFacts } from '../schema.ts';

const request = {
  is: 'remote-call',
  judged: 'call',
  deadline: 'request',
  setters: [{ member: 'timeout', argument: 0, option: '' }],
  failureIn: ['error', 'status'],
} as const;

export default {
  id: 'unirest',
  title: 'unirest',
  packages: ['unirest'],
  category: 'http',
  checked: '0.6.0',
  exports: { '.': 'unirest', default: 'unirest' },
  kinds: {
    unirest: {
      members: {
        get: { ...request, effect: 'read' },
        head: { ...request, effect: 'read' },
        put: { ...request, effect: 'idempotent' },
        delete: { ...request, effect: 'idempotent' },
        post: { ...request, effect: 'write' },
        patch: { ...request, effect: 'write' },
      },
    },
  },
  baseError: 'unknown',
  deadlines: {
    request: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/unirest.json#deadlines.request.byDefault' }],
      },
      options: [
        {
          path: '',
          at: 'call',
          form: 'duration',
          unit: 'ms',
          coverage: 'idle',
          off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/unirest.json#deadlines.request.options[]' }],
        },
      ],
      fix: 'add `.timeout(5000)` to the request',
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/unirest.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
