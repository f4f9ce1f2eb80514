/** fixtures/cases/refunds has the plain forms. */
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Review } from '../../../src/index.ts';
import { judgedBy } from '../../support/outcome.ts';
import { fallacies } from '../../support/real-cli.ts';

const RULE = 'no-swallowed-remote-error';
const PAY = "await axios.post('https://api.paystack.co/transfer', { amount });";
const REFUND = 'await db.wallet.update({ where: { id }, data: { balance: { increment: amount } } });';
const status = (state: string) => `await db.withdrawal.update({ where: { id }, data: { status: '${state}' } });`;
const service = (reaction: string, attempt = PAY, helpers = '') => `import axios from 'axios'; import express from 'express';
import { PrismaClient } from '@prisma/client';
const db = new PrismaClient();
${helpers}
express().post('/withdraw', async (req, res) => {
  const { id, amount } = req.body;
  let flag = false;
  await db.wallet.update({ where: { id }, data: { balance: { decrement: amount } } });
  try {
    ${attempt}
  } catch (error) {
    console.error(error);
    ${reaction}
  }
  res.end();
}).listen(80);`;
const viaHelper = (body: string) =>
  service('await settle(error, id, amount);', PAY, `async function settle(error, id, amount) { ${body} }`);
const viaClient = (body: string) =>
  service(REFUND, 'await send(amount);', `async function send(amount) { try { ${PAY} } catch (error) { ${body} } }`);

it.each([
  ['two refunds', 1, service(REFUND + REFUND)],
  ['a flag that says that it debited', 1, service(`if (flag) ${REFUND}`, `flag = true; ${PAY}`)],
  ['a flag that says that it sent', 0, service(`if (!flag) ${REFUND}`, `flag = true; ${PAY}`)],
  ['a test of the error that only chooses a text', 1, service(`res.send(error instanceof Error ? error.message : ''); ${REFUND}`)],
  ['a nested test of the error', 0, service(`if (id) { if (!error.response) return; } ${REFUND}`)],
  ['a helper that only logs the error', 1, viaHelper(`console.log(error); if (amount <= 0) return; ${REFUND}`)],
  ['a helper that tests it', 0, viaHelper(`if (error.code === 'declined') ${REFUND}`)],
  ['an assertion', 0, service(`declined(error); ${REFUND}`, PAY, 'function declined(error) { if (!error.response) throw error; }')],
  ['an unknown check', 0, service(`if (await ledger.wasDeclined(id)) ${REFUND}`)],
  ['a client that wraps every error', 1, viaClient("if (error.response) throw new Error('refused'); throw error;")],
  ['a client that throws only for a refusal', 0, viaClient("if (error.response) throw error; console.warn(error); return 'pending';")],
  ['a second provider', 1, service(REFUND, `try { await other.send(); } catch { ${PAY} }`)],
  [
    'a client that fetches a token, and leaves the payment open',
    0,
    service(
      REFUND,
      'await payout(amount);',
      `async function payout(amount) { await axios.post('https://a.test/session'); try { ${PAY} } catch (error) { console.warn(error); } }`,
    ),
  ],
  ['a pending balance', 0, service(REFUND.replace('balance', 'pendingBalance'))],
  ['a cancellation first', 0, service(`await axios.post('https://api.paystack.co/transfer/cancel', { id }); ${REFUND}`)],
  ['a fee for the failure', 0, service(REFUND.replace('increment', 'decrement'))],
])('%s gives %i findings', async (_, count, code) => {
  expect((await judgedBy(RULE, code)).findings.filter(({ messageId }) => messageId === 'refunded')).toHaveLength(count);
});

async function reviewOf(code: string) {
  const { root } = await judgedBy(RULE, code);
  const review = JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Required<Review>;
  return { ...review, places: review.inventory.filter(({ kind }) => kind === 'write-on-failure') };
}

it('is a high finding with no edit, which leads the review under its own title and replaces the place', async () => {
  const { findings, pageProblems, places } = await reviewOf(service(status('failed') + REFUND));
  const refund = findings.find(({ messageId }) => messageId === 'refunded');
  expect(refund).toMatchObject({ severity: 'high', rank: 1 });
  expect(refund?.suggestion ?? refund?.unsafeSuggestion).toBeUndefined();
  expect(pageProblems[0].id).toBe('refund-after-lost-reply');
  expect(places).toEqual([]);
});

it.each([
  ['pending', '', 0],
  ['failed', '', 1],
  ['pending', status('sending'), 1],
])('the status %s after "%s" gives %i places', async (state, claim, count) => {
  expect((await reviewOf(service(status(state), claim + PAY))).places).toHaveLength(count);
});

it.each([
  ['payments', 'amount, redirect_url: req.body.url', 0, 1],
  ['payments', 'amount, returnUrl: req.body.url, paymentMethod: id', 1, 0],
  ['transfers', 'amount, callback_url: req.body.url', 1, 0],
  ['style-transfer', 'image: id', 0, 1],
  ['bank-transfer', 'amount', 1, 0],
  ['buy-data', 'plan: id', 1, 0],
])('a request to /%s with { %s } gives %i findings and %i places', async (address, body, ...counts) => {
  const { findings, places } = await reviewOf(service(REFUND, `await axios.post('https://api.acme.dev/${address}', { ${body} });`));
  expect([findings.filter(({ messageId }) => messageId === 'refunded').length, places.length]).toEqual(counts);
});

it('keeps the answer to the place that it replaces', async () => {
  const { root } = await judgedBy(RULE, service(REFUND));
  const settings = path.join(root, 'fallacies.config.json');
  const review = async () => JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Required<Review>;
  writeFileSync(settings, JSON.stringify({ rules: { [RULE]: 'off' } }));
  const [, id = ''] = /"id":"(\w+)","kind":"write-on-failure"/.exec(JSON.stringify(await review())) ?? [];
  await fallacies(root, 'answer', id, '--dismiss', 'The provider reverses it.', '--by', 'payments team');
  rmSync(settings);
  const { findings, hotspotAnswers } = await review();
  expect(findings.map(({ messageId }) => messageId)).toContain('refunded');
  expect(hotspotAnswers).toMatchObject([{ status: 'applied' }]);
});
