import { describe, expect, it } from 'vitest';
import { findingsOf } from '../../../support/run-case.ts';
import { reviewOf, route, server } from '../../../system/support.ts';

const MANIFEST = JSON.stringify({ dependencies: { express: '^4.19.0', bull: '^4.12.0' } });
const found = (rule: string, code: string) =>
  findingsOf(
    new Map([
      ['package.json', MANIFEST],
      ['service.ts', code],
    ]),
    { rules: [rule] },
  );
const served = (setUp: string, body: string) =>
  `import express from 'express'; ${setUp}\nexpress().post('/a', async (req, res) => { ${body} }).listen(80);`;
const riskOf = async (id: string, setUp: string, body: string) =>
  (await reviewOf(server('api', `${setUp}\n${route('/a', `(async () => { ${body} })()`)}`))).systemRisks.find((risk) => risk.id === id);

const PG = "import { Pool } from 'pg'; const pool = new Pool();";
const SUPABASE = "import { createClient } from '@supabase/supabase-js'; const store = createClient(process.env.URL, process.env.KEY);";

describe('retry advice clears its finding', () => {
  const retried = (options: string) =>
    `import retry from 'async-retry'; export const rates = () => retry(() => fetch('https://rates.acme.dev'), { ${options} });`;

  it.each([
    ['require-backoff', 'maxTimeout: 1000', 'Raise `maxTimeout` to 30000.', 'maxTimeout: 30000'],
    ['require-backoff', 'factor: 1, maxTimeout: 1000', 'a higher cap in `maxTimeout`.', 'factor: 2, maxTimeout: 30000'],
    [
      'require-jitter',
      'randomize: false, minTimeout: 250, maxTimeout: 250',
      'Raise `maxTimeout` to 30000, and set `randomize: true`.',
      'randomize: true, minTimeout: 250, maxTimeout: 30000',
    ],
    ['require-retry-limit', 'retries: 3, forever: true', 'Use `retries` with `forever: false`.', 'retries: 3, forever: false'],
  ])('%s with %s', async (rule, before, advice, after) => {
    expect((await found(rule, retried(before)))[0]?.message).toContain(advice);
    expect(await found(rule, retried(after))).toEqual([]);
  });
});

describe('the review', () => {
  const LOCKS = `import Redis from 'ioredis'; import Redlock from 'redlock'; const locks = new Redlock([new Redis()]);
    import { DynamoDBClient, GetItemCommand } from '@aws-sdk/client-dynamodb'; const dynamo = new DynamoDBClient({}); ${SUPABASE}`;

  it.each([
    ["dynamo.send(new GetItemCommand({ TableName: 'seats', Key: { id: { S: 'a' } } }))", false],
    ["store.rpc('take_seat')", false],
    ["store.functions.invoke('print-ticket')", true],
  ])('takes %s under a lock for a call to another service: %s', async (call, isRisk) => {
    const risk = await riskOf('call-under-lock', LOCKS, `await locks.using(['seats'], 900, async () => { await ${call}; });`);
    expect(risk !== undefined).toBe(isRisk);
  });

  it.each([
    ["client.query('UPDATE seats SET free = true WHERE id = $1', [row.id])", 'into batches'],
    ["fetch('https://seats.acme.dev/' + row.id)", 'concurrency'],
  ])('advises for a loop of %s: %s', async (call, advice) => {
    const body = `const client = await pool.connect(); await client.query('BEGIN');
      const { rows } = await client.query('SELECT * FROM bookings'); for (const row of rows) await ${call}; await client.query('COMMIT');`;
    expect((await riskOf('chatty-loop', PG, body))?.fix).toContain(advice);
  });

  it.each([
    [SUPABASE, "store.from('guests').select('name').order('name')", 'silently omits'],
    [PG, "pool.query('SELECT name FROM guests')", 'Memory'],
  ])('names the harm of an unlimited read, case %#', async (setUp, read, harm) => {
    expect((await riskOf('unbounded-read', setUp, `return await ${read};`))?.consequence).toContain(harm);
  });
});

describe('harmless code and its near miss', () => {
  it.each([
    ['if (now <= offer.withdrawnTime)', 0],
    ['if (now > offer.withdrawnTime)', 1],
  ])('a write under `%s` has %i last-write-wins findings', async (test, count) => {
    const setUp = "import { MongoClient } from 'mongodb'; const offers = new MongoClient(process.env.URL).db().collection('offers');";
    const body = `const offer = await offers.findOne({ code: req.body.code }); const now = Date.now();
      ${test} await offers.replaceOne({ code: req.body.code }, { ...offer, note: req.body.note, withdrawnTime: now });`;
    expect(await found('no-wall-clock-ordering', served(setUp, body))).toHaveLength(count);
  });

  it.each([
    [`pool.query("SELECT * FROM ledgers l WHERE l.id = 'main'")`, 0],
    ["db('ledgers').select('*').where('id', 7)", 0],
    ['prisma.ledger.findMany({ where: { id: 7 } })', 0],
    ["pool.query('SELECT * FROM ledgers WHERE id > 1')", 1],
    ["pool.query('SELECT * FROM ledgers l, entries e WHERE l.id = e.ledger')", 1],
  ])('%s has %i unlimited reads', async (read, count) => {
    const setUp = `${PG} import knex from 'knex'; const db = knex({ client: 'pg' });
      import { PrismaClient } from '@prisma/client'; const prisma = new PrismaClient();`;
    expect(await found('no-unbounded-read', served(setUp, `res.json(await ${read});`))).toHaveLength(count);
  });

  it.each([
    ['attempts: 6', 0],
    ['attempts: 6, backoff: 500', 1],
  ])('typed options with `%s` and no known receiver have %i backoff findings', async (options, count) => {
    const code = `import type { QueueOptions } from 'bull'; export const base: QueueOptions = { defaultJobOptions: { ${options} } };`;
    expect(await found('require-backoff', code)).toHaveLength(count);
  });

  it.each([
    ['finally { await redis.del("busy").catch((error) => console.warn(error)); }', 0],
    ['finally { try { await redis.del("busy"); } catch (error) { console.warn(error); } }', 0],
    ['catch (error) { console.warn(error); continue; }', 1],
  ])('a worker that goes on at once after `%s` has %i backoff findings', async (handler, count) => {
    const code = `import Redis from 'ioredis'; import { setTimeout as pause } from 'node:timers/promises'; const redis = new Redis();
      export async function send() {
        for (let failures = 0; ; ) {
          try {
            try { if ((await redis.incr('sent')) > 0) return; } ${handler}
          } catch { await pause(500 * 2 ** failures++); }
        }
      }`;
    expect(await found('require-backoff', code)).toHaveLength(count);
  });

  it.each([
    ['archived = true, handle = $2', "'old-' + row.handle", 0],
    ['handle = $2', "'old-' + row.handle", 1],
    ['archived = true, credit = $2', 'row.credit + 5', 1],
  ])('SET %s with %s has %i lost updates', async (columns, value, count) => {
    const body = `const { rows: [row] } = await pool.query('SELECT handle, credit FROM members WHERE id = $1 AND archived = false', [req.body.id]);
      await pool.query('UPDATE members SET ${columns} WHERE id = $1', [req.body.id, ${value}]);`;
    expect(await found('no-lost-update', served(PG, body))).toHaveLength(count);
  });

  it.each([
    ['', 'if (taken)', 0],
    ['PX: 9000', 'if (taken)', 1],
    ['', 'if (taken || req.body.force)', 1],
  ])('a release in finally with options `%s` under `%s` has %i missing owner checks', async (ttl, guard, count) => {
    const body = `const taken = await cache.set('mutex:export', 'x', { NX: true, ${ttl} });
      ${guard} { try { await fetch('https://export.acme.dev'); } finally { await cache.del('mutex:export'); } }`;
    const code = served("import { createClient } from 'redis'; const cache = createClient();", body);
    expect(await found('require-lock-owner-check', code)).toHaveLength(count);
  });
});
