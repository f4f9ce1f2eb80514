/** Harmless code, each piece beside the bug that it resembles. */
import { expect, it } from 'vitest';
import { judgedBy } from '../../support/outcome.ts';

const POOL = `import { Pool } from 'pg'; const pool = new Pool();`;

async function isReported(rule: string, declarations: string, handler: string): Promise<boolean> {
  const source = `import express from 'express'; ${declarations}
    express().post('/orders', async (req, res) => { ${handler}; res.end(); }).listen(3000);`;
  return (await judgedBy(rule, source)).outcome === 'finding';
}

it.each([
  ['try { requirePaid(order); } catch (error) { console.warn(error); } ACT', false],
  ['try { try { requirePaid(order); } catch (error) { throw error; } } catch {} ACT', false],
  ['try { requirePaid(order); ACT } catch (error) { console.warn(error); }', true],
  ['try { requirePaid(order); } catch { return res.sendStatus(409); } ACT', true],
  ['try { requirePaid(order); } catch (error) { throw error; } ACT', true],
])('a caught assertion: %s', async (body, expected) => {
  const declarations = `import Stripe from 'stripe'; import { PrismaClient } from '@prisma/client';
    const stripe = new Stripe(process.env.KEY), db = new PrismaClient();
    function requirePaid(order) { if (order.status !== 'paid') throw new Error('unpaid'); }`;
  const act = `await stripe.refunds.create({ charge: order.charge, amount: order.amount });
    await db.order.update({ where: { id: order.id }, data: { status: 'refunded' } });`;
  const handler = `const order = await db.order.findUnique({ where: { id: req.body.id } }); ${body.replace('ACT', act)}`;
  expect(await isReported('no-check-then-act', declarations, handler)).toBe(expected);
});

it.each([
  ['try { await fetch(one.url); break; } catch {} one = list.shift();', false],
  ['try { await fetch(one.url); one = list.shift(); } catch {}', true],
])('the next candidate: %s', async (body, expected) => {
  expect(await isReported('require-backoff', '', `const list = req.body.list; let one = list.shift(); while (one) { ${body} }`)).toBe(
    expected,
  );
});

it.each([
  ['health', false],
  ['shipping', true],
])('false for a failed request of /%s', async (path, expected) => {
  const check = `async function checkPeer(host) {
    try { return (await fetch(\`https://example.com/\${host}/${path}\`)).ok; } catch { return false; } }`;
  expect(await isReported('no-swallowed-remote-error', check, 'res.json(await checkPeer(req.body.host))')).toBe(expected);
});

it.each([
  ['res.locals[req.body.step] = await settle()', false],
  ['await settle()', true],
])('a returned failure: %s', async (handler, expected) => {
  const settle = `${POOL} async function settle() {
    try { await pool.query('UPDATE tabs SET settled = true'); return { ok: true }; } catch (error) { return { ok: false, error }; } }`;
  expect(await isReported('no-swallowed-remote-error', settle, handler)).toBe(expected);
});

it.each([
  ['end', 'await end()', false],
  ['release', 'await release()', true],
  ['end', `try { await fetch(req.body.url); } finally { await pool.query("DELETE FROM leases WHERE name = 'a'"); }`, true],
])('a table of leases, with %s(): %s', async (name, rest, expected) => {
  const end = `${POOL} async function ${name}() { await pool.query("DELETE FROM leases WHERE name = 'a'"); }`;
  expect(await isReported('require-lock-ttl', end, `await pool.query("INSERT INTO leases (name) VALUES ('a')"); ${rest}`)).toBe(expected);
});

it.each([
  ['const clients = { stripe: { customers: req.body.drafts } };', false],
  ['const clients = { stripe: req.app.locals.payments };', true],
  ['const clients = { stripe: {} }; clients.stripe = req.app.locals.payments;', true],
])("a member with a vendor's name: %s", async (clients, expected) => {
  const handler = `${clients} while (true) { try { await clients.stripe.customers.create({ name: 'a' }); break; } catch {} }`;
  expect(await isReported('require-idempotency-key', `import Stripe from 'stripe';`, handler)).toBe(expected);
});

it.each([
  ['fetch', false],
  ['getToken', true],
])("a retry around Google's %s", async (method, expected) => {
  const client = `import { OAuth2Client } from 'google-auth-library'; import retry from 'p-retry'; const google = new OAuth2Client();`;
  expect(await isReported('no-nested-retry', client, `await retry(() => google.${method}(req.body.text), { retries: 3 })`)).toBe(expected);
});

it.each([
  ['typeof Peer', false],
  ['Class', false],
  ['InstanceType<typeof Peer>', true],
  ['InstanceType<Class>', true],
])('a parameter of the type %s', async (type, expected) => {
  const source = `${POOL} class Peer { static load() {} load() { return fetch('https://example.com'); } } type Class = typeof Peer;
    export async function run(peer: ${type}) {
      const client = await pool.connect();
      await client.query('BEGIN'); await client.query('UPDATE a SET b = 1'); await peer.load(); await client.query('COMMIT');
    }`;
  expect(await isReported('no-remote-call-in-transaction', source, 'await run(req.app.locals.peer)')).toBe(expected);
});
