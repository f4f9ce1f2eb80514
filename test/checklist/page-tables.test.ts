import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const PRISMA = "import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();";
const route = (body) => `app.post('/items/:id', async (req, res) => { ${body}; res.end(); });`;
const service = (dependencies: object, code, files = {}) =>
  scratch({
    '.git/': '',
    'package.json': JSON.stringify({ name: 'shop', scripts: { start: 'tsx main.ts' }, dependencies: { express: '5', ...dependencies } }),
    'main.ts': `import express from 'express'; const app = express();\n${code}\napp.listen(3000);`,
    ...files,
  });
const page = async (root: string) => (await fallacies(root, 'review')).stdout;
async function json(root: string) {
  const review = JSON.parse((await fallacies(root, 'review', '--json')).stdout) as Review;
  expect(violations('review', review)).toEqual([]);
  return review;
}
const rowsOf = async (root: string) =>
  (await json(root)).pageTables.flatMap(({ rows }) => rows.map(({ places, cells }) => [places.length, ...cells]));

describe('the table of dependencies', () => {
  it.each([
    [
      'joins an injected client to its module',
      { '@nestjs/axios': '4', '@nestjs/common': '11' },
      `import { Controller, Get, Module } from '@nestjs/common'; import { HttpModule, HttpService } from '@nestjs/axios';
      @Controller('rates') class Rates { constructor(private http: HttpService) {}
        @Get() list() { return this.http.get('https://rates.partner.io/today'); } }
      @Module({ imports: [HttpModule], controllers: [Rates] }) class App {}`,
      { name: 'rates.partner.io', timeout: 'no timeout', retries: 'no retry seen' },
    ],
    [
      'says why a timeout is open',
      { mongoose: '8' },
      `import mongoose from 'mongoose'; await mongoose.connect(process.env.MONGO_URL); const Item = mongoose.model('Item', {});
      ${route('await Item.findById(req.params.id)')}`,
      { name: 'MongoDB', timeout: 'no timeout unless its URL sets one' },
    ],
    [
      'does not count heartbeats as a timeout',
      { mongoose: '8' },
      `import mongoose from 'mongoose'; await mongoose.connect('mongodb://db.internal/shop'); const Item = mongoose.model('Item', {});
      ${route('await Item.findById(req.params.id)')}`,
      { timeout: 'no timeout while heartbeats succeed' },
    ],
    [
      'finds a host behind replace',
      {},
      route("await fetch('https://parcels.io/{id}'.replace('{id}', req.params.id))"),
      { name: 'parcels.io' },
    ],
    [
      'names no host that is replaced',
      {},
      route("await fetch('https://zone.parcels.io/a'.replace('zone', req.params.id))"),
      { name: 'Host called by main.ts' },
    ],
    [
      'does not rule out a retry whose call was not traced',
      { 'p-retry': '6' },
      `import retry from 'p-retry'; ${route("await retry(() => req.task()); await fetch('https://parcels.io')")}`,
      { retries: 'your code may retry it (see guideline 3)' },
    ],
    [
      'takes the AWS product from the command',
      { '@aws-sdk/client-dynamodb': '3', '@aws-sdk/client-sqs': '3' },
      `import { ReturnValue } from '@aws-sdk/client-dynamodb'; import { SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';
      export class Jobs { async add(queue: SQSClient) { await queue.send(new SendMessageCommand({ MessageBody: ReturnValue.NONE })); } }
      ${route('await new Jobs().add(req.queue)')}`,
      { name: 'AWS SQS' },
    ],
    [
      'has no SMTP server for mail through SES',
      { '@aws-sdk/client-ses': '3', nodemailer: '6' },
      `import * as aws from '@aws-sdk/client-ses'; import nodemailer from 'nodemailer';
      const mail = nodemailer.createTransport({ SES: { ses: new aws.SESClient({}), aws } }); ${route('await mail.sendMail(req.body)')}`,
      { name: 'AWS SES', timeout: 'no timeout' },
    ],
    [
      'lists a package that was not followed',
      { coinferry: '1' },
      `import coinferry from 'coinferry'; const ferry = coinferry({ key: process.env.KEY }); ${route('await ferry.payment.create(req.body)')}`,
      { name: 'coinferry', timeout: 'timeout unknown: package not followed', retries: 'retries unknown: package not followed' },
    ],
  ])('%s', async (_title, packages, code, row) => {
    expect((await json(service(packages, code))).pageDependencies).toMatchObject([row]);
  });

  it('follows a client that may be null', async () => {
    const code = `import Stripe from 'stripe';
      function connect(): Stripe | null { if (!process.env.KEY) return null; return new Stripe(process.env.KEY); }
      const billing = connect(); ${route('await billing.products.retrieve(req.params.id)')}`;
    expect((await json(service({ stripe: '17' }, code))).serviceDependencies).toMatchObject([
      { peer: 'Stripe', failsWith: [{ entryPoints: [0] }] },
    ]);
  });

  it('keeps unresolved targets apart, without renaming the peer that reports are compared by', async () => {
    const root = service({}, `import { preview } from './preview'; ${route('await fetch(req.body.to); await preview(req.body.link)')}`, {
      'preview.ts': 'export const preview = (link) => fetch(link, { signal: AbortSignal.timeout(3000) });',
    });
    expect(await page(root)).toMatch(/Host called by main\.ts \| \*\*no timeout\*\*.+\n\| Host called by preview\.ts \| 3 s/);
    expect((await json(root)).serviceDependencies).toMatchObject([{ peer: 'HTTP (unresolved)' }]);
  });
});

describe('a dependency agrees with the findings', () => {
  const GET = "fetch('https://parcels.io')";
  const PAUSE = 'await new Promise((done) => setTimeout(done, 2000));';
  const HELPER = `async function again(work) { while (true) { try { return await work(); } catch { ${PAUSE} } } }`;
  const RETRY = "import retry from 'p-retry';";
  const JITTERED = route(`await retry(() => ${GET}, { retries: 2, randomize: true })`);
  const UNTRACED = route('await retry(() => req.task(), { retries: 5 })');
  it.each([
    [
      'in a helper',
      HELPER + route(`await again(() => ${GET})`),
      'has no jitter',
      { retries: 'your code retries (no limit, no backoff, no jitter)' },
    ],
    [
      'on an untraced retry beside a traced one',
      RETRY + JITTERED + UNTRACED,
      'has no jitter',
      { retries: 'your code retries (policies may differ, see guideline 3)' },
    ],
    [
      'on one of two retries',
      RETRY + JITTERED + route(`await retry(() => ${GET}, { retries: 5 })`),
      'has no jitter',
      { retries: 'your code retries (policies differ, see guideline 3)' },
    ],
    [
      "on an untraced retry beside the library's",
      `${RETRY} import Stripe from 'stripe'; const billing = new Stripe(process.env.KEY); ${route('await billing.products.list()')} ${UNTRACED}`,
      'has no jitter',
      { retries: expect.stringMatching(/^its library retries \(.+\); your code may retry it \(see guideline 3\)$/) as unknown },
    ],
    [
      'on a retry around a package that was not followed',
      `${HELPER} import coinferry from 'coinferry'; const ferry = coinferry({ key: process.env.KEY });
      ${route('await again(async () => { await ferry.payment.create(req.body); })')}`,
      'has no jitter',
      { name: 'coinferry', retries: 'retries unknown: see guideline 3' },
    ],
    [
      'on a call after one with a timeout',
      route(`await fetch('https://parcels.io', { signal: AbortSignal.timeout(3000) });\nawait ${GET}`),
      'has no timeout',
      { timeout: 'no timeout on some calls', at: { line: 3 } },
    ],
    [
      'on a call after one whose timeout is unknown',
      route(`await fetch('https://parcels.io', req.body);\nawait ${GET}`),
      'has no timeout',
      { timeout: expect.stringMatching(/^no timeout; elsewhere timeout unknown: ./) as unknown, at: { line: 3 } },
    ],
  ])('%s', async (_title, code, finding, row) => {
    const root = service({ 'p-retry': '6', stripe: '17', coinferry: '1' }, code);
    expect((await json(root)).pageDependencies).toMatchObject([row]);
    expect((await fallacies(root, 'check', '--preset', 'all', '--json')).stdout).toContain(finding);
  });

  it("gives a helper's faults at its call in the table of retries too", async () => {
    const rows = await rowsOf(service({}, `${HELPER}\n${route(`await again(() => ${GET})`)}`));
    expect(rows).toContainEqual([1, 'no limit', 'no backoff', 'no', '`fetch`', 'not needed']);
  });
});

it('lists equal retries in one row', async () => {
  const retry = route(`for (let attempt = 0; attempt < 3; attempt++) {
    try { return await fetch('https://parcels.io/orders', { method: 'POST' }); } catch { await new Promise((done) => setTimeout(done, 2000)); } }`);
  const root = service({}, `${retry}\n${retry}`);
  expect(await rowsOf(root)).toEqual([[2, '3', 'fixed, 2 s', 'no', '`fetch`', 'none seen']]);
  const text = await page(root);
  expect(text).toMatch(/your code retries \(3 attempts, fixed delay, no jitter\)[^]+Table of retries \(2 places\)/);
  expect(text).not.toContain('No retry of');
});

describe('the table of locks', () => {
  it('gives the expiry, renewal, writes and fence of a lease', async () => {
    const body = `if (!(await redis.set('lock:loan', req.id, 'PX', 5000, 'NX'))) return;
      try { await db.loan.create({ data: {} }); } finally { await redis.del('lock:loan'); }`;
    const root = service(
      { '@prisma/client': '5', ioredis: '5' },
      `${PRISMA} import Redis from 'ioredis'; const redis = new Redis(); ${route(body)}`,
    );
    expect(await rowsOf(root)).toEqual([[1, '`redis.set`', '5 s', 'none seen', '`db.loan.create`', 'none seen']]);
    expect(await page(root)).not.toContain('No lock was');
  });

  const LOCK = '$queryRaw`SELECT state FROM copy WHERE id = 1 FOR UPDATE`';
  it.each([
    [`await db.${LOCK}`, 'ends with its statement: no transaction seen'],
    [`await db.$transaction(async (tx) => { await tx.${LOCK}; })`, 'ends with its transaction'],
    [`await db.$transaction([db.${LOCK}, db.loan.create({})])`, 'ends with its transaction'],
  ])('says when the lock of %s ends', async (body, expiry) => {
    expect(await page(service({ '@prisma/client': '5' }, PRISMA + route(body)))).toContain(`| ${expiry} |`);
  });
});

it('names a consumer without a topic or handler by the function around it', async () => {
  const code = `import { ReceiveMessageCommand, SQSClient } from '@aws-sdk/client-sqs'; const sqs = new SQSClient({});
    export async function nextOrder(QueueUrl) { return sqs.send(new ReceiveMessageCommand({ QueueUrl })); }`;
  expect(await page(service({ '@aws-sdk/client-sqs': '3' }, code))).toContain('`nextOrder`');
});

it('names a schedule by its work, and asks what a channel loses', async () => {
  const code = `${PRISMA} import { createClient } from 'redis'; const listener = createClient();
    await listener.subscribe('returns', async (id) => { await db.loan.update({ where: { id }, data: { returned: true } }); });
    async function purge() { await db.loan.deleteMany({}); }
    setInterval(async () => { console.log('tick'); await purge(); }, 60000);`;
  const { pageQuestions } = await json(service({ '@prisma/client': '5', redis: '4' }, code));
  expect(Object.fromEntries(pageQuestions.map(({ id, places }) => [id, places.map(({ text }) => text)]))).toMatchObject({
    'runs-twice': [],
    'lost-work': [expect.stringContaining('gets each message at most once')],
    replicas: [expect.stringContaining('The scheduled task that calls `purge`')],
  });
});
