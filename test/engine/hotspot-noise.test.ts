import { describe, expect, it } from 'vitest';
import { groupHotspots } from '../../checklist/index.ts';
import { analyse } from '../../src/api/index.ts';
import type { Analysis } from '../../src/index.ts';
import { scratch } from '../support/scratch.ts';

const REDIS = "import Redis from 'ioredis'; const redis = new Redis({ commandTimeout: 900 });";
const PG = "import { Pool } from 'pg'; const pool = new Pool({ query_timeout: 900 });";
const PRISMA = `import { PrismaClient } from '@prisma/client';
const prisma = new PrismaClient({ datasourceUrl: 'postgres://db/shop?socket_timeout=5' });`;
const TIMED = 'signal: AbortSignal.timeout(900)';
const OLDEST_FIRST = 'sort((a, b) => a.updatedAt - b.updatedAt)';
const NEWEST_FIRST = 'sort((a, b) => b.updatedAt - a.updatedAt)';

const inFunction = (body: string, imports = ''): string => `${imports} export async function run(store, id, rows, other) { ${body} }`;
const fanOut = (list: string): string => `await Promise.all(${list}.map((one) => fetch(one.url, { ${TIMED} })));`;
const post = (path: string, headers = ''): string =>
  `fetch('https://bank.example${path}', { method: 'POST', headers: { ${headers} }, body: JSON.stringify({ amount: 5 }), ${TIMED} })`;
const subscribing = (call: string): string =>
  inFunction(`await stripe.${call};`, "import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY, { timeout: 900 });");

function analysed(code: string, path = 'src/main.ts'): Promise<Analysis> {
  return analyse({ root: scratch({ 'package.json': '{}', [path]: code }), hotspots: true });
}

async function sourcesIn(code: string, path?: string): Promise<readonly string[]> {
  const { hotspots = [] } = await analysed(code, path);
  return hotspots.map(({ source }) => source);
}

it('asks about a lock also after a negligible write in its function', async () => {
  const locks = "import shelf from 'shelf-store'; const uploadLocks = shelf(process.env.STORE_URL).get('upload-locks');";
  const insert = 'await uploadLocks.insert({ id, locked: false });';
  const take = 'return await uploadLocks.findOneAndUpdate({ id, locked: false }, { $set: { locked: true } });';
  expect(await sourcesIn(inFunction(insert, locks))).not.toContain('lock-write');
  expect(await sourcesIn(inFunction(insert + take, locks))).toContain('lock-write');
});

/** By source: a name, code that raises no question, and a replacement that raises one. */
const CASES: Readonly<Record<string, readonly (readonly [string, string, string, string])[]>> = {
  'lock-write': [
    ['a cleared claim', inFunction('await store.update({ id }, { lockedBy: null, lockedAt: null });'), 'By: null', 'By: id'],
    [
      'a claim cleared by its owner',
      inFunction('await prisma.job.update({ where: { lockedBy: id }, data: { lockedBy: null } });', PRISMA),
      'null',
      'other',
    ],
    ['an unset claim', inFunction('await store.update({ id }, { $unset: { lockedBy: 1 } });'), '$unset', '$set'],
    ['null outside the filter', inFunction('await store.update({ lockedBy: null }, { where: { id } });'), 'where: { id }', 'owner: id'],
    ['a claim cleared in SQL', inFunction("await pool.query('UPDATE jobs SET locked_by = NULL WHERE id = $1', [id]);", PG), 'NULL', '$1'],
    ['a team leader', inFunction('await store.create({ teamLeader: id });'), 'teamLeader', 'clusterLeader'],
    [
      'a row lock option',
      inFunction('await store.update({ id }, { transaction: other, lock: other.LOCK.UPDATE });'),
      '{ id }',
      '{ lockedBy: id }',
    ],
    ['a description', inFunction("await store.create({ description: 'door lock' });"), 'description', 'key'],
    ['a claim by a person', inFunction('await store.update({ id }, { claimedBy: other.userId });'), 'userId', 'workerId'],
    ['a claim without an end', inFunction('await store.update({ id }, { claimedBy: id, note: other });'), 'note', 'expiresAt'],
    ['a lockout', inFunction("await redis.set('ratelimit:lock', '1', 'EX', 900);", REDIS), 'ratelimit', 'reindex'],
    ['an unlock date', inFunction('await store.create({ unlockDate: other });'), 'unlockDate', 'leaseUntil'],
  ],
  'lock-delete': [['an insert', inFunction('await prisma.perk.create({ data: { unlock: id } });', PRISMA), 'create', 'update']],
  'failure-pause': [
    [
      'a delayed rethrow',
      inFunction('try { await other(); } catch (error) { await new Promise((wake) => setTimeout(wake, 800)); throw error; }'),
      'throw error',
      'store.again()',
    ],
  ],
  'uncatalogued-client': [
    [
      'a wrapper of a client',
      `${REDIS} import { Inbox } from 'inbox'; export const inbox = new Inbox({ via: redis, endpoint: 'a' });`,
      'via: redis',
      'via: 1',
    ],
  ],
  'consumer-write': [
    [
      'a route that registers a webhook',
      `${REDIS} import express from 'express';
      async function createHook(req) { await redis.rpush('targets', req.body.url); }
      express().post('/webhooks', createHook);`,
      'createHook',
      'receive',
    ],
    [
      'a read from IPFS',
      `import { Worker } from 'bullmq'; import { create } from 'kubo-rpc-client'; const node = create({ timeout: 900 });
      new Worker('files', async (job) => { await node.files.ls(job.data.path); });`,
      '.ls(',
      '.cp(',
    ],
  ],
  'clock-order': [
    [
      'a sync stamp that nothing reads',
      inFunction('await store.update({ id, lastSyncedAt: new Date() }); return other.name;'),
      '.name',
      '.lastSyncedAt',
    ],
    [
      'two members of one parameter',
      `const isOpen = ({ loan, days, visitDate }) => { if (loan.dueDate >= visitDate) return null; return loan.cents; };
      export const check = (loan, days) => isOpen({ loan, days, visitDate: new Date().toISOString() });`,
      'loan.dueDate',
      'days[loan.id].dueDate',
    ],
    ['a listing, unlike a pick', inFunction(`return rows.${NEWEST_FIRST}.slice(0, 9);`), '.slice(0, 9)', '[0]'],
    ['a listing, unlike a merge', inFunction(`return [...rows].${OLDEST_FIRST};`), '...rows', '...rows, ...other'],
    ['a feed, unlike two logs', inFunction(`return [...store.posts, ...other.posts].${NEWEST_FIRST};`), 'posts', 'log'],
    ['a listing, unlike events', inFunction(`return store.posts.${OLDEST_FIRST};`), 'posts', 'events'],
    [
      'a listing, unlike work in order',
      inFunction(`for (const row of rows.${OLDEST_FIRST}) console.log(row);`),
      'console.log',
      'await other',
    ],
    [
      'an audit trail',
      `export const add = (db, body) => db.auditLog.create({ data: { body, at: Date.now() } });
      export const all = (db) => db.auditLog.findMany({ orderBy: { at: 'asc' } });`,
      'auditLog',
      'outbox',
    ],
  ],
  'clock-key': [
    ['a placeholder', inFunction('return { taskId: `mock-${Date.now()}` };'), 'mock', 'sync'],
    ['an id with a cuid', inFunction('return { taskId: `${Date.now()}${fresh()}` };', "import fresh from 'cuid';"), "'cuid'", "'kit'"],
  ],
  'unknown-fanout': [
    [
      'a model with plugins',
      inFunction(
        'await Promise.all(rows.map(async () => { await Bucket.startTransaction(); }));',
        "import { compose, Model } from 'objection'; class Bucket extends compose([])(Model) {}",
      ),
      'objection',
      'kit',
    ],
    ['one delivery', inFunction(fanOut('other.Records')), 'Records', 'links'],
    ['a setting', inFunction(fanOut('store.config.peers')), 'config', 'state'],
    [
      'a limited query',
      inFunction(`const due = await prisma.hook.findMany({ take: id }); ${fanOut('[...due]')}`, PRISMA),
      '...due',
      '...due, ...other()',
    ],
  ],
  'transaction-await': [
    [
      'an array method in `then`',
      inFunction(
        'await prisma.$transaction(async (unit) => { await unit.stay.findMany().then((all) => all.map((one) => one.id)); });',
        PRISMA,
      ),
      'map((one) => one.id)',
      'announce()',
    ],
    [
      'a callback that uses the handle',
      inFunction(
        'await prisma.$transaction(async (unit) => { await unit.stay.count(); await each(rows, async () => { await unit.stay.count(); }); });',
        `${PRISMA} import { each } from 'kit';`,
      ),
      'async () => { await unit.stay.count(); }',
      'other',
    ],
    [
      'a wrapped result',
      inFunction(
        'await prisma.$transaction(async (unit) => { await unit.stay.create({ data: {} }); return ok(id); });',
        `${PRISMA} import { ok } from 'kit';`,
      ),
      'ok',
      'announce',
    ],
  ],
  'expiring-lock': [
    ...['res.status(429)', "res.json(await redis.ttl('slot'))"].map((refusal): [string, string, string, string] => [
      `a slot whose refusal is ${refusal}`,
      inFunction(`const res = store; if (!(await redis.set('slot', '1', 'EX', 300, 'NX'))) return ${refusal}; await other();`, REDIS),
      refusal,
      'null',
    ]),
    [
      'a cache fill',
      inFunction(
        'return getOrSet(id, async () => await other.compute());',
        `${REDIS} async function getOrSet(key, work) {
          if (!(await redis.set('lock:' + key, '1', 'PX', 9000, 'NX'))) return;
          try { return await work(); } finally { await redis.del('lock:' + key); }
        }`,
      ),
      'getOrSet',
      'exclusively',
    ],
  ],
  'keyless-payment': [
    ['an HTTP payment with a key', inFunction(`await ${post('/payouts', "'Idempotency-Key': id")};`), 'Idempotency-Key', 'Authorization'],
    ['a key that is reused', inFunction(`await ${post('/payouts', "'Idempotency-Key': id")};`), ': id', ': crypto.randomUUID()'],
    ['a search for payments', inFunction(`await ${post('/payments/search')};`), '/search', ''],
    ['a read of payments', inFunction(`await fetch('https://bank.example/payments', { method: 'GET', ${TIMED} });`), 'GET', 'POST'],
    [
      'a subscription with a key',
      subscribing('subscriptions.create({ customer: id }, { idempotencyKey: id })'),
      'idempotencyKey',
      'stripeAccount',
    ],
    [
      'a subscription that the customer must confirm',
      subscribing("subscriptions.create({ customer: id, payment_behavior: 'default_incomplete' })"),
      'default_incomplete',
      'allow_incomplete',
    ],
    [
      'a subscription to webhooks',
      inFunction(
        'await square.webhooks.subscriptions.create({ customerId: id });',
        "import { SquareClient } from 'square'; const square = new SquareClient();",
      ),
      '.webhooks',
      '',
    ],
  ],
  'retried-post': [
    [
      'a webhook with an id',
      inFunction(`await pRetry(() => ${post('/in', "'X-Webhook-ID': id")});`, "import pRetry from 'p-retry';"),
      'X-Webhook-ID',
      'X-Team',
    ],
  ],
};

describe.each(Object.entries(CASES))('%s', (source, cases) => {
  it.each(cases)('is not raised for %s', async (_name, code, from, to) => {
    expect(await sourcesIn(code)).toEqual([]);
    expect(await sourcesIn(code.replaceAll(from, to))).toEqual([source]);
  });
});

describe('a question that is left out', () => {
  it.each([
    ['no-unbounded-fanout', fanOut('other.Records')],
    ['no-wall-clock-ordering', `return rows.${NEWEST_FIRST};`],
  ])('leaves %s unknown', async (id, body) => {
    const { judgements } = await analysed(inFunction(body));
    expect(judgements.filter(({ rule }) => rule === id).map(({ verdict }) => verdict)).toEqual(['unknown']);
  });

  it('does not pass its fingerprint on to identical code', async () => {
    const code = (pick: string): string => inFunction(`return [rows.${NEWEST_FIRST}${pick}, other.${NEWEST_FIRST}[0]];`);
    const { hotspots: both = [] } = await analysed(code('[0]'));
    const { hotspots: second = [] } = await analysed(code(''));
    expect(second.map(({ fingerprint }) => fingerprint)).toEqual([both[1]?.fingerprint]);
  });

  it('in a development script is still asked in a service', async () => {
    expect(await sourcesIn(inFunction(fanOut('rows')), 'src/debug_inbound.ts')).toEqual([]);
    expect(await sourcesIn(inFunction(fanOut('rows')), 'src/test-run.service.ts')).toEqual(['unknown-fanout']);
  });
});

describe('a time in the key of a DynamoDB item', () => {
  const client = `import { DynamoDBDocument } from '@aws-sdk/lib-dynamodb'; const documents = DynamoDBDocument.from(globalThis.base);`;
  const template = (name: string, key: string) => ({
    'template.yaml': `Resources: { A: { Type: 'AWS::DynamoDB::Table', Properties: { TableName: ${name}, KeySchema: [{ AttributeName: gate }, { AttributeName: ${key} }] } } }`,
  });
  const reader = (name: string) => ({
    'src/read.ts': inFunction(`await documents.get({ TableName: '${name}', Key: { gate: id, seen: other } });`, client),
  });

  it.each([
    ['in a template', template('Scans', 'seen'), 'id', 1],
    ['in another file', reader('Scans'), 'id', 1],
    ['beside a random part', template('Scans', 'seen'), 'crypto.randomUUID()', 0],
    ['of another table in a template', template('Gates', 'seen'), 'id', 0],
    ['of another table in code', reader('Gates'), 'id', 0],
    ['with another attribute', template('Scans', 'ticket'), 'id', 0],
  ])('declared %s', async (_name, files, gate, count) => {
    const main = inFunction(
      `await documents.put({ TableName: 'Scans', Item: { gate: ${gate}, seen: Date.now(), ticket: other } });`,
      client,
    );
    const { hotspots = [] } = await analyse({ root: scratch({ 'package.json': '{}', 'src/main.ts': main, ...files }), hotspots: true });
    expect(hotspots.filter(({ source }) => source === 'clock-key')).toHaveLength(count);
  });
});

describe('a site that is easily missed', () => {
  async function rulesRaisedBy(code: string): Promise<readonly string[]> {
    const { findings, hotspots = [] } = await analysed(code);
    return [...findings, ...hotspots].map(({ rule }) => rule);
  }

  it('is a lease without a holder in a lock table', async () => {
    const code = inFunction(
      `const won = await db('locks').where({ name: 'pay' }).andWhere('expires_at', '<', db.fn.now()).update({ expires_at: db.raw("now() + interval '30 seconds'") });
      if (won === 0) return; await other.transfer(id);`,
      "import knex from 'knex'; const db = knex({ client: 'pg', connection: process.env.DB });",
    );
    expect(await rulesRaisedBy(code)).toContain('require-fencing');
    expect(await rulesRaisedBy(code.replace('locks', 'offers'))).not.toContain('require-fencing');
  });

  it('is a job whose failure is written synchronously', async () => {
    const code = `import { DatabaseSync } from 'node:sqlite'; const db = new DatabaseSync('jobs.db');
      setInterval(async () => {
        const row = db.prepare("SELECT * FROM jobs WHERE status = 'pending' AND attempts < 5 LIMIT 1").get();
        try { await ${post('/orders')}; db.prepare("UPDATE jobs SET status = 'sent' WHERE id = ?").run(row.id); }
        catch { db.prepare("UPDATE jobs SET status = 'pending', attempts = attempts + 1 WHERE id = ?").run(row.id); }
      }, 60000);`;
    expect(await rulesRaisedBy(code)).toContain('require-idempotency-key');
    expect(await rulesRaisedBy(code.replace("'pending', attempts = attempts + 1", "'failed'"))).not.toContain('require-idempotency-key');
  });
});

describe('a lock helper', () => {
  const helper = `${REDIS}
    export async function acquireLock(key) { return (await redis.set(key, 'locked', 'PX', 10000, 'NX')) === 'OK'; }
    export async function releaseLock(key) { await redis.del(key); }`;
  const caller = "if (await acquireLock(id)) { try { await redis.get('a'); } finally { await releaseLock(id); } }";

  it.each([
    ['without callers', helper, 'unknown', ['expiring-lock']],
    ['with a caller that only reads', inFunction(caller, helper), 'holds', []],
  ])('%s', async (_name, code, expected, sources) => {
    const { judgements, hotspots = [] } = await analysed(code);
    expect(judgements.filter(({ rule }) => rule === 'require-fencing').map(({ verdict }) => verdict)).toEqual([expected]);
    expect(hotspots.filter(({ rule }) => rule === 'require-fencing').map(({ source }) => source)).toEqual(sources);
  });

  it('that is unresolved stays a hotspot', async () => {
    const body = 'await store.acquireLock(id); try { await other(); } finally { await store.releaseLock(id); }';
    expect(await sourcesIn(inFunction(body))).toEqual(['lock-write']);
  });
});

it('groups the hotspots of one cause at their highest stakes', async () => {
  const { hotspots = [] } = await analysed(inFunction(['rows', 'rows', 'other'].map(fanOut).join('\n')));
  const groups = groupHotspots(hotspots.map((one, index) => (index === 1 ? { ...one, stakes: 'money' as const } : one)));
  expect(groups.map((group) => group.hotspots.map(({ location }) => location.start.line))).toEqual([[2, 1], [3]]);
  expect(groups[0]?.stakes).toBe('money');
});
