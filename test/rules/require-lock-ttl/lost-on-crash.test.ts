import { describe, expect, it } from 'vitest';
import { outcome } from '../../support/rules/crash-outcome.ts';

describe('GET, then SET', () => {
  it.each([
    ["if (held) return; await redis.set(key, 'yes');", 'none'],
    ['console.log(`held: ${held}`); if (held) return; await redis.set(key, process.pid);', 'none'],
    ["if (held) return; await redis.set(key, 'yes'); await redis.expire(key, 60);", 'later'],
    ["if (held) return; await redis.set(key, 'yes', 'EX', 60);", ''],
    ['if (held > Date.now()) return; await redis.set(key, Date.now() + 5000);', ''],
    ['if (held) return held; await redis.set(key, await work(0));', ''],
    ['if (held > 5) return; await redis.set(key, held + 1);', ''],
  ])('%s', async (code, expected) => {
    const source = `export async function tick(key) { const held = await redis.get(key); ${code} try { await work(1); } finally { await redis.del(key); } }`;
    expect(await outcome('require-lock-ttl', source)).toBe(expected);
  });
});

describe('the expiry of a lock row', () => {
  const holder = (insert: string): string => `
    async function tick() { await locks.${insert}({ name: 'tick', lockedAt: new Date() }); try { await work(1); } finally { await locks.deleteOne({ name: 'tick' }); } }
    setInterval(tick, 1000);`;
  const SWEEP = 'function sweep() { return locks.deleteMany({ lockedAt: { $lt: new Date(Date.now() - 60000) } }); }';

  it.each([
    [`${SWEEP} setInterval(sweep, 1000);`, ''],
    [`${SWEEP} setInterval(() => sweep(), 1000);`, ''],
    [SWEEP, 'hotspot'],
    [`{ const locks = db.collection('menu_locks'); ${SWEEP} sweep(); }`, 'row'],
    [`export ${SWEEP.replace('sweep', 'reap')}`, 'hotspot'],
    ['function clearStaleLocks() {} clearStaleLocks();', 'hotspot'],
    ['await locks.createIndex({ lockedAt: 1 }, { expireAfterSeconds: 60 });', ''],
    ["await db.collection('sessions').createIndex({ expiresAt: 1 }, { expireAfterSeconds: 0 });", 'row'],
  ])('%s', async (code, expected) => {
    expect(await outcome('require-lock-ttl', `const locks = db.collection('locks'); ${code} ${holder('insertOne')}`)).toBe(expected);
  });

  it.each([
    ['lock', ''],
    ['session', 'row'],
  ])('with a TTL index on the schema of a %s', async (schema, expected) => {
    const models = `
      const lock = new mongoose.Schema({ name: String, lockedAt: Date });
      const session = new mongoose.Schema({ lockedAt: Date });
      ${schema}.index({ lockedAt: 1 }, { expireAfterSeconds: 60 });
      const locks = mongoose.model('Lock', lock);
      mongoose.model('Session', session);`;
    expect(await outcome('require-lock-ttl', models + holder('create'))).toBe(expected);
  });
});
