import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/api/index.ts';
import { scratch } from '../../../support/scratch.ts';

const [RACE, FENCE, TTL] = ['no-check-then-act', 'require-fencing', 'require-lock-ttl'] as const;

/** The rules of the findings, and those of the hotspots with a question mark. */
async function reported(code: string, files: Readonly<Record<string, string>> = {}): Promise<string> {
  const root = scratch({ 'package.json': '{}', 'src/main.ts': code, ...files });
  const { findings, hotspots = [] } = await analyse({ root, hotspots: true, rules: [RACE, FENCE, TTL] });
  const asked = hotspots.filter(({ source }) => source === 'status-claim').map(({ rule }) => `${rule}?`);
  return [...findings.map(({ rule }) => rule), ...asked].sort().join(' ');
}

/** The set-up, a poll, a write of `STATE` by id, and a reaper. */
const CLIENTS = {
  prisma: [
    `import { PrismaClient, Status } from '@prisma/client'; const db = new PrismaClient();`,
    `await db.job.findMany({ where: { status: Status.queued } })`,
    `await db.job.update({ where: { id: row.id }, data: { status: Status.STATE } })`,
    `await db.job.updateMany({ where: { status: { in: [Status.running] }, updatedAt: { lt: old } }, data: { status: Status.queued } })`,
  ],
  'pg with a helper': [
    `import { Pool } from 'pg'; const db = new Pool(); const mark = (id, to) => db.query('UPDATE jobs SET status = $2 WHERE id = $1', [id, to]);`,
    `(await db.query('SELECT * FROM jobs WHERE status = $1', ['queued'])).rows`,
    `await mark(row.id, 'STATE')`,
    `for (const one of (await db.query("SELECT id FROM jobs WHERE status = 'running' AND updated_at < $1", [old])).rows) await mark(one.id, 'queued')`,
  ],
  'pg with arrays': [
    `import { Pool } from 'pg'; const db = new Pool();`,
    `(await db.query('SELECT * FROM jobs WHERE status = ANY($1::text[])', [['queued', 'failed']])).rows`,
    `await db.query("UPDATE jobs SET status = 'STATE' WHERE id = ANY($1)", [[row.id]])`,
    `await db.query("UPDATE jobs SET status = 'queued' WHERE status = ANY('{running,sending}') AND updated_at < $1", [old])`,
  ],
  'sqlite3 behind promises': [
    `import sqlite3 from 'sqlite3'; const db = new sqlite3.Database('jobs.db');
     const all = (sql, values) => new Promise((resolve) => db.all(sql, values, (error, rows) => resolve(rows)));
     function due() { return all("SELECT * FROM jobs WHERE status = 'queued'"); }
     function mark(id, to) { return all('UPDATE jobs SET status = ? WHERE id = ?', [to, id]); }`,
    `await due()`,
    `await mark(row.id, 'STATE')`,
    `await all("UPDATE jobs SET status = 'queued' WHERE status = 'running' AND datetime(updated_at) < datetime(?)", [old])`,
  ],
  knex: [
    `import knex from 'knex'; const db = knex({ client: 'pg', connection: process.env.DB });`,
    `await db('jobs').where({ status: 'queued' }).orderBy('id').limit(5)`,
    `await db('jobs').where('id', row.id).update({ status: 'STATE' })`,
    `await db('jobs').where('status', 'running').where('updated_at', '<', old).update({ status: 'queued' })`,
  ],
  drizzle: [
    `import { drizzle } from 'drizzle-orm/node-postgres'; import { and, eq, lt } from 'drizzle-orm'; import { jobs } from './schema'; const db = drizzle('');`,
    `await db.select().from(jobs).where(eq(jobs.status, 'queued')).limit(5)`,
    `await db.update(jobs).set({ status: 'STATE' }).where(eq(jobs.id, row.id))`,
    `await db.update(jobs).set({ status: 'queued' }).where(and(eq(jobs.status, 'running'), lt(jobs.updatedAt, old)))`,
  ],
  kysely: [
    `import { Kysely } from 'kysely'; const db = new Kysely({});`,
    `await db.selectFrom('jobs').selectAll().where('status', '=', 'queued').execute()`,
    `await db.updateTable('jobs').set({ status: 'STATE' }).where('id', '=', row.id).execute()`,
    `await db.updateTable('jobs').set({ status: 'queued' }).where('status', '=', 'running').where('updated_at', '<', old).execute()`,
  ],
  mongoose: [
    `import mongoose from 'mongoose'; const Job = mongoose.model('Job', schema);`,
    `await Job.find({ status: 'queued' }).limit(5)`,
    `row.status = 'STATE'; await row.save()`,
    `await Job.updateMany({ status: 'running', updatedAt: { $lt: old } }, { $set: { status: 'queued' } })`,
  ],
  sequelize: [
    `import { Sequelize, Op } from 'sequelize'; const Job = new Sequelize('').define('Job', {});`,
    `await Job.findAll({ where: { [Op.or]: [{ status: 'queued' }, { status: 'failed' }] } })`,
    `await row.update({ status: 'STATE' })`,
    `await Job.update({ status: 'queued' }, { where: { status: 'running', updatedAt: { [Op.lt]: old } } })`,
  ],
  typeorm: [
    `import { DataSource, LessThan } from 'typeorm'; class Job {} const jobs = new DataSource({}).getRepository(Job);`,
    `await jobs.find({ where: [{ status: 'queued' }] })`,
    `row.status = 'STATE'; await jobs.save(row)`,
    `await jobs.update({ status: 'running', updatedAt: LessThan(old) }, { status: 'queued' })`,
  ],
  supabase: [
    `import { createClient } from '@supabase/supabase-js'; const db = createClient('', '');`,
    `(await db.from('jobs').select().in('status', ['queued'])).data`,
    `await db.from('jobs').update({ status: 'STATE' }).eq('id', row.id)`,
    `await db.from('jobs').update({ status: 'queued' }).eq('status', 'running').lt('updated_at', old)`,
  ],
} as const;

function worker([setUp, poll, write]: readonly [string, string, string, string], claim = write.replace('STATE', 'running')): string {
  return `${setUp}
    async function handle(row) { ${claim}; await fetch(row.url); ${write.replace('STATE', 'done')}; }
    async function drain() { const rows = ${poll}; for (const row of rows) await handle(row); }
    setInterval(drain, 1000);`;
}

const every = (code: string): string => `setInterval(async () => { const old = new Date(Date.now() - 60000); ${code}; }, 1000);`;

describe('claims in a job table', () => {
  it.each(Object.entries(CLIENTS))('%s', async (_name, client) => {
    expect(await reported(worker(client))).toBe(`${RACE} ${TTL}`);
    expect(await reported(worker(client) + every(client[3]))).toBe(`${RACE} ${FENCE}`);
  });

  it('reads the prepared statements of a synchronous driver', async () => {
    const reaper = `db.prepare("UPDATE jobs SET status = 'queued' WHERE status = 'running' AND updated_at < ?")`;
    const code = worker([
      `import Database from 'better-sqlite3'; const db = new Database('jobs.db'); const mark = db.prepare('UPDATE jobs SET status = ? WHERE id = ?');`,
      `db.prepare('SELECT * FROM jobs WHERE status = ? LIMIT 1').all(['queued'])`,
      `mark.run('STATE', row.id)`,
      reaper,
    ]);
    expect(await reported(code)).toBe(TTL);
    expect(await reported(code + every(`${reaper}.run(old)`))).toBe(FENCE);
    expect(await reported(`${code} register(${reaper});`)).toBe(`${TTL}?`);
  });

  const { prisma, supabase, drizzle } = CLIENTS;
  const plain = worker(prisma);
  const conditional = `await db.job.updateMany({ where: { id: row.id, status: 'queued' }, data: { status: 'running', owner: me } })`;
  const safe = worker(prisma, `const { count } = ${conditional}; if (count === 0) return`);

  it.each([
    ['a tested result', safe, TTL],
    ['an ignored result', worker(prisma, conditional), `${RACE} ${TTL}`],
    ['a callback', plain.replace('for (const row of rows) await handle(row)', 'await Promise.all(rows.map(handle))'), `${RACE} ${TTL}`],
    ['a running flag', plain.replace('const rows', 'if (busy) return; busy = true; const rows') + 'let busy;', `${RACE}? ${TTL}`],
    ['a leader', plain.replace('const rows', 'if (!election.isLeader) return; const rows'), TTL],
    ['the rows of one user', plain.replace('Status.queued', 'Status.queued, userId'), ''],
    ['another row than the polled one', plain.replace('await handle(row)', 'await handle(other)'), ''],
    ['no finishing write', safe.replace('status: Status.done', 'seen: true'), `${TTL}?`],
    [
      'a numeric enum',
      plain.replace(', Status }', ' }').replace('const db', 'enum Status { queued, running, done } const db'),
      `${RACE} ${TTL}`,
    ],
    [
      'a cancelled batch',
      safe + every(`await db.job.updateMany({ where: { batchId, status: 'running' }, data: { status: 'cancelled' } })`),
      `${TTL}?`,
    ],
    [
      'a write by id',
      worker(CLIENTS.mongoose) +
        every(`const made = await Job.create({ status: 'running' }); await Job.findByIdAndUpdate(made.id, { status: 'done' })`),
      `${RACE} ${TTL}`,
    ],
    [
      'a filter in a helper',
      worker(CLIENTS.knex) + `export const old = (query) => query.orWhere({ status: 'running' });`,
      `${RACE} ${TTL}?`,
    ],
    ['a count', safe + every(`await db.job.count({ where: { status: 'running' } })`), TTL],
    ['a reset at start-up', safe + `await db.job.updateMany({ where: { status: 'running' }, data: { status: 'queued' } });`, ''],
    ['a reaper that fails rows', safe + every(prisma[3].replace('Status.queued', 'Status.failed')), ''],
    ['a finish that tests the owner', safe.replace('{ id: row.id }', '{ id: row.id, owner: me }') + every(prisma[3]), ''],
    ['a job that is sent again', safe + every(`await queue.add(await db.job.findMany({ where: { status: 'running' } }))`), `${TTL}?`],
    ['an unresolved reaper', safe + `export const resetStuck = (store) => store.move('running', 'queued');`, `${TTL}?`],
    [
      'a reaper in a fragment',
      worker(drizzle) + every("await db.update(jobs).set({ status: 'queued' }).where(sql`${jobs.status} = 'running'`)"),
      `${RACE} ${TTL}?`,
    ],
    [
      'a condition in a fragment',
      worker(
        drizzle,
        "const [won] = await db.update(jobs).set({ status: 'running' }).where(and(eq(jobs.id, row.id), sql`status = 'queued'`)).returning(); if (!won) return",
      ),
      TTL,
    ],
    [
      'one transaction',
      `${prisma[0]} ${every(`await db.$transaction(async (db) => { const [row] = await db.$queryRaw\`SELECT id FROM jobs WHERE status = 'queued' FOR UPDATE\`; ${conditional}; await fetch(row.url); ${prisma[2]}; })`)}`,
      '',
    ],
  ])('%s', async (_name, code, expected) => {
    expect(await reported(code)).toBe(expected);
  });

  it('reads a poll in a subquery', async () => {
    const [setUp, , write] = CLIENTS['pg with a helper'];
    const sql = `UPDATE jobs SET status='running' WHERE id IN (SELECT id FROM jobs WHERE status = 'queued' FOR UPDATE SKIP LOCKED) RETURNING *`;
    expect(await reported(worker([setUp, `(await db.query("${sql}")).rows`, write, ''], ''))).toBe(TTL);
  });

  const [pg, , mark] = CLIENTS['pg with a helper'];
  const pick = `SELECT id FROM jobs WHERE status = 'queued' LIMIT 1`;
  const update = `UPDATE jobs SET status = 'running'`;
  const claiming = (sql: string): string => worker([pg, `(await db.query(\`${sql} RETURNING *\`)).rows`, mark, ''], '');

  it.each([
    [`${update} WHERE id = (${pick})`, `${RACE} ${TTL}`],
    [`WITH next AS (${pick}) ${update} FROM next WHERE jobs.id = next.id`, `${RACE} ${TTL}`],
    [`${update} WHERE id = (${pick}) AND status = 'queued'`, TTL],
    [`${update} WHERE id = (${pick} FOR NO KEY UPDATE)`, TTL],
    [`${update} WHERE id = (${pick} \${suffix})`, TTL],
    [`${update} WHERE status = 'queued' AND (SELECT count(*) FROM jobs WHERE status = 'running') < 5`, `${TTL}?`],
  ])('claims with %s', async (sql, expected) => {
    expect(await reported(claiming(sql))).toBe(expected);
  });

  it('needs no lock in the subquery on SQLite', async () => {
    expect(
      await reported(
        worker([CLIENTS['sqlite3 behind promises'][0], `await all("${update} WHERE id = (${pick}) RETURNING *")`, mark, ''], ''),
      ),
    ).toBe(TTL);
  });

  it('takes the results of CASE for its values, and not what it compares', async () => {
    const compares = `await db.query("UPDATE jobs SET status = CASE WHEN kind = $1 THEN 'a' ELSE 'b' END WHERE id = $2", ['running', row.id])`;
    const reaper = `await db.query("UPDATE jobs SET status = CASE WHEN tries > $1 THEN 'dead' ELSE 'queued' END WHERE status = 'running' AND updated_at < $2", [3, old])`;
    expect(await reported(worker(CLIENTS['pg with a helper'], compares))).toBe('');
    expect(await reported(claiming(`${update} WHERE id = (${pick} FOR UPDATE)`) + every(reaper))).toBe(FENCE);
  });

  it('reads the last definition of an SQL function', async () => {
    const code = worker([supabase[0], `(await db.rpc('take')).data`, supabase[2], ''], '');
    const take = (condition: string): string => `create or replace function public.take() returns setof jobs as $$ begin return query
      update jobs set status = 'running' where id in (select id from jobs where ${condition} for update) returning *; end $$;`;
    const first = { 'migrations/1.sql': take(`status = 'queued'`) };
    const second = { 'migrations/2.sql': take(`status = 'queued' or (status = 'running' and taken_at < now())`) };
    expect(await reported(code, first)).toBe(TTL);
    expect(await reported(code, { ...first, ...second })).toBe(FENCE);
  });
});

it.each([
  ['{}', `${RACE}?`],
  ["{ headers: { 'Idempotency-Key': 'refund-' + id } }", ''],
])("asks about a refund that sends the record's id, unless it has a key: %s", async (config, expected) => {
  const code = `import { PrismaClient } from '@prisma/client'; import axios from 'axios'; const db = new PrismaClient();
    export async function refund(id) {
      const order = await db.order.findUnique({ where: { id } });
      if (order.status !== 'paid') return;
      await axios.post('https://pay.acme.io/refunds', { id, amount: order.total }, ${config});
      await db.order.update({ where: { id }, data: { status: 'refunded' } });
    }`;
  expect(await reported(code)).toBe(expected);
});
