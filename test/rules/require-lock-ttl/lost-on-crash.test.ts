import { describe, expect, it } from 'vitest';
import { checkJson } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

const CLIENTS = `
import Redis from 'ioredis';
import mongoose from 'mongoose';
import { MongoClient } from 'mongodb';
import { Pool } from 'pg';
const redis = new Redis();
const pool = new Pool();
const db = new MongoClient(process.env.MONGO_URL).db();
const work = (body) => pool.query('INSERT INTO shipments (body) VALUES ($1)', [body]);
`;

/** The message id of each finding, and `hotspot` for each hotspot. */
async function outcome(rule: string, code: string): Promise<string> {
  const { findings, hotspots = [] } = await checkJson(
    scratch({ 'main.js': CLIENTS + code, 'namesake.js': 'function sweep() {} sweep();' }),
    '--rule',
    rule,
    '--show',
    'hotspots',
  );
  return [...findings.map(({ messageId }) => messageId), ...hotspots.map(() => 'hotspot')].join();
}

describe('a pop from Redis', () => {
  it.each([
    ["await work(await redis.rpop('jobs'));", 'hotspot'],
    ["const [, body] = await redis.blpop('mail', 0); await work(JSON.parse(body));", 'hotspot'],
    ["const next = async () => JSON.parse(await redis.lpop('jobs')); await work((await next()).id);", 'hotspot'],
    ["for (const job of await redis.lpop('jobs', 10)) await handle(job);", 'hotspot'],
    ["const job = await redis.lmove('jobs', 'jobs:1', 'RIGHT', 'LEFT'); await work(job); await redis.lrem('jobs:1', 1, job);", ''],
    ["for (const job of await redis.lrange('jobs', 0, -1)) { await redis.lrem('jobs', 1, job); await work(job); }", 'hotspot'],
    ["const [job] = await redis.zrangebyscore('jobs', 0, 9); if (await redis.zrem('jobs', job)) await work(job);", 'hotspot'],
    ["const job = await redis.lindex('jobs', 0); await work(job); await redis.lrem('jobs', 1, job); await handle(job);", ''],
    ["await redis.zrem('jobs', handle.id); await work(handle.id);", ''],
    ["await work(await redis.lindex('jobs', 0)); await redis.lpop('jobs');", ''],
    ["await work(await redis.spop('spare-numbers'));", ''],
    ["console.log(await redis.rpop('jobs'));", ''],
  ])('%s', async (code, expected) => {
    expect(await outcome('no-early-ack', `export async function tick(handle) { ${code} }`)).toBe(expected);
  });
});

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

it.each([
  ['pool', false],
  ['client', true],
])('a claim with FOR UPDATE on a %s holds a lock afterwards: %s', async (receiver, isHeld) => {
  const code = `export async function tick() {
    const client = await pool.connect();
    await client.query('BEGIN');
    await ${receiver}.query("UPDATE jobs SET status = 'running' WHERE id IN (SELECT id FROM jobs LIMIT 1 FOR UPDATE SKIP LOCKED)");
    await pool.query('UPDATE totals SET sent = sent + 1');
    await client.query('COMMIT');
  }`;
  expect((await outcome('require-fencing', code)) !== '').toBe(isHeld);
});
