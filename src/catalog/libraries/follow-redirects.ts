import type { LibraryFacts } from '../schema.ts';
import { whileSilent } from '../shared/fetch-streams.ts';

const request = {
  is: 'remote-call',
  effect: { option: 'method', otherwise: 'GET' },
  judged: 'call',
  deadline: 'request',
  options: [0, 1],
  setters: [{ member: 'setTimeout', argument: 0, option: 'setTimeout' }],
  failureIn: ['statusCode'],
} as const;

export default {
  id: 'follow-redirects',
  title: 'follow-redirects',
  packages: ['follow-redirects'],
  category: 'http',
  checked: '1.16.3',
  exports: { http: 'module', https: 'module' },
  kinds: { module: { members: { request, get: { ...request, effect: 'read' } } } },
  baseError: 'unknown',
  deadlines: {
    request: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/follow-redirects.json#deadlines.request.byDefault' }],
      },
      options: [
        {
          path: 'signal',
          at: 'call',
          form: 'abort-signal',
          coverage: 'call',
          evidence: [{ kind: 'proven', result: 'lab/results/follow-redirects.json#deadlines.request.options[signal]' }],
        },
        {
          path: 'timeout',
          at: 'call',
          form: 'duration',
          unit: 'ms',
          coverage: 'idle',
          off: [0],
          needsDestroy: true,
          evidence: [{ kind: 'proven', result: 'lab/results/follow-redirects.json#deadlines.request.options[timeout]' }],
        },
        {
          path: 'setTimeout',
          at: 'call',
          form: 'duration',
          unit: 'ms',
          coverage: 'idle',
          off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/follow-redirects.json#deadlines.request.options[setTimeout]' }],
        },
      ],
      fix: 'add `signal: AbortSignal.timeout(5000)` to this call',
      streamed: whileSilent,
      suggest: { option: 'signal', value: 'abort-signal' },
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/follow-redirects.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/follow-redirects.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
