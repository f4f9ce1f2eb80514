/** Every check that asks whether a failure leaves a function must give the same answer for each form of handler. */
import { beforeAll, describe, expect, it } from 'vitest';
import type { Finding } from '../../../../rules/shared/core/finding.ts';
import { findingsOf } from '../../../support/run-case.ts';

type Form = (call: string) => string;

const caught =
  (handler: string): Form =>
  (call) =>
    `try { await ${call}; } catch (error) { ${handler} }`;
const chained =
  (link: string): Form =>
  (call) =>
    `await ${call}${link};`;

const THROWING: Readonly<Record<string, Form>> = {
  bare: chained(''),
  rethrow: caught('console.error(error); throw error;'),
  'throw-with-cause': caught("throw new Error('failed', { cause: error });"),
  'promise-reject': caught('return Promise.reject(error);'),
  'throwing-helper': caught('logAndRaise(error);'),
  'both-arms-throw': caught('if (error instanceof Error) { throw error; } else { throw new Error(String(error)); }'),
  'throwing-reference': chained('.catch(logAndRaise)'),
  'throwing-callback': chained('.catch((error) => { console.error(error); throw error; })'),
  'thrown-later': (call) => `let failure; ${caught('failure = error;')(call)} if (failure) throw failure;`,
};
const SWALLOWING: Readonly<Record<string, Form>> = {
  logged: caught('console.error(error);'),
  'logging-helper': caught('handleError(error);'),
  'logging-callback': chained('.catch((error) => { console.error(error); })'),
  'logging-reference': chained('.catch(console.error)'),
  'second-callback': chained('.then(() => {}, (error) => { console.error(error); })'),
  'all-settled': (call) => `await Promise.allSettled([${call}]);`,
  'catching-wrapper': (call) => `await quietly(() => ${call});`,
};

const PRELUDE = `import pg from 'pg'; import axios from 'axios'; import retry from 'p-retry';
const db = new pg.Pool();
function logAndRaise(error) { console.error(error); throw error; }
function handleError(error) { console.error(error); }
async function quietly(work) { try { await work(); } catch (error) { console.error(error); } }
`;
const POST = 'axios.post(`${process.env.B}/charges`, { amount: e.amount }, { timeout: 1000 })';
// A job's payment is reported even if nothing after it throws.
const ORDER = 'axios.post(`${process.env.B}/orders`, { item: e.item }, { timeout: 1000 })';
const GET = 'axios.get(`${process.env.B}/stock`, { timeout: 1000 })';
const UPDATE = "db.query('UPDATE orders SET note = $2 WHERE id = $1', [e.orderId, e.note])";

const route = (body: string): string => `import express from 'express';
express().post('/run', async (req, res) => { await run(req.body); res.end(); }).listen(80);
async function run(e) { ${body} }`;
const consumer = (body: string): string => `import { Kafka } from 'kafkajs';
const consumer = new Kafka({ brokers: [process.env.K] }).consumer({ groupId: 'g' });
await consumer.run({ eachMessage: async ({ message }) => { const e = JSON.parse(message.value.toString()); ${body} } });`;

interface Check {
  readonly name: string;
  readonly rule: string;
  readonly reports: typeof THROWING;
  readonly source: (form: Form) => string;
}

const CHECKS: readonly Check[] = [
  { name: 'ack', rule: 'no-early-ack', reports: SWALLOWING, source: (form) => consumer(form(UPDATE)) },
  {
    name: 'breaker',
    rule: 'no-inert-breaker',
    reports: SWALLOWING,
    source: (form) => `import CircuitBreaker from 'opossum';
      const breaker = new CircuitBreaker(async (e) => { ${form(GET)} }, { timeout: 3000 });
      ${route('await breaker.fire(e);')}`,
  },
  {
    name: 'key',
    rule: 'require-idempotency-key',
    reports: THROWING,
    source: (form) => route(`await retry(async () => { ${form(POST)} }, { retries: 3 });`),
  },
  { name: 'consumer', rule: 'require-idempotency-key', reports: THROWING, source: (form) => consumer(`await ${ORDER}; ${form(UPDATE)}`) },
  {
    name: 'nested',
    rule: 'no-nested-retry',
    reports: THROWING,
    source: (form) => `async function inner(e) { ${form(`retry(() => ${GET}, { retries: 4 })`)} }
      ${route('await retry(() => inner(e), { retries: 4 });')}`,
  },
  {
    name: 'permanent',
    rule: 'no-retry-on-permanent-error',
    reports: THROWING,
    source: (form) => route(`await retry(async () => { ${form(GET)} }, { retries: 5 });`),
  },
  {
    name: 'release',
    rule: 'require-lock-release',
    reports: THROWING,
    source: (form) => `import Redlock from 'redlock'; import Redis from 'ioredis';
      const redlock = new Redlock([new Redis()]);
      ${route(`const lock = await redlock.acquire([e.id], 600000); ${form(UPDATE)} await lock.release();`)}`,
  },
];

describe.each(CHECKS)('$rule ($name)', ({ rule, reports, source }) => {
  const forms = Object.entries({ ...THROWING, ...SWALLOWING });
  let findings: readonly Finding[] = [];

  beforeAll(async () => {
    const dependencies = { pg: '8', axios: '1', ioredis: '5', 'p-retry': '6', express: '4', kafkajs: '2', opossum: '8', redlock: '5' };
    const files = new Map(forms.map(([name, form]) => [`src/${name}.ts`, PRELUDE + source(form)]));
    findings = await findingsOf(files.set('package.json', JSON.stringify({ type: 'module', dependencies })), { rules: [rule] });
  }, 120_000);

  it.each(forms)('judges %s', (name) => {
    expect(findings.some(({ location }) => location.path === `src/${name}.ts`)).toBe(name in reports);
  });
});

describe('an empty catch around a helper', () => {
  it.each([
    ['a helper that throws', caught('fail();'), 1],
    ['a rejected promise', caught('return Promise.reject(error);'), 1],
    ['a callback that calls such a helper', chained('.catch(() => { fail(); })'), 1],
    ['a wrapper that calls itself', (call) => `const wait = async (one) => await wait(one.then(String)); await wait(${call});`, 1],
    [
      'a wrapper that catches',
      (call) => `const wait = async (one) => { try { await one; } catch (error) { return error; } }; await wait(${call});`,
      0,
    ],
    ['a throw that is caught again', caught('try { throw error; } catch { e.failed = true; }'), 0],
  ])('follows the failure through %s', async (_name, form, count) => {
    const source = `${PRELUDE} function fail() { throw new Error('not saved'); } async function save(e) { ${form(UPDATE)} }
      ${route('try { await save(e); } catch {}')}`;
    const findings = await findingsOf(new Map([['src/main.ts', source]]), { rules: ['no-swallowed-remote-error'] });
    expect(findings.filter(({ location }) => location.start.line === source.split('\n').length)).toHaveLength(count);
  });
});

it.each([
  ['UnrecoverableError', 0],
  ['Error', 1],
])('judges a job that stores its failure, and throws %s for all but one code', async (thrown, count) => {
  const source = `${PRELUDE} import { Queue, Worker, UnrecoverableError } from 'bullmq';
    await new Queue('pay').add('pay', {}, { attempts: 5 });
    new Worker('pay', async ({ data: e }) => {
      let failure;
      ${caught('failure = error;')(POST)}
      finally { if (failure?.code === 'STILL_MOVING') throw failure; else if (failure) throw new ${thrown}(failure.message); }
    });`;
  expect(await findingsOf(new Map([['src/main.ts', source]]), { rules: ['require-idempotency-key'] })).toHaveLength(count);
});
