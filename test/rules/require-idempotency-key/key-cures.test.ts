import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

/** Bodies of `credit(op, id, amount)`. Each right one is also run with an `op` that is new in every attempt. */
interface Store {
  readonly client: string;
  readonly right: Readonly<Record<string, string>>;
  readonly wrong: Readonly<Record<string, string>>;
}

interface Claimed {
  readonly transaction: (body: string) => string;
  readonly claim: string;
  /** True for a duplicate. */
  readonly lost: string;
  readonly add: string;
  readonly upsert?: string;
}

function claimed(client: string, { transaction, claim, lost, add, upsert }: Claimed, right: Store['right'] = {}, wrong = {}): Store {
  return {
    client,
    right: { claim: transaction(`${claim} if (${lost}) return; ${add}`), ...right },
    wrong: {
      'transaction alone': transaction(add),
      'ignored claim': transaction(`${claim} ${add}`),
      'inverted claim': transaction(`${claim} if (!(${lost})) return; ${add}`),
      ...(upsert !== undefined && { 'upsert as claim': transaction(`${upsert} if (${lost}) return; ${add}`) }),
      ...wrong,
    },
  };
}

const unlessDuplicate = (body: string, code: string): string =>
  `try { ${body} } catch (error) { if (error.code !== '${code}') throw error; }`;

const KNEX = `import knex from 'knex'; const db = knex({ client: 'pg', connection: process.env.DATABASE_URL });`;
const knex = {
  transaction: (body: string) => `await db.transaction(async (t) => { ${body} });`,
  claim: `const r = await t('operations').insert({ op_id: op }).onConflict('op_id').ignore().returning('op_id');`,
  upsert: `const r = await t('operations').insert({ op_id: op }).onConflict('op_id').merge().returning('op_id');`,
  lost: 'r.length === 0',
  add: `await t('accounts').where({ id }).increment('balance', amount);`,
};
const pg = {
  transaction: (body: string) => `const c = await pool.connect();
    try { await c.query('BEGIN'); ${body} await c.query('COMMIT'); } catch (e) { await c.query('ROLLBACK'); throw e; } finally { c.release(); }`,
  claim: `const r = await c.query('INSERT INTO operations (op_id, account_id) VALUES ($1, $2) ON CONFLICT DO NOTHING', [op, id]);`,
  upsert: `const r = await c.query('INSERT INTO operations (op_id) VALUES ($1) ON CONFLICT (op_id) DO UPDATE SET seen_at = now()', [op]);`,
  lost: 'r.rowCount === 0',
  add: `await c.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1', [id, amount]);`,
};
const prismaAdd = 'account.update({ where: { id }, data: { balance: { increment: amount } } })';
const mongoAdd = (filter: string, more: string): string =>
  `await accounts.updateOne({ _id: id, ${filter} }, { $inc: { balance: amount }, ${more} });`;
const dynamo = (condition: string): string => `await db.send(new TransactWriteCommand({ TransactItems: [
  { Put: { TableName: 'operations', Item: { id: op }, ${condition} } },
  { Update: { TableName: 'accounts', Key: { id }, UpdateExpression: 'ADD balance :a', ExpressionAttributeValues: { ':a': amount } } }] }));`;

const STORES: Readonly<Record<string, Store>> = {
  pg: claimed(
    `import { Pool } from 'pg'; const pool = new Pool();`,
    pg,
    {
      'rejected insert': unlessDuplicate(
        pg.transaction(`await c.query('INSERT INTO operations (id) VALUES ($1)', [op]); ${pg.add}`),
        '23505',
      ),
      'conflict key': `await pool.query('INSERT INTO orders (ref, total) VALUES ($1, $2) ON CONFLICT (ref) DO NOTHING', [op, amount]);`,
    },
    {
      'addition on the pool': pg.transaction(`${pg.claim} if (${pg.lost}) return; ${pg.add.replace('c.query', 'pool.query')}`),
      'no transaction': `${pg.claim} if (${pg.lost}) return; ${pg.add}`.replaceAll('c.query', 'pool.query'),
    },
  ),
  knex: claimed(
    KNEX,
    knex,
    {
      'id inserted last': knex.transaction(`${knex.add} await t('operations').insert({ id: op });`),
      'late claim that throws': knex.transaction(`${knex.add} ${knex.claim} if (${knex.lost}) throw new Error('again');`),
      lookup: knex.transaction(
        `if (await t('operations').where({ id: op }).first()) return; await t('operations').insert({ id: op }); ${knex.add}`,
      ),
      'claimed insert': knex.transaction(`${knex.claim} if (${knex.lost}) return; await t('orders').insert({ total: amount });`),
    },
    {
      'late claim that returns': knex.transaction(`${knex.add} ${knex.claim} if (${knex.lost}) return;`),
      'swallowed rejection': knex.transaction(`${unlessDuplicate(`await t('operations').insert({ id: op });`, '23505')} ${knex.add}`),
    },
  ),
  prisma: claimed(
    `import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();`,
    {
      transaction: (body) => `await db.$transaction(async (t) => { ${body} });`,
      claim: 'const r = await t.operation.createMany({ data: [{ id: op }], skipDuplicates: true });',
      lost: 'r.count === 0',
      add: `await t.${prismaAdd};`,
    },
    { batch: unlessDuplicate(`await db.$transaction([db.operation.create({ data: { id: op } }), db.${prismaAdd}]);`, 'P2002') },
    {
      'batch that skips': `await db.$transaction([db.operation.createMany({ data: [{ id: op }], skipDuplicates: true }), db.${prismaAdd}]);`,
    },
  ),
  kysely: claimed(`import { Kysely } from 'kysely'; const db = new Kysely({});`, {
    transaction: (body) => `await db.transaction().execute(async (t) => { ${body} });`,
    claim: `const r = await t.insertInto('operations').values({ id: op }).onConflict((c) => c.column('id').doNothing()).returning('id').executeTakeFirst();`,
    upsert: `const r = await t.insertInto('operations').values({ id: op }).onConflict((c) => c.column('id').doUpdateSet({ id: op })).returning('id').executeTakeFirst();`,
    lost: '!r',
    add: `await t.updateTable('accounts').set((eb) => ({ balance: eb('balance', '+', amount) })).where('id', '=', id).execute();`,
  }),
  sequelize: claimed(
    `import { Sequelize } from 'sequelize'; const db = new Sequelize(process.env.DATABASE_URL);
     const Account = db.define('Account', {}), Operation = db.define('Operation', {}), Order = db.define('Order', {});`,
    {
      transaction: (body) => `await db.transaction(async (transaction) => { ${body} });`,
      claim: 'const [, created] = await Operation.findOrCreate({ where: { id: op }, transaction });',
      lost: '!created',
      add: `await Account.increment('balance', { by: amount, where: { id }, transaction });`,
    },
    { findOrCreate: 'await Order.findOrCreate({ where: { ref: op }, defaults: { total: amount } });' },
  ),
  mongodb: {
    client: `import { MongoClient } from 'mongodb'; const accounts = new MongoClient(process.env.URL).db().collection('accounts');`,
    right: {
      'recorded id': mongoAdd('applied: { $ne: op }', '$push: { applied: op }'),
      'id in a subdocument': mongoAdd(`'entries.op': { $nin: [op] }`, '$push: { entries: { op } }'),
    },
    wrong: { 'id never recorded': mongoAdd('applied: { $ne: op }', ''), 'id never tested': mongoAdd('', '$addToSet: { applied: op }') },
  },
  dynamodb: {
    client: `import { DynamoDBClient } from '@aws-sdk/client-dynamodb';
      import { DynamoDBDocumentClient, TransactWriteCommand } from '@aws-sdk/lib-dynamodb';
      const db = DynamoDBDocumentClient.from(new DynamoDBClient({ maxAttempts: 1 }));`,
    right: { 'conditional put': dynamo(`ConditionExpression: 'attribute_not_exists(id)'`) },
    wrong: { 'plain put': dynamo('') },
  },
  redis: claimed(
    `import Redis from 'ioredis'; const redis = new Redis();`,
    {
      transaction: (body) => body,
      claim: `const r = await redis.set('op:' + op, '1', 'EX', 86400, 'NX');`,
      upsert: `const r = await redis.set('op:' + op, '1', 'EX', 86400);`,
      lost: '!r',
      add: `await redis.hincrby('player:' + id, 'balance', amount);`,
    },
    {},
    { multi: `await redis.multi().hincrby('player:' + id, 'balance', amount).exec();` },
  ),
};

const retried = (op: string): string => `const op = randomUUID(); await withRetry(() => credit(${op}, req.params.id, req.body.amount));`;
const delivered = (
  op: string,
): string => `const { id: op } = stripe.webhooks.constructEvent(req.body, req.get('stripe-signature'), 'secret');
  await credit(${op}, req.body.account, req.body.amount);`;

type Case = readonly [name: string, body: string, route: string];

/** What is said about each case that has a finding or a hotspot. Every case has its own repository and route file. */
async function noticesOf(client: string, cases: readonly Case[], retryOptions = ''): Promise<Record<string, string>> {
  const files = cases.flatMap(([, body, route], index): [string, string][] => [
    [`src/repository-${index}.ts`, `${client}\nexport async function credit(op, id, amount) { ${body} }`],
    [
      `src/route-${index}.ts`,
      `import { randomUUID } from 'node:crypto'; import express from 'express'; import Stripe from 'stripe';
       import { credit } from './repository-${index}'; import { withRetry } from './retry';
       const stripe = new Stripe('key');
       express().post('/paid', async (req, res) => { ${route} res.end(); });`,
    ],
  ]);
  const root = scratch({
    ...Object.fromEntries(files),
    'src/retry.ts': `import pRetry from 'p-retry'; export const withRetry = (fn) => pRetry(fn, { retries: 3, ${retryOptions} });`,
  });
  const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: ['require-idempotency-key'], hotspots: true });
  const notices = [...hotspots.map(({ location, question }) => ({ location, message: question })), ...findings];
  return Object.fromEntries(
    notices.map(({ location, message }) => [cases[Number(/\d+/.exec(location.path)?.[0])]?.[0] ?? location.path, message]),
  );
}

describe.each(Object.entries(STORES))('the cures in %s', (store, { client, right, wrong }) => {
  it.each([
    ['a retry', retried],
    ['a webhook', delivered],
  ])('are told apart in %s', async (_context, route) => {
    const working = Object.entries(right).map(([name, body]): Case => [name, body, route('op')]);
    const broken = [
      ...Object.entries(wrong).map(([name, body]): Case => [name, body, route('op')]),
      ...Object.entries(right).map(([name, body]): Case => [`${name}, with a new id`, body, route('randomUUID()')]),
    ];
    const noticed = Object.keys(await noticesOf(client, [...working, ...broken]));
    // Redis commits the claim by itself, so a failed addition loses the event.
    const lost = store === 'redis' && route === delivered ? ['claim'] : [];
    expect(noticed.sort()).toEqual([...lost, ...broken.map(([name]) => name)].sort());
  });
});

describe('a retried transaction', () => {
  const cases = Object.entries({
    addition: knex.transaction(knex.add),
    counter: knex.transaction(`await t('pages').where({ id }).increment('views', 1);`),
    insert: knex.transaction(`await t('notes').insert({ id_of_account: id });`),
  }).map(([name, body]): Case => [name, body, retried('op')]);

  it('is asked about only if it adds an amount', async () => {
    const notices = await noticesOf(KNEX, cases);
    expect(Object.keys(notices)).toEqual(['addition']);
    expect(notices.addition).toContain('if the reply to COMMIT is lost');
  });

  it('is not asked about if only conflicts are retried', async () => {
    expect(await noticesOf(KNEX, cases, `shouldRetry: ({ error }) => error.code === '40001' || error.code === '40P01'`)).toEqual({});
  });

  it('is asked about if its claim commits separately', async () => {
    const body = knex.transaction(`${knex.claim.replace('await t(', 'await db(')} if (${knex.lost}) return; ${knex.add}`);
    expect((await noticesOf(KNEX, [['apart', body, retried('op')]])).apart).toContain('keeps the next attempt from skipping it');
  });
});

it('asks about a webhook unless its duplicate check is seen', async () => {
  const insert = `await db('tickets').insert({ subject: amount });`;
  const lookup = `const box = await db('boxes').where({ id }).first(); if (!box || box.state !== 'open') return; ${insert}`;
  const cases = Object.entries({
    fragment: `if (!(await db('desks').where({ id }).first('id', db.raw('lower(team) as team')))) return; ${insert}`,
    neighbours: `const run = async (work) => await work(); await run(async () => { ${insert} await db('notes').insert({ text: id }); });`,
    stamp: `${lookup} await db('boxes').where({ id }).update({ last_seen_at: new Date() });`,
    'tested column': `${lookup} await db('boxes').where({ id }).update({ state: 'closed' });`,
  }).map(([name, body]): Case => [name, body, delivered('op')]);
  expect(Object.keys(await noticesOf(KNEX, cases)).sort()).toEqual(['fragment', 'neighbours', 'stamp']);
});

describe.each([
  ['a retry', retried],
  ['a webhook', delivered],
])('a claim in %s', (_context, route) => {
  it('is asked about if an insert that shares its error handler runs outside its transaction', async () => {
    const cases = ['c', 'pool'].map((on): Case => [
      on,
      unlessDuplicate(
        pg.transaction(`await c.query('INSERT INTO operations (id) VALUES ($1)', [op]);
          await ${on}.query('INSERT INTO payouts (seller, amount) VALUES ($1, $2)', [id, amount]);`),
        '23505',
      ),
      route('op'),
    ]);
    const notices = await noticesOf(`import { Pool } from 'pg'; const pool = new Pool();`, cases);
    expect(Object.keys(notices)).toEqual(['pool']);
    expect(notices.pool).toContain('no transaction around both');
  });

  it('is asked about if its Mongoose field is not unique', async () => {
    const cases = ['unique: true', 'index: { unique: true }', 'index: true'].map((option): Case => [
      option,
      `const Seen = model('Seen', new Schema({ eventId: { type: String, ${option} } }));
       ${unlessDuplicate(
         `await mongoose.connection.transaction(async (session) => {
            await Seen.create([{ eventId: op }], { session });
            await Account.updateOne({ _id: id }, { $inc: { balance: amount } }, { session });
          });`,
         'E11000',
       )}`,
      route('op'),
    ]);
    const client = `import mongoose, { model, Schema } from 'mongoose'; const Account = model('Account', new Schema({ balance: Number }));`;
    expect(Object.keys(await noticesOf(client, cases))).toEqual(['index: true']);
  });
});

it('asks about a retried payment whose only key in sight is new in each attempt', async () => {
  const cases = ['note', 'request_id'].map((column): Case => [
    column,
    `await db('payments').insert({ id: op, ${column}: id, amount }).onConflict().ignore();`,
    retried('randomUUID()'),
  ]);
  expect(Object.keys(await noticesOf(KNEX, cases))).toEqual(['note']);
});

it('accepts an imported duplicate key error, unless the id has the number of the attempt', async () => {
  const client = `import { Sequelize, UniqueConstraintError } from 'sequelize'; const db = new Sequelize(process.env.DATABASE_URL);
    const Account = db.define('Account', {}), Refund = db.define('Refund', {});`;
  const cases = ['op', 'op + attempt'].map((key): Case => [
    key,
    `for (let attempt = 0; attempt < 3; attempt++) {
       try {
         await db.transaction(async (transaction) => {
           await Refund.create({ returnId: ${key} }, { transaction });
           await Account.increment('balance', { by: amount, where: { id }, transaction });
         });
         return;
       } catch (error) { if (error instanceof UniqueConstraintError) return; await new Promise((done) => setTimeout(done, 200)); }
     }
     throw new Error('gave up');`,
    'await credit(req.body.op, req.params.id, req.body.amount);',
  ]);
  expect(Object.keys(await noticesOf(client, cases))).toEqual(['op + attempt']);
});
