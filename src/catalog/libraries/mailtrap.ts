import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;

export default {
  id: 'mailtrap',
  title: 'mailtrap',
  packages: ['mailtrap'],
  category: 'mail',
  checked: '4.10.0',
  exports: { MailtrapClient: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', deadline: 'client' } },
    client: { deep: true, members: { '*': call } },
  },
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'finite',
        ms: 10000,
        coverage: 'idle',
        evidence: [{ kind: 'proven', result: 'lab/results/mailtrap.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/mailtrap.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/mailtrap.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
