import type { LibraryFacts } from '../schema.ts';

const call = { is: 'remote-call', judged: 'call', deadline: 'request' } as const;
const evidence = [{ kind: 'source', version: '2.9.0', file: 'dist/index.js', says: "each command passes its abortSignal to undici's fetch, and sets no timeout of its own" }] as const;

export default {
  id: 'vercel-blob',
  title: '@vercel/blob',
  packages: ['@vercel/blob'],
  category: 'cloud',
  checked: '2.9.0',
  exports: { put: 'put', copy: 'put', del: 'del', head: 'head', list: 'list' },
  kinds: {
    put: { call: { ...call, effect: 'unknown', options: [2] } },
    del: { call: { ...call, effect: 'idempotent', options: [1] } },
    head: { call: { ...call, effect: 'read', options: [1] } },
    list: { call: { ...call, effect: 'read', options: [0] } },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    request: {
      byDefault: { kind: 'none', says: 'only the fetch underneath ends an attempt, after 300 s', evidence },
      options: [{ path: 'abortSignal', at: 'call', form: 'abort-signal', coverage: 'call', evidence }],
      fix: 'pass `abortSignal: AbortSignal.timeout(600000)` in the options',
      suggest: { option: 'abortSignal', value: 'abort-signal', requires: ['small-payloads'] },
    },
  },
} as const satisfies LibraryFacts;
