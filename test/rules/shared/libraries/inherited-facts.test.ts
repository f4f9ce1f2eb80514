import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { scratch } from '../../../support/scratch.ts';

type Versions = Readonly<Record<string, string>>;

/** The messages of the rule's findings. */
async function findings(rule: string, dependencies: Versions, code: string): Promise<string[]> {
  const root = scratch({ 'package.json': JSON.stringify({ dependencies }), 'src/app.ts': code });
  const { judgements } = await analyse({ root, rules: [rule], contexts: ['server'] });
  return judgements.filter(({ verdict }) => verdict === 'breaks').map(({ message }) => message ?? '');
}

const STRIPE = `import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);`;
const PG = `import { Client, Pool } from 'pg';`;

describe('versions and forks inherit', () => {
  it.each(['12.18.0', '16.12.0', '18.0.0'])('that Stripe %s rejects a second full refund', async (stripe) => {
    const cancel = (amount: string): string => `${STRIPE} ${PG} const pool = new Pool();
      export async function cancel(id) {
        const { rows } = await pool.query('SELECT status, intent FROM orders WHERE id = $1', [id]);
        if (rows[0].status !== 'paid') return;
        await stripe.refunds.create({ payment_intent: rows[0].intent, ${amount} });
        await pool.query("UPDATE orders SET status = 'refunded' WHERE id = $1", [id]);
      }`;
    expect(await findings('no-check-then-act', { stripe }, cancel(''))).toEqual([]);
    expect(await findings('no-check-then-act', { stripe }, cancel('amount: 5'))).toHaveLength(1);
  });

  const mongoose = `import mongoose from 'mongoose'; const Purse = mongoose.model('Purse', new mongoose.Schema({}));`;
  const typegoose = `import { getModelForClass } from '@typegoose/typegoose'; const Purse = getModelForClass(class {});`;
  it.each([
    ['6.8.4', mongoose],
    ['8.9.0', mongoose],
    ['8.9.0', typegoose],
  ])('what save() does in Mongoose %s: %s', async (version, model) => {
    const lost = (change: string) =>
      findings(
        'no-lost-update',
        { mongoose: version },
        `${model} export async function edit(id, by) { const purse = await Purse.findById(id); ${change}; await purse.save(); }`,
      );
    expect(await lost('purse.balance = purse.balance + by')).toHaveLength(1);
    expect(await lost('purse.balance = purse.balance + by; purse.increment()')).toEqual([]);
    expect(await lost('purse.owners = purse.owners.filter((owner) => owner !== by)')).toEqual([]);
  });

  it.each(['ioredis', 'iovalkey'])('that exec() of %s gives null', async (name) => {
    const code = `import Redis from '${name}'; const base = new Redis();
      export async function add(key, amount) {
        const own = base.duplicate();
        await own.watch(key);
        const total = Number(await own.get(key));
        await own.multi().set(key, total + amount).exec();
      }`;
    const { judgements } = await analyse({ root: scratch({ 'src/app.ts': code }), rules: ['no-lost-update'], contexts: ['server'] });
    expect(judgements.map(({ verdict }) => verdict)).toEqual(['unknown']);
  });

  it.each(['9.0.3', '10.4.0', '11.1.2'])('the URL timeout of pg-boss %s', async (version) => {
    const code = (query: string): string =>
      `import Boss from 'pg-boss'; const boss = new Boss('postgres://db.acme.dev/jobs${query}'); export const add = () => boss.send('a');`;
    expect(await findings('require-timeout', { 'pg-boss': version }, code('?query_timeout=6000'))).toEqual([]);
    expect(await findings('require-timeout', { 'pg-boss': version }, code(''))).toHaveLength(1);
  });
});

describe('a session lock', () => {
  const drizzle = `${PG} import { sql } from 'drizzle-orm'; import { drizzle } from 'drizzle-orm/node-postgres';`;
  const mikro = (options = ''): string =>
    `import { MikroORM } from '@mikro-orm/postgresql'; const { em } = await MikroORM.init({ ${options} });`;
  const postgres = `import postgres from 'postgres';`;
  const slonik = `import { createPool, sql } from 'slonik'; const db = await createPool(process.env.DB);`;
  const execute = 'db.execute(sql`SQL`)';

  it.each([
    [`${drizzle} const db = drizzle(process.env.DB);`, execute, true],
    [`${drizzle} const db = drizzle(new Pool());`, execute, true],
    [`${drizzle} const db = drizzle({ client: new Pool() });`, execute, true],
    [`${drizzle} const db = drizzle(new Pool({ max: 1 }));`, execute, false],
    [`${drizzle} const db = drizzle({ connection: { max: 1 } });`, execute, false],
    [`${drizzle} const db = drizzle(new Client());`, execute, false],
    [`${drizzle} const db = drizzle(await new Pool().connect());`, execute, false],
    [`${drizzle} import { client } from 'elsewhere'; const db = drizzle(client);`, execute, false],
    [mikro(), "em.getConnection().execute('SQL')", true],
    [mikro('pool: { max: 1 }'), "em.getConnection().execute('SQL')", false],
    [mikro(), "em.getConnection().execute('SQL', [], 'all', em.getTransactionContext())", false],
    [mikro(), "em.execute('SQL')", true],
    [`${postgres} const sql = postgres(process.env.DB);`, 'sql`SQL`', true],
    [`${postgres} const sql = postgres(process.env.DB, { max: 1 });`, 'sql`SQL`', false],
    [`${postgres} const sql = await postgres(process.env.DB).reserve();`, 'sql`SQL`', false],
    [`import pgp from 'pg-promise'; const db = pgp()(process.env.DB);`, "db.any('SQL')", true],
    [slonik, 'db.query(sql.unsafe`SQL`)', true],
    [`import mysql from 'mysql'; const db = mysql.createPool({});`, "db.query('SQL')", true],
    [`import mysql from 'mysql'; const db = mysql.createConnection({});`, "db.query('SQL')", false],
  ])('after %s through %s is on a pool: %s', async (setup, call, isPooled) => {
    const [lock, unlock] = setup.includes('mysql')
      ? ['GET_LOCK(1, 5)', 'RELEASE_LOCK(1)']
      : ['pg_advisory_lock(1)', 'pg_advisory_unlock(1)'];
    const code = `${setup} export async function tidy(work) {
      await ${call.replace('SQL', `SELECT ${lock}`)};
      try { await work(); } finally { await ${call.replace('SQL', `SELECT ${unlock}`)}; }
    }`;
    const messages = await findings('require-lock-release', {}, code);
    expect(messages.some((message) => message.includes('through a pool'))).toBe(isPooled);
  });

  it('is on one connection in a transaction', async () => {
    const code = `${drizzle} const db = drizzle(process.env.DB);
      export const tidy = (work) => db.transaction(async (tx) => {
        await tx.execute(sql\`SELECT pg_advisory_lock(1)\`);
        try { await work(); } finally { await tx.execute(sql\`SELECT pg_advisory_unlock(1)\`); }
      });`;
    expect(await findings('require-lock-release', {}, code)).toEqual([]);
  });
});

describe('rethrowing one class of error', () => {
  it.each([
    ['StripeError', '', 0],
    ['StripeCardError', '', 1],
    ['StripeError', "await pool.query('INSERT INTO payers VALUES (1)');", 1],
  ])('%s, around Stripe and "%s", swallows %i', async (name, more, count) => {
    const code = `${STRIPE} ${PG} const pool = new Pool();
      export async function enrol(name) {
        try { await stripe.customers.create({ name }); ${more} }
        catch (error) { if (error instanceof Stripe.errors.${name}) throw error; }
      }`;
    expect(await findings('no-swallowed-remote-error', { stripe: '16.12.0' }, code)).toHaveLength(count);
  });

  it.each([
    ['StripeError', 0],
    ['StripeCardError', 1],
  ])('%s in a job loses %i', async (name, count) => {
    const code = `${STRIPE} import { Worker } from 'bullmq';
      new Worker('payers', async (job) => {
        try { await stripe.customers.create({ name: job.data.name }); }
        catch (error) { console.error(error); if (error instanceof Stripe.errors.${name}) throw error; }
      });`;
    expect(await findings('no-early-ack', {}, code)).toHaveLength(count);
  });
});

describe('the result of a miss', () => {
  it.each([
    ["update({ status: 'paid' })", 1],
    ["update({ status: 'paid', count: 1 })", 1],
    ["update({ status: 'paid' }, { count: 'exact' })", 0],
    ["delete({ count: 'exact' })", 0],
  ])('has a count in Supabase only on request: %s', async (write, count) => {
    const code = `${STRIPE} import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);
      export async function pay(id) {
        const { data: payout } = await db.from('payouts').select().eq('id', id).single().throwOnError();
        if (payout.status !== 'due') return;
        const { count, error } = await db.from('payouts').${write}.eq('id', id).eq('status', 'due');
        if (error || count === 0) return;
        await stripe.transfers.create({ amount: payout.amount });
      }`;
    expect(await findings('no-check-then-act', {}, code)).toHaveLength(count);
  });

  it.each([
    ['4.7.1', '=== false', true],
    ['4.7.1', '=== 0', false],
    ['4.7.1', '== 0', true],
    ['6.4.0', '=== 0', true],
    ['6.4.0', '=== false', false],
    ['6.4.0', '== false', true],
  ])('of setNX in node-redis %s is %s: %s', async (redis, test, isGuard) => {
    const code = `${STRIPE} ${PG} import express from 'express'; import { createClient } from 'redis';
      const pool = new Pool(), redis = createClient();
      express().post('/webhook', async (request, response) => {
        const event = stripe.webhooks.constructEvent(request.body, request.headers['stripe-signature'], process.env.SECRET);
        if ((await redis.setNX(\`seen:\${event.id}\`, '1')) ${test}) return response.end();
        await pool.query('UPDATE wallets SET balance = balance + 5 WHERE id = $1', [event.data.object.customer]);
        response.end();
      });`;
    const root = scratch({ 'package.json': JSON.stringify({ dependencies: { redis } }), 'src/app.ts': code });
    const { hotspots = [], findings: found } = await analyse({
      root,
      rules: ['require-idempotency-key'],
      contexts: ['server'],
      hotspots: true,
    });
    // A working claim commits before the credit, which leaves a hotspot.
    expect([found.length, hotspots.length]).toEqual(isGuard ? [0, 1] : [1, 0]);
  });
});

describe("undici's RetryAgent", () => {
  it.each([
    ['new Agent({ headersTimeout: 2000, bodyTimeout: 2000 })', 0],
    ['new RetryAgent(new Agent({ headersTimeout: 2000, bodyTimeout: 2000 }))', 0],
    ['new Agent()', 1],
  ])('has the timeout of %s', async (inner, count) => {
    const code = `import { Agent, RetryAgent } from 'undici'; const agent = new RetryAgent(${inner}, { maxRetries: 2 });
      export const track = (origin) => agent.request({ origin, path: '/', method: 'GET' });`;
    expect(await findings('require-timeout', {}, code)).toHaveLength(count);
  });
});

describe('default attempts, under four of p-retry', () => {
  const v3 = `import { DynamoDB } from '@aws-sdk/client-dynamodb'; const db = new DynamoDB({});`;

  it.each<[Versions, string, number]>([
    [{ '@aws-sdk/client-dynamodb': '3.1189.0' }, `${v3} const load = () => db.getItem({});`, 16],
    [{ '@aws-sdk/client-dynamodb': '3.1165.0' }, `${v3} const load = () => db.getItem({});`, 12],
    [
      { 'aws-sdk': '2.1693.0' },
      `import AWS from 'aws-sdk'; const db = new AWS.DynamoDB.DocumentClient(); const load = () => db.get({}).promise();`,
      44,
    ],
  ])('of %j', async (dependencies, setup, total) => {
    const code = `import pRetry from 'p-retry'; ${setup} export const run = () => pRetry(() => load(), { retries: 3 });`;
    expect(await findings('no-nested-retry', dependencies, code)).toEqual([expect.stringContaining(` ${total} `)]);
  });
});

describe('postgres', () => {
  const timeouts = (version: string, options: string, query = 'sql`SELECT 1`'): Promise<string[]> =>
    findings(
      'require-timeout',
      { postgres: version },
      `import postgres from 'postgres'; const sql = postgres(${options}); export const run = () => ${query};`,
    );
  const signal = '.signal(AbortSignal.timeout(5000))';

  it.each([
    ["{ host: 'db', query_timeout: 5 }", undefined],
    ["{ host: 'db' }", `sql\`SELECT 1\`${signal}`],
    ["{ host: 'db' }", `sql.unsafe('SELECT 1')${signal}`],
    ["'postgres://db/shop?query_timeout=5'", undefined],
  ])('has a timeout with %s and %s only from version 4', async (options, query) => {
    expect(await timeouts('^4.4.0', options, query)).toEqual([]);
    expect(await timeouts('^3.4.9', options, query)).toHaveLength(1);
  });

  it.each([
    ['4.4.0', "{ host: 'db', query_timeout: 0 }", undefined],
    ['4.0.0', "{ host: 'db', query_timeout: 5 }", undefined],
    ['4.4.0', "{ host: 'db' }", `sql.begin((tx) => tx\`SELECT 1\`)${signal}`],
  ])('%s has none with %s and %s', async (version, options, query) => {
    expect(await timeouts(version, options, query)).toHaveLength(1);
  });

  it.each([
    ['^4.4.0', '`query_timeout: 5` in the options, in seconds'],
    ['4.0.0', 'connection: { statement_timeout: 5000 }'],
    ['*', 'connection: { statement_timeout: 5000 }'],
  ])('%s is advised %s', async (version, advice) => {
    expect(await timeouts(version, "{ host: 'db' }")).toEqual([expect.stringContaining(advice)]);
  });
});
