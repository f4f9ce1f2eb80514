import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

const CLIENTS = `import express from 'express'; import Stripe from 'stripe'; import { Pool } from 'pg'; import { Queue, Worker } from 'bullmq';
  import { createClient } from '@supabase/supabase-js'; import { firstTime } from 'in-house'; import { Payment, payments } from './payment';
  const pool = new Pool(), stripe = new Stripe('key'), store = createClient(process.env.URL, 'key'), app = express();`;

const webhook = (body: string, path = '/paid') => `app.post('${path}', async (req, res) => {
  const event = stripe.webhooks.constructEvent(req.body, req.get('stripe-signature'), 'secret'); ${body} res.end(); });`;

/** The first sentence of each finding, and "hotspot" for each hotspot. */
async function notices(source: string, files: Record<string, string> = {}) {
  const root = scratch({ 'src/app.ts': `${CLIENTS}\n${source}`, ...files });
  const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: ['require-idempotency-key'], hotspots: true });
  return [...findings.map(({ message }) => message.split('. ')[0]), ...hotspots.map(() => 'hotspot')];
}

const add = (column = 'credits', table = 'users') =>
  `await pool.query('UPDATE ${table} SET ${column} = ${column} + $1 WHERE id = $2', [event.amount, event.user]);`;
const lookup = (lock = '') =>
  `const { rows } = await pool.query('SELECT status FROM orders WHERE id = $1 ${lock}', [event.order]); if (rows[0].status === 'paid') return;`;
const MARK = `await pool.query("UPDATE orders SET status = 'paid' WHERE id = $1", [event.order]);`;
const CLAIM = `const { rowCount } = await pool.query("UPDATE orders SET status = 'paid' WHERE id = $1 AND status = 'open'", [event.order]);`;
const STOP = 'if (rowCount === 0) return;';
const transaction = (body: string) =>
  `const c = await pool.connect(); await c.query('BEGIN'); ${body.replaceAll('pool.', 'c.')} await c.query('COMMIT');`;

const AGAIN = 'A redelivered Stripe event adds to `users.credits` again';
const OVERLAP = 'Two deliveries of one Stripe event can both add to `users.credits`';

describe('a credit', () => {
  it.each([
    ['no guard', add(), [AGAIN]],
    ['a lookup', lookup() + MARK + add(), [OVERLAP]],
    ['a lookup of what never changes', lookup() + add(), [AGAIN]],
    ['a lookup in a transaction', transaction(lookup() + MARK + add()), [OVERLAP]],
    ['a locked lookup', transaction(lookup('FOR UPDATE') + MARK + add()), []],
    ['a lock outside a transaction', lookup('FOR UPDATE') + MARK + add(), [OVERLAP]],
    ['a locked lookup of what never changes', transaction(lookup('FOR UPDATE') + add()), [AGAIN]],
    ['a conditional update', transaction(CLAIM + STOP + add()), []],
    ['a conditional update whose result is ignored', transaction(CLAIM + add()), [AGAIN]],
    ['a conditional update that commits by itself', CLAIM + STOP + add(), ['hotspot']],
    ['an unread guard', `if (!(await firstTime(event.id))) return; ${add()}`, ['hotspot']],
  ])('with %s', async (_name, body, expected) => {
    expect(await notices(webhook(body))).toEqual(expected);
  });

  it.each([
    ['(await held(event.user)) + event.amount', [AGAIN]],
    ['event.credits + 10', []],
  ])('computed as %s', async (sum, expected) => {
    const held = `async function held(id) { const { data } = await store.from('users').select('credits').eq('id', id).single(); return data.credits; }`;
    expect(await notices(held + webhook(`await store.from('users').update({ credits: ${sum} }).eq('id', event.user);`))).toEqual(expected);
  });

  it.each([
    ['', ['A redelivered Stripe event calls `add_credits` again']],
    [', event_id: event.id', ['hotspot']],
  ])('in a database function that gets a user%s', async (more, expected) => {
    expect(await notices(webhook(`await store.rpc('add_credits', { user_id: event.user, amount: 5${more} });`))).toEqual(expected);
  });

  it('in a helper is reported once, with its place', async () => {
    const files = { 'src/credit.ts': `${CLIENTS} export async function credit(event) { ${add()} }` };
    const source = `import { credit } from './credit'; ${webhook(`if (event.type === 'a') await credit(event); else await credit(event.data);`)}`;
    expect(await notices(source, files)).toEqual([`${AGAIN} (src/credit.ts:3)`]);
  });
});

describe('other deliveries', () => {
  const route = (path: string, body: string) => `app.post('${path}', async ({ body: event }, res) => { ${body} res.end(); });`;
  const worker = (body: string) => `new Worker('deposits', async ({ data: event }) => { ${body} });`;

  it.each([
    [route('/pay/callback', add()), ['A redelivered callback adds to `users.credits` again']],
    [route('/oauth/callback', add()), []],
    [route('/admin/credits', add()), []],
    [route('/pay/callback', add('visits')), []],
    [route('/pay/callback', add('usd', 'accounts')), ['A redelivered callback adds to `accounts.usd` again']],
    [worker(add()), ['A redelivered message adds to `users.credits` again']],
    [worker(add('total_earnings')), ['hotspot']],
    [worker(add('amount', 'daily_stats')), ['hotspot']],
  ])('%s', async (source, expected) => {
    expect(await notices(source)).toEqual(expected);
  });

  it("leaves a job's write to the finding on its attempts", async () => {
    const files = {
      'src/queue.ts': `import { Queue } from 'bullmq'; import './app'; export const queue = new Queue('deposits', { defaultJobOptions: { attempts: 3 } });`,
    };
    expect(await notices(worker(add() + MARK), files)).toEqual([expect.stringContaining('reruns on every redelivery')]);
  });
});

describe('a payment row', () => {
  const ROW = '{ reference: event.id, amount: event.amount }';
  const SQL = `await pool.query('INSERT INTO payments (reference, amount) VALUES ($1, $2)', [event.id, event.amount]);`;
  const table = 'CREATE TABLE payments (id serial PRIMARY KEY, reference text, code text, amount int);';
  const schemas: Record<string, readonly [file: string, write: string, schema: (unique: string) => string]> = {
    SQL: ['migrations/1.sql', SQL, (unique) => `${table}\nALTER TABLE payments ADD UNIQUE (${unique});`],
    'a partial index': [
      'migrations/1.sql',
      SQL,
      (unique) => `${table}\nCREATE UNIQUE INDEX once ON payments (${unique}) WHERE amount > 0;`,
    ],
    Knex: [
      'migrations/1.js',
      SQL,
      (unique) =>
        `exports.up = (knex) => knex.schema.createTable('payments', (t) => {\n  t.integer('amount');\n  t.string('${unique}').unique();\n});`,
    ],
    Mongoose: [
      'src/payment.ts',
      `await new Payment(${ROW}).save();`,
      (unique) => `import { model, Schema } from 'mongoose';
export const Payment = model('Payment', new Schema({\n  amount: Number,\n  ${unique}: {\n    type: String,\n    unique: true,\n  },\n}));`,
    ],
    TypeORM: [
      'src/payment.ts',
      `await payments.save(payments.create(${ROW}));`,
      (unique) => `import { Column, DataSource, Entity } from 'typeorm';
@Entity()\nexport class Payment {\n  @Column({ unique: true })\n  ${unique}: string;\n  @Column()\n  amount: number;\n}
export const payments = new DataSource({ type: 'postgres' }).getRepository(Payment);`,
    ],
  };

  describe.each(Object.entries(schemas))('in %s', (form, [file, write, schema]) => {
    it.each([
      ['a clean file', (text: string) => text],
      ['one with a byte order mark, tabs and CRLF', (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n').replaceAll('  ', '\t')}`],
    ])('needs a key on an inserted column, in %s', async (_saved, save) => {
      expect(await notices(webhook(write), { [file]: save(schema('reference')) })).toEqual(form === 'a partial index' ? ['hotspot'] : []);
      expect(await notices(webhook(write), { [file]: save(schema('code')) })).toEqual([expect.stringContaining('inserts into')]);
    });
  });

  it('with unresolved fields is reported if its model has no key', async () => {
    const files = {
      'src/payment.ts': `import { model, Schema } from 'mongoose'; export const Payment = model('Payment', new Schema({ amount: Number }));`,
    };
    expect(await notices(webhook('await Payment.create({ ...event.data });'), files)).toEqual([expect.stringContaining('inserts into')]);
  });

  it('is asked about if its table is not defined', async () => {
    expect(await notices(webhook(SQL))).toEqual(['hotspot']);
  });

  it('is not guarded by a key that each delivery generates', async () => {
    const files = { 'migrations/1.sql': table.replace('reference text', 'reference text UNIQUE') };
    expect(await notices(webhook(SQL.replace('event.id', 'crypto.randomUUID()')), files)).toEqual([
      expect.stringContaining('inserts into'),
    ]);
  });
});
