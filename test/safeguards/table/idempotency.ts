import type { BrokenTwin, Safeguard } from '../safeguard.ts';

const rule = 'require-idempotency-key';
const SAME_KEY = 'every attempt sends the same key';
const SAFE = 'the operation is safe to repeat';
const NO_EFFECT = 'it retries only errors that show the operation had no effect';
const SAFE_IN_WEBHOOK = /^\S+ is safe to repeat$/;

const CLIENTS = `
  import { createHash, randomUUID } from 'node:crypto';
  import { PrismaClient } from '@prisma/client';
  import axios from 'axios';
  import { Queue, Worker } from 'bullmq';
  import express from 'express';
  import Redis from 'ioredis';
  import pRetry from 'p-retry';
  import { Pool } from 'pg';
  import { Resend } from 'resend';
  import Stripe from 'stripe';
  const db = new PrismaClient(), pool = new Pool(), redis = new Redis(), resend = new Resend('re'), stripe = new Stripe('sk');
  const api = axios.create({ baseURL: 'https://pay.acme.dev' });
  const PROCESS_ID = randomUUID();
  const mail = (to) => resend.emails.send({ to, subject: 'Paid' });
  const charge = (amount, idempotencyKey = randomUUID()) => stripe.charges.create({ amount }, { idempotencyKey });`;

const retried = (call: string, options = '') => `${CLIENTS}
  export function submit(orderId, customerId, amount, given) {
    const key = randomUUID();
    return pRetry((attempt) => ${call}, { retries: 3, ${options} }); // site
  }`;

const loop = (call: string, onError = '') => `${CLIENTS}
  export async function submit(orderId, amount) {
    let key = randomUUID();
    for (let i = 0; i < 3; i++) { // site
      try { return await ${call}; } catch (error) { ${onError} }
    }
  }`;

const job = (body: string) => `${CLIENTS}
  export const queue = new Queue('orders', { defaultJobOptions: { attempts: 3 } }); // site
  new Worker('orders', async (job) => { ${body} });`;

const webhook = (body: string) => `${CLIENTS}
  express().post('/paid', async (req, res) => {
    const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 'secret');
    ${body}
    res.end();
  });`;

function twin(fault: BrokenTwin['fault'], from: string, to: string, verdict: BrokenTwin['verdict'] = 'breaks'): BrokenTwin {
  return { fault, replace: { [from]: to }, verdict };
}

export const idempotency: readonly Safeguard[] = [
  {
    rule,
    reason: SAME_KEY,
    code: `import nodemailer from 'nodemailer';
      const smtp = nodemailer.createTransport(process.env.SMTP_URL);
      ${retried('resend.emails.send({ to: given }, { idempotencyKey: key }).then(({ error }) => { if (error) throw error; })')}`,
    twins: [
      twin(
        'ineffective value',
        'resend.emails.send({ to: given }, { idempotencyKey: key }).then(({ error }) => { if (error) throw error; })',
        'smtp.sendMail({ to: given, messageId: key })',
      ),
    ],
  },
  {
    rule,
    reason: SAME_KEY,
    code: retried(`api.post('/refunds', { orderId, amount }, { headers: { 'Idempotency-Key': key } })`),
    twins: [
      twin('another key', ': key', ': randomUUID()'),
      twin('another key', ': key', ': key + attempt'),
      twin('another key', ': key', ": createHash('sha256').update(JSON.stringify({ orderId, at: Date.now() })).digest('hex')"),
      twin('only on some paths', ': key', ': given ?? randomUUID()', 'unknown'),
      twin('never changed', ': key', ": 'refund'"),
      twin('never changed', ': key', ': PROCESS_ID'),
      twin('never changed', ': key', ": 'refund-' + customerId", 'unknown'),
      twin('in the payload', ' }, { headers', ', headers'),
      twin('never read', "headers: { 'Idempotency-Key': key }", 'idempotencyKey: key'),
      twin('never read', 'Idempotency-Key', 'X-Request-Id', 'unknown'),
    ],
  },
  {
    rule,
    reason: SAME_KEY,
    code: retried(`api.post('/refunds', { amount, idempotencyKey: key })`),
    twins: [
      twin('ineffective value', 'idempotencyKey: key', 'orderId'),
      twin('ineffective value', 'idempotencyKey: key', 'reference: orderId', 'unknown'),
      twin('ineffective value', "'/refunds', { amount, idempotencyKey: key", "'/tickets', { orderId", 'unknown'),
      twin('in the payload', 'idempotencyKey: key', 'metadata: { idempotencyKey: key }'),
      twin('in the payload', '/refunds', 'https://api.stripe.com/v1/refunds'),
    ],
  },
  {
    rule,
    reason: SAME_KEY,
    code: retried(
      `fetch('https://pay.acme.dev/refunds', { method: 'POST', body: JSON.stringify({ amount }), headers: new Headers({ 'Idempotency-Key': key }) })`,
    ),
    twins: [twin('never read', "headers: new Headers({ 'Idempotency-Key': key })", 'idempotencyKey: key')],
  },
  {
    rule,
    reason: SAME_KEY,
    code: loop('stripe.refunds.create({ amount }, { idempotencyKey: key })', 'console.warn(error);'),
    twins: [
      twin('another key', ': key', ': orderId + i'),
      twin('another key', 'console.warn(error);', 'key = randomUUID();', 'unknown'),
      twin('in the payload', ' }, { idempotencyKey: key', ', idempotencyKey: key'),
    ],
  },
  {
    rule,
    reason: SAME_KEY,
    code: `${CLIENTS}
      export async function pay(amount, attempt = 0, key = randomUUID()) {
        try { return await stripe.charges.create({ amount }, { idempotencyKey: key }); } catch (error) {
          if (attempt >= 3) throw error;
          return pay(amount, attempt + 1, key); // site
        }
      }`,
    twins: [twin('another key', ': key', ': key + attempt'), twin('another key', '+ 1, key', '+ 1')],
  },
  {
    rule,
    reason: SAME_KEY,
    code: retried(`new Queue('mails').add('receipt', { amount }, { jobId: orderId })`),
    twins: [twin('in the payload', ' }, { jobId', ', jobId')],
  },
  {
    rule,
    reason: SAME_KEY,
    code: retried(`pool.query('INSERT INTO refunds (id, amount) VALUES ($1, $2)', [key, amount])`),
    twins: [twin('another key', '[key', '[randomUUID()')],
  },
  {
    rule,
    reason: SAME_KEY,
    code: job('for (let i = 0; i < job.data.parts.length; i++) await charge(job.data.parts[i], job.id + i + job.data.attempt);'),
    twins: [twin('another key', 'job.data.attempt', 'job.attemptsMade'), twin('never read', ', job.id + i + job.data.attempt', '')],
  },
  {
    rule,
    reason: SAME_KEY,
    options: { libraryDefaults: true },
    code: `
      import { SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';
      const sqs = new SQSClient({});
      export const announce = (id) => sqs.send(new SendMessageCommand({ QueueUrl: 'orders.fifo', MessageBody: id, MessageDeduplicationId: id }));`,
    twins: [twin('never changed', 'Id: id', "Id: 'order'")],
  },
  {
    rule,
    reason: SAFE,
    code: retried('db.refund.upsert({ where: { id: key }, create: { amount }, update: { amount } })'),
    twins: [
      twin('another key', 'id: key', 'id: randomUUID()'),
      twin('ineffective value', 'update: { amount }', 'update: { amount: { increment: amount } }'),
    ],
  },
  {
    rule,
    reason: SAFE,
    code: retried(`pool.query('INSERT INTO refunds (id, amount) VALUES ($1, $2) ON CONFLICT (id) DO NOTHING', [key, amount])`),
    twins: [twin('another key', '[key', '[randomUUID()')],
  },
  {
    rule,
    reason: SAFE,
    code: retried('api.put(`/tickets/${key}`, { orderId })'),
    twins: [twin('another key', '${key}', '${randomUUID()}', 'unknown')],
  },
  {
    rule,
    reason: SAFE,
    code: job(`const first = await redis.set('sent:' + job.id, '1', 'NX'); if (!first) return; await mail(job.data.to);`),
    twins: [
      twin('inverted', '!first', 'first'),
      twin('never read', 'return;', "console.warn('duplicate');"),
      twin('another key', 'job.id', 'job.id + job.attemptsMade'),
      twin('never changed', ' + job.id', '', 'unknown'),
      twin('ineffective value', ", 'NX'", ''),
      twin('only on some paths', 'if (!first) return;', 'if (first) await mail(job.data.from);'),
    ],
  },
  {
    rule,
    reason: SAFE,
    code: job(`
      const claim = async (id) => (await pool.query('INSERT INTO processed (id) VALUES ($1) ON CONFLICT DO NOTHING', [id])).rowCount === 1;
      if (await claim(job.id)) await mail(job.data.to);`),
    twins: [
      twin('inverted', '=== 1', '=== 0'),
      twin('never read', '.rowCount === 1', '.rows'),
      twin('another key', 'job.id', 'randomUUID()'),
      twin('too late', 'if (await claim(job.id)) await mail(job.data.to);', 'await mail(job.data.to); await claim(job.id);'),
    ],
  },
  {
    rule,
    reason: SAFE,
    code: job(`
      const { count } = await db.order.updateMany({ where: { id: job.data.id, status: 'paid' }, data: { status: 'told' } });
      if (count === 0) return;
      await mail(job.data.to);`),
    twins: [twin('never changed', "status: 'told'", "note: 'told'"), twin('inverted', '=== 0', '> 0')],
  },
  {
    rule,
    reason: SAFE,
    code: job(`
      const alreadySent = (id) => redis.get('sent:' + id);
      if (await alreadySent(job.id)) return;
      await redis.set('sent:' + job.id, '1'); await mail(job.data.to);`),
    twins: [
      twin('never changed', "await redis.set('sent:' + job.id, '1');", ''),
      twin('another key', "set('sent:'", "set('mailed:'"),
      twin('another key', '+ job.id', '+ job.data.to', 'unknown'),
      twin('inverted', 'if (await', 'if (!await'),
      twin(
        'too late',
        "await redis.set('sent:' + job.id, '1'); await mail(job.data.to);",
        "await mail(job.data.to); await redis.set('sent:' + job.id, '1');",
        'unknown',
      ),
    ],
  },
  {
    rule,
    reason: SAFE,
    code: job(`
      const found = await db.ticket.findFirst({ where: { source: job.id } });
      if (!found) await db.ticket.create({ data: { source: job.id } });
      await api.get('/status');`),
    twins: [
      twin('another key', 'data: { source: job.id', 'data: { source: job.name', 'unknown'),
      twin('another key', 'ticket.findFirst', 'archive.findFirst'),
    ],
  },
  {
    rule,
    reason: NO_EFFECT,
    code: loop(`api.post('/refunds', { amount })`, 'if (error.status !== 429) throw error;'),
    twins: [twin('inverted', '!==', '==='), twin('only on some paths', '429', '429 && error.status < 500')],
  },
  {
    rule,
    reason: NO_EFFECT,
    code: loop(`api.post('/refunds', { amount })`, 'if (![401].includes(error.status)) throw error;'),
    twins: [twin('only on some paths', '401', '401, 504')],
  },
  {
    rule,
    reason: NO_EFFECT,
    code: retried('db.refund.create({ data: { amount } })', "shouldRetry: ({ error }) => error.code === '40001'"),
    twins: [
      twin('inverted', '===', '!=='),
      twin('only on some paths', "'40001'", "'40001' || error.code === 'ECONNRESET'"),
      twin(
        'outside the transaction',
        'db.refund.create({ data: { amount } })',
        'db.$transaction(async (tx) => { await mail(customerId); await tx.refund.create({ data: { amount } }); })',
        'unknown',
      ),
    ],
  },
  {
    rule,
    reason: SAFE_IN_WEBHOOK,
    code: webhook('await charge(req.body.amount, event.id);'),
    twins: [
      twin('another key', 'event.id', 'randomUUID()'),
      twin('another key', 'event.id', "req.headers['stripe-signature']"),
      twin('never changed', 'event.id', "'paid'", 'unknown'),
      twin('in the payload', 'charge(req.body.amount, event.id)', 'resend.emails.send({ to: req.body.to, idempotencyKey: event.id })'),
      twin('ineffective value', 'charge(req.body.amount, event.id)', "api.post('/refunds', { orderId: req.body.order })"),
    ],
  },
  {
    rule,
    reason: SAFE_IN_WEBHOOK,
    code: webhook(`await pool.query('INSERT INTO orders (id) VALUES ($1) ON CONFLICT (id) DO NOTHING', [event.id]);`),
    twins: [twin('another key', 'event.id', 'randomUUID()', 'unknown')],
  },
];
