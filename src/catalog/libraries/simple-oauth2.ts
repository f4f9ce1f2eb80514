import type { LibraryFacts } from '../schema.ts';

const call = { is: 'remote-call', judged: 'client' } as const;

export default {
  id: 'simple-oauth2',
  title: 'simple-oauth2',
  packages: ['simple-oauth2'],
  category: 'vendor',
  checked: '5.1.0',
  exports: { AuthorizationCode: 'Client', ClientCredentials: 'Client', ResourceOwnerPassword: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', options: [0], deadline: 'client' } },
    client: { members: { getToken: { ...call, effect: 'write' }, createToken: { is: 'value', returns: 'token' }, authorizeURL: { is: 'value', returns: 'client', local: true } } },
    token: { members: { refresh: { ...call, effect: 'write' }, revoke: { ...call, effect: 'idempotent' }, revokeAll: { ...call, effect: 'idempotent' } } },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/simple-oauth2.json#deadlines.client.byDefault' }],
      },
      options: [
        {
          path: 'http.timeout',
          at: 'client',
          form: 'duration',
          unit: 'ms',
          coverage: 'attempt',
          off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/simple-oauth2.json#deadlines.client.options[http.timeout]' }],
        },
      ],
      fix: 'set `http: { timeout: 5000 }` next to `client` and `auth`',
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/simple-oauth2.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/simple-oauth2.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
