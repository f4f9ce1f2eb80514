import type { LibraryFacts } from '../schema.ts';

const request = { is: 'remote-call', judged: 'call', deadline: 'request', options: [1] } as const;

export default {
  id: 'hapi-wreck',
  title: '@hapi/wreck',
  packages: ['@hapi/wreck'],
  category: 'http',
  checked: '18.1.3',
  exports: { '.': 'wreck', default: 'wreck' },
  kinds: {
    wreck: {
      members: {
        request: { ...request, effect: { method: 0 }, options: [2], failureIn: ['statusCode'] },
        get: { ...request, effect: 'read' },
        put: { ...request, effect: 'idempotent' },
        delete: { ...request, effect: 'idempotent' },
        post: { ...request, effect: 'write' },
        patch: { ...request, effect: 'write' },
        defaults: { is: 'value', returns: 'wreck', options: [0], inherits: true },
      },
    },
  },
  baseError: 'unknown',
  deadlines: {
    request: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/hapi-wreck.json#deadlines.request.byDefault' }],
      },
      options: [
        {
          path: 'timeout',
          at: 'both',
          form: 'duration',
          unit: 'ms',
          coverage: 'attempt',
          off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/hapi-wreck.json#deadlines.request.options[timeout]' }],
        },
      ],
      fix: 'set `timeout: 5000` in the options',
      suggest: { option: 'timeout', value: 'ms' },
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/hapi-wreck.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
