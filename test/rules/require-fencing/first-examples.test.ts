import { describe, expect, it } from 'vitest';
import { check, answers, inFunction } from '../../support/rules/first-examples.ts';

describe('a lock', () => {
  const lock = `if (!(await redis.set('lock:' + id, key, 'PX', 5000, 'NX'))) return;`;
  const token = `const token = await redis.incr('fence:' + id);`;
  const write = `await db.query('UPDATE prices SET price = 5 WHERE id = $1', [id]);`;
  answers(
    'require-fencing',
    [
      ['finding', lock + token + write],
      ['finding', `${lock} const n = await nextFencingToken(id); ${write}`],
      ['finding', `const { fencingToken } = await acquireLock('price', 5000); ${write}`],
      ['nothing', `${lock + token} await db.query('UPDATE prices SET price = 5, fence = $2 WHERE id = $1 AND fence < $2', [id, token]);`],
      ['hotspot', lock + write],
      ['hotspot', `${lock} const token = await signIn(); ${write}`],
      ['nothing', `${lock + token} await storePrice(id, token);`],
      ['hotspot', `await acquireLock(id); ${write} await releaseLock(id);`],
      ['hotspot', `await acquireLock(id); ${write}`],
      ['hotspot', `await lock.acquire(); ${write} await lock.release();`],
      ['nothing', `await lock.acquire(); ${write} lock.release();`],
    ],
    inFunction,
  );

  it('is not blamed for the write under it', async () => {
    const body = `${lock} try { await storage.write(id, 5); } finally { await redis.del('lock:' + id); }`;
    const { findings } = await check('require-fencing', `import Redis from 'ioredis'; const redis = new Redis(); ${inFunction(body)}`);
    expect(findings.map(({ rankReason }) => rankReason)).toEqual(['storage.write can run after the lock is lost']);
  });
});
