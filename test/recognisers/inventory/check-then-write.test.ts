import { describe, expect, it } from 'vitest';
import { listed } from '../../support/inventory.ts';

const rows = (setup: string, body: string, files: Record<string, string> = {}) =>
  listed('check-then-write', {
    ...files,
    'src/app.ts': `import express from 'express';
${setup}
async function close(id, name) { ${body} }
express().post('/orders', async (req, res) => { await close(req.body.id, req.body.name); res.end(); }).listen(80);`,
  });

const PG = `import { Pool } from 'pg'; const db = new Pool();`;
const PRISMA = `import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();`;
const KNEX = `import knex from 'knex'; const db = knex({ client: 'pg', connection: process.env.URL });`;
const SEQUELIZE = `import { Sequelize } from 'sequelize'; const db = new Sequelize('postgres://db/shop'); const Order = db.define('orders', {});`;
const MONGOOSE = `import mongoose from 'mongoose'; const Order = mongoose.model('orders', new mongoose.Schema({}));`;
const SUPABASE = `import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);`;
const DYNAMO = `import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocumentClient, GetCommand, UpdateCommand } from '@aws-sdk/lib-dynamodb';
const db = DynamoDBDocumentClient.from(new DynamoDBClient({}));`;
const REDIS = `import Redis from 'ioredis'; const redis = new Redis();`;
const OPEN = "if (order.status !== 'open') return;";
const LOAD = `const order = await db('orders').where({ id }).first(); ${OPEN}`;
const CLOSE = "await db('orders').where({ id }).update({ status: 'closed' });";
const ADD = "if (await db('members').where({ name }).first()) return; await db('members').insert({ name });";
const dynamo = (condition: string) => `const { Item: order } = await db.send(new GetCommand({ TableName: 'orders', Key: { id } })); ${OPEN}
  await db.send(new UpdateCommand({ TableName: 'orders', Key: { id }, UpdateExpression: 'SET #s = :closed', ${condition}
    ExpressionAttributeNames: { '#s': 'status' }, ExpressionAttributeValues: { ':closed': 'closed', ':open': 'open' } }));`;

describe('a check before an update', () => {
  it.each([
    ['Knex', KNEX, LOAD + CLOSE],
    [
      'pg',
      PG,
      `const { rows: [order] } = await db.query('SELECT * FROM orders WHERE id = $1', [id]); ${OPEN} await db.query("UPDATE orders SET status = 'closed' WHERE id = $1", [id]);`,
    ],
    [
      'Prisma',
      PRISMA,
      `const order = await db.orders.findUnique({ where: { id } }); ${OPEN} await db.orders.update({ where: { id }, data: { status: 'closed' } });`,
    ],
    ['Sequelize', SEQUELIZE, `const order = await Order.findByPk(id); ${OPEN} await order.update({ status: 'closed' });`],
    ['Mongoose', MONGOOSE, `const order = await Order.findById(id); ${OPEN} order.status = 'closed'; await order.save();`],
    [
      'Supabase',
      SUPABASE,
      `const { data: order } = await db.from('orders').select().eq('id', id).single(); ${OPEN} await db.from('orders').update({ status: 'closed' }).eq('id', id);`,
    ],
    ['DynamoDB', DYNAMO, dynamo('')],
    ['a condition in the read', KNEX, `if (!(await db('orders').where({ id, status: 'open' }).first())) return; ${CLOSE}`],
    [
      'a repository class',
      `${KNEX} class Orders { find(id) { return db('orders').where({ id }).first(); } set(id, status) { return db('orders').where({ id }).update({ status }); } }
       const orders = new Orders();`,
      `const order = await orders.find(id); ${OPEN} await orders.set(id, 'closed');`,
    ],
  ])('is listed for %s', async (_name, setup, body) => {
    expect(await rows(setup, body)).toEqual(['`close` checks `orders.status`, then updates without that condition; no lock seen.']);
  });

  it.each([
    ['the write repeats the condition', KNEX, `${LOAD} await db('orders').where({ id, status: 'open' }).update({ status: 'closed' });`],
    ['DynamoDB repeats it', DYNAMO, dynamo("ConditionExpression: '#s = :open',")],
    [
      'the row is locked',
      KNEX,
      `await db.transaction(async (db) => { const order = await db('orders').where({ id }).forUpdate().first(); ${OPEN} ${CLOSE} });`,
    ],
    ['an unknown lock is held', `${KNEX} import { mutex } from 'locks';`, `await mutex.run(id, async () => { ${LOAD + CLOSE} });`],
    [
      'the filter is unknown',
      `${PRISMA} import { scope } from 'scopes';`,
      `const order = await db.orders.findUnique({ where: { id } }); ${OPEN} await db.orders.updateMany({ where: scope(id), data: { status: 'closed' } });`,
    ],
    [
      'the read only resolves an id',
      KNEX,
      "const order = await db('orders').where({ name }).first(); if (!order) return; await db('orders').where({ id: order.id }).update({ name, status: 'closed' });",
    ],
    [
      'the test only spares a write',
      KNEX,
      "const order = await db('orders').where({ id }).first(); if (order.name !== name) await db('orders').where({ id }).update({ name });",
    ],
    ['another row is written', KNEX, `${LOAD} await db('orders').where({ id: name }).update({ status: 'closed' });`],
    ['another table is written', KNEX, `${LOAD} await db('shipments').where({ id }).update({ status: 'closed' });`],
  ])('is not listed if %s', async (_name, setup, body) => {
    expect(await rows(setup, body)).toEqual([]);
  });

  it('is listed only for the callee if that checks again', async () => {
    expect(await rows(`${KNEX} async function finish(id) { ${LOAD + CLOSE} }`, `${LOAD} await finish(id);`)).toEqual([
      '`finish` checks `orders.status`, then updates without that condition; no lock seen.',
    ]);
  });

  it('comes first if a payment follows it', async () => {
    const setup = `${KNEX} import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);
      async function archive(id) { ${LOAD + CLOSE} }
      async function cancel(id) { ${LOAD} await stripe.refunds.create({ charge: id, amount: 1 }); ${CLOSE} }`;
    const found = await rows(setup, 'await (name ? archive(id) : cancel(id));');
    expect(found.map((text) => text.split(' ')[0])).toEqual(['`cancel`', '`archive`']);
  });
});

describe('a check before an insert', () => {
  const ROW = '`close` checks `members`, then inserts into it separately; no lock or unique key seen.';
  const migration = (column: string) => ({
    'migrations/1_start.js': `exports.up = async (knex) => {
  await knex.schema.createTable('teams', (table) => {
    table.string('name').unique();
  });
  await knex.schema.createTable('members', (table) => {
    table.increments('id').primary();
    table.string('email').unique();
    ${column}
  });
};`,
  });

  it.each([
    ['no schema', {}],
    ['a table on one line', { 'db/migrations/1.sql': 'CREATE TABLE members (id int, name text, PRIMARY KEY (id));' }],
    ['keys on other columns and tables', migration("table.string('name');")],
  ])('is listed with %s', async (_name, files) => {
    expect(await rows(KNEX, ADD, files)).toEqual([ROW]);
  });

  it.each([
    ["table.unique(['team_id', 'email']);", [ROW]],
    ["@Index(['team_id', 'email'], { unique: true })", [ROW]],
    ['UNIQUE INDEX by_team (team_id, email), PRIMARY KEY (id)', [ROW]],
    ["table.unique(['team', 'name']);", []],
    ['UNIQUE (team_id, lower(name))', []],
  ])('needs a compound key to fit the check: %s', async (key, expected) => {
    const files = { [`db/migrations/1.${key.startsWith('UNIQUE') ? 'sql' : 'js'}`]: `CREATE TABLE members (\n${key}\n);` };
    expect(await rows(KNEX, ADD.replace('{ name }', '{ team_id: id, name }'), files)).toEqual(expected);
  });

  it('is listed if the check is in one branch', async () => {
    const body = "if (id) { if (await db('members').where({ name }).first()) return; } await db('members').insert({ name });";
    expect(await rows(KNEX, body)).toEqual([ROW]);
  });

  it('is listed for a limit on the number of rows', async () => {
    const body =
      'if ((await db.members.count({ where: { team: id } })) >= 5) return; await db.members.create({ data: { team: id, name } });';
    expect(await rows(PRISMA, body)).toEqual([ROW]);
  });

  it.each([
    ['a Knex column', migration("table.string('name').unique();")],
    ['a Knex constraint', migration("table.unique(['team', 'name']);")],
    ['SQL', { 'db/migrations/1.sql': 'CREATE UNIQUE INDEX by_name\n  ON members (lower(name)) WHERE active;' }],
    ['Prisma', { 'prisma/schema.prisma': 'model Member {\n  id Int @id\n  name String @unique\n}' }],
    ['a model', { 'src/member.model.ts': 'export const fields = {\n  name: {\n    type: String,\n    unique: true,\n  },\n};' }],
    ['an entity', { 'src/tables.ts': "@Entity('members')\nexport class Person {\n  @Column({ unique: true })\n  name: string;\n}" }],
  ])('is not listed with a unique key in %s', async (_name, files) => {
    expect(await rows(KNEX, ADD, files)).toEqual([]);
  });

  it.each([
    [
      'the insert handles a conflict',
      "if (await db('members').where({ name }).first()) return; await db('members').insert({ name }).onConflict().ignore();",
    ],
    [
      'the read finds a parent',
      "const parent = await db('members').where({ name }).first(); if (!parent) return; await db('members').insert({ parent: parent.id });",
    ],
    ['the primary key decides', "if (await db('members').where({ id }).first()) return; await db('members').insert({ id });"],
  ])('is not listed if %s', async (_name, body) => {
    expect(await rows(KNEX, body)).toEqual([]);
  });
});

describe('a check of a key', () => {
  it('is listed for a marker', async () => {
    expect(await rows(REDIS, "if (await redis.get(`sent:${id}`)) return; await redis.set(`sent:${id}`, '1');")).toEqual([
      '`close` checks a key, then writes it separately with `redis.set`; no lock seen.',
    ]);
  });

  it.each([
    ['NX', "if (await redis.get(`sent:${id}`)) return; await redis.set(`sent:${id}`, '1', 'NX');"],
    ['a cache', 'if (await redis.get(`name:${id}`)) return; await redis.set(`name:${id}`, name);'],
  ])('is not listed for %s', async (_name, body) => {
    expect(await rows(REDIS, body)).toEqual([]);
  });
});

it.each([
  ['', 0],
  ['await db.gift.create({ data: { name } });', 1],
])('lists a check of a flag only if another write follows: %j', async (rest, length) => {
  const body = `const user = await db.user.findUnique({ where: { id } }); if (user.agreed) return;
    await db.user.update({ where: { id }, data: { agreed: true } }); ${rest}`;
  expect(await rows(PRISMA, body)).toHaveLength(length);
});
