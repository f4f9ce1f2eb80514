import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { runCli } from '../../support/run-cli.ts';
import { scratch } from '../../support/scratch.ts';

const RULE = 'require-idempotency-key';
const MANIFEST = JSON.stringify({ dependencies: { '@prisma/client': '5.20.0', express: '4.19.0', stripe: '16.0.0', pg: '8.13.0' } });
const STORES =
  "import { PrismaClient } from '@prisma/client'; import { Pool } from 'pg'; const db = new PrismaClient(), pool = new Pool();";
const project = (code: string, others: Record<string, string> = {}): string =>
  scratch({ 'package.json': MANIFEST, 'a.ts': code, ...others });
const retried = (work: string): string => `export async function run(body: string, headers: Headers) {
  for (let attempt = 0; attempt < 5; attempt++) {
    try { return await ${work}; } catch (error) { console.error(error); }
  }
}`;
const post = (path: string, options = 'body'): string => retried(`fetch('https://shop.example${path}', { method: 'POST', ${options} })`);

async function isReported(root: string): Promise<boolean> {
  return (await analyse({ root, contexts: ['server'] })).findings.some(({ rule }) => rule === RULE);
}

describe('a retried POST with an unresolved body', () => {
  const encode = 'export const encode = (cart) => JSON.stringify({ idempotencyKey: cart.id });';
  const makesKey = { 'b.ts': `import { run } from './a'; ${encode} export const buy = (cart) => run(encode(cart));` };

  it.each([
    ['', true],
    ['export const buy = (sku) => run(JSON.stringify({ sku }));', true],
    ["import { encode } from './b'; export const buy = (cart) => run(encode(cart));", false],
    ['export const handle = (request) => run(request.body);', false],
    ['export const listen = (queue) => queue.consume((message) => run(message));', false],
    [`${STORES} export const flush = async () => run((await db.outbox.findFirst()).body);`, false],
  ])('beside a file that makes a key, with the caller "%s", is reported: %s', async (caller, expected) => {
    expect(await isReported(project(post('/orders'), { 'b.ts': encode, 'c.ts': `import { run } from './a'; ${caller}` }))).toBe(expected);
  });

  it.each([
    ['', true],
    ['hooks: { beforeRequest: [encode] }', false],
  ])('on a client with "%s" is reported: %s', async (hooks, expected) => {
    const client = `import ky from 'ky'; ${hooks && "import { encode } from './b';"} export const api = ky.create({ ${hooks} });`;
    const code = `import { api } from './c'; ${retried("api.post('https://shop.example/orders', { body })")}`;
    expect(await isReported(project(code, { 'b.ts': encode, 'c.ts': client }))).toBe(expected);
  });

  it.each([
    ['/orders', 'body', true],
    ['/v1/payments?live=1', 'body', true],
    ['/orders', 'body, headers', false],
    ['/orders/search', 'body', false],
    ['/events', 'body', false],
  ])('to %s with %s is reported: %s', async (path, options, expected) => {
    expect(await isReported(project(post(path, options)))).toBe(expected);
  });

  it('is a hotspot if a caller makes a key, and the answer to it still opens once it is a finding', async () => {
    const argv = ['check', '--rule', RULE, '--show', 'hotspots', '--format', 'json'];
    const before = await runCli(argv, { cwd: project(post('/orders'), makesKey), analyse });
    const { findings, hotspots } = JSON.parse(before.stdout) as Record<'findings' | 'hotspots', { fingerprint: string }[]>;
    expect([findings.length, hotspots.length]).toEqual([0, 1]);
    const answer = `version: 1\nhotspots:\n  "${hotspots[0]?.fingerprint ?? ''}": { answer: yes, why: The shop rejects duplicates., by: shop, on: 2026-01-15 }\n`;
    const cwd = project(post('/orders'), { 'design-review.yml': answer });
    expect((await runCli(argv, { cwd, analyse })).code).toBe(1);
    const review = await runCli(['review', '--format', 'json'], { cwd, analyse });
    expect(JSON.parse(review.stdout)).toMatchObject({ hotspotAnswers: [{ status: 'orphaned' }] });
  });
});

describe('an insert in each attempt', () => {
  it.each([
    ['await db.tokenUsage.create({ data: { body } }).catch(console.error);', false],
    ['await db.tokenUsage.create({ data: { body } }).catch(() => null);', false],
    ["try { await pool.query('INSERT INTO call_costs (body) VALUES ($1)', [body]); } catch (error) { console.warn(error); }", false],
    ['await db.tokenUsage.create({ data: { body } }).catch((error) => { throw error; });', true],
    ['await db.order.create({ data: { body } }).catch(console.error);', true],
  ])('%s is reported: %s', async (insert, expected) => {
    const code = `${STORES} async function ask(body) { ${insert} return await fetch('https://shop.example/'); } ${retried('ask(body)')}`;
    expect(await isReported(project(code))).toBe(expected);
  });
});

describe('a webhook that deletes and inserts rows', () => {
  const remove = 'await db.seat.deleteMany({ where: { planId: plan.id } });';
  const insert = 'await db.seat.createMany({ data: plan.items.map((item) => ({ planId: plan.id, units: item.units })) });';

  it.each([
    [remove + insert, false],
    [
      "await pool.query('DELETE FROM seats WHERE plan = $1', [plan.id]); for (const n of plan.items) await pool.query('INSERT INTO seats (plan, n) VALUES ($1, $2)', [plan.id, n]);",
      false,
    ],
    [insert + remove, true],
    [`if (plan.reset) ${remove}${insert}`, true],
    [remove.replace('seat', 'addon') + insert, true],
    [remove.replace('plan.id', 'plan.previous') + insert, true],
    [remove.replace('plan.id', 'plan.id, expired: true') + insert, true],
  ])('%s is reported: %s', async (work, expected) => {
    const code = `${STORES} import Stripe from 'stripe'; import express from 'express';
      const stripe = new Stripe(process.env.KEY), app = express();
      app.post('/hook', async (req, res) => {
        const plan = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET).data.object;
        ${work}
        res.sendStatus(200);
      });`;
    expect(await isReported(project(code))).toBe(expected);
  });
});
