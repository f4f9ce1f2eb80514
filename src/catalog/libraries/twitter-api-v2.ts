import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

const call = { is: 'remote-call', effect: 'by-name', judged: 'client' } as const;

export default {
  id: 'twitter-api-v2',
  title: 'twitter-api-v2',
  packages: ['twitter-api-v2'],
  category: 'vendor',
  checked: '1.31.0',
  exports: { TwitterApi: 'Client', default: 'Client' },
  kinds: {
    Client: { construct: { is: 'client', returns: 'client', deadline: 'client' } },
    client: { deep: true, members: { '*': call }, notMembers: ['generateAuthLink', 'generateOAuth2AuthLink'] },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    client: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/twitter-api-v2.json#deadlines.client.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  idempotency: {
    automatic: false,
    options: [],
    headers: [],
    evidence: [{ kind: 'proven', result: 'lab/results/twitter-api-v2.json#idempotency' }],
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/twitter-api-v2.json#unstated.retries' }] },
  },
} as const satisfies LibraryFacts;
