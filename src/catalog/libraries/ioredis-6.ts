import ioredis from './ioredis.ts';
import type { LibraryFacts } from '../schema.ts';

export default {
  ...ioredis,
  id: 'ioredis-6',
  versions: '>=6',
  checked: '6.0.0',
  retries: {
    ...ioredis.retries,
    reconnect: {
      ...ioredis.retries.reconnect,
      jitter: { byDefault: true },
      evidence: [{ kind: 'proven', result: 'lab/results/ioredis-6.json#retries.reconnect' }],
    },
    resend: {
      ...ioredis.retries.resend,
      jitter: { byDefault: true },
      evidence: [...ioredis.retries.resend.evidence, { kind: 'source', version: '6.2.0', file: 'built/redis/RedisOptions.js', says: 'a resend waits for the reconnect, whose retryStrategy adds up to 200 ms at random' }],
    },
  },
} as const satisfies LibraryFacts;
