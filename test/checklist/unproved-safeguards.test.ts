import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { analyse } from '../../src/api/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const SETUP = `import { Pool } from 'pg'; import axios from 'axios'; import Redis from 'ioredis'; import Bull from 'bull'; import { Worker } from 'bullmq';
import express from 'express'; import Stripe from 'stripe'; import { PrismaClient } from '@prisma/client'; import { render } from 'templates';
const db = new Pool(); const redis = new Redis(); const stripe = new Stripe(process.env.KEY); const prisma = new PrismaClient();`;

const SCHEMA = 'model Member {\n  id Int @id @default(autoincrement())\n  phone String @unique\n}\n';
const service = (code: string) => scratch({ 'package.json': '{}', 'prisma/schema.prisma': SCHEMA, 'server.ts': `${SETUP}\n${code}` });

async function cellsOf(code: string, cell: 'guards' | 'repeats') {
  const review = JSON.parse((await fallacies(service(code), 'review', '--format', 'json')).stdout) as Review;
  const cells = Object.fromEntries((review.workers ?? []).map((row) => [row.name, row[cell].map(({ text }) => text).join('; ')]));
  return { cells, review };
}

const ENROL = `async function enrol(phone) {
  let member = await prisma.member.findUnique({ where: { phone } });
  if (!member) member = await prisma.member.create({ data: { phone } });
  return member;
}`;
const CHARGE = "await stripe.charges.create({ amount: 500, currency: 'eur' });";

describe('the guards of a worker', () => {
  it('include a key, but no id in a payload', async () => {
    const { cells } = await cellsOf(
      `new Worker('event', async (job) => { await axios.post(process.env.SINK, { eventId: job.data.eventId, kind: 'shipped' }); });
      new Worker('channel', async (job) => { await redis.publish('parcels', JSON.stringify({ messageId: job.id })); });
      new Worker('header', async (job) => { await axios.post(process.env.SINK, { id: job.id }, { headers: { 'Idempotency-Key': job.id } }); });
      new Worker('field', async (job) => { await axios.post(process.env.SINK, { idempotencyKey: job.id }); });`,
      'guards',
    );
    expect(cells).toEqual({ event: 'not seen', channel: 'not seen', header: 'an idempotency key', field: 'an idempotency key' });
  });

  it('include a lookup only if it may be of a record of the work', async () => {
    const read = (table: string) => `const { rows } = await db.query('SELECT * FROM ${table} WHERE id = $1', [job.data.id]);`;
    const { cells } = await cellsOf(
      `new Worker('plain', async (job) => { ${read('tariffs')} if (!render(rows)) return; ${CHARGE} });
      new Worker('record', async (job) => { ${read('processed_jobs')} if (rows.length > 0) return; ${CHARGE} });`,
      'guards',
    );
    expect(cells).toEqual({ plain: 'not seen', record: expect.stringContaining('check') as string });
  });

  it('include a unique insert, but no find-or-create', async () => {
    const { cells } = await cellsOf(
      `${ENROL}
      new Worker('found', async (job) => { await enrol(job.data.phone); ${CHARGE} });
      new Worker('inserted', async (job) => { await prisma.member.create({ data: { phone: job.data.phone } }); ${CHARGE} });`,
      'guards',
    );
    expect(cells.found).toBe('an earlier check that was not seen to stop a duplicate');
    expect(cells.inserted).toContain('a check for duplicates');
  });
});

describe('a failed job', () => {
  it('is not said to be kept where an option deletes it', async () => {
    const work = "async () => { await db.query('DELETE FROM drafts'); }";
    const queue = (name: string, value: string) =>
      `const ${name} = new Bull('${name}', { defaultJobOptions: { attempts: 3, removeOnFail: ${value} } }); ${name}.process(${work}); ${name}.add({});`;
    const { review } = await cellsOf(
      `${queue('all', 'true')} ${queue('last', '100')} new Worker('own', ${work}, { removeOnFail: { count: 0 } });`,
      'guards',
    );
    expect(JSON.stringify(review.guidelines)).toContain('BullMQ deletes a failed job where removeOnFail applies');
  });
});

describe('a hotspot', () => {
  const questionsOf = async (code: string, rule: string) => {
    const { hotspots = [] } = await analyse({ root: service(code), hotspots: true });
    return hotspots.filter((one) => one.rule === rule).map(({ question }) => question);
  };

  it('gives way to a finding for a credit whose only guard is a find-or-create', async () => {
    const code = `${ENROL}
    express().post('/paid', async (req, res) => {
      const event = stripe.webhooks.constructEvent(req.body, req.get('stripe-signature'), process.env.SECRET);
      await enrol(event.data.object.phone);
      await db.query('UPDATE funds SET balance = balance + $1 WHERE id = 1', [event.data.object.amount]);
      res.end();
    }).listen(80);`;
    const { findings, hotspots } = await analyse({ root: service(code), rules: ['require-idempotency-key'], hotspots: true });
    expect([findings.map(({ messageId }) => messageId), hotspots]).toEqual([['movesValue'], []]);
  });

  it('asks about a stream that is reopened at once', async () => {
    const code = `import { setTimeout as sleep } from 'node:timers/promises';
    export async function tail() { let failures = 0; for (;;) {
      try { const { data } = await axios.get(process.env.LOG, { responseType: 'stream' }); for await (const line of data) console.log(line); }
      catch { await sleep(100 * 2 ** failures++); } } }`;
    expect(await questionsOf(code, 'require-backoff')).toEqual([expect.stringContaining('reopened with no delay')]);
  });
});
