import type { LibraryFacts } from '../schema.ts';

/** Before version 3, a path may come first. */
const make = { is: 'client', returns: 'middleware', options: [0], deadline: 'request', forwardsTo: { option: 'target' } } as const;
const results = 'lab/results/http-proxy-middleware.json';

export default {
  id: 'http-proxy-middleware',
  title: 'http-proxy-middleware',
  packages: ['http-proxy-middleware'],
  category: 'http',
  checked: '4.2.2',
  exports: { '.': 'module', default: 'module', createProxyMiddleware: 'create', legacyCreateProxyMiddleware: 'create' },
  kinds: {
    module: { extends: 'create', members: { createProxyMiddleware: { kind: 'create' } } },
    create: {
      call: [
        { ...make, options: 'any', stream: true, when: { option: 'target', startsWith: ['ws://', 'wss://'] } },
        { ...make, options: [1], when: { arguments: 2 } },
        make,
      ],
    },
    middleware: { call: { is: 'remote-call', effect: 'unknown', judged: 'client' } },
  },
  baseError: 'unknown',
  deadlines: {
    request: {
      byDefault: { kind: 'none', evidence: [{ kind: 'proven', result: `${results}#deadlines.request.byDefault` }] },
      options: [
        {
          path: 'proxyTimeout',
          at: 'client',
          form: 'duration',
          unit: 'ms',
          coverage: 'headers',
          off: [0],
          evidence: [{ kind: 'proven', result: `${results}#deadlines.request.options[proxyTimeout]` }],
        },
        {
          path: 'timeout',
          at: 'client',
          form: 'duration',
          unit: 'ms',
          coverage: 'idle',
          ineffective: 'timeout drops the incoming connection without an answer; the request to the target is limited by proxyTimeout',
          serves: 'it closes an incoming connection that is idle',
          evidence: [{ kind: 'source', version: '1.18.1', file: 'http-proxy/lib/http-proxy/passes/web-incoming.js', says: 'timeout sets the incoming socket, proxyTimeout the outgoing request' }],
        },
      ],
      fix: 'set `proxyTimeout: 30000` in the options',
      notes: [{ tag: 'stalled body', text: 'Destroy the response when `proxyRes` closes without being `complete`, or a stalled body still hangs the client.' }],
      suggest: { option: 'proxyTimeout', value: 'ms', requires: ['small-payloads'] },
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: `${results}#unstated.retries` }] },
  },
} as const satisfies LibraryFacts;
