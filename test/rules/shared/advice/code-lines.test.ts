import { assert, expect, it } from 'vitest';
import { cureScenarios } from '../../../../lab/hazards/cures/index.ts';
import { sourcesOf } from '../../../../lab/hazards/cures/results.ts';
import { codeLines } from '../../../../rules/shared/advice/code-lines.ts';
import { findingsOf } from '../../../support/run-case.ts';

it.each(Object.entries(codeLines))('%s is in the code that passed its scenario', (_, { text, scenario: id }) => {
  const scenario = cureScenarios[id];
  const code = text.split('`')[1];
  assert(scenario && code !== undefined);
  const declarations = [...sourcesOf(id, scenario.advised).values()].flatMap((file) => file.split(/\n\n(?=\S)/));
  const passed = declarations.filter((one) => !scenario.flawed.some((name) => one.includes(`function ${name}(`)));
  expect(passed.join('\n')).toMatch(new RegExp(code.replaceAll(/[$()*+.?[\]{|}]/g, '\\$&').replaceAll('…', '.+')));
});

async function fixesOf(code: string, rule = 'require-idempotency-key') {
  const text = `import axios from 'axios'; import pRetry from 'p-retry'; import Stripe from 'stripe'; import { Pool } from 'pg';
    import mysql from 'mysql2/promise'; import { MongoClient } from 'mongodb'; import Redlock from 'redlock';
    import cron from 'node-cron'; import { Worker } from 'bullmq';
    const stripe = new Stripe('k'); const pool = new Pool(); const my = mysql.createPool({}); const redlock = new Redlock([]);
    const wallets = new MongoClient('').db().collection('wallets'); ${code}`;
  return (await findingsOf(new Map([['service.ts', text]]), { rules: [rule] })).map(({ fix = '' }) => fix);
}
const retried = (call: string) => fixesOf(`export const run = (key, amount) => pRetry(() => ${call}, { retries: 3 });`);

it.each([
  "fetch('https://api.stripe.com/v1/charges', { method: 'POST', body: JSON.stringify({ amount }), headers: { SLOT } })",
  "axios.post('https://api.stripe.com/v1/charges', { amount }, { headers: { SLOT } })",
  'stripe.charges.create({ amount }, SLOT)',
])('the printed code clears the finding on %s', async (call) => {
  const [fix] = await retried(call.replace('SLOT', ''));
  assert(fix !== undefined);
  expect(fix).not.toContain('period');
  expect(await retried(call.replace('SLOT', fix.split('`')[1] ?? ''))).toEqual([]);
});

it.each([
  ["axios.post('https://api.paystack.co/transfer', { amount })", 'Idempotency-Key'],
  ["my.query('UPDATE wallets SET balance = balance + ?', [amount])", 'ON CONFLICT'],
])('%s is not told to use %s, which does not work there', async (call, code) => {
  expect(await retried(call)).toEqual([expect.not.stringContaining(code)]);
});

it('the printed MongoDB update clears the finding on a lock', async () => {
  const locked = (write: string) =>
    fixesOf(
      `export async function credit(_id) { const lock = await redlock.acquire([_id], 5000);
        try { const { balance, version } = await wallets.findOne({ _id }); await wallets.${write.replace('…', 'balance: balance + 1')}; }
        finally { await lock.release(); } }`,
      'require-fencing',
    );
  const code = (await locked('updateOne({ _id }, { $set: { … } })'))[0]?.split('`')[1] ?? '';
  expect(code).toContain('$inc');
  expect(await locked(code)).toEqual([]);
});

it.each(["cron.schedule('0 * * * *', pay)", "new Worker('payouts', pay)"])(
  'the fix for %s says where the key goes, and is no recipe',
  async (runner) => {
    const fixes = await fixesOf(`${runner}; async function pay() {
    const { rows } = await pool.query('SELECT id, amount FROM payouts WHERE NOT paid');
    for (const { id, amount } of rows) {
      await stripe.transfers.create({ amount });
      await pool.query('UPDATE payouts SET paid = true WHERE id = $1', [id]);
    } }`);
    expect(fixes).toEqual([expect.stringMatching(/^Each payment must .*period.*`idempotencyKey`.*See "Paying from a job/)]);
  },
);

it.each([
  ['await wallets.findOne({ id })', 'wallets.updateOne({ id }, { $set: next })'],
  ['JSON.parse(await redis.get(id))', 'redis.set(id, JSON.stringify(next))'],
])('last write wins after %s gets no line, since it may be a copy', async (read, write) => {
  const code = `import Redis from 'ioredis'; const redis = new Redis();
    export async function save(id, name) { const next = { name, updatedAt: Date.now() }; const current = ${read};
      if (!current || next.updatedAt > current.updatedAt) await ${write}; }`;
  expect(await fixesOf(code, 'no-wall-clock-ordering')).toEqual([expect.stringMatching(/^If each editor[^`]+$/)]);
});

it.each(['', 'if (signal.aborted) throw signal.error;'])('speaks of a narrowed gap only after a check: "%s"', async (check) => {
  const code = `export const credit = (_id) => redlock.using([_id], 5000, async (signal) => {
    const { balance } = await wallets.findOne({ _id }); ${check} await wallets.updateOne({ _id }, { $set: { balance: balance + 1 } }); });`;
  expect((await fixesOf(code, 'require-fencing')).map((fix) => fix.includes('narrows the gap'))).toEqual([check !== '']);
});

it('a Lightning payment saves its invoice', async () => {
  const fixes = await fixesOf(`import { payViaPaymentRequest } from 'lightning'; cron.schedule('0 * * * *', async () => {
    for (const { _id, url } of await wallets.find({ paid: false }).toArray()) {
      const { pr } = await (await fetch(url)).json(); await payViaPaymentRequest({ lnd, request: pr });
      await wallets.updateOne({ _id }, { $set: { paid: true } });
    } });`);
  expect(fixes).toEqual([expect.stringMatching(/^Save one invoice/)]);
});

it('a key that is new in each attempt must not come from the clock', async () => {
  const fixes = await retried('stripe.charges.create({ amount }, { idempotencyKey: crypto.randomUUID() })');
  expect(fixes).toEqual([expect.stringContaining('current date or time')]);
});
