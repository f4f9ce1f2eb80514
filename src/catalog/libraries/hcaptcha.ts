import type { LibraryFacts } from '../schema.ts';
import { timerRace } from '../shared/timer-race.ts';

export default {
  id: 'hcaptcha',
  title: 'hcaptcha',
  packages: ['hcaptcha'],
  category: 'vendor',
  checked: '0.2.0',
  exports: { '.': 'hcaptcha', default: 'hcaptcha', verify: 'verify' },
  kinds: {
    hcaptcha: { members: { verify: { is: 'remote-call', effect: 'read', judged: 'call', deadline: 'verify' } } },
    verify: { call: { is: 'remote-call', effect: 'read', judged: 'call', deadline: 'verify' } },
  },
  store: false,
  baseError: 'unknown',
  deadlines: {
    verify: {
      byDefault: {
        kind: 'none',
        evidence: [{ kind: 'proven', result: 'lab/results/hcaptcha.json#deadlines.verify.byDefault' }],
      },
      options: [],
      ...timerRace(),
    },
  },
  unstated: {
    retries: { is: 'none', evidence: [{ kind: 'proven', result: 'lab/results/hcaptcha.json#unstated.retries' }] },
    idempotency: { is: 'not-applicable', why: 'it verifies a token and changes nothing' },
  },
} as const satisfies LibraryFacts;
