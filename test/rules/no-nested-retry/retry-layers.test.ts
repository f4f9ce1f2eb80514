import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { reported } from '../../support/reported.ts';
import { scratch } from '../../support/scratch.ts';

const dependencies = { '@supabase/supabase-js': '2.120.1', openai: '6.49.0', stripe: '23.4.0' };
const MANIFEST = { 'package.json': JSON.stringify({ dependencies }) };
const IMPORTS = "import pRetry from 'p-retry'; import { setTimeout as sleep } from 'node:timers/promises';";
const STRIPE = "import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);";

const inLoop = (attempt: string, filter = ''): string => `for (let i = 0; ; i++) {
  try { ${attempt} } catch (error) { ${filter} if (i >= 3) throw error; await sleep(Math.random() * 200 * 2 ** i); } }`;
const inHelper = (attempt: string): string => `return pRetry(async () => { ${attempt} }, { retries: 3 });`;

function run(rules: readonly string[], source: string) {
  const root = scratch({ ...MANIFEST, 'src/index.ts': `${IMPORTS} ${source}` });
  return analyse({ root, contexts: ['server'], rules, hotspots: true });
}

async function messageOf(rule: string, source: string): Promise<string> {
  return (await run([rule], source)).findings.map(({ message }) => message).join('\n');
}

describe.each([
  ['a loop', inLoop],
  ['p-retry', inHelper],
])('%s', (_, retried) => {
  const ASK = 'const answer = await ai.responses.create({ input });';

  it('names the switch of the library, and chooses no layer', async () => {
    const source = `import OpenAI from 'openai'; const ai = new OpenAI(); export async function ask(input) { ${retried(`${ASK} return answer;`)} }`;
    expect(await messageOf('no-nested-retry', source)).toMatch(
      /Keep one retry for each kind of error.*`maxRetries: 0` turns off the retries of openai/,
    );
  });

  it.each([
    ['nothing', 'return await QUERY;'],
    ['nothing', 'const { data } = await QUERY; return data;'],
    ['finding', 'return await QUERY.throwOnError();'],
    ['finding', 'const { data, error } = await QUERY; if (error) throw error; return data;'],
    ['finding', 'return unwrap(await QUERY);'],
    ['finding', 'return await QUERY.then(unwrap);'],
  ])('gives %s around the Supabase query in %s', async (result, attempt) => {
    const source = `${IMPORTS} import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);
      function unwrap({ data, error }) { if (error) throw error; return data; }
      export async function load() { ${retried(attempt.replace('QUERY', "db.from('items').select()"))} }`;
    expect(await reported('no-nested-retry', source, MANIFEST)).toBe(result);
  });
});

it('accepts an outer retry for a rate limit that the library does not retry', async () => {
  const source = (filter: string): string =>
    `${STRIPE} export async function load(id) { ${inLoop('return await stripe.transfers.retrieve(id);', filter)} }`;
  expect(await messageOf('no-nested-retry', source(''))).toContain('Keep one retry');
  expect(await messageOf('no-nested-retry', source('if (error.statusCode !== 429) throw error;'))).toBe('');
});

it('accepts an outer retry that skips the failures of the inner one', async () => {
  const source = (filter: string): string => `import axios from 'axios';
    async function get() { ${inLoop('return await axios.get(process.env.URL);', 'if (error.response?.status !== 429) throw error;')} }
    export async function load() { ${inLoop('return await get();', filter)} }`;
  expect(await messageOf('no-nested-retry', source(''))).toContain('Keep one retry');
  expect(await messageOf('no-nested-retry', source('if (error.response?.status === 429) throw error;'))).toBe('');
});

it('reports a nest beside a low finding on the same retry', async () => {
  const rulesWith = async (pause: string): Promise<readonly string[]> => {
    const source = `import OpenAI from 'openai'; const ai = new OpenAI();
      export async function list() { for (let i = 0; i < 9; i++) { try { return await ai.models.list(); } catch { ${pause} } } }`;
    const { findings } = await run(['no-nested-retry', 'require-backoff'], source);
    return findings.map(({ rule, severity }) => `${rule} ${severity === 'low' ? 'is low' : 'fails'}`).sort();
  };
  expect(await rulesWith('await sleep(200);')).toEqual(['no-nested-retry fails', 'require-backoff is low']);
  expect(await rulesWith('')).toEqual(['require-backoff fails']);
});

it('lists 409 as transient only for a library that retries it', async () => {
  const adviceFor = (call: string): Promise<string> =>
    messageOf(
      'no-retry-on-permanent-error',
      `${STRIPE} import axios from 'axios'; export function load(id) { ${inHelper(`return ${call};`)} }`,
    );
  expect(await adviceFor('stripe.transfers.retrieve(id)')).toContain('timeouts, 409, 429 and 5xx.');
  expect(await adviceFor('axios.get(id)')).toContain('timeouts, 429 and 5xx.');
});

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
