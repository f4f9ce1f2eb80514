import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;

export default {
  id: 'nangohq-node',
  title: '@nangohq/node',
  packages: ['@nangohq/node'],
  category: 'vendor',
  checked: '0.71.10',
  exports: { Nango: 'Client' },
  kinds: {
    Client: { instance: 'client', construct: { is: 'client', returns: 'client', deadline: 'client' } },
    client: { members: { get: { ...call, effect: 'read' }, post: { ...call, effect: 'write' }, proxy: { ...call, effect: 'unknown' }, triggerAction: { ...call, effect: 'write' }, triggerSync: { ...call, effect: 'write' }, '*': call }, notMembers: ['verifyWebhookSignature', 'verifyIncomingWebhookRequest', 'serverUrl', 'secretKey'] },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/nangohq-node.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/nangohq-node.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/nangohq-node.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
