import { expect, it } from 'vitest';
import { moneyExamples } from '../../../../rules/shared/advice/money-examples.ts';
import { explainRuleOrLibrary } from '../../../../src/cli/explain/explain.ts';
import { findingsOf } from '../../../support/run-case.ts';

it.each(Object.entries(moneyExamples))('the command of %s prints the headings that it names', (_, { text }) => {
  const [, rule = ''] = /`fallacies explain (\S+) --full`/.exec(text) ?? [];
  const headings = [...text.matchAll(/"([^"]+)"/g)].map(([, heading]) => heading);
  const page = explainRuleOrLibrary(rule, { width: undefined, full: true });
  expect(headings).not.toEqual([]);
  for (const heading of headings) expect(page).toContain(`\n### ${heading}`);
});

const HEAD = `import express from 'express'; import cron from 'node-cron'; import { Pool } from 'pg'; import Stripe from 'stripe';
  const app = express(); const pool = new Pool(); const stripe = new Stripe('key');`;
const PAY_OUT = `const { rows: [driver] } = await pool.query('SELECT * FROM drivers WHERE id = $1', [id]);
  if (driver.balance <= 0) return;
  await stripe.transfers.create({ amount: driver.balance, currency: 'eur', destination: driver.account });
  await pool.query('UPDATE drivers SET balance = $2 WHERE id = $1', [driver.id, 0]);`;
const webhook = (work: string): string => `app.post('/webhook', async (req, res) => {
  const { data: { object } } = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 'secret');
  ${work}
  res.sendStatus(200);
});`;
const TRANSFER = "await stripe.transfers.create({ amount: object.amount, currency: 'usd', destination: object.metadata.seller });";
const INSERT = "await pool.query('INSERT INTO orders (customer) VALUES ($1)', [object.customer]);";

async function fixesOf(code: string): Promise<readonly (string | undefined)[]> {
  const findings = await findingsOf(new Map([['server.ts', `${HEAD}\n${code}`]]), { rules: ['require-idempotency-key'] });
  return findings.map(({ fix }) => fix);
}

it.each([
  ['route', `app.post('/drivers/:id/payout', async (req, res) => { const { id } = req.params; ${PAY_OUT} });`],
  ['schedule', `const id = 1; cron.schedule('0 * * * *', async () => { ${PAY_OUT} });`],
] as const)('a %s that pays a balance is told what must hold, and where to see that', async (kind, code) => {
  const [fix] = await fixesOf(code);
  expect(fix).toMatch(/^Each payment must be made once.*or block another/);
  expect(fix).toContain(moneyExamples[kind].text);
});

it("gives a webhook's payment a key, and only its row a transaction", async () => {
  const [ofPayment] = await fixesOf(webhook(TRANSFER));
  expect(ofPayment).toMatch(/^Pass `\{ idempotencyKey: key \}`.*definite decline.*fallacies explain/);
  expect(ofPayment).not.toContain('transaction');
  const [ofRow] = await fixesOf(webhook(INSERT));
  expect(ofRow).toMatch(/^In one transaction/);
  expect(ofRow).not.toContain('fallacies explain');
});

it("also names the webhook's other writes", async () => {
  expect(await fixesOf(webhook(TRANSFER + INSERT))).toContainEqual(expect.stringMatching(/idempotencyKey.*repeats the other writes/));
});

it("queues a webhook's ordinary request, whose receiver may take no key", async () => {
  const ship = "await fetch('https://ship.example.com/orders', { method: 'POST', body: object.id });";
  const [fix] = await fixesOf(webhook(ship));
  expect(fix).toMatch(/^Put the event in a durable queue.*claim the id just before sending\.$/);
  expect(await fixesOf(webhook(ship + INSERT))).toContainEqual(expect.stringMatching(/durable queue.*repeats the other writes/));
});

it('links no payment example from a keyed call that moves no money', async () => {
  const [fix] = await fixesOf(webhook('await stripe.customers.create({ email: object.email });'));
  expect(fix).toContain('idempotencyKey');
  expect(fix).not.toContain('fallacies explain');
});
