import { describe, expect, it } from 'vitest';
import { harmOf } from '../../rules/shared/harm/harms.ts';
import { rules } from '../../rules/registry.ts';
import { analyse, openWorkspace, type Finding } from '../../src/index.ts';
import { runCli } from '../support/run-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { reviewOf, route, server } from '../system/support.ts';

const METRICS = `import { CloudWatchClient, PutMetricDataCommand } from '@aws-sdk/client-cloudwatch';
  const watch = new CloudWatchClient({});
  async function count() { await watch.send(new PutMetricDataCommand({})); }\n`;
const RATES = "export const rates = () => fetch('https://rates.acme.dev/');\n";

function writeBack(column: string): string {
  return `import { PrismaClient } from '@prisma/client';
    export async function add(prisma: PrismaClient, id: string) {
      const row = await prisma.user.findUnique({ where: { id } });
      await prisma.user.update({ where: { id }, data: { ${column}: row.${column} + 1 } });
    }`;
}

const SHOP = {
  'a-metric.ts': `${METRICS}export async function visit() { await count(); }`,
  'b-rates.ts': RATES,
  'c-visits.ts': writeBack('visits'),
  'd-balance.ts': writeBack('balance'),
};
const RULES = ['require-timeout', 'no-lost-update'];

async function findingsIn(code: string): Promise<readonly Finding[]> {
  return (await analyse({ root: scratch({ 'main.ts': code }) })).findings;
}

describe('the ranking of findings', () => {
  it('orders by stakes, and leaves the list sorted by path', async () => {
    const { findings } = await analyse({ root: scratch(SHOP), rules: RULES });
    expect(findings.map(({ rank, stakes, rankReason }) => [rank, stakes, rankReason])).toEqual([
      [4, 'telemetry', 'watch.send can hang with no timeout'],
      [3, 'request', 'fetch can hang with no timeout'],
      [2, 'work', 'prisma.user.update can undo a concurrent update'],
      [1, 'money', 'prisma.user.update can undo a concurrent update'],
    ]);
  });

  it('puts money at stake only for the fault that can lose it', async () => {
    const findings = await findingsIn(`import axios from 'axios';
      import { setTimeout as sleep } from 'node:timers/promises';
      export async function charge(amount) {
        for (let attempt = 0; attempt < 5; attempt++) {
          try { return await axios.post('https://bank.acme.dev/charges', { amount }); } catch { await sleep(100 * 2 ** attempt); }
        }
      }`);
    expect(Object.fromEntries(findings.map(({ rule, stakes }) => [rule, stakes]))).toMatchObject({
      'require-idempotency-key': 'money',
      'require-timeout': 'request',
      'require-jitter': 'request',
    });
    expect(findings.find(({ rank }) => rank === 1)?.rankReason).toBe('a retry can repeat axios.post');
  });

  it('does not take the stakes of a lost update from another write of its helper', async () => {
    const code = `import { PrismaClient } from '@prisma/client'; const prisma = new PrismaClient();
      async function record(id, visits) {
        await prisma.wallet.update({ where: { id }, data: { balance: { increment: 1 } } });
        await prisma.user.update({ where: { id }, data: { visits } });
      }
      export async function visit(id) { const user = await prisma.user.findUnique({ where: { id } }); await record(id, user.visits + 1); }`;
    const { findings } = await analyse({ root: scratch({ 'main.ts': code }), rules: ['no-lost-update'] });
    expect(findings).toMatchObject([{ stakes: 'work' }]);
  });

  it('gives a suppressed finding no rank', async () => {
    const findings = await findingsIn(
      `// fallacies-ignore-next-line require-timeout -- the mesh sets one\n${RATES}${RATES.replace('rates', 'more')}`,
    );
    expect(findings.map(({ rank }) => rank)).toEqual([undefined, 1]);
  });

  it('numbers the findings of a subset from 1', () => {
    expect(openWorkspace({ root: scratch(SHOP), rules: RULES }).judge(['a-metric.ts']).findings).toMatchObject([{ rank: 1 }]);
  });

  it('writes ranks and the stakes of hotspots as valid JSON', async () => {
    const pay = `import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY, { timeout: 5000 });
      export const pay = (amount) => stripe.charges.create({ amount });`;
    const cwd = scratch({ 'pay.ts': pay, 'rates.ts': RATES });
    const report: unknown = JSON.parse((await runCli(['check', '--format', 'json', '--show', 'hotspots'], { cwd, analyse })).stdout);
    expect(violations('findings', report)).toEqual([]);
    expect(report).toMatchObject({ findings: [{ rank: 1 }], hotspots: [{ source: 'keyless-payment', stakes: 'money' }] });
  });

  it('has a short reason for every rule', () => {
    expect(rules.filter(({ id }) => harmOf({ rule: id }).reason.replace('{call}', 'a remote call').length > 60)).toEqual([]);
  });

  it('leads a review with the business call, however many routes send a metric', async () => {
    const counted = ['/a', '/b', '/c'].map((name) => route(name, 'count()')).join('');
    const { systemRisks } = await reviewOf(server('api', METRICS + counted + route('/checkout', 'fetch(process.env.TAX_URL)', 'post')));
    expect(systemRisks.find(({ id }) => id === 'no-timeout')).toMatchObject({ peer: '$TAX_URL', stakes: 'request', count: 2 });
  });
});

describe('stakes and reasons', () => {
  const REDIS = "import Redis from 'ioredis'; const redis = new Redis();";
  const SES = "import { SES } from '@aws-sdk/client-ses'; export const ses = new SES({});";
  const check = async (rule: string, code: string) =>
    (await analyse({ root: scratch({ 'main.ts': code }), rules: [rule], preset: 'strict' })).findings;

  it('names the write of a helper that loses the value', async () => {
    const code = `import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();
      async function record(id, visits) {
        await db.user.updateMany({ data: { balance: { increment: 1 } } });
        await db.user.update({ where: { id }, data: { visits } });
      }
      export async function visit(id) { const user = await db.user.findUnique({ where: { id } }); await record(id, user.visits + 1); }`;
    expect(await check('no-lost-update', code)).toMatchObject([
      { stakes: 'work', rankReason: 'db.user.update can undo a concurrent update' },
    ]);
  });

  it.each([
    ["'rates'", '', 'telemetry'],
    ["'rates'", 'await', 'work'],
    ['id', '', 'work'],
  ])('ranks a write-back of %s with `%s` as %s', async (key, wait, stakes) => {
    const code = `${REDIS} export async function tick(id) { const old = await redis.get(${key}); ${wait} redis.set(${key}, old + id); }`;
    expect(await check('no-lost-update', code)).toMatchObject([{ stakes }]);
  });

  it('does not count the default retry of an e-mail as duplicated work', async () => {
    const code = `${SES} export async function send(Data) { await ses.sendRawEmail({ RawMessage: { Data } }); }`;
    expect(await check('require-idempotency-key', code)).toMatchObject([{ stakes: 'request' }]);
  });

  it.each([
    ['ioredis exec', `${REDIS} export const put = (key) => redis.multi().set(key, 1).expire(key, 9).exec();`],
    ['the AWS SES client', `import { createTransport } from 'nodemailer'; ${SES} createTransport({ SES: { ses } });`],
  ])('names %s', async (name, code) => {
    expect((await findingsIn(code)).map(({ rankReason }) => rankReason)).toContain(`${name} can hang with no timeout`);
  });
});

describe('a missing timeout on telemetry', () => {
  it.each([
    ['count().catch(console.warn);', 'low'],
    ['setInterval(async () => { await count(); }, 60_000);', 'low'],
    ['await count();', 'high'],
    ['void count(); await count();', 'high'],
    ['count().then(() => res.end());', 'high'],
    ["app.get('/', async () => { await count(); });", 'high'],
  ])('in `%s` is %s', async (use, severity) => {
    expect(await findingsIn(`${METRICS}export async function visit(app, res) { ${use} }`)).toMatchObject([{ severity }]);
  });

  it.each([
    ['https://api.mixpanel.com/track', 'low'],
    ['https://ops.acme.dev/metrics', 'low'],
    ['https://ops.acme.dev/billing/metrics', 'medium'],
  ])('in an unawaited POST to %s is %s', async (url, severity) => {
    expect(await findingsIn(`export function visit() { void fetch('${url}', { method: 'POST' }); }`)).toMatchObject([{ severity }]);
  });
});
