import { LAB, library, type Entry } from '../library.ts';
import ioredis from './ioredis.ts';

export default library({
  ...ioredis,
  id: 'ioredis-6',
  versions: '>=6',
  checked: '6.2.0',
  deadlines: {
    ...ioredis.deadlines,
    cluster: {
      ...ioredis.deadlines.cluster,
      // Its types announce that version 7 drops the option, and always behaves so.
      variants: [{
        when: { package: 'ioredis', versions: '>=6.2.0 <7' },
        fix: 'set `redisOptions: { commandTimeout: 5000 }, commandTimeoutIncludesOfflineQueue: true` in the options',
        notes: [{ tag: 'cluster batch', text: 'A pipeline or `multi()` still waits while the cluster is not ready, so race those with a timer.' }],
        suggest: { ...ioredis.deadlines.cluster.suggest, together: [{ option: 'commandTimeoutIncludesOfflineQueue', constant: true }] },
      }],
    },
  },
  retries: {
    ...ioredis.retries,
    reconnect: { ...ioredis.retries.reconnect, jitter: { byDefault: true }, evidence: [LAB] },
    resend: {
      ...ioredis.retries.resend,
      jitter: { byDefault: true },
      evidence: [...ioredis.retries.resend.evidence, { kind: 'source', version: '6.2.0', file: 'built/redis/RedisOptions.js', says: 'a resend waits for the reconnect, whose retryStrategy adds up to 200 ms at random' }],
    },
  },
} as const satisfies Entry);
