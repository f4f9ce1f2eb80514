import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;

export default {
  id: 'did-plc-lib',
  title: '@did-plc/lib',
  packages: ['@did-plc/lib'],
  category: 'vendor',
  checked: '0.0.4',
  exports: { Client: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', deadline: 'client' } },
    client: { members: { updateData: { ...call, effect: 'write' }, updateHandle: { ...call, effect: 'write' }, updateAtprotoKey: { ...call, effect: 'write' }, updatePds: { ...call, effect: 'write' }, updateRotationKeys: { ...call, effect: 'write' }, health: { ...call, effect: 'read' }, export: { ...call, effect: 'read' }, '*': call }, notMembers: ['postOpUrl', 'url'] },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/did-plc-lib.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/did-plc-lib.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/did-plc-lib.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
