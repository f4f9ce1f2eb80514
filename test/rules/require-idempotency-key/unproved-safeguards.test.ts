import { expect, it } from 'vitest';
import { raised } from '../../support/rules/raised.ts';

const DEBIT = 'await tx.wallet.update({ where: { id }, data: { balance: { decrement: 5 } } });';
const NOTE = 'await tx.note.create({ data: { walletId: id } });';
const LOOKUP = "await fetch('https://docks.acme.io');";
const transaction = (body: string): string => `await db.$transaction(async (tx) => { ${body} });`;

it.each([
  ['after', transaction(NOTE) + LOOKUP, ['retried-write']],
  ['before', LOOKUP + transaction(NOTE), []],
  ['inside', transaction(NOTE + LOOKUP), []],
  ['at the commit of', LOOKUP + transaction(DEBIT), ['retried-write']],
])('judges a retry for a failure %s a transaction', async (_name, body, expected) => {
  const code = `import { PrismaClient } from '@prisma/client'; import retry from 'p-retry'; const db = new PrismaClient();
    app.post('/', ({ body: { id } }) => retry(async () => { ${body} }));`;
  expect(await raised('require-idempotency-key', code)).toEqual(expected);
});

it.each([
  ['id = $1', ['consumer-write']],
  ['code = $1 AND depot = 3', ['consumer-write']],
  ["id = $1 AND state <> 'lost'", []],
  ["id = $1 AND state = 'sent'", []],
])('judges a webhook that tests an update where %s', async (condition, expected) => {
  const code = `import pg from 'pg'; import { Resend } from 'resend'; import { Webhook } from 'svix';
    const pool = new pg.Pool(), resend = new Resend('key');
    app.post('/webhooks/lost', async (req, res) => {
      const event = new Webhook('secret').verify(req.body, req.headers);
      const { rows } = await pool.query("UPDATE parcels SET state = 'lost' WHERE ${condition} RETURNING email", [event.parcel]);
      if (rows.length > 0) await resend.emails.send({ to: rows[0].email });
      res.end();
    });`;
  expect(await raised('require-idempotency-key', code)).toEqual(expected);
});

it.each([
  ['after an insert whose keys cannot be looked up', 'await db(kind).insert(user);', ['retried-write']],
  ['without that insert', '', []],
])('judges a retried mail behind an unread check, %s', async (_name, insert, expected) => {
  const code = `import knex from 'knex'; import retry from 'p-retry'; import { Resend } from 'resend'; import { findUser } from 'directory';
    const db = knex({ client: 'pg', connection: process.env.DATABASE_URL }), resend = new Resend('key');
    async function createUser(kind, user) { ${insert} const { error } = await resend.emails.send({ to: user.email }); if (error) throw error; }
    app.post('/', ({ body: { kind, user } }) => retry(async () => {
      const existing = await findUser(user.email);
      if (!existing) await createUser(kind, user);
    }));`;
  expect(await raised('require-idempotency-key', code)).toEqual(expected);
});
