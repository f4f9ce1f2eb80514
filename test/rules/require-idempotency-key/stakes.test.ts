import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { inDirectory } from '../../support/run-case.ts';

const CLIENTS = `import axios from 'axios'; import express from 'express'; import Stripe from 'stripe'; import pRetry from 'p-retry';
  import { Queue, Worker } from 'bullmq'; import { PrismaClient } from '@prisma/client'; import { createTransport } from 'nodemailer';
  import { generateText } from 'ai'; import { Pool } from 'pg'; const pool = new Pool();
  const app = express(); const stripe = new Stripe('k'); const prisma = new PrismaClient(); const mail = createTransport({});
  const sendSlackAlert = (text) => axios.post(process.env.SLACK_WEBHOOK_URL, { text });
  const sendPayout = (amount) => axios.post('https://bank.acme.dev/b2c', { amount });
  const sendPaymentReceipt = (to) => axios.post('https://post.acme.dev/v1/send', { to });
  app.listen(80);\n`;

const REPEATERS = {
  retry: (work: string) => `export const run = (data) => pRetry(async () => { ${work} }, { retries: 3 });`,
  job: (work: string) => `new Queue('a', { defaultJobOptions: { attempts: 3 } }); new Worker('a', async ({ data }) => { ${work} });`,
  webhook: (work: string) => `app.post('/stripe', async (req, res) => {
    const { data } = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 's'); ${work} res.end(); });`,
};

const check = (code: string) =>
  inDirectory(new Map([['server.ts', CLIENTS + code]]), (root) => analyse({ root, rules: ['require-idempotency-key'], hotspots: true }));

describe.each(Object.entries(REPEATERS))('in a %s', (_, repeat) => {
  it.each([
    ['await stripe.transfers.create({ amount: data.amount });', 'high money'],
    ['await sendPayout(data.amount);', 'high money'],
    ["await pool.query('INSERT INTO plan_catalog (title) VALUES ($1)', [data.text]);", 'high work'],
    ['await mail.sendMail({ to: data.to });', 'medium work'],
    ['await sendPaymentReceipt(data.to);', 'medium work'],
    ["await pool.query('INSERT INTO notifications (title) VALUES ($1)', [data.text]);", 'medium work'],
    ['await sendSlackAlert(data.text);', 'low'],
  ])('%s is %s', async (work, expected) => {
    const { findings } = await check(repeat(`${work} await pool.query('SELECT 1');`));
    expect(findings.map(({ severity, stakes = '' }) => `${severity} ${stakes}`)).toEqual([expect.stringContaining(expected)]);
  });

  it('names the payment that follows a mail', async () => {
    const { findings } = await check(repeat('await mail.sendMail({ to: data.to }); await stripe.transfers.create({ amount: 5 });'));
    expect(findings.find(({ severity }) => severity === 'high')?.what).toContain('stripe.transfers.create');
  });

  it.each([
    ['usage.totalTokens', 0],
    ['data.price', 1],
  ])('a debit of %s after a model request gives %i findings, or else a hotspot', async (amount, count) => {
    const { findings, hotspots = [] } = await check(
      repeat(`const { usage } = await generateText({ model: 'small', prompt: data.text });
        await prisma.wallet.update({ where: { id: data.owner }, data: { credits: { decrement: ${amount} } } });`),
    );
    expect(findings).toHaveLength(count);
    expect([...findings, ...hotspots]).not.toEqual([]);
  });
});

it.each([
  ['purchasedCredits', 1, 0],
  ['creditsPurchased', 0, 1],
  ['revenue', 0, 0],
])('an addition to %s after a lookup gives %i findings and %i hotspots', async (column, ...counts) => {
  const { findings, hotspots = [] } = await check(
    REPEATERS.webhook(`const order = await prisma.order.findUnique({ where: { id: data.id } });
      if (order.status === 'paid') return res.end();
      await prisma.user.update({ where: { id: data.user }, data: { ${column}: { increment: data.amount } } });
      await prisma.order.update({ where: { id: data.id }, data: { status: 'paid' } });`),
  );
  expect([findings.length, hotspots.length]).toEqual(counts);
});
