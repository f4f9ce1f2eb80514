import type { BrokenTwin, Safeguard, TwinnedReason } from '../safeguard.ts';

const breaks = (fault: BrokenTwin['fault'], replace: BrokenTwin['replace']): BrokenTwin => ({ fault, replace, verdict: 'breaks' });
const unknown = (fault: BrokenTwin['fault'], replace: BrokenTwin['replace']): BrokenTwin => ({ fault, replace, verdict: 'unknown' });

const files = {
  'migrations/001.sql': `CREATE TABLE receipts (order_id text UNIQUE, note text);
    CREATE TABLE wallets (id text, balance int);
    CREATE TABLE cards (id text, balance int CHECK (balance >= 0));
    CREATE TABLE purses (id text, balance int CHECK (balance <= 500));
    CREATE TABLE tabs (id text, balance int, CONSTRAINT covered CHECK (balance >= 0));`,
  'migrations/002.sql': 'ALTER TABLE tabs DROP CONSTRAINT covered;',
};

function row(reason: string, body: string, twins: TwinnedReason['twins']): TwinnedReason {
  const code = `import { randomUUID } from 'node:crypto'; import { Pool } from 'pg'; import Stripe from 'stripe';
    const pool = new Pool(); const stripe = new Stripe(process.env.KEY);
    export async function handle(id: string, amount: number) { const client = await pool.connect(); ${body} }`;
  return { rule: 'no-check-then-act', reason, code, files, twins };
}

const BEGIN = `await client.query('BEGIN');`;
const COMMIT = `await client.query('COMMIT');`;
const CHECK = `const { rows } = await client.query('SELECT * FROM orders WHERE id = $1', [id]); if (rows[0].status !== 'paid') return;`;
const WRITE = `await client.query("UPDATE orders SET status = 'refunded' WHERE id = $1", [id]);`;
const CLAIM = `const won = ${WRITE.replace('$1', "$1 AND status = 'paid'")}`;
const STOP = 'if (won.rowCount === 0) return;';
const PAY = 'await stripe.refunds.create({ charge: rows[0].charge, amount });';
const CREDIT = `await client.query('UPDATE wallets SET balance = balance + $2 WHERE id = $1', [rows[0].buyer, amount]);`;
const RECEIPT = `await client.query('INSERT INTO receipts (order_id) VALUES ($1)', [id]);`;

const debit = (
  table: string,
  bound = '',
): string => `const { rows } = await client.query('SELECT balance FROM ${table} WHERE id = $1', [id]);
  if (rows[0].balance < amount) return;
  const won = await client.query('UPDATE ${table} SET balance = balance - $2 WHERE id = $1 ${bound}', [id, amount]);`;

export const races: readonly Safeguard[] = [
  row('only the run that changes the status moves the value', CHECK + CLAIM + STOP + PAY, [
    breaks('never read', { [STOP]: '' }),
    breaks('inverted', { '=== 0': '=== 1' }),
    breaks('too late', { [CLAIM + STOP + PAY]: PAY + CLAIM + STOP }),
    unknown('ineffective value', { "status = 'paid'": "status <> 'lost'" }),
  ]),
  row('the write repeats the limit in its filter', debit('wallets', 'AND balance >= $2') + STOP, [
    unknown('never read', { [STOP]: '', 'const won =': '' }),
    unknown('inverted', { '>=': '<=' }),
    breaks('another key', { 'AND balance': 'AND age' }),
  ]),
  row('a constraint keeps the column within a limit', debit('cards'), [
    breaks('another key', { [debit('cards')]: debit('wallets') }),
    breaks('ineffective value', { [debit('cards')]: debit('tabs') }),
    unknown('inverted', { [debit('cards')]: debit('purses') }),
  ]),
  row(
    'a lock or the isolation level covers the check and the write',
    BEGIN + CHECK.replace('$1', '$1 FOR UPDATE') + WRITE + CREDIT + COMMIT,
    [breaks('outside the transaction', { [BEGIN]: '' }), unknown('ineffective value', { 'FOR UPDATE': 'FOR SHARE' })],
  ),
  row('the payment has a stable idempotency key', CHECK + WRITE + PAY.replace('})', '}, { idempotencyKey: id })'), [
    breaks('ineffective value', { 'Key: id': 'Key: randomUUID()' }),
    breaks('only on some paths', { [WRITE]: WRITE + CREDIT }),
  ]),
  row('a unique key rejects the second run', BEGIN + CHECK + WRITE + CREDIT + RECEIPT + COMMIT, [
    breaks('outside the transaction', { [BEGIN]: '' }),
    breaks('another key', { '(order_id)': '(note)' }),
    breaks('never read', { 'VALUES ($1)': 'VALUES ($1) ON CONFLICT DO NOTHING' }),
    breaks('too late', { [CREDIT]: PAY }),
  ]),
];
