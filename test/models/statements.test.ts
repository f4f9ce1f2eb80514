import { describe, expect, it } from 'vitest';
import { sideEffectsOfCalls } from '../../src/models/side-effects/reached.ts';
import type { SideEffect } from '../../src/models/side-effects/side-effect.ts';
import { isSameTable, tableKey } from '../../src/models/side-effects/statements/table.ts';
import { programOf } from '../support/program.ts';

const CLIENTS = {
  pg: "import { Pool } from 'pg'; const db = new Pool();",
  prisma: "import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();",
  knex: "import knex from 'knex'; const db = knex({ client: 'pg', connection: 'url' });",
  kysely: "import { Kysely } from 'kysely'; const db = new Kysely({});",
  drizzle: `import { drizzle } from 'drizzle-orm/node-postgres'; import { pgTable } from 'drizzle-orm/pg-core';
    import { eq, not, inArray, sql } from 'drizzle-orm'; import * as schema from './schema';
    const db = drizzle('url'); const jobs = pgTable('jobs', {});`,
  typeorm: `import { DataSource, Entity, In, IsNull, Repository } from 'typeorm';
    @Entity('jobs') class Task {} const db = new DataSource({ type: 'postgres' });
    class Tasks { constructor(private rows: Repository<Task>) {} find(status) { return this.rows.findBy({ status }); } }`,
  mongodb: "import { MongoClient } from 'mongodb'; const db = new MongoClient('url').db();",
  mikro: "import { MikroORM, raw } from '@mikro-orm/postgresql'; class Job {} const { em } = await MikroORM.init({});",
  sequelize: "import { Model, Op } from 'sequelize'; class Job extends Model {}",
  mongoose: `import { model, Schema } from 'mongoose'; const Job = model('Job', new Schema({}));
    const Plain = model('Plain', new Schema({}, { versionKey: false }));
    const schema = new Schema({}); schema.set('optimisticConcurrency', true); const Checked = model('Checked', schema);`,
};
type Client = keyof typeof CLIENTS;

/** The last statement of a helper whose arguments come from another file. */
function statement(client: Client, code: string): SideEffect {
  const program = programOf({
    'package.json': '{}',
    'schema.ts': "import { pgTable } from 'drizzle-orm/pg-core'; export const jobs = pgTable('jobs', {});",
    'store.ts': `${CLIENTS[client]}\nexport async function run(from, to, list, input) { ${code}; }`,
    'main.ts': `import { run } from './store'; enum Status { Queued = 'queued' }
      export async function main(input) { await run(Status.Queued, 'running', [Status.Queued, 'failed'], input); }`,
  });
  const unit = program.unit('main.ts');
  const last = sideEffectsOfCalls(program, unit?.facts.calls.map((call) => ({ unit, call })) ?? []).effects.at(-1);
  if (last === undefined) throw new Error(`no statement in ${code}`);
  return last.effect;
}

const tests = ({ filter }: SideEffect): string =>
  filter.map(({ role, column, operator, constants }) => `${role} ${column} ${operator} ${constants?.map(String).join() ?? '?'}`).join('; ');

describe('the table of a statement', () => {
  const builder = 'class Other {}; await db.getRepository(Task).createQueryBuilder()';

  it.each<[Client, string, string]>([
    ['mongodb', "await db.collection('mailingList.source').insertOne({})", 'mailingList.source'],
    ['mongodb', 'await db.collection(`${input}.orders`).insertOne({})', 'orders'],
    ['typeorm', `${builder}.update(Other).set({ to }).execute()`, 'Other'],
    ['typeorm', `${builder}.insert().into('others').values({ to }).execute()`, 'others'],
    ['typeorm', `${builder}.delete().from(Other).execute()`, 'Other'],
    ['typeorm', `${builder}.update().set({ to }).execute()`, 'jobs'],
    ['typeorm', `${builder}.update({ to }).execute()`, 'jobs'],
  ])('is named in %s: %s', (client, code, table) => {
    expect(statement(client, code).resource.table).toBe(table);
  });

  it('differs from one with another qualifier', () => {
    expect([isSameTable('mail.source', 'feed.source'), isSameTable('public.gift_cards', 'GiftCard')]).toEqual([false, true]);
  });
});

describe('the summary of a statement', () => {
  it.each<[Client, string]>([
    ['pg', "db.query('UPDATE jobs SET status = $2 WHERE status = $1', [from, to])"],
    ['prisma', 'db.job.updateMany({ where: { status: from }, data: { status: to } })'],
    ['knex', "db('jobs as j').where('status', from).update({ status: to })"],
    ['kysely', "db.updateTable('jobs').set('status', to).where((eb) => eb('status', '=', from)).execute()"],
    ['drizzle', 'db.update(jobs).set({ status: to }).where(eq(jobs.status, from))'],
    ['drizzle', 'db.update(schema.jobs).set({ status: to }).where(eq(schema.jobs.status, from))'],
    ['drizzle', 'db.execute(sql`UPDATE ${jobs} SET status = ${to} WHERE status = ${from}`)'],
    ['typeorm', 'db.getRepository(Task).update({ status: from }, { status: to })'],
    ['typeorm', 'db.manager.update(Task, { status: from }, { status: to })'],
    ['typeorm', "db.createQueryBuilder().update(Task).set({ status: to }).where('status = :from', { from }).execute()"],
    ['mikro', 'em.nativeUpdate(Job, { status: from }, { status: to })'],
    ['sequelize', "Job.scope('open').update({ status: to }, { where: { status: from } })"],
    ['mongoose', 'Job.updateOne({ status: from }, { $set: { status: to } })'],
  ])('is the same for an update in %s: %s', (client, code) => {
    const found = statement(client, `await ${code}`);
    expect([tableKey(found.resource.table ?? ''), found.operation, tests(found)]).toEqual(['job', 'overwrite', 'required status = queued']);
    expect(found.assignments).toMatchObject([{ column: 'status', constant: 'running' }]);
  });

  it.each<[Client, string, string]>([
    ['pg', `db.query("SELECT * FROM jobs WHERE status IN ($1, 'failed')", [from])`, 'required status = queued,failed'],
    ['pg', "db.query('SELECT * FROM jobs WHERE tries < 3 OR done_at IS NULL')", 'alternative tries < 3; alternative doneat = null'],
    ['pg', "db.query('SELECT * FROM jobs WHERE NOT (status = $1)', [from])", 'unknown status = queued'],
    ['prisma', 'db.job.findMany({ where: { status: { in: [from, input] } } })', 'required status = ?'],
    ['prisma', 'db.job.findMany({ where: { status: { in: [from, ...input] } } })', 'required status = ?'],
    ['prisma', 'db.job.findMany({ where: { NOT: { status: from } } })', 'unknown status = queued'],
    ['prisma', 'db.job.findMany({ take: 5 })', ''],
    ['knex', "db('jobs').where((q) => q.whereNull('a').orWhere('b', '<=', 1)).first()", 'alternative a = null; alternative b <= 1'],
    ['kysely', "db.selectFrom('jobs').where('status', 'not in', list).execute()", 'required status != queued,failed'],
    ['drizzle', 'db.select().from(jobs).where(not(inArray(jobs.status, list)))', 'unknown status = queued,failed'],
    ['typeorm', 'db.manager.findBy(Task, { status: In(list), at: IsNull() })', 'required status = queued,failed; required at = null'],
    ['typeorm', 'db.manager.save(new Task())', ''],
    ['mikro', 'em.persistAndFlush(em.create(Job, { to }))', ''],
    ['typeorm', 'new Tasks(input).find(from)', 'required status = queued'],
    ['sequelize', 'Job.findAll({ where: { tries: { [Op.gte]: 1, [Op.lt]: 3 } } })', 'required tries >= 1; required tries < 3'],
    ['mongoose', 'Job.find({ status: { $in: list } })', 'required status = queued,failed'],
    ['mongoose', 'Job.findByIdAndUpdate({ _id: 1, status: from }, { status: to })', 'required id = 1'],
  ])('has the filter in %s: %s', (client, code, expected) => {
    const found = statement(client, `await ${code}`);
    expect([tableKey(found.resource.table ?? ''), tests(found)]).toEqual(['job', expected]);
  });

  it.each<[Client, string, Partial<SideEffect>]>([
    ['sequelize', 'await Job.findOne({ where: {}, lock: true })', { lock: { kind: 'row-lock', isExclusive: true } }],
    ['sequelize', 'await Job.findOne({ where: {} }, { lock: true })', { lock: undefined }],
    ['kysely', "await db.updateTable('jobs').set((eb) => ({ n: eb('n', '+', 1) })).execute()", { operation: 'increment' }],
    ['kysely', "await db.updateTable('jobs').set((eb) => ({ n: eb('m', '+', 1) })).execute()", { operation: 'overwrite' }],
    ['typeorm', 'await db.createQueryBuilder().insert().into(Task).values({ to }).execute()', { repeated: 'write', guard: 'none' }],
    ['typeorm', 'await db.createQueryBuilder().insert().into(Task).values({ to }).orIgnore().execute()', { guard: 'unique-key' }],
    ['mikro', "await em.nativeUpdate(Job, { id: input }, { n: raw('n + ?', [input]) })", { operation: 'increment', guard: 'none' }],
    ['mikro', 'await em.persistAndFlush(em.create(Job, { to }))', { operation: 'insert' }],
  ])('classifies in %s: %s', (client, code, expected) => {
    const { lock, operation, repeated, guard } = statement(client, code);
    expect({ lock, operation, repeated, guard }).toMatchObject(expected);
  });

  it.each([
    ['Job', 'job.increment();', 'version'],
    ['Job', 'if (input) job.increment();', 'none'],
    ['Job', 'input.increment();', 'none'],
    ['Plain', 'job.increment();', 'none'],
    ['Checked', '', 'version'],
  ])('gives the save of a %s after "%s" the guard %s', (model, request, guard) => {
    expect(statement('mongoose', `const job = await ${model}.findById(input); job.n += 1; ${request} await job.save()`).guard).toBe(guard);
  });

  it.each([
    ['public.gift_cards', 'GiftCard', true],
    ['deliveries', 'Delivery', true],
    ['addresses', 'Address', true],
    ['stats', 'State', false],
  ])('compares the tables %s and %s', (a, b, isSame) => {
    expect(tableKey(a) === tableKey(b)).toBe(isSame);
  });
});
