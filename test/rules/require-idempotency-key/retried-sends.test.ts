import { describe, expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';
import { IMPORTS, STRIPE, inLoop, run, messageOf } from '../../support/rules/retry-layers.ts';

describe('a retried mail', () => {
  const mail = (
    filter: string,
  ): string => `import nodemailer from 'nodemailer'; const smtp = nodemailer.createTransport({ host: process.env.SMTP });
    export async function remind(to) { ${inLoop('return await smtp.sendMail({ to });', filter)} }`;
  const ADVISED = "if (!(error.responseCode < 500 || error.syscall === 'connect')) throw error;";

  it.each([
    ['hotspot', ADVISED],
    ['hotspot', 'if (!(error.responseCode >= 400 && error.responseCode < 500)) throw error;'],
    ['hotspot', 'if (!error.responseCode || error.responseCode >= 500) throw error;'],
    ['finding', 'if (error.responseCode >= 500) throw error;'],
    ['finding', 'if (!((error.responseCode ?? 0) < 500)) throw error;'],
    ['finding', "if (!(error.responseCode < 500 || error.code === 'ECONNECTION')) throw error;"],
  ])('gives %s after %s', async (result, filter) => {
    expect(await reported('require-idempotency-key', `${IMPORTS} ${mail(filter)}`)).toBe(result);
  });

  it.each([
    ['require-idempotency-key', 'only after a 4xx reply or a failure to connect'],
    ['no-retry-on-permanent-error', "only if `error.responseCode < 500 || error.syscall === 'connect'`"],
  ])('gets one filter from %s, which clears the finding', async (rule, words) => {
    expect(await messageOf(rule, mail(''))).toContain(words);
    expect(await messageOf(rule, mail(ADVISED))).toBe('');
  });
});

describe('a payment whose key is created before the loop', () => {
  const PAY = `${STRIPE} async function pay(amount) { const idempotencyKey = crypto.randomUUID();
    ${inLoop('return await stripe.transfers.create({ amount }, { idempotencyKey });')} }`;
  const questionsFor = async (source: string): Promise<readonly string[]> =>
    ((await run(['require-idempotency-key'], source)).hotspots ?? []).map(({ question }) => question);

  it.each([
    "import express from 'express'; express().post('/pay', async (req, res) => res.json(await pay(req.body.amount)));",
    "import { Worker } from 'bullmq'; new Worker('pay', (job) => pay(job.data.amount));",
  ])('is asked about under %s', async (caller) => {
    const questions = await questionsFor(`${PAY} ${caller}`);
    expect(questions).toContainEqual(expect.stringContaining('covers the retries, but is new on each call'));
    expect(questions.join()).not.toContain('no stable idempotency key');
  });

  it('is not asked about if no route or worker calls it', async () => {
    expect(await questionsFor(`${PAY} export { pay };`)).toEqual([]);
  });

  it('differs from a payment with no key', async () => {
    const source = `${STRIPE} export const pay = (amount) => stripe.transfers.create({ amount });`;
    expect(await questionsFor(source)).toEqual([expect.stringContaining('no stable idempotency key')]);
  });
});

it.each([
  ['hotspot', 'return { outcome: await tell(job.data.to) };'],
  ['finding', "if (!(await tell(job.data.to))) throw new Error('not sent');"],
  ['finding', 'await tell(job.data.to); await fetch(process.env.AUDIT);'],
  ['finding', 'for (const id of job.data.ids) { const to = await fetch(id); await tell(to); }'],
])('gives %s for a job whose helper returns the failure of a mail: %s', async (result, body) => {
  const source = `import mail from '@sendgrid/mail'; import { Queue, Worker } from 'bullmq';
    async function tell(to) { try { await mail.send({ to, subject: 'News' }); return true; } catch (error) { console.error(error); return false; } }
    export const news = new Queue('news', { defaultJobOptions: { attempts: 3 } });
    new Worker('news', async (job) => { ${body} });`;
  expect(await reported('require-idempotency-key', source)).toBe(result);
});
