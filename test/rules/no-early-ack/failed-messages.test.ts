import { describe, expect, it } from 'vitest';
import { cures } from '../../../rules/shared/advice/cures.ts';
import { reported } from '../../support/reported.ts';
import { findingsOf } from '../../support/run-case.ts';

type Dependencies = Readonly<Record<string, string>>;

async function messages(rule: string, code: string, dependencies: Dependencies = {}): Promise<readonly string[]> {
  const files = new Map([
    ['package.json', JSON.stringify({ dependencies })],
    ['service.ts', code],
  ]);
  return (await findingsOf(files, { rules: [rule] })).map(({ message }) => message);
}

const saying = (text: string): readonly unknown[] => [expect.stringContaining(text)];
const APP = "import express from 'express'; const app = express();";

describe('a failed message', () => {
  const KAFKAJS = "import { Kafka } from 'kafkajs';";
  const CONFLUENT = "import { KafkaJS } from '@confluentinc/kafka-javascript'; const { Kafka } = KafkaJS;";
  const POST = "await fetch('https://depot.acme.dev/parcels', { method: 'POST', body: message.value });";
  const consumer = (imports: string, handler: string): string =>
    `${imports} await new Kafka({}).consumer({ groupId: 'parcels' }).run({ ${handler} });`;
  const caught = (then: string): string =>
    `eachMessage: async ({ message }) => { try { ${POST} } catch (error) { console.error(error); ${then} } }`;
  const batch = `eachBatch: async ({ batch, resolveOffset }) => { for (const message of batch.messages) { resolveOffset(message.offset); ${POST} } }`;

  it.each([
    [KAFKAJS, caught(''), 'wrap failures in a new `Error`'],
    [KAFKAJS, batch, 'wrap failures in a new `Error`'],
    [CONFLUENT, caught(''), 'Rethrow unexpected errors. A failing message blocks its partition'],
  ])('is wrapped only where a TypeError stops the consumer: %s %s', async (imports, handler, advice) => {
    expect(await messages('no-early-ack', consumer(imports, handler))).toEqual(saying(advice));
  });

  it('is not reported once it is wrapped', async () => {
    expect(await messages('no-early-ack', consumer(KAFKAJS, caught("throw new Error('failed', { cause: error });")))).toEqual([]);
  });

  it('needs a retry policy and a subscribed dead-letter topic in Pub/Sub', async () => {
    const code = `import { PubSub } from '@google-cloud/pubsub';
      new PubSub().subscription('parcels').on('message', async (message) => { message.ack(); ${POST} });`;
    expect(await messages('no-early-ack', code)).toEqual([
      expect.stringMatching(/a retry policy.*let Pub\/Sub forward to it, and subscribe/),
    ]);
  });
});

describe('a swallowed error', () => {
  it.each([
    [
      'a forgot-password route',
      "Log the error's message and code, and those of its cause.",
      `${APP} app.post('/forgot', async (req, res) => {
        try { await axios.post('https://mail.acme.dev/send', req.body); } catch (error) { SLOT }
        res.sendStatus(202); });`,
      'console.error(error.message, error.code);',
    ],
    [
      'a log transport',
      'message to `process.stderr`',
      `export class Shipper { async log(line) { try { await axios.post('https://sink.acme.dev/lines', line); } catch (error) { SLOT } } }`,
      'process.stderr.write(String(error));',
    ],
  ])('in %s is told "%s", and following it clears the finding', async (_, caution, code, advised) => {
    const handledBy = (handler: string) =>
      messages('no-swallowed-remote-error', `import axios from 'axios'; ${code.replace('SLOT', handler)}`);
    expect(await handledBy('')).toEqual(saying(caution));
    expect(await handledBy(advised)).toEqual([]);
  });
});

it("gives no figure for Smithy's default delay, which depends on another package and the environment", async () => {
  const code = `import { ConfiguredRetryStrategy } from '@smithy/util-retry';
    export const byDefault = new ConfiguredRetryStrategy(5), written = new ConfiguredRetryStrategy(5, 200);`;
  const found = await messages('require-backoff', code, { '@smithy/util-retry': '4.6.2' });
  expect(found.map((message) => /\d+ ms/.exec(message)?.[0])).toEqual([undefined, '200 ms']);
});

describe('a client that is to be shared', () => {
  const AMQP = 'const client = await connect(process.env.BROKER); await client.createChannel();';
  const REDIS = "const client = createClient(); await client.get('a');";
  const LISTENER = "Give it an `'error'` listener, or a dropped connection ends the process.";

  it.each([
    ['pg', '8.23.1', 'Client', "const client = new Client(); await client.query('SELECT 1');", LISTENER],
    ['redis', '3.1.2', 'createClient', REDIS, LISTENER],
    ['redis', '4.7.1', 'createClient', REDIS, LISTENER],
    ['redis', '6.4.0', 'createClient', REDIS, LISTENER],
    ['amqplib', '2.4.4', 'connect', AMQP, "`{ recovery: true }`, add an `'error'` listener, and open and close a channel per call."],
    ['amqplib', '0.10.9', 'connect', AMQP, "after `'close'` or a failed connect, reconnect on the next call."],
    ['rabbitmq-client', '5.0.8', 'Connection', 'const client = new Connection(); await client.queueDeclare();', LISTENER],
    [
      '@prisma/client',
      '6.19.0',
      'PrismaClient',
      'const client = new PrismaClient(); await client.user.count();',
      "Check that it reconnects after a dropped connection, and listen for any `'error'` event.",
    ],
    ['ioredis', '5.11.1', 'Redis', "const client = new Redis(); await client.get('a');", cures.sharedInstance.fix],
  ])('survives a dropped connection in %s %s', async (name, version, imported, body, ending) => {
    const code = `${APP} import { ${imported} } from '${name}'; app.get('/', async () => { ${body} });`;
    const found = await messages('no-per-call-resilience', code, { [name]: version });
    expect(found.map((message) => message.slice(-ending.length))).toEqual([ending]);
  });
});

describe('a send that is left running', () => {
  const SEND = "fetch('https://depot.acme.dev/parcels', { method: 'POST' })";
  const onWorkers = (body: string) =>
    messages('no-floating-publish', `export default { async fetch(request, env, ctx) { ${body}; return new Response(); } };`, {
      wrangler: '4.0.0',
    });

  it('is handed to the platform if that can keep it running', async () => {
    expect(await onWorkers(`void ${SEND}`)).toEqual(saying('pass its promise to `ctx.waitUntil()`'));
    expect(await onWorkers(`ctx.waitUntil(${SEND})`)).toEqual([]);
  });

  it('is warned of a timer only if it is in one', async () => {
    expect(await onWorkers(`setTimeout(() => ${SEND}, 10)`)).toEqual(saying('The timer may never fire'));
    expect(await onWorkers(`void ${SEND}`)).toEqual([expect.not.stringContaining('timer')]);
  });

  async function inFiles(files: Record<string, string>, dependencies = {}) {
    const all = new Map([['package.json', JSON.stringify({ dependencies })], ...Object.entries(files)]);
    return (await findingsOf(all, { rules: ['no-floating-publish'] })).map(({ message }) => message);
  }

  it.each([
    ['14.2.0', `export async function POST() { void ${SEND}; }`, 'Await it before answering'],
    ['15.1.0', `export async function POST() { void ${SEND}; }`, 'pass its promise to `after()`'],
    ['15.1.0', "import { ship } from '../../ship'; export async function POST() { ship(); }", 'Await it before answering'],
  ])("is not handed to Netlify's context by a route of Next.js %s: %s", async (next, route, advice) => {
    const files = { 'netlify.toml': '', 'app/ship/route.ts': route, 'ship.ts': `export function ship() { void ${SEND}; }` };
    expect(await inFiles(files, { next })).toEqual(saying(advice));
  });

  it("is not handed to a Worker's ctx by a framework's route", async () => {
    const inHono = (body: string) =>
      inFiles({
        'wrangler.toml': 'main = "src/main.ts"',
        'src/main.ts': `import { Hono } from 'hono'; import { waitUntil } from 'cloudflare:workers'; const app = new Hono();
          app.post('/', (c) => { ${body}; return c.text('ok'); }); export default app;`,
      });
    expect(await inHono(`void ${SEND}`)).toEqual(saying('pass its promise to `waitUntil()` from `cloudflare:workers`'));
    expect(await inHono(`waitUntil(${SEND})`)).toEqual([]);
    const route = { 'wrangler.toml': '', 'app/ship/route.ts': `export async function POST() { void ${SEND}; }` };
    expect(await inFiles(route, { next: '14.2.0' })).toEqual(saying('Await it before answering'));
  });

  it('is made a native promise on Supabase', async () => {
    const onSupabase = (wrap: (query: string) => string) =>
      inFiles({
        'supabase/functions/log/index.ts': `import { createClient } from 'npm:@supabase/supabase-js@2'; const db = createClient(url, key);
          Deno.serve(async () => { ${wrap("db.from('log').insert({})")}; return new Response(); });`,
      });
    expect(await onSupabase((query) => `void ${query}`)).toEqual(saying('`EdgeRuntime.waitUntil()`, wrapped in `Promise.resolve()`'));
    expect(await onSupabase((query) => `EdgeRuntime.waitUntil(Promise.resolve(${query}))`)).toEqual([]);
  });

  it('is awaited on other platforms', async () => {
    const code = `import { onCall } from 'firebase-functions/v2/https'; export const ship = onCall(async () => { void ${SEND}; });`;
    expect(await messages('no-floating-publish', code, { 'firebase-functions': '6.0.0' })).toEqual(saying('Await it before answering'));
  });
});

describe("got's calculateDelay", () => {
  const request = (delay: string, retry = '', options = ''): string => `import got from 'got';
    export const tides = (signal) => got('https://tides.acme.dev', { ${options}
      retry: { limit: 3, ${retry} calculateDelay: ({ computedValue, attemptCount }) => ${delay} } });`;
  const GOT_14 = { got: '14.6.6' };
  const STOP = 'return 0 when `computedValue` is 0';
  const ADDED = 'computedValue + Math.random() * 100';

  describe.each(['require-jitter', 'require-backoff'])('is advised by %s', (rule) => {
    it.each([
      ['14.6.6', '', true],
      ['*', '', true],
      ['16.3.2', 'enforceRetryRules: false,', true],
      ['14.6.6', 'enforceRetryRules: true,', false],
      ['16.3.2', '', false],
    ])('to keep the stop in %s %s: %s', async (got, retry, hasStop) => {
      const found = await messages(rule, request('computedValue ? 1000 : 0', retry), { got });
      expect(found.map((message) => message.includes(STOP))).toEqual([hasStop]);
    });

    it('in a way that clears the finding', async () => {
      const advised = 'computedValue === 0 ? 0 : Math.min(2 ** attemptCount * 500, 8000) + Math.random() * 100';
      expect(await messages(rule, request(advised), GOT_14)).toEqual([]);
      expect(await messages('require-retry-limit', request(advised), GOT_14)).toEqual([]);
    });
  });

  it.each([ADDED, '1000', 'attemptCount * 500', 'Math.min(Math.pow(2, attemptCount) * 20, 200)', 'Math.max(500, 2 ** attemptCount)'])(
    'never stops with %s',
    async (delay) => {
      expect(await messages('require-retry-limit', request(delay), GOT_14)).toEqual(saying(STOP));
      expect(await messages('no-retry-on-permanent-error', request(delay), GOT_14)).toHaveLength(1);
    },
  );

  it.each([
    `computedValue && ${ADDED}`,
    'computedValue * (1 + Math.random())',
    'Math.min(computedValue, 9000)',
    'attemptCount > 3 ? 0 : 1000',
    'attemptCount < 3 && 1000',
    '(4 - attemptCount) * 1000',
    '{ if (attemptCount < 3) return 1000; }',
    '{ if (attemptCount > 3) throw new Error(); return 1000; }',
  ])('can stop with %s', async (delay) => {
    expect(await messages('require-retry-limit', request(delay), GOT_14)).toEqual([]);
  });

  it.each([
    ['16.3.2', request(ADDED)],
    ['*', request(ADDED)],
    ['14.6.6', request(ADDED, 'enforceRetryRules: true,')],
    ['14.6.6', request(ADDED, '', 'signal,')],
    ['14.6.6', request(ADDED, '', 'hooks: { beforeRetry: [stop] },')],
    ['14.6.6', request(ADDED).replace('=> got(', '=> got.extend({ retry: { enforceRetryRules: true } })(')],
  ])('is not endless where something else may stop it: %s %s', async (got, code) => {
    expect(await messages('require-retry-limit', code, { got })).toEqual([]);
  });
});

describe('a claim', () => {
  const RULE = 'no-check-then-act';
  const PRISMA = { '@prisma/orm-postgres': '8.0.1' };
  const DB = "import postgres from '@prisma/orm-postgres/runtime'; const db = postgres({ url: process.env.DB });";
  const bonus = (claim: string): string => `${DB} export async function credit(id) {
      const bonus = await db.orm.public.Bonus.where({ memberId: id }).first();
      if (bonus.status !== 'open') return;
      await db.transaction(async (tx) => {
        const claimed = await tx.orm.public.Bonus.${claim}({ status: 'paid' });
        if (!claimed) return;
        await tx.execute(db.raw.sql\`UPDATE accounts SET balance = balance + \${bonus.amount} WHERE id = \${id}\`.affectedCount().build());
      });
    }`;
  const resultOf = (code: string) => reported(RULE, code, { 'package.json': JSON.stringify({ dependencies: PRISMA }) });

  it('names the method of Prisma 8 that tests its filter', async () => {
    expect(await messages(RULE, bonus('where({ memberId: id }).updateFirst'), PRISMA)).toEqual(
      saying('with `updateAndCount`, not `updateFirst`, filtered by id and the tested condition'),
    );
    expect(await messages(RULE, bonus('where({ memberId: id }).updateAndCount'), PRISMA)).toEqual([
      expect.not.stringContaining('updateFirst'),
    ]);
  });

  it.each([
    ["where({ memberId: id, status: 'open' }).updateFirst", 'hotspot'],
    ["where({ id: bonus.id, status: 'open' }).updateFirst", 'nothing'],
    ["where({ memberId: id, status: 'open' }).updateAndCount", 'nothing'],
  ])('by %s gives: %s', async (claim, result) => {
    expect(await resultOf(bonus(claim))).toBe(result);
  });

  it.each([
    ['where({ sku }).updateFirst', 'finding'],
    ['where({ sku }).where((row) => row.stock.gte(1)).updateFirst', 'hotspot'],
  ])('of stock by %s gives: %s', async (write, result) => {
    const code = `${DB} export async function sell(sku) {
      const item = await db.orm.public.Item.where({ sku }).first();
      if (item.stock < 1) return;
      if (!(await db.orm.public.Item.${write}((row, { fns }) => ({ stock: fns.raw\`\${row.stock} - 1\`.returns('pg/int4@1') })))) throw new Error('sold out');
    }`;
    expect(await resultOf(code)).toBe(result);
  });

  it.each([
    ['findByIdAndUpdate', saying('with `findOneAndUpdate`, not `findByIdAndUpdate`')],
    ['findOneAndUpdate', []],
  ])('by %s of Mongoose', async (method, expected) => {
    const code = `import mongoose from 'mongoose'; import Stripe from 'stripe';
      const stripe = new Stripe(process.env.KEY); const Payout = mongoose.model('Payout', new mongoose.Schema({}));
      export async function pay(id) {
        const payout = await Payout.findById(id);
        if (payout.status !== 'open') return;
        if (!(await Payout.${method}({ _id: id, status: 'open' }, { status: 'paid' }))) return;
        await stripe.transfers.create({ amount: payout.amount });
      }`;
    expect(await messages(RULE, code)).toEqual(expected);
  });
});

describe('a lease', () => {
  const CLIENTS = `import { DynamoDBClient } from '@aws-sdk/client-dynamodb'; import { Pool } from 'pg';
    import { DynamoDBDocumentClient, GetCommand, PutCommand } from '@aws-sdk/lib-dynamodb';
    import { MongoClient } from 'mongodb'; import { PrismaClient } from '@prisma/client';
    const mongo = new MongoClient(process.env.URL).db().collection('locks'); const prisma = new PrismaClient();
    const db = DynamoDBDocumentClient.from(new DynamoDBClient({})); const pool = new Pool();`;
  const put = (more: string): string =>
    `await db.send(new PutCommand({ TableName: 'locks', Item: { name, owner, expiresAt: Date.now() + 30000 }, ${more} }));`;
  const { variants } = cures.storeLease;

  it.each([
    [put("ConditionExpression: 'expiresAt < :now', ExpressionAttributeValues: { ':now': Date.now() }"), variants.dynamodb],
    [
      `const { Item: lease } = await db.send(new GetCommand({ TableName: 'locks', Key: { name } }));
      if (lease.expiresAt > Date.now()) return; ${put('')}`,
      variants.dynamodb,
    ],
    [`${put('')} await pool.query('UPDATE locks SET owner = $1 WHERE expires_at < $2', [owner, new Date()]);`, variants.sql],
    ['await mongo.updateOne({ name, expiresAt: { $lt: new Date() } }, { $set: { owner } });', variants.any],
    ['await mongo.updateOne({ name, expiresAt: { $lt: new Date() } }, { $set: { owner } }, { upsert: true });', '`$$NOW` in MongoDB'],
    ['await prisma.lock.updateMany({ where: { name, expiresAt: { lt: new Date() } }, data: { owner } });', variants.any],
  ])("is left to the store's clock only if it has one: %s", async (body, advice) => {
    const code = `${CLIENTS} export async function acquireLease(name, owner) { ${body} }`;
    expect(await messages('no-wall-clock-lease', code)).toEqual(saying(advice));
  });
});

describe('a timeout', () => {
  it("for Graphile Worker comes with a listener for the pool's errors", async () => {
    const code = (pool: string, options: string): string => `import { makeWorkerUtils } from 'graphile-worker'; import { Pool } from 'pg';
      ${pool} const utils = await makeWorkerUtils({ ${options} }); export const add = () => utils.addJob('mail', {});`;
    const pool = `const pgPool = new Pool({ statement_timeout: 5000, connectionTimeoutMillis: 5000 });
      pgPool.on('error', console.error);`;
    expect(await messages('require-timeout', code('', ''))).toEqual(saying('give that pool an `error` listener'));
    expect(await messages('require-timeout', code(pool, 'pgPool'))).toEqual([]);
  });
});
