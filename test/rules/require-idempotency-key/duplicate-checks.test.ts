import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

const CLIENTS = `
  import { createHmac, randomUUID } from 'node:crypto'; import { PrismaClient } from '@prisma/client'; import { task } from '@trigger.dev/sdk';
  import express from 'express'; import { Inngest } from 'inngest'; import Redis from 'ioredis'; import { Pool } from 'pg';
  import { Resend } from 'resend'; import Stripe from 'stripe';
  const db = new PrismaClient(), pool = new Pool(), redis = new Redis(), resend = new Resend('re'), stripe = new Stripe('sk');
  const mail = (to, idempotencyKey) => resend.emails.send({ to, subject: 'Paid' }, { idempotencyKey });
  const save = (id) => pool.query('UPDATE orders SET paid = true WHERE id = $1', [id]);
  const claim = async (id) => (await pool.query('INSERT INTO processed_events (id) VALUES ($1) ON CONFLICT DO NOTHING', [id])).rowCount > 0;`;
const MAIL = 'await mail(event.to);';
const SAVE = 'await save(event.id);';

/** The message id of each finding, and 'hotspot' for each hotspot. */
async function reported(code: string, files = {}) {
  const root = scratch({ ...files, 'src/app.ts': CLIENTS + code });
  const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: ['require-idempotency-key'], hotspots: true });
  return [...findings.map(({ messageId }) => messageId), ...hotspots.map(() => 'hotspot')].join();
}

describe('a webhook', () => {
  const LOOKUP = "if (await redis.get('seen:' + event.id)) return res.end();";
  const RECORD = "await redis.set('seen:' + event.id, '1');";
  const INSERT = 'db.processedEvent.create({ data: { id: event.id } })';
  const CREDIT = 'db.user.update({ where: { id: event.user }, data: { credit: { increment: event.amount } } })';

  it.each([
    ['a claim', `if (!(await claim(event.id))) return res.end(); ${MAIL}`, 'hotspot'],
    ['an inverted claim', `if (await claim(event.id)) return res.end(); ${MAIL}`, 'webhook'],
    ['a claim of a random id', `if (!(await claim(randomUUID()))) return res.end(); ${MAIL}`, 'webhook'],
    ['a claim without NX', `if (!(await redis.set(event.id, '1'))) return res.end(); ${MAIL}`, 'webhook'],
    [
      'a claim that a failure releases',
      `if (!(await redis.set(event.id, '1', 'NX'))) return; try { ${MAIL} } catch (e) { await redis.del(event.id); throw e; }`,
      'hotspot',
    ],
    [
      'a duplicate error that returns',
      `try { await ${INSERT}; } catch (e) { if (e.code === 'P2002') return; throw e; } ${MAIL}`,
      'hotspot',
    ],
    ['a duplicate error that is swallowed', `try { await ${INSERT}; } catch (e) { if (e.code !== 'P2002') throw e; } ${MAIL}`, 'webhook'],
    ['a batch transaction', `await db.$transaction([${INSERT}, ${CREDIT}]);`, ''],
    ['a lookup and its record', LOOKUP + MAIL + RECORD, ''],
    ['a lookup without a record', LOOKUP + MAIL, 'hotspot'],
    ['a record under another key', LOOKUP + MAIL + RECORD.replace('seen', 'done'), 'webhook'],
    ['a record after another call', LOOKUP + MAIL + SAVE + RECORD, 'hotspot'],
  ])('with %s', async (_name, body, expected) => {
    const route = `express().post('/paid', async (req, res) => { const event = stripe.parseEventNotification(req.body, req.get('stripe-signature'), 's'); ${body} });`;
    expect(await reported(route)).toBe(expected);
  });

  it.each([
    ['whatsapp', 'webhook'],
    ['github', 'hotspot'],
  ])('from %s, signed with the header that Meta and GitHub share', async (path, expected) => {
    const verify = `if (req.get('x-hub-signature-256') !== createHmac('sha256', 's').update(req.body).digest('hex')) return;`;
    expect(await reported(`express().post('/${path}', async (req, res) => { ${verify} await mail(req.body.to); });`)).toBe(expected);
  });
});

describe('an Inngest function', () => {
  const SLEEP = "await step.sleep('pause', '1h');";
  const inStep = (body: string) => `await step.run('work', async () => { ${body} });`;

  it.each([
    ['a mail before a sleep', MAIL + SLEEP, 'outsideStep'],
    ['a mail before a step', MAIL + inStep(SAVE), 'outsideStep'],
    ['a mail between the steps of a loop', `for (const one of event.all) { ${inStep(SAVE)} ${MAIL} }`, 'outsideStep'],
    ['a mail on a path without a step', `if (event.small) { ${MAIL} return; } ${inStep(SAVE)}`, ''],
    ['a mail after the last step', inStep(SAVE) + MAIL, ''],
    ['a mail and a write after the last step', inStep(SAVE) + MAIL + SAVE, 'redelivered'],
    [
      'a mail in steps that run in parallel',
      `await Promise.all(event.all.map((to) => step.run('mail', () => mail(to)))); ${SLEEP}`,
      'hotspot',
    ],
    ['a mail and a write in one step', inStep(MAIL + SAVE), 'redelivered'],
    ['a key from the event', inStep(`await mail(event.to, event.id); ${SAVE}`) + SLEEP, ''],
    ['a key made outside the step', `const key = randomUUID(); ${inStep(`await mail(event.to, key); ${SAVE}`)}`, 'perAttempt'],
    [
      'a key made in an earlier step',
      `const key = await step.run('key', () => randomUUID()); ${inStep(`await mail(event.to, key); ${SAVE}`)}`,
      '',
    ],
    ['a claim in the step', inStep(`if (await claim(event.id)) ${MAIL}`), ''],
  ])('with %s', async (_name, body, expected) => {
    const code = `export const paid = new Inngest({ id: 'shop' }).createFunction({ id: 'paid' }, { event: 'paid' }, async ({ event, step }) => { ${body} });`;
    expect(await reported(code)).toBe(expected);
  });
});

it.each([
  [3, 'redelivered'],
  [1, ''],
])('takes %i attempts for a Trigger.dev task from the configuration', async (attempts, expected) => {
  const files = { 'trigger.config.ts': `export default { retries: { default: { maxAttempts: ${attempts} } } };` };
  expect(await reported(`export const paid = task({ id: 'paid', run: async (event) => { ${MAIL} ${SAVE} } });`, files)).toBe(expected);
});
