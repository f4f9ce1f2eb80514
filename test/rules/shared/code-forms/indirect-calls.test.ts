/** Factories, proxies, wrappers and later assignments must not change a verdict. */
import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/api/index.ts';
import { scratch } from '../../../support/scratch.ts';

async function verdicts(rule: string, main: string, files: Readonly<Record<string, string>> = {}): Promise<readonly string[]> {
  const root = scratch({ 'package.json': '{}', 'src/main.js': main, ...files });
  const { judgements } = await analyse({ root, preset: 'all', rules: [rule] });
  return judgements.map(({ verdict }) => verdict);
}

const breaks = async (...args: Parameters<typeof verdicts>): Promise<boolean> => (await verdicts(...args)).includes('breaks');

describe('dependencies of a factory', () => {
  const repository = `import { Pool } from 'pg'; const pool = new Pool();
    export class Cards {
      async find(id) { return (await pool.query('SELECT * FROM cards WHERE id = $1', [id])).rows[0]; }
      async store(id, balance) { await pool.query('UPDATE cards SET balance = $2 WHERE id = $1', [id, balance]); }
    }`;
  const load = 'async (id, amount) => { const card = await repo.find(id); await repo.store(id, card.balance + amount); }';
  const named = `export function create({ repo }) { return { load: ${load} }; }`;
  const real = 'create({ repo: new Cards() });';
  const fake = 'create({ repo: { find() {}, store() {} } });';
  const losesUpdate = (service: string, wiring: string, imported = '{ create }') =>
    breaks('no-lost-update', `import ${imported} from './service.js'; import { Cards } from './cards.js'; ${wiring}`, {
      'src/cards.js': repository,
      'src/service.js': service,
      'test/service.test.js': `import ${imported} from '../src/service.js'; ${fake}`,
    });

  it.each([
    [named, real, '{ create }'],
    [named, 'make({ repo: new Cards() });', '{ create as make }'],
    [`export const create = (repo) => ${load};`, 'create(new Cards());', '{ create }'],
    [`export default (deps) => { const { repo } = deps; return Object.freeze({ load: ${load} }); };`, real, 'create'],
    [
      `const add = ${load.replace('(id', '(repo, id')}; export const create = ({ repo }) => (id, sum) => add(repo, id, sum);`,
      real,
      '{ create }',
    ],
    [`module.exports = async ({ repo }) => ({ load: ${load} });`, real, 'create'],
  ])('resolves %s', async (service, wiring, imported) => {
    expect(await losesUpdate(service, wiring, imported)).toBe(true);
  });

  it.each([
    [real + real, true],
    ['function wire(deps) { if (deps.again) wire(deps); return create(deps); } wire({ repo: new Cards() });', true],
    [real + fake, false],
    // The first service loses updates, whatever the second does.
    [`${real} create({ repo: globalThis.plugin });`, true],
    ['create({ repo: globalThis.plugin });', false],
    ['function wire(deps) { wire(deps.next); return create(deps); }', false],
    ['const service = create({ repo: service.load() });', false],
  ])('wired by %s: %s', async (wiring, expected) => {
    expect(await losesUpdate(named, wiring)).toBe(expected);
  });
});

describe('a Proxy', () => {
  it.each([
    ['new Proxy(notify, {})', true],
    ['new Proxy(notify, { apply: (fn, self, args) => Reflect.apply(fn, self, args) })', true],
    ['new Proxy(notify, { async apply(fn, self, args) { return await fn.apply(self, args); } })', true],
    ['new Proxy(notify, { apply: (fn, self, args) => notify(...args) })', true],
    ['new Proxy({ notify }, { get: (target, name) => target[name] }).notify', true],
    ['new Proxy({ notify }, { get: () => () => {} }).notify', false],
    ['new Proxy(notify, { apply() {} })', false],
    ['new Proxy(notify, { apply(fn, self, args) { pending.push(() => fn(...args)); } })', false],
    ['new Proxy(notify, globalThis.handler)', false],
  ])('%s forwards: %s', async (proxy, expected) => {
    const code = `import knex from 'knex'; const db = knex({}); const pending = [];
      const notify = async (id) => { await fetch(process.env.PEER + id, { method: 'POST' }); };
      const wrapped = ${proxy};
      export const book = (id) => db.transaction(async (tx) => { await tx('seats').insert({ id }); await wrapped(id); });`;
    expect(await breaks('no-remote-call-in-transaction', code)).toBe(expected);
  });
});

describe('nested timer wrappers', () => {
  it.each([
    ['arm(job, ms)', true],
    ['arm(() => job(), ms)', true],
    ['arm(() => guarded(job), ms)', true],
    ['arm(job, ms * Math.random())', false],
    ['arm(() => console.log(job), ms)', false],
    ['after(ms, job)', false],
  ])('%s lacks jitter: %s', async (body, expected) => {
    const timers = `function arm(job, ms) { setTimeout(job, ms); } function guarded(job) { try { job(); } catch {} }
      export function after(ms, job) { ${body}; }`;
    const code = `import amqp from 'amqplib'; import { after } from './timers.js'; let failures = 0;
      export async function connect() {
        try { await amqp.connect(process.env.BROKER); } catch { after(Math.min(250 * 2 ** failures++, 30000), () => connect()); }
      }`;
    expect(await breaks('require-jitter', code, { 'src/timers.js': timers })).toBe(expected);
  });
});

describe('a retried write', () => {
  const rule = 'require-idempotency-key';
  const retried = (setup: string, body: string): string => `import retry from 'p-retry'; import { randomUUID } from 'node:crypto'; ${setup}
    export const run = (id, amount) => retry(async () => { ${body} });`;
  const post = "await fetch('https://bank.example/payouts', { method: 'POST', headers, body: JSON.stringify({ amount }) });";

  it.each([
    [`headers['Idempotency-Key'] = id; ${post}`, 'holds'],
    [`headers['Idempotency-Key'] = randomUUID(); ${post}`, 'breaks'],
    [`if (amount > 9) headers['Idempotency-Key'] = id; ${post}`, 'unknown'],
    [`${post} headers['Idempotency-Key'] = id;`, 'unknown'],
  ])('%s: %s', async (body, expected) => {
    expect(await verdicts(rule, retried('', `const headers = {}; ${body}`))).toEqual([expected]);
  });

  it.each([
    ['if (card) intent.confirm = true;', '', true],
    ['intent.confirm = false;', '', false],
    ['', 'intent.confirm = true;', false],
  ])('a payment intent between "%s" and "%s" is a charge: %s', async (before, after, expected) => {
    const code = `import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);
      export async function collect(amount, card) { const intent = { amount }; ${before} await stripe.paymentIntents.create(intent); ${after} }`;
    const root = scratch({ 'package.json': '{}', 'src/main.js': code });
    const { hotspots } = await analyse({ root, rules: [rule], hotspots: true });
    expect(hotspots).toHaveLength(expected ? 1 : 0);
  });

  it.each([
    ['id: randomUUID()', true],
    ['pk: id, sk: randomUUID()', true],
    ['id, traceId: randomUUID()', false],
    ['pk: id, id: randomUUID()', false],
  ])('a put of { %s } is duplicated: %s', async (item, expected) => {
    const setup =
      "import { DynamoDBDocumentClient, PutCommand } from '@aws-sdk/lib-dynamodb'; const db = DynamoDBDocumentClient.from(base);";
    expect(await breaks(rule, retried(setup, `await db.send(new PutCommand({ TableName: 'payouts', Item: { ${item} } }));`))).toBe(
      expected,
    );
  });

  it.each([
    ['', 'balance: { increment: amount }', true],
    ['', 'balance: amount', false],
    ['', 'views: { increment: 1 }', false],
    ['await prisma.receipt.create({ data: { id } });', 'balance: { increment: amount }', false],
  ])('behind a service that runs "%s", { %s } is duplicated: %s', async (before, data, expected) => {
    const setup = `import { PrismaClient } from '@prisma/client'; const prisma = new PrismaClient();
      const store = (id, amount) => prisma.purse.update({ where: { id }, data: { ${data} } });
      async function reward(id, amount) { ${before} await store(id, amount); }`;
    expect(await breaks(rule, retried(setup, 'await reward(id, amount);'))).toBe(expected);
    const lookup = 'const isPaid = async (id) => (await prisma.purse.findUnique({ where: { id } })).paid;';
    expect(await breaks(rule, retried(setup + lookup, 'if (await isPaid(id)) return; await reward(id, amount);'))).toBe(false);
  });

  it.each([
    ['id', true],
    ['id, version: 3', false],
  ])('a credit to the row { %s } is duplicated: %s', async (filter, expected) => {
    const setup = "import { MikroORM, raw } from '@mikro-orm/postgresql'; class Wallet {} const { em } = await MikroORM.init({});";
    const credit = `await em.nativeUpdate(Wallet, { ${filter} }, { balance: raw('balance + ?', [amount]), version: 4 });`;
    expect(await breaks(rule, retried(setup, credit))).toBe(expected);
  });

  it.each([
    ['axiosRetry.isRetryableError', true],
    ['(error) => isNetworkError(error)', true],
    ['axiosRetry.isIdempotentRequestError', false],
    ['(error) => axiosRetry.isRetryableError(error) && error.response.status === 429', false],
  ])('a POST retried on %s is duplicated: %s', async (predicate, expected) => {
    const code = `import axios from 'axios'; import axiosRetry, { isNetworkError } from 'axios-retry';
      const bank = axios.create({}); axiosRetry(bank, { retryCondition: ${predicate} });
      export const pay = (amount) => bank.post('/payouts', { amount });`;
    expect(await breaks(rule, code)).toBe(expected);
  });
});
