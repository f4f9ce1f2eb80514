/** A safeguard counts only for its own table, row, field or process. fixtures/cases/decoys has the plain forms. */
import { expect, it } from 'vitest';
import { judgedBy } from '../../support/outcome.ts';

const KEYS = 'require-idempotency-key';
const HEAD = `import axios from 'axios'; import express from 'express'; import cron from 'node-cron'; import retry from 'p-retry';
import { Pool } from 'pg'; import Stripe from 'stripe';
const db = new Pool(); const stripe = new Stripe(process.env.KEY);\n`;
const retried = (call: string, name = 'run') =>
  `${HEAD}export async function ${name}(input) { await retry(() => ${call}, { retries: 3 }); }`;
const TRANSFER = 'stripe.transfers.create({ amount: row.amount, destination: row.account })';
const job = ({ first = '', from = 'payouts', before = '', pay = TRANSFER, last = '' }) => `${HEAD}cron.schedule('0 * * * *', async () => {
  ${first}
  const { rows } = await db.query("SELECT * FROM ${from} WHERE status = 'due'");
  for (const row of rows) {
    ${before}
    await ${pay};
    await db.query("UPDATE payouts SET status = 'paid' WHERE id = $1", [row.id]);
  }
  ${last}
});`;
const status = (table: string, state: string) => `await db.query("UPDATE ${table} SET status = '${state}' WHERE id = 1");`;
const paypal = (body: string) => job({ pay: `axios.post('https://api-m.paypal.com/v1/payments/payouts', ${body})` });
const paystack = (body: string) =>
  job({ pay: `fetch('https://api.paystack.co/transfer', { method: 'POST', body: JSON.stringify(${body}) })` });

it.each([
  ['a status of the run, set before and after it', 'finding', job({ first: status('runs', 'running'), last: status('runs', 'done') })],
  ['a deletion in another table', 'finding', job({ first: "await db.query('DELETE FROM sessions');" })],
  ['a status behind a view', 'question', job({ from: 'due_bookings', before: status('bookings', 'closed') })],
  ['a status in a joined table', 'question', job({ from: 'payouts JOIN bookings USING (id)', before: status('bookings', 'closed') })],
  [
    'a batch id on top, and the time in the real one',
    'finding',
    paypal('{ sender_batch_id: row.key, sender_batch_header: { sender_batch_id: Date.now() } }'),
  ],
  ['a serialised reference', 'quiet', paystack('{ amount: row.amount, reference: row.key }')],
  ['a serialised reference in metadata', 'finding', paystack('{ amount: row.amount, metadata: { reference: row.key } }')],
  ["a card's id", 'question', retried("axios.post('https://a.test/charges', { amount: input.amount, source: { id: input.card } })")],
  ['the ids of a list of items', 'question', retried("axios.post('https://a.test/orders', { items: [{ id: input.sku }] })")],
  ['its own id beside that of a plan', 'quiet', retried("axios.post('https://a.test/orders', { id: input.key, plan: { id: 'pro' } })")],
  ['a function named like a setter', 'finding', retried("axios.post('https://a.test/orders', { sku: input.sku })", 'setUpOrder')],
])('with %s, the key rule gives: %s', async (_, outcome, code) => {
  expect((await judgedBy(KEYS, code)).outcome).toBe(outcome);
});

it('makes no finding of a batch header that it cannot read', async () => {
  expect((await judgedBy(KEYS, paypal('{ sender_batch_header: row.header }'))).findings).toEqual([]);
});

it('does not credit a payment with the status that an earlier step of the job sets on its own rows', async () => {
  const code = `${HEAD}async function closeBookings() { await db.query('SELECT * FROM bookings'); ${status('bookings', 'closed')} }
    async function pay() {
      for (const row of (await db.query('SELECT * FROM payouts')).rows) { await ${TRANSFER}; ${status('payouts', 'paid')} }
    }
    cron.schedule('0 * * * *', async () => { await closeBookings(); await pay(); });`;
  expect((await judgedBy(KEYS, code)).outcome).toBe('finding');
});

it("gives the payment's cure for a retry within a job", async () => {
  const { findings } = await judgedBy(KEYS, job({ pay: `retry(() => ${TRANSFER}, { retries: 3 })` }));
  expect(findings).toMatchObject([{ messageId: 'none', fix: expect.stringContaining('also for each period if it recurs') as unknown }]);
});

const migration = (up: string, down: string) => `export class Change {
  async up(runner) {
    await runner.query(\`${up}\`);
  }
  async down(runner) {
    await runner.query(\`${down}\`);
  }
}`;

it.each([
  ['DROP INDEX "public"."IDX_1a"', false],
  ['ALTER TABLE "tickets" DROP CONSTRAINT "UQ_1a"', false],
  ['ALTER TABLE "tickets" DROP CONSTRAINT "FK_2b"', true],
  ['DROP INDEX tickets_guest_seat_unique', false],
  ['ALTER TABLE "shows" DROP CONSTRAINT "UQ_3c"', true],
])('after %s, a unique key proves a retry safe: %s', async (later, isSafe) => {
  const { outcome } = await judgedBy(KEYS, {
    'migrations/1.ts': migration('CREATE UNIQUE INDEX "IDX_1a" ON "tickets" ("guest", "seat")', 'DROP INDEX "IDX_1a"'),
    'migrations/2.ts': migration(later, 'SELECT 1'),
    'src/index.ts': retried("db.query('INSERT INTO tickets (guest, seat) VALUES ($1, $2)', [input.guest, input.seat])"),
  });
  expect(outcome === 'quiet').toBe(isSafe);
});

const route = (body: string) => `${HEAD}express().post('/:id', async (req, res) => { await ${body}; res.end(); }).listen(80);`;

it.each([
  ['req.params.id + Date.now()', 1],
  ['`${req.params.id}:${Date.now()}:${Math.random()}`', 1],
  ['`${req.params.id}:${Math.floor(Date.now() / 86400000)}`', 0],
  ['req.body.idempotencyKey ?? `${req.params.id}:${Date.now()}`', 0],
])('asks about repeats of the key %s %i times, and never about collisions', async (key, count) => {
  const code = route(`ledger.add({ amount: 5, idempotencyKey: ${key} })`);
  const { hotspots } = await judgedBy(KEYS, code);
  expect(hotspots.filter(({ question }) => question.includes('a resent request gets a new key'))).toHaveLength(count);
  expect((await judgedBy('no-wall-clock-id', code)).hotspots).toEqual([]);
});

it('asks once about a payment whose key contains the time', async () => {
  const code = route('stripe.refunds.create({ charge: req.params.id, amount: 5 }, { idempotencyKey: req.params.id + Date.now() })');
  expect((await judgedBy(KEYS, code)).hotspots.map(({ source }) => source)).toEqual(['keyless-payment']);
});

it.each([
  ['node dist/worker.js', '', 'finding'],
  ['node --import ./dist/limits.js dist/worker.js', '', 'quiet'],
  ['node dist/worker.js', "import './limits.js';", 'quiet'],
  ['', '', 'unknown'],
])("under the command '%s', with '%s', the server's default gives a worker: %s", async (worker, head, outcome) => {
  const files = {
    'src/limits.ts': "import axios from 'axios'; axios.defaults.timeout = 5000;",
    'src/server.ts': "import './limits.js';",
    'src/worker.ts': `${head} import axios from 'axios'; setInterval(() => axios.get('https://a.test/tides'), 60000);`,
  };
  expect((await judgedBy('require-timeout', files, { start: 'node dist/server.js', worker })).outcome).toBe(outcome);
});

it.each([
  ['for (const name of names) await import(`./plugins/${name}`);', 'axios.defaults.timeout = 5000;', 'unknown'],
  ["import './plugins/limits.js';", 'export function setUp() { axios.defaults.timeout = 5000; }', 'finding'],
])('%s of a module with %s gives: %s', async (load, set, outcome) => {
  const files = {
    'src/plugins/limits.ts': `import axios from 'axios'; ${set}`,
    'src/server.ts': `import axios from 'axios'; ${load} setInterval(() => axios.get('https://a.test/tides'), 60000);`,
  };
  expect((await judgedBy('require-timeout', files)).outcome).toBe(outcome);
});

it.each([
  ['const entry = db.outbox.create({ data: { id } }); await db.$transaction([db.order.create({ data: { id } }), entry]);', 'quiet'],
  ['await db.$transaction([db.order.create({ data: { id } }), add(id)]);', 'quiet'],
  ['await db.$transaction([db.order.create({ data: { id } })]); await db.$transaction([add(id)]);', 'finding'],
])('an outbox that is written by %s gives: %s', async (writes, outcome) => {
  const code = `import { PrismaClient } from '@prisma/client'; import { Kafka } from 'kafkajs';
    const db = new PrismaClient(); const producer = new Kafka({ brokers: [] }).producer();
    const add = (id) => db.outbox.create({ data: { id } });
    export async function place(id) { ${writes} await producer.send({ topic: 'orders', messages: [{ value: id }] }); }`;
  expect((await judgedBy('no-dual-write', code)).outcome).toBe(outcome);
});
