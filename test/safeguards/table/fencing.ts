import type { BrokenTwin, Safeguard, TwinnedReason } from '../safeguard.ts';

const twin = (fault: BrokenTwin['fault'], verdict: BrokenTwin['verdict'], replace: BrokenTwin['replace']): BrokenTwin => ({
  fault,
  verdict,
  replace,
});

const CLIENTS = `
  import { randomUUID } from 'node:crypto';
  import { hostname } from 'node:os';
  import { PrismaClient } from '@prisma/client';
  import Redis from 'ioredis';
  import knex from 'knex';
  import { MongoClient } from 'mongodb';
  import cron from 'node-cron';
  import nodemailer from 'nodemailer';
  import { Pool } from 'pg';
  import Redlock from 'redlock';
  const redis = new Redis();
  const redlock = new Redlock([redis]);
  const pool = new Pool();
  const prisma = new PrismaClient();
  const db = knex({ client: 'pg', connection: process.env.DATABASE_URL });
  const orders = new MongoClient(process.env.MONGO_URL).db().collection('orders');
  const mailer = nodemailer.createTransport({});
  let issued = 0;
`;
const SEND = "await mailer.sendMail({ to: 'team@acme.dev', text: 'Done' });";
const READ = "const { rows: [card] } = await pool.query('SELECT * FROM cards WHERE id = $1', [id]);";
const INCR = "await redis.incr('fence:' + id)";
const FENCED_WRITE = "await pool.query('UPDATE cards SET points = $2, fence = $3 WHERE id = $1 AND fence < $3', [id, points, token]);";
const STORE_TOKEN = "await pool.query('UPDATE cards SET fence = $2 WHERE id = $1 AND fence <= $2', [id, token]);";
const WRITE_BACK =
  "await pool.query('UPDATE cards SET points = $2, fence = $3 WHERE id = $1 AND fence <= $3', [id, card.points + 1, token]);";

function locked(section: string, twins: TwinnedReason['twins'], helpers = ''): TwinnedReason {
  const code = `${CLIENTS}${helpers}
    export async function settle(id: string, points: number) {
      const lock = await redlock.acquire([id], 5000); // site
      try { ${section} } finally { await lock.release(); }
    }`;
  return { rule: 'require-fencing', reason: 'every write is guarded', code, twins };
}

const conditions = [
  locked(
    `${READ} await pool.query('UPDATE cards SET points = $2, version = version + 1 WHERE id = $1 AND version = $3', [id, card.points + 1, card.version]);`,
    [
      twin('never changed', 'breaks', { ', version = version + 1': '' }),
      twin('never changed', 'breaks', { 'version + 1': '$3' }),
      twin('never read', 'breaks', { ' AND version = $3': '' }),
      twin('too late', 'unknown', {
        'card.version': "(await pool.query('SELECT version FROM cards WHERE id = $1', [id])).rows[0].version",
      }),
    ],
  ),
  locked(
    `${READ} await pool.query("UPDATE cards SET points = $2, status = 'paid' WHERE id = $1 AND status = 'open'", [id, card.points + 1]);`,
    [
      twin('never changed', 'breaks', { ", status = 'paid'": '' }),
      twin('ineffective value', 'breaks', { "= 'open'": "IN ('open', 'paid')" }),
    ],
  ),
  locked(
    `const card = await db('cards').where({ id }).first();
    await db('cards').where({ id, version: card.version }).update({ points: card.points + 1, version: card.version + 1 });`,
    [twin('never changed', 'breaks', { 'version + 1': 'version' })],
  ),
  locked(
    `const { rows: [card] } = await pool.query('UPDATE cards SET epoch = epoch + 1 WHERE id = $1 RETURNING *', [id]);
    await pool.query('UPDATE cards SET points = $2 WHERE id = $1 AND epoch = $3', [id, card.points + 1, card.epoch]);`,
    [
      twin('another key', 'unknown', { 'cards SET epoch': 'users SET epoch' }),
      twin('never changed', 'unknown', { 'AND epoch': 'AND locked_by' }),
    ],
  ),
  locked(
    `const url = 'https://cards.acme.dev/' + id;
    const seen = await fetch(url);
    await fetch(url, { method: 'PUT', headers: { 'If-Match': seen.headers.get('etag') }, body: id });`,
    [twin('ineffective value', 'breaks', { "seen.headers.get('etag')": "'*'" })],
  ),
];

const tokens = [
  locked(
    `const token = ${INCR};
    const order = await orders.findOne({ _id: id });
    const filter = { _id: id, $or: [{ fence: { $exists: false } }, { fence: { $lt: token } }] };
    const { modifiedCount } = await orders.updateOne(filter, { $set: { total: points, fence: token } });
    return modifiedCount === 1;`,
    [twin('inverted', 'breaks', { $lt: '$gt' }), twin('too late', 'breaks', { 'total: points': 'total: order.total + 1' })],
  ),
  locked(`const token = ${INCR}; ${READ} ${FENCED_WRITE}`, [
    twin('inverted', 'breaks', { 'fence < $3': 'fence > $3' }),
    twin('inverted', 'breaks', { 'fence < $3': '$3 <= fence' }),
    twin('never changed', 'breaks', { ', fence = $3': '' }),
    twin('never read', 'breaks', { ' AND fence < $3': '' }),
    twin('ineffective value', 'unknown', { 'fence < $3': 'fence <> $3' }),
    ...['Date.now()', 'randomUUID()', 'lock.value', '++issued', "Number(await redis.get('fence'))"].map((value) =>
      twin('ineffective value', 'unknown', { [INCR]: value }),
    ),
    twin('too late', 'breaks', { 'points, token]': 'card.points + 1, token]' }),
    twin('too late', 'breaks', { [`const token = ${INCR};`]: '', 'points, token]': `card.points + 1, ${INCR}]` }),
  ]),
  locked(`const token = ${INCR}; ${STORE_TOKEN} ${READ} ${WRITE_BACK}`, [
    twin('too late', 'breaks', { [`${STORE_TOKEN} ${READ}`]: `${READ} ${STORE_TOKEN}` }),
    twin('too late', 'unknown', { [STORE_TOKEN]: STORE_TOKEN.replace('await', 'void') }),
    twin('never changed', 'unknown', { [STORE_TOKEN]: `if (points > 9) ${STORE_TOKEN}` }),
    twin('another key', 'breaks', { 'cards SET fence': 'users SET fence' }),
    twin('another key', 'unknown', { '[id, token]': '[points, token]' }),
  ]),
  locked(
    `const token = await next(); ${READ} ${FENCED_WRITE}`,
    [twin('ineffective value', 'unknown', { 'Number(rows[0].n)': 'Date.now()' })],
    `async function next() { const { rows } = await pool.query("SELECT nextval('card_seq') AS n"); return Number(rows[0].n); }`,
  ),
  locked(
    `const token = await next(id);
    const card = await prisma.card.findUnique({ where: { id } });
    await prisma.card.updateMany({ where: { id, fencingToken: { lt: token } }, data: { points, fencingToken: token } });`,
    [
      twin('inverted', 'breaks', { 'lt:': 'gte:' }),
      twin('too late', 'breaks', { '{ points,': '{ points: card.points + 1,' }),
      twin('in the payload', 'breaks', { ', fencingToken: { lt: token }': '' }),
      twin('never changed', 'breaks', { ', fencingToken: token': '' }),
    ],
    `async function next(id) { return ${INCR}; }`,
  ),
  locked(
    `const token = ${INCR};
    const { rows: [card] } = await pool.query('UPDATE cards SET fence = $2 WHERE id = $1 AND fence < $2 RETURNING *', [id, token]);
    await pool.query('UPDATE cards SET points = $2 WHERE id = $1 AND fence = $3', [id, card.points + 1, token]);`,
    [twin('inverted', 'unknown', { 'fence = $3': 'fence >= $3' })],
  ),
  locked(
    `const token = ${INCR};
    await fetch('https://cards.acme.dev/' + id, { method: 'PUT', headers: { 'X-Fencing-Token': String(token) }, body: id });`,
    [twin('ineffective value', 'unknown', { [INCR]: 'randomUUID()' })],
  ),
];

const checkpoints = [
  locked(
    `const { version } = await prisma.card.findUnique({ where: { id } });
    await prisma.$transaction(async (tx) => {
      await tx.entry.create({ data: { card: id } });
      const { count } = await tx.card.updateMany({ where: { id, version }, data: { version: { increment: 1 } } });
      if (!count) throw new Error('stale');
    });`,
    [
      twin('outside the transaction', 'breaks', { 'tx.entry': 'prisma.entry' }),
      twin('too late', 'breaks', { "throw new Error('stale')": 'return' }),
      twin('inverted', 'breaks', { 'id, version }': 'id, version: { gte: version } }' }),
    ],
  ),
  locked(
    `const client = await pool.connect();
    await client.query('BEGIN');
    await client.query('INSERT INTO entries (card) VALUES ($1)', [id]);
    const { rowCount } = await client.query("UPDATE cards SET status = 'paid' WHERE id = $1 AND status = 'open'", [id]);
    if (rowCount) await client.query('COMMIT');
    else await client.query('ROLLBACK');`,
    [twin('outside the transaction', 'breaks', { "await client.query('BEGIN');": '' })],
  ),
  locked(
    `const result = await pool.query("UPDATE orders SET status = 'sent' WHERE id = $1 AND status = 'new'", [id]);
    if (result.rowCount === 0) return;
    ${SEND}`,
    [
      twin('inverted', 'breaks', { '=== 0': '> 0' }),
      twin('never read', 'breaks', {
        'return;': ';',
        'const result': 'try { return JSON.parse(id); } catch { const result',
        [SEND]: `${SEND} }`,
      }),
      twin('never read', 'breaks', { 'return;': "console.warn('stale');" }),
      twin('ineffective value', 'breaks', { 'result.rowCount === 0': '!result' }),
      twin('only on some paths', 'breaks', { '=== 0': "=== 0 && id.startsWith('eu')" }),
      twin('unresolved', 'unknown', { 'result.rowCount === 0': 'wasMissed(result)' }),
    ],
  ),
  locked(
    `if (await markSent(id)) { ${SEND} }`,
    [
      twin('inverted', 'breaks', { '=== 1': '!== 1' }),
      twin('unresolved', 'unknown', { 'return result.matchedCount === 1;': 'if (result.matchedCount === 0) return stale(); return true;' }),
      twin('ineffective value', 'breaks', { 'matchedCount === 1': 'acknowledged' }),
      twin('never read', 'breaks', { 'await markSent': 'markSent' }),
    ],
    `async function markSent(id) {
      const result = await orders.updateOne({ _id: id, status: 'new' }, { $set: { status: 'sent' } });
      return result.matchedCount === 1;
    }`,
  ),
  locked(
    `await prisma.$transaction(async (tx) => {
      requireOne(await tx.order.updateMany({ where: { id, status: 'new' }, data: { status: 'sent' } }));
    });
    ${SEND}`,
    [twin('never read', 'breaks', { "throw new Error('stale')": 'return' })],
    "function requireOne({ count }) { if (count < 1) throw new Error('stale'); }",
  ),
  locked(
    `let isFirst = true;
    try { await pool.query('INSERT INTO receipts (order_id) VALUES ($1)', [id]); }
    catch (error) { if (error.code !== '23505') throw error; isFirst = false; }
    if (isFirst) ${SEND}`,
    [twin('never changed', 'breaks', { 'isFirst = false;': '' })],
  ),
];

const otherLocks: readonly Safeguard[] = [
  {
    rule: 'require-fencing',
    reason: 'every write is guarded',
    code: `${CLIENTS}
      async function withLock(id, work) {
        return redlock.using([id], 5000, async (signal) => work({ signal, token: ${INCR} }));
      }
      export async function settle(id: string, points: number) {
        await withLock(id, async ({ signal, token }) => { // site
          ${READ} if (signal.aborted) throw signal.error; ${FENCED_WRITE}
        });
      }`,
    twins: [twin('too late', 'breaks', { ' AND fence < $3': '' }), twin('ineffective value', 'unknown', { [INCR]: 'Date.now()' })],
  },
  {
    rule: 'require-fencing',
    reason: 'every write is guarded',
    code: `${CLIENTS}
      export async function settle(id: string) {
        const client = await pool.connect();
        try {
          await client.query('BEGIN');
          await client.query('SELECT pg_advisory_xact_lock($1)', [id]); // site
          await client.query('INSERT INTO entries (card) VALUES ($1)', [id]);
          await client.query('COMMIT');
        } finally { client.release(); }
      }`,
    twins: [
      twin('outside the transaction', 'breaks', { "client.query('INSERT": "pool.query('INSERT" }),
      twin('outside the transaction', 'breaks', {
        "client.query('INSERT": "pool.query('INSERT",
        "client.query('SELECT": "pool.query('SELECT",
      }),
      twin('outside the transaction', 'unknown', { "await client.query('BEGIN');": '' }),
    ],
  },
  ...[
    "if tonumber(ARGV[1]) < seen then return 0 end redis.call('mset', KEYS[1], ARGV[1], KEYS[2], ARGV[2])",
    "if not seen or seen < tonumber(ARGV[1]) then redis.call('mset', KEYS[1], ARGV[1], KEYS[2], ARGV[2]) end",
  ].map((script) =>
    locked(
      `const token = ${INCR};
      await redis.eval("local seen = tonumber(redis.call('get', KEYS[1]) or '0') ${script}", 2, 'seen', 'card', token, id);`,
      [
        twin('inverted', 'unknown', { ' < ': ' > ' }),
        twin('never changed', 'unknown', { 'KEYS[1], ARGV[1], ': '' }),
        twin('ineffective value', 'unknown', { [INCR]: 'Date.now()' }),
        twin('too late', 'unknown', { 'await redis.eval': "await redis.get('card'); await redis.eval" }),
      ],
    ),
  ),
  {
    ...locked(
      `const seen = await redis.get(id);
      await redis.eval("if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2]) end", 1, id, seen, points);`,
      [twin('never read', 'unknown', { '== ARGV[1]': '~= false' })],
    ),
    reason: 'the critical section is harmless if it runs late',
  },
  {
    rule: 'require-fencing',
    reason: 'the critical section is safe to run twice',
    code: `${CLIENTS}
      export async function settle(id: string) {
        const key = 'lock:' + id;
        if (await redis.get(key)) return;
        await redis.set(key, '1', 'EX', 30);
        try {
          const order = await orders.findOneAndUpdate({ _id: id, status: 'new' }, { $set: { status: 'sent' } });
          if (order === null) return;
          ${SEND}
        } finally { await redis.del(key); }
      }`,
    twins: [twin('inverted', 'breaks', { '=== null': '!== null' })],
  },
];

const THREE_REPLICAS = {
  Dockerfile: 'FROM node:22\nCOPY . .\nCMD ["node", "src/main.ts"]\n',
  'k8s/shop.yaml': JSON.stringify(
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'shop' },
      spec: { replicas: 3, template: { spec: { containers: [{ name: 'shop', image: 'shop:1' }] } } },
    },
    null,
    2,
  ).replaceAll('"', ''),
};

function scheduled(work: string, twins: TwinnedReason['twins'], helpers = ''): TwinnedReason {
  return {
    rule: 'no-cron-on-every-replica',
    reason: 'its work is safe to repeat, or confined to one replica',
    code: `${CLIENTS}${helpers}\ncron.schedule('0 7 * * *', async () => { ${work} });`,
    files: THREE_REPLICAS,
    twins,
  };
}

const schedules: readonly Safeguard[] = [
  scheduled(
    `if (!(await new Claims().take('digest'))) return; ${SEND}`,
    [
      twin('another key', 'unknown', { 'this.prefix + job': 'this.node + job' }),
      twin('another key', 'unknown', { 'this.prefix + job': "[job, this.run].join(':')" }),
      twin('another key', 'unknown', { 'this.prefix + job': 'job + self.name' }),
    ],
    `const self = { name: process.env.NAME ?? hostname() };
    class Claims {
      prefix = 'cron:';
      node = hostname();
      constructor() { this.run = randomUUID(); }
      async take(job) { return (await redis.set(this.prefix + job, this.node, 'EX', 3600, 'NX')) === 'OK'; }
    }`,
  ),
  scheduled(
    `const day = new Date().toISOString().slice(0, 10);
    const { count } = await prisma.run.createMany({ data: [{ key: 'digest:' + day, host: hostname() }], skipDuplicates: true });
    if (count === 0) return;
    ${SEND}`,
    [twin('another key', 'unknown', { '+ day': '+ day + hostname()' }), twin('another key', 'unknown', { '.slice(0, 10)': '' })],
  ),
  scheduled(`const lock = await redlock.acquire(['digest'], 60000); ${SEND} await lock.release();`, [
    twin('too late', 'unknown', { [SEND]: '', 'release();': `release(); ${SEND}` }),
  ]),
  scheduled(
    `if (!(await redis.set('lock:digest', '1', 'EX', 60, 'NX'))) return; try { ${SEND} } finally { await redis.del('lock:digest'); }`,
    [twin('too late', 'unknown', { [SEND]: '', "del('lock:digest'); }": `del('lock:digest'); } ${SEND}` })],
  ),
  scheduled(
    `const { rowCount } = await pool.query('INSERT INTO runs (day) VALUES (CURRENT_DATE) ON CONFLICT DO NOTHING');
    if (rowCount === 0) return;
    ${SEND}`,
    [
      twin('inverted', 'breaks', { '=== 0': '=== 1' }),
      twin('never read', 'breaks', { 'return;': "console.info('done already');" }),
      twin('too late', 'breaks', { [SEND]: '', 'const { rowCount }': `${SEND} const { rowCount }` }),
      twin('another key', 'unknown', { CURRENT_DATE: 'now()' }),
      twin('ineffective value', 'unknown', { 'DO NOTHING': '(day) DO UPDATE SET seen = true' }),
    ],
  ),
  scheduled(
    `const day = new Date().toISOString().slice(0, 10); if (!(await isFirst('digest:' + day))) return; ${SEND}`,
    [
      twin('inverted', 'unknown', { "=== 'OK'": '=== null' }),
      twin('another key', 'unknown', { '+ day': '+ hostname()' }),
      twin('another key', 'unknown', { '.slice(0, 10)': '' }),
      twin('never read', 'unknown', { 'await isFirst': 'isFirst' }),
    ],
    "async function isFirst(key) { return (await redis.set(key, '1', 'EX', 3600, 'NX')) === 'OK'; }",
  ),
  scheduled(
    `await once('digest', async () => { ${SEND} });`,
    [twin('inverted', 'breaks', { '(won)': '(!won)' }), twin('another key', 'unknown', { "'digest'": "'digest' + process.pid" })],
    "async function once(key, work) { const won = await redis.set(key, '1', 'EX', 3600, 'NX'); if (won) await work(); }",
  ),
  scheduled(`try { await redlock.acquire(['digest'], 60000); } catch { return; } ${SEND}`, [
    twin('never read', 'unknown', { 'return;': '' }),
  ]),
  scheduled(
    `const { rows } = await pool.query("UPDATE mails SET status = 'sending' WHERE status = 'due' RETURNING *");
    for (const row of rows) await mailer.sendMail({ to: row.address });`,
    [
      twin('never changed', 'unknown', { "status = 'sending'": 'seen = true' }),
      twin('outside the transaction', 'unknown', {
        "UPDATE mails SET status = 'sending'": 'SELECT * FROM mails',
        'RETURNING *': 'FOR UPDATE SKIP LOCKED',
      }),
    ],
  ),
  scheduled(
    `const { rowCount } = await pool.query('UPDATE jobs SET last_run = CURRENT_DATE WHERE last_run < CURRENT_DATE'); if (rowCount) ${SEND}`,
    [twin('ineffective value', 'unknown', { 'last_run <': 'last_run <=' })],
  ),
  scheduled(
    `const client = await pool.connect();
    const { rows } = await client.query('SELECT pg_try_advisory_lock(7) AS won');
    if (!rows[0].won) return;
    ${SEND}`,
    [twin('inverted', 'breaks', { '!rows': 'rows' }), twin('ineffective value', 'breaks', { '!rows[0].won': 'rows.length === 0' })],
  ),
  scheduled(
    `if (!(await isLeader())) return; ${SEND}`,
    [twin('never read', 'unknown', { 'await isLeader': 'isLeader' })],
    "async function isLeader() { return (await redis.get('leader')) === hostname(); }",
  ),
  {
    rule: 'no-cron-on-every-replica',
    reason: 'only one replica starts it',
    code: `${CLIENTS} export function start(election) { if (election.isLeader) cron.schedule('0 7 * * *', async () => { ${SEND} }); }`,
    twins: [twin('inverted', 'unknown', { 'election.isLeader': '!election.isLeader' })],
  },
  {
    rule: 'no-cron-on-every-replica',
    reason: 'the scheduler picks one replica',
    code: `${CLIENTS} cron.schedule('0 7 * * *', async () => { ${SEND} }, { name: 'digest', distributed: true });`,
    files: THREE_REPLICAS,
    twins: [twin('ineffective value', 'breaks', { true: 'false' }), twin('unresolved', 'unknown', { true: "process.env.SHARED === '1'" })],
  },
];

export const fencing: readonly Safeguard[] = [...conditions, ...tokens, ...checkpoints, ...otherLocks, ...schedules];
