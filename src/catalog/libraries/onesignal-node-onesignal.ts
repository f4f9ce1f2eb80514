import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;

export default {
  id: 'onesignal-node-onesignal',
  title: '@onesignal/node-onesignal',
  packages: ['@onesignal/node-onesignal'],
  category: 'vendor',
  checked: '5.18.0',
  exports: { DefaultApi: 'Client', createConfiguration: 'createConfiguration' },
  kinds: {
    createConfiguration: { call: { is: 'value', returns: 'configuration', options: [0] } },
    configuration: {},
    Client: { construct: { is: 'client', returns: 'client', deadline: 'client' } },
    client: { members: { '*': call } },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/onesignal-node-onesignal.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  idempotency: {
    automatic: false,
    options: ['idempotency_key'],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/onesignal-node-onesignal.json#idempotency' }, { kind: 'source', version: '5.18.0', file: 'dist/models/Notification.js', says: 'a notification has an idempotency_key' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/onesignal-node-onesignal.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
