/** Ordinary programs that a step would harm if it were printed without its condition. */
import { expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { scratch } from '../../../support/scratch.ts';

const HEAD = `import express from 'express';
import Redis from 'ioredis';
import cron from 'node-cron';
import { Pool } from 'pg';
import Stripe from 'stripe';
const [app, pool, redis] = [express(), new Pool(), new Redis()];
const stripe = new Stripe('key');
`;
const REPLICAS =
  'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: api }\nspec: { replicas: 3, template: { spec: { containers: [{ name: api, image: api }] } } }\n';

const PAY_SELLERS = 'for (const { seller, amount } of rows[0].shares) await stripe.transfers.create({ amount, destination: seller });';
const PLAN_ROWS = `app.post('/webhook', async (req, res) => {
  const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 'secret');
  if (event.type === 'customer.subscription.updated' || event.type === 'customer.subscription.deleted')
    await pool.query('UPDATE subscriptions SET status = $2 WHERE id = $1', [event.data.object.id, event.data.object.status]);
  res.sendStatus(200);
});`;

it.each<[string, string, string, RegExp]>([
  [
    'a check of a text inside a transaction',
    'no-remote-call-in-transaction',
    `export async function post(text) {
      const client = await pool.connect();
      await client.query('BEGIN');
      const reply = await fetch('https://models.acme.dev/moderate', { method: 'POST', body: text });
      if ((await reply.json()).flagged) throw new Error('refused');
      await client.query('INSERT INTO posts (text) VALUES ($1)', [text]);
      await client.query('COMMIT');
    }`,
    /^If the call changes nothing, make it before the transaction, .* Otherwise/,
  ],
  [
    "a copy of another record's state",
    'no-wall-clock-ordering',
    `export const list = (id, state) =>
      pool.query('UPDATE build_list SET state = $2, updated_at = $3 WHERE id = $1 AND updated_at <= $3', [id, state, Date.now()]);`,
    /^If each editor can .* If this is a copy/,
  ],
  [
    'a version that a sync compares across records',
    'no-wall-clock-ordering',
    `export const rename = (id, title) => pool.query('UPDATE notes SET title = $2, version = $3 WHERE id = $1', [id, title, Date.now()]);
    export const changes = (since) => pool.query('SELECT * FROM notes WHERE version > $1', [since]);`,
    /^If it is compared only within one record.* one sequence/,
  ],
  ['a row for each subscription', 'no-stale-event-write', PLAN_ROWS, /If a stored one is not listed, fetch it by its id/],
  ['a fetch that holds a connection', 'no-stale-event-write', PLAN_ROWS, /a short timeout and no retries/],
  [
    'an order that pays several sellers after a check',
    'no-check-then-act',
    `export async function release(id) {
      const { rows } = await pool.query('SELECT status, shares FROM orders WHERE id = $1', [id]);
      if (rows[0].status !== 'paid') return;
      ${PAY_SELLERS}
      await pool.query("UPDATE orders SET status = 'released' WHERE id = $1", [id]);
    }`,
    /Each payment must be made once.*See "Paying from a job"/,
  ],
  [
    'an order that pays several sellers under a lock',
    'require-fencing',
    `export async function release(id) {
      if (!(await redis.set('lock:' + id, 'me', 'PX', 30000, 'NX'))) return;
      try {
        const { rows } = await pool.query('SELECT shares FROM orders WHERE id = $1', [id]);
        ${PAY_SELLERS}
      } finally {
        await redis.del('lock:' + id);
      }
    }`,
    /Give each payment a stored key of its own/,
  ],
  [
    'a payment between the check of a balance and its debit',
    'no-check-then-act',
    `export async function withdraw(id, amount) {
      const { rows } = await pool.query('SELECT balance, account FROM wallets WHERE id = $1', [id]);
      if (rows[0].balance < amount) return;
      await stripe.transfers.create({ amount, destination: rows[0].account });
      await pool.query('UPDATE wallets SET balance = balance - $2 WHERE id = $1', [id, amount]);
    }`,
    /If anything is paid for it, update first, and store the payment as pending/,
  ],
  [
    'a subscription that the provider no longer knows',
    'no-swallowed-remote-error',
    `export async function close(id, subscriptionId) {
      try { await stripe.subscriptions.cancel(subscriptionId); } catch (error) { console.error(error); }
      await pool.query('DELETE FROM members WHERE id = $1', [id]);
    }`,
    /must stay stored until the provider has ended it.*"A failed cancellation"/,
  ],
  [
    'a request under a lock to an unknown receiver',
    'require-fencing',
    `export async function ship(id) {
      if (!(await redis.set('lock:' + id, 'me', 'PX', 30000, 'NX'))) return;
      try {
        await fetch('https://couriers.acme.dev/orders', { method: 'POST', body: id });
      } finally {
        await redis.del('lock:' + id);
      }
    }`,
    /^Use the receiver's idempotency key if it has one/,
  ],
  [
    'two jobs with one period',
    'no-cron-on-every-replica',
    `cron.schedule('0 0 * * *', () => pool.query('UPDATE wallets SET balance = balance - 5'));
    cron.schedule('0 0 * * *', () => pool.query('UPDATE wallets SET points = points + 1'));`,
    /a unique row for this job and its period/,
  ],
  [
    'a job that forwards money',
    'require-lock-ttl',
    `export async function forward() {
      const { rows } = await pool.query("SELECT * FROM payouts WHERE status = 'pending' LIMIT 1");
      await pool.query("UPDATE payouts SET status = 'processing' WHERE id = $1", [rows[0].id]);
      await stripe.transfers.create({ amount: rows[0].amount });
      await pool.query("UPDATE payouts SET status = 'done' WHERE id = $1", [rows[0].id]);
    }
    setInterval(forward, 1000);`,
    /If the job is safe to repeat.* Otherwise report/,
  ],
  [
    'a batch of payments under a lock row',
    'require-lock-ttl',
    `export async function payAll(rows) {
      const { rowCount } = await pool.query("INSERT INTO locks (name) VALUES ('payouts') ON CONFLICT DO NOTHING");
      if (rowCount === 0) return;
      try {
        ${PAY_SELLERS}
      } finally {
        await pool.query("DELETE FROM locks WHERE name = 'payouts'");
      }
    }`,
    /If half-done work is safe to repeat.* Otherwise report/,
  ],
])('the advice for %s states its condition', async (_name, rule, code, advice) => {
  const root = scratch({
    'package.json': JSON.stringify({
      name: 'api',
      scripts: { start: 'node src/index.js' },
      dependencies: { express: '5', pg: '8', stripe: '18' },
    }),
    'deploy/api.yaml': REPLICAS,
    'src/index.js': `${HEAD}${code}\napp.listen(80);`,
  });
  const { findings } = await analyse({ root, contexts: ['server'], rules: [rule] });
  expect(findings.map(({ fix }) => fix)).toContainEqual(expect.stringMatching(advice));
});
