/** The advice names no step that rests on something which the rule has not seen. */
import { expect, it } from 'vitest';
import { findingsOf } from '../../support/run-case.ts';

const SETUP = `import axios from 'axios'; import express from 'express'; import cron from 'node-cron'; import pRetry from 'p-retry';
  import { Pool } from 'pg'; import Stripe from 'stripe';
  const app = express(); const pool = new Pool(); const stripe = new Stripe('k');`;

async function fixOf(code: string) {
  const findings = await findingsOf(new Map([['service.ts', `${SETUP}\n${code}`]]), { rules: ['require-idempotency-key'] });
  expect(findings).toHaveLength(1);
  return findings[0]?.fix;
}

const STRIPE = 'stripe.transfers.create({ amount: wallet.balance, destination: wallet.account })';
const BANK = "axios.post('https://bank.acme.dev/payouts', { amount: wallet.balance, destination: wallet.account })";

const cashOut = (payment: string) => `app.post('/wallets/:id/cash-out', async (req, res) => {
  const { rows: [wallet] } = await pool.query('SELECT * FROM wallets WHERE id = $1', [req.params.id]);
  if (wallet.balance <= 0) return res.sendStatus(409);
  await ${payment};
  await pool.query('UPDATE wallets SET balance = $2 WHERE id = $1', [wallet.id, 0]);
  res.sendStatus(200);
});`;

const sweep = (payment: string) => `cron.schedule('0 * * * *', async () => {
  const { rows } = await pool.query('SELECT * FROM wallets WHERE balance > 0');
  for (const wallet of rows) {
    await ${payment};
    await pool.query('UPDATE wallets SET balance = $2 WHERE id = $1', [wallet.id, 0]);
  }
});`;

const retried = (payment: string) => `export const pay = (wallet) => pRetry(() => ${payment}, { retries: 3 });`;

const SPLIT = `app.post('/orders/:id/release', async (req, res) => {
  const { rows: [order] } = await pool.query('SELECT * FROM orders WHERE id = $1', [req.params.id]);
  if (order.status !== 'paid') return res.sendStatus(409);
  for (const { amount, seller } of order.shares) await stripe.transfers.create({ amount, destination: seller });
  await pool.query("UPDATE orders SET status = 'released' WHERE id = $1", [order.id]);
  res.sendStatus(200);
});`;

it.each([
  ['a balance', cashOut(STRIPE)],
  ['an order with several sellers', SPLIT],
])('a route that pays %s is not told to make the key from the row that it tests', async (_, code) => {
  const fix = await fixOf(code);
  expect(fix).toContain('The id of a wallet, or of an order with several recipients, is no such key.');
  expect(fix).not.toMatch(/row's id|order\.id/);
});

it('a schedule is not taken to pay once in each period', async () => {
  expect(await fixOf(sweep(STRIPE))).toMatch(/also for each period if it recurs.*Paying out a balance/);
});

it("a success route is not told to store the payment's id, which a subscription's checkout lacks", async () => {
  const fix = await fixOf(`app.get('/joined', async (req, res) => {
    const session = await stripe.checkout.sessions.retrieve(req.query.session_id);
    if (session.payment_status !== 'paid') return res.sendStatus(402);
    await pool.query('UPDATE members SET credits = credits + 500 WHERE id = $1', [session.client_reference_id]);
    res.sendStatus(200);
  });`);
  expect(fix).toContain("never null, such as the checkout's");
  expect(fix).not.toContain("the payment's id");
});

it.each([retried, cashOut, sweep])('only a receiver that is known to read the header is told to get one: %#', async (program) => {
  expect(await fixOf(program(BANK))).toMatch(/^[^`]*the receiver documents[^`]*`fallacies explain [^`]+`\.$/);
  expect(await fixOf(program(BANK.replace('bank.acme.dev', 'api.stripe.com/v1')))).toMatch(/`'?Idempotency-Key/);
});

it.each([STRIPE, STRIPE.replace('})', '}, { idempotencyKey: crypto.randomUUID() })')])(
  'a decline, which the provider replays, ends the key of %s',
  async (payment) => {
    expect(await fixOf(retried(payment))).toContain('only after a definite decline');
  },
);
