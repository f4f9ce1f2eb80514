import type { LibraryFacts } from '../schema.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;
const make = { is: 'client', returns: 'client', options: [1, 2], deadline: 'client' } as const;

export default {
  id: 'stream-chat',
  title: 'stream-chat',
  packages: ['stream-chat'],
  category: 'vendor',
  checked: '9.53.0',
  exports: { StreamChat: 'Client' },
  kinds: {
    Client: { construct: make, members: { getInstance: make } },
    client: { members: { channel: { is: 'value', returns: 'channel' }, '*': call }, notMembers: ['createToken', 'on', 'off', 'verifyWebhook', 'connectUser', 'disconnectUser'] },
    channel: { members: { '*': call }, notMembers: ['on', 'off', 'cid', 'id', 'state', 'watch'] },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'finite',
        ms: 3000,
        coverage: 'idle',
        evidence: [{ kind: 'proven', result: 'lab/results/stream-chat.json#deadlines.client.byDefault' }],
      },
      options: [
        {
          path: 'timeout',
          at: 'client',
          form: 'duration',
          unit: 'ms',
          coverage: 'idle',
          off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/stream-chat.json#deadlines.client.options[timeout]' }],
        },
      ],
      fix: 'set `timeout: 3000` in the options',
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/stream-chat.json#unstated.retries' }] },
    idempotency: { is: 'not-known', tried: 'each request carries x-client-request-id; whether the server deduplicates by it is not documented' },
  },
} as const satisfies LibraryFacts;
