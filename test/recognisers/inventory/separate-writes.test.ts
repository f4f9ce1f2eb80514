import { describe, expect, it } from 'vitest';
import { listed } from '../../support/inventory.ts';

/** A service whose one route calls `place`. */
const service = (setup: string, body: string) => `import express from 'express';
${setup}
async function place(id, extra) { ${body} }
express().post('/orders', async (req, res) => { await place(req.body.id, req.extra); res.end(); }).listen(80);`;
const rows = (setup: string, body: string) => listed('separate-writes', service(setup, body));

const PG = `import { Pool } from 'pg'; const db = new Pool();
const order = (on, id) => on.query('INSERT INTO orders (id) VALUES ($1)', [id]);
const ship = (on, id) => on.query('INSERT INTO shipments (id) VALUES ($1)', [id]);`;
const PRISMA = `import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();`;
const KNEX = `import knex from 'knex'; const db = knex({ client: 'pg', connection: process.env.URL });`;
const SEQUELIZE = `import { Sequelize } from 'sequelize'; const db = new Sequelize('postgres://db/shop');
const Order = db.define('orders', {}); const Shipment = db.define('shipments', {});`;
const MONGOOSE = `import mongoose from 'mongoose';
const Order = mongoose.model('orders', new mongoose.Schema({})); const Shipment = mongoose.model('shipments', new mongoose.Schema({}));`;
const DRIZZLE = `import { drizzle } from 'drizzle-orm/node-postgres'; import { pgTable } from 'drizzle-orm/pg-core';
const db = drizzle(process.env.URL); const orders = pgTable('orders', {}); const shipments = pgTable('shipments', {});`;
const SUPABASE = `import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);`;
const DYNAMO = `import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
import { DynamoDBDocumentClient, PutCommand, TransactWriteCommand } from '@aws-sdk/lib-dynamodb';
const db = DynamoDBDocumentClient.from(new DynamoDBClient({}));`;
const FIRESTORE = `import { Firestore } from '@google-cloud/firestore'; const db = new Firestore();`;
const STRIPE = `import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);`;
const MAIL = `import nodemailer from 'nodemailer'; const mailer = nodemailer.createTransport({});`;
const ROW = '`place` writes `orders` and `shipments` with no common transaction.';

describe('the pair that a function shows', () => {
  const CREATE = 'await db.members.create({ data: { id } });';
  const UPDATES = ['orders', 'shipments'].map((table) => `await db.${table}.update({ where: { id }, data: { state: 1 } });`).join(' ');

  it.each([
    ['a get-or-create', `if (known) return known.id; return ${CREATE}`, false],
    ['the creation of a missing value', `if (!known) known = ${CREATE} console.log(known);`, false],
    ['a token refresh', 'if (known.expiry < Date.now()) await db.members.update({ where: { id }, data: { accessToken: id } });', false],
    ['clean-up before a throw', `if (known.failed) { ${CREATE} throw new Error(); }`, false],
    ['a creation unless a flag is set', `if (!known.isGuest) ${CREATE}`, true],
    ['a creation on every run', CREATE, true],
    ['a creation after a refusal', `if (known) throw new Error(); return ${CREATE}`, true],
    ['a token that every run saves', 'await db.members.update({ where: { id }, data: { accessToken: id } });', true],
  ])('beside %s', async (_, helper, isNamed) => {
    const found = await rows(`${PRISMA} async function prepare(id, known) { ${helper} }`, `await prepare(id, extra); ${UPDATES}`);
    expect(found).toEqual([isNamed ? '`place` writes `members` and `orders` with no common transaction.' : ROW]);
  });

  it('has an occasional write if there is no other', async () => {
    expect(await rows(PG, 'if (!extra) await order(db, id); await ship(db, id);')).toEqual([ROW]);
  });
});

describe('separate writes', () => {
  it.each([
    ['pg', PG, 'await order(db, id); await ship(db, id);'],
    ['Prisma', PRISMA, 'await db.orders.create({ data: { id } }); await db.shipments.create({ data: { id } });'],
    ['Knex', KNEX, "await db('orders').insert({ id }); await db('shipments').where({ id }).update({ state: 'new' });"],
    ['Sequelize', SEQUELIZE, 'await Order.create({ id }); await Shipment.destroy({ where: { id } });'],
    ['Mongoose', MONGOOSE, 'await Order.create({ id }); await Shipment.updateOne({ id }, { state: 1 });'],
    [
      'an untyped MongoDB client',
      "import { ObjectId } from 'mongodb';",
      "await extra.collection('orders').insertOne({ id }); await extra.collection('shipments').insertOne({ id });",
    ],
    ['Drizzle', DRIZZLE, 'await db.insert(orders).values({ id }); await db.insert(shipments).values({ id });'],
    ['Supabase', SUPABASE, "await db.from('orders').insert({ id }); await db.from('shipments').insert({ id });"],
    [
      'DynamoDB',
      DYNAMO,
      "await db.send(new PutCommand({ TableName: 'orders', Item: { id } })); await db.send(new PutCommand({ TableName: 'shipments', Item: { id } }));",
    ],
    ['Firestore', FIRESTORE, "await db.collection('orders').doc(id).set({ id }); await db.collection('shipments').add({ id });"],
    [
      'repository classes',
      `${KNEX} class Rows { constructor(table) { this.table = table; } add(row) { return db(this.table).insert(row); } }
       const orders = new Rows('orders'); const shipments = new Rows('shipments');`,
      'await orders.add({ id }); await shipments.add({ id });',
    ],
    [
      'a write after the transaction',
      KNEX,
      "await db.transaction((trx) => trx('orders').insert({ id })); await db('shipments').insert({ id });",
    ],
    [
      'a write that is not given the open transaction',
      PRISMA,
      'await db.$transaction(async (tx) => { await tx.orders.create({ data: { id } }); await db.shipments.create({ data: { id } }); });',
    ],
  ])('are listed for %s', async (_name, setup, body) => {
    expect(await rows(setup, body)).toEqual([ROW]);
  });

  it.each([
    ['BEGIN', PG, "const c = await db.connect(); await c.query('BEGIN'); await order(c, id); await ship(c, id); await c.query('COMMIT');"],
    ['a callback', KNEX, "await db.transaction(async (t) => { await t('orders').insert({ id }); await t('shipments').insert({ id }); });"],
    [
      'an option',
      SEQUELIZE,
      'await db.transaction(async (t) => { await Order.create({ id }, { transaction: t }); await Shipment.create({ id }, { transaction: t }); });',
    ],
    [
      'CLS',
      `${SEQUELIZE} Sequelize.useCLS(space);`,
      'await db.transaction(async () => { await Order.create({ id }); await Shipment.create({ id }); });',
    ],
    [
      'CLS in a middleware',
      `${SEQUELIZE} Sequelize.useCLS(space); express().use((req, res, next) => db.transaction(async () => { await next(); }));`,
      'await Order.create({ id }); await Shipment.create({ id });',
    ],
    [
      'a session',
      MONGOOSE,
      'const session = await mongoose.startSession(); await session.withTransaction(async () => { await Order.create([{ id }], { session }); await Shipment.create([{ id }], { session }); });',
    ],
    [
      'a batch',
      PRISMA,
      'const all = [db.orders.create({ data: { id } }), db.shipments.create({ data: { id } })]; await db.$transaction(all);',
    ],
    [
      'one request',
      DYNAMO,
      "await db.send(new TransactWriteCommand({ TransactItems: [{ Put: { TableName: 'orders', Item: { id } } }, { Put: { TableName: 'shipments', Item: { id } } }] }));",
    ],
    [
      'a caller',
      `${KNEX} async function both(on, id) { await on('orders').insert({ id }); await on('shipments').insert({ id }); }`,
      'await db.transaction((t) => both(t, id));',
    ],
    [
      'a handle from the request',
      `${SEQUELIZE} express().use((req, res, next) => db.transaction((t) => { req.state = { t }; return next(); }));
       express().post('/both', async (req) => { await Order.create({}, { transaction: req.state.t }); await Shipment.create({}, { transaction: req.state.t }); });`,
      '',
    ],
    [
      'an unknown decorator',
      `${KNEX} import { Transactional } from 'unit-of-work';
       class Shop { @Transactional() async both(id) { await db('orders').insert({ id }); await db('shipments').insert({ id }); } }`,
      'await new Shop().both(id);',
    ],
    [
      'an unknown wrapper',
      `${PG} import { atomicTransaction } from 'unit-of-work';`,
      'await atomicTransaction(async () => { await order(db, id); await ship(db, id); });',
    ],
  ])('are not listed where %s may give a transaction', async (_name, setup, body) => {
    expect(await rows(setup, body)).toEqual([]);
  });

  it.each([
    ['alternatives', PG, 'if (extra) await order(db, id); else await ship(db, id);'],
    [
      'conditions that exclude each other',
      PG,
      "if (extra.kind === 'new') await order(db, id); if (extra.kind === 'paid') await ship(db, id);",
    ],
    ['one table', PG, 'await order(db, id); await order(db, extra);'],
    ['a write after a failure', PG, 'try { await order(db, id); } catch { await ship(db, id); }'],
    [
      'a fallback',
      SUPABASE,
      "const { error } = await db.from('orders').insert({ id }); if (!error) return; await db.from('shipments').insert({ id });",
    ],
    ['an audit row', KNEX, "await db('orders').insert({ id }); await db('audit_logs').insert({ id });"],
    ['a cache', `${PG} import Redis from 'ioredis'; const redis = new Redis();`, "await order(db, id); await redis.del('order:' + id);"],
    ['a request that only asks', PG, "await fetch('https://tax.example/search', { method: 'POST', body: id }); await order(db, id);"],
  ])('are not listed for %s', async (_name, setup, body) => {
    expect(await rows(setup, body)).toEqual([]);
  });

  it('are shown by their call where the table has no name', async () => {
    const body = "await db.send(new PutCommand({ TableName: '', Item: { id } })); await stripe.charges.create({ amount: 1 });";
    expect(await rows(DYNAMO + STRIPE, body)).toEqual(['`place` calls `db.send` and `stripe.charges.create` with no common transaction.']);
  });

  it('leave a payment inside a transaction to the finding that says so', async () => {
    const body = "await db.transaction(async (t) => { await stripe.charges.create({ amount: 1 }); await t('orders').insert({ id }); });";
    expect(await rows(KNEX + STRIPE, body)).toEqual([]);
  });

  it('give one row for each function: money first, then data, then notifications', async () => {
    const setup = `${KNEX + STRIPE + MAIL}
      async function invite(id) { await db('invites').insert({ id }); await mailer.sendMail({ to: id }); }
      async function announce(id) { await db('payments').insert({ id }); await db('notifications').insert({ id }); }
      async function rename(id) { await db('users').update({ id }); await db('teams').update({ id }); }
      async function settle(id) {
        await db('notifications').insert({ id }); await db('users').update({ id });
        await db('wallets').where({ id }).increment('balance', 5); await stripe.refunds.create({ charge: id, amount: 5 });
      }`;
    expect(await rows(setup, 'await [invite, announce, rename, settle][extra](id);')).toEqual([
      '`settle` writes `wallets` and calls `stripe.refunds.create` with no common transaction.',
      '`rename` writes `users` and `teams` with no common transaction.',
      '`announce` writes `payments` and `notifications` with no common transaction.',
      '`invite` writes `invites` and calls `mailer.sendMail` with no common transaction.',
    ]);
  });
});
