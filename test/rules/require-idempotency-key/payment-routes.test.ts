import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { inDirectory } from '../../support/run-case.ts';

const RULE = 'require-idempotency-key';
const SETUP = `import express from 'express'; import axios from 'axios'; import crypto from 'node:crypto'; import { Pool } from 'pg';
  import Stripe from 'stripe'; import Razorpay from 'razorpay'; import Flutterwave from 'flutterwave-node-v3'; import { getSession, wasPaidOut } from 'accounts';
  const app = express(); const pool = new Pool(); const stripe = new Stripe('k'); const razorpay = new Razorpay({}); const flw = new Flutterwave('a', 'b');\n`;
const SCHEMA = 'CREATE TABLE members (id text PRIMARY KEY, credits int); CREATE TABLE gigs (id text PRIMARY KEY, status text);';
const CONFIRM = "const session = await stripe.checkout.sessions.retrieve(req.query.id); if (session.payment_status !== 'paid') return;";
const add = (column = 'credits') => `await pool.query('UPDATE members SET ${column} = ${column} + 50 WHERE id = $1', [req.query.member]);`;

async function check(code: string, rules = [RULE]) {
  const files = new Map([
    ['server.ts', SETUP + code],
    ['schema.sql', SCHEMA],
  ]);
  const { findings, hotspots = [] } = await inDirectory(files, (root) => analyse({ root, preset: 'all', rules, hotspots: true }));
  return { findings, hotspots, ids: findings.map(({ messageId }) => messageId) };
}
const route = (body: string, path = '/thanks') => `app.get('${path}', async (req, res) => { ${body}\n res.end(); });\n`;

describe('a success route', () => {
  it.each([
    CONFIRM,
    "const { data } = await axios.get(`https://api.paystack.co/transaction/verify/${req.query.ref}`); if (data.status !== 'success') return;",
    'const url = `https://api.flutterwave.com/v3/transactions/${req.query.id}/verify`; await fetch(url);',
    "const reply = await flw.Transaction.verify({ id: req.query.id }); if (reply.data.status !== 'successful') return;",
    "const payment = await razorpay.payments.fetch(req.query.id); if (payment.status !== 'captured') return;",
    "if (crypto.createHmac('sha256', 'k').update(`${req.query.order}|${req.query.id}`).digest('hex') !== req.query.signature) return;",
    `${CONFIRM} await fetch('https://stats.example.com/capture', { method: 'POST' });`,
    `const user = await getSession(req); if (!user) return; ${CONFIRM}`,
  ])('is reported after %s', async (confirmation) => {
    const { findings } = await check(route(confirmation + add()));
    expect(findings).toMatchObject([{ messageId: 'confirmedAgain', severity: 'high' }]);
    expect(findings[0]?.message).toContain('both must store the same id');
  });

  it.each([
    ['a credit before the confirmation', route(add() + CONFIRM)],
    ['a cron route', route(CONFIRM + add(), '/cron/reconcile')],
    ['a capture', route(`${CONFIRM} await stripe.paymentIntents.capture(session.payment_intent); ${add()}`)],
    ['stock', route(CONFIRM + add('stock'))],
    ['a count of downloads', route(CONFIRM + add('downloads'))],
    ['a refund', route(`${CONFIRM} await stripe.refunds.create({ charge: session.charge, amount: 5 }); ${add('refunded')}`)],
    ['a statistic', route(CONFIRM + add('total_spent'))],
    ['a subtraction', route(CONFIRM + add().replace('+', '-'))],
    ['another lookup', route(`await stripe.customers.retrieve(req.query.id); ${add()}`)],
  ])('is not reported for %s', async (_, code) => {
    expect((await check(code)).findings).toEqual([]);
  });

  it.each([
    `${CONFIRM} if (session.metadata.credited) return; ${add()} await stripe.checkout.sessions.update(session.id, { metadata: { credited: 'yes' } });`,
    `${CONFIRM} const { rows: [known] } = await pool.query('SELECT * FROM receipts WHERE id = $1', [session.id]); if (known) return; ${add()}`,
    `${CONFIRM} const { rows: [member] } = await pool.query('SELECT * FROM members'); if (member.sessions.includes(session.id)) return; ${add()}`,
    `${CONFIRM} const { rows: [gig] } = await pool.query('SELECT * FROM gigs'); if (gig.status === 'paid') return; ${add()} await gig.markPaid();`,
    `${CONFIRM} if ((await getSession(session.id)).fulfilled) return; ${add()}`,
    `${CONFIRM} if (await wasPaidOut(session.id)) return; ${add()}`,
  ])('is only asked about behind a check: %s', async (body) => {
    const { findings, hotspots } = await check(route(body));
    expect(findings).toEqual([]);
    expect(hotspots.map(({ question }) => question)).toContainEqual(expect.stringContaining('confirm the same payment'));
  });

  it.each([
    ["reply.status !== 'succeeded'", ['confirmedAgain']],
    ["reply.status !== 'succeeded' || gig.status === 'paid'", []],
  ])("tells the provider's status from the row's in %s", async (test, expected) => {
    const body = `const { rows: [gig] } = await pool.query('SELECT * FROM gigs WHERE id = $1', [req.query.id]);
      const reply = await stripe.paymentIntents.retrieve(gig.intent); if (${test}) return;
      await pool.query("UPDATE gigs SET status = 'paid' WHERE id = $1", [gig.id]); ${add()}`;
    expect((await check(route(body))).ids).toEqual(expected);
  });

  it.each([
    ["{ payments: { $elemMatch: { id: session.id, status: 'pending' } } }", []],
    ["{ 'payments.id': session.id, 'payments.status': 'pending' }", []],
    ["{ 'payments.id': session.id }", ['confirmedAgain']],
  ])('sees whether %s tests the element that the update changes', async (filter, expected) => {
    const update = `await Wallet.updateOne(${filter}, { $inc: { balance: 50 }, $set: { 'payments.$.status': 'paid' } });`;
    const code = `import mongoose from 'mongoose'; const Wallet = mongoose.model('Wallet', schema); ${route(CONFIRM + update)}`;
    expect((await check(code)).ids).toEqual(expected);
  });

  it.each([
    ['if (error) return;', []],
    ['', ['confirmedAgain']],
  ])('takes a lookup of the caller for no find-or-create: %s', async (test, expected) => {
    const body = `const { data: { user } } = await db.auth.getUser(); if (!user) return; ${CONFIRM}
      const { error } = await db.from('gigs').insert({ id: session.id }); ${test}
      const { data: member } = await db.from('members').select('credits').eq('id', user.id).single();
      await db.from('members').update({ credits: member.credits + 50 }).eq('id', user.id);`;
    const code = `import { createClient } from '@supabase/supabase-js'; const db = createClient('u', 'k'); ${route(body)}`;
    expect((await check(code)).ids).toEqual(expected);
  });

  it('is reported once for two credits', async () => {
    expect((await check(route(CONFIRM + add() + add('points')))).ids).toEqual(['confirmedAgain']);
  });

  it("leaves a shared helper the webhook's finding, with the advice for both", async () => {
    const { findings } = await check(`async function credit(req) { ${add()} }
      ${route(`${CONFIRM} await credit(req);`)}
      app.post('/hook', async (req, res) => { stripe.webhooks.constructEvent(req.body, 's', 'k'); await credit(req); res.end(); });`);
    expect(findings).toMatchObject([{ messageId: 'movesValue' }]);
    expect(findings[0]?.message).toContain('both must store the same id');
  });
});

describe('a route that pays out', () => {
  const TEST =
    "const { rows: [gig] } = await pool.query('SELECT * FROM gigs WHERE id = $1', [req.params.id]); if (gig.status !== 'delivered') return;";
  const PAY = 'await stripe.transfers.create({ amount: gig.fee, destination: gig.account });';
  const CLOSE = `await pool.query("UPDATE gigs SET status = 'closed' WHERE id = $1", [gig.id]);`;

  it('keeps the finding on its race, and a stable key ends both', async () => {
    const both = [RULE, 'no-check-then-act'];
    const keyed = PAY.replace('})', () => '}, { idempotencyKey: `release-${gig.id}` })');
    expect((await check(route(TEST + PAY + CLOSE), both)).ids).toEqual(['paidByRoute', 'status']);
    expect((await check(route(TEST + keyed + CLOSE), both)).ids).toEqual([]);
  });

  it('gets one finding, with advice for a route', async () => {
    const { findings, hotspots } = await check(route(TEST + PAY + CLOSE), [RULE]);
    expect(findings).toMatchObject([{ messageId: 'paidByRoute', severity: 'high', stakes: 'money' }]);
    expect(findings[0]?.message).toMatch(/Each payment must be made once.*24 hours.*Paying the sellers of an order/);
    expect(findings[0]?.message).not.toContain('schedule');
    expect(hotspots).toEqual([]);
  });

  it.each([
    ['a partial refund', `${TEST} await stripe.refunds.create({ charge: gig.charge, amount: gig.fee }); ${CLOSE}`],
    ['a payment page', `${TEST} await axios.post('https://api.flutterwave.com/v3/payments', { amount: gig.fee }); ${CLOSE}`],
    [
      'a locked row',
      `const client = await pool.connect(); await client.query('BEGIN'); ${(TEST.replace('$1', () => '$1 FOR UPDATE') + PAY + CLOSE).replaceAll('pool.', 'client.')} await client.query('COMMIT');`,
    ],
    ['a reservation', `${TEST} await pool.query("INSERT INTO gigs (id, status) VALUES ($1, 'new')", [gig.next]); ${PAY} ${CLOSE}`],
    [
      'a claim',
      `${TEST} const { rowCount } = await pool.query("UPDATE gigs SET status = 'paying' WHERE id = $1 AND status = 'delivered'", [gig.id]); if (!rowCount) return; ${PAY} ${CLOSE}`,
    ],
  ])('is not reported for %s', async (_, body) => {
    expect((await check(route(body))).findings).toEqual([]);
  });
});

describe('a handler that is known by its event', () => {
  const handler = (event: string, work: string, path = '/paypal') =>
    `app.post('${path}', async (req, res) => { if (req.body.type === '${event}') { ${work} } res.end(); });\n`;
  const afterLookup = (work: string) =>
    `const { rows: [gig] } = await pool.query('SELECT * FROM gigs WHERE id = $1', [req.body.id]); if (gig.status === 'paid') return;
     await pool.query("UPDATE gigs SET status = 'paid' WHERE id = $1", [gig.id]); ${work}`;

  it.each([
    ['a paid event', handler('PAYMENT.CAPTURE.COMPLETED', add()), ['movesValue']],
    ["Stripe's own name", handler('checkout.session.completed', add(), '/events'), ['movesValue']],
    ['any number', handler('PAYMENT.CAPTURE.COMPLETED', afterLookup(add('lessons'))), ['overlap']],
    ['a count of retries', handler('PAYMENT.CAPTURE.COMPLETED', afterLookup(add('retry_count'))), []],
    ['any number under another event', handler('BILLING.SUBSCRIPTION.UPDATED', afterLookup(add('lessons'))), []],
    ['an event of a provider that the file does not name', handler('charge.success', add(), '/events'), []],
    ["a route that tests a name of the application's own", handler('order.paid', add(), '/notes').replace('body.type', 'body.kind'), []],
    ['a cron route', handler('PAYMENT.CAPTURE.COMPLETED', add(), '/cron/paypal'), []],
  ])('%s', async (_, code, expected) => {
    expect((await check(code)).ids).toEqual(expected);
  });

  it('is no route that replays the events of a signed webhook', async () => {
    const { findings } = await check(
      `async function handle(event, req) { if (event.type === 'checkout.session.completed') { ${add().replace('UPDATE members SET credits = credits + 50', "UPDATE gigs SET status = \\'paid\\'")} } }
      app.post('/hook', async (req, res) => { await handle(stripe.webhooks.constructEvent(req.body, 's', 'k'), req); res.end(); });
      app.post('/replay', async (req, res) => { try { await handle(req.body, req); } catch (error) { console.error(error); } res.end(); });`,
      ['no-early-ack'],
    );
    expect(findings).toEqual([]);
  });
});

describe('a lost payment', () => {
  const lose = (before: string) =>
    `import { Resend } from 'resend'; const resend = new Resend('k');
     app.post('/hook', async (req, res) => { const event = stripe.webhooks.constructEvent(req.body, 's', 'k'); ${before}
       try { ${add()} } catch (error) { console.error(error); } res.end(); });`;

  it.each([
    ['is reported after a mail', "await resend.emails.send({ to: event.email, subject: 'Thanks' });", 1],
    ['may be an optional step after another write', `await pool.query("UPDATE gigs SET status = 'paid' WHERE id = $1", [event.id]);`, 0],
  ])('%s', async (_, before, count) => {
    expect((await check(lose(before), ['no-early-ack'])).findings).toHaveLength(count);
  });
});

it.each([
  ['', 1],
  ["const { error } = await db.from('orders').update({ status: 'paid' }).eq('id', event.id); if (error) throw error;", 0],
])('takes a database function for the work of a paid event, unless a write is checked: %s', async (before, count) => {
  const code = `import { createClient } from '@supabase/supabase-js'; const db = createClient('u', 'k');
    app.post('/hook', async (req, res) => { const event = stripe.webhooks.constructEvent(req.body, 's', 'k');
      if (event.type === 'invoice.paid') { ${before} await db.rpc('refresh_ranks', { id: event.id }); } res.end(); });`;
  expect((await check(code, ['no-early-ack'])).findings).toHaveLength(count);
});

describe('a timer that pays', () => {
  const tick = (write: string, read: string) => `import cron from 'node-cron'; cron.schedule('0 * * * *', async () => {
    const token = crypto.randomUUID(); await pool.query(${write}); const { rows } = await pool.query(${read});
    for (const row of rows) { await stripe.transfers.create({ amount: row.fee }); await pool.query("UPDATE gigs SET status = 'paid' WHERE id = $1", [row.id]); } });`;

  it.each([
    [`"UPDATE gigs SET status = 'due' WHERE status = 'held'"`, `"SELECT * FROM gigs WHERE status = 'due'"`, ['unattended']],
    [
      `"UPDATE gigs SET status = 'due', since = now() WHERE status = 'held'"`,
      `"SELECT * FROM gigs WHERE status = 'due' AND since >= $1", [start]`,
      [],
    ],
    [`"UPDATE gigs SET status = 'due', token = $1 WHERE status = 'held'", [token]`, "'SELECT * FROM gigs WHERE token = $1', [token]", []],
  ])('after %s', async (write, read, expected) => {
    expect((await check(tick(write, read))).ids).toEqual(expected);
  });
});
