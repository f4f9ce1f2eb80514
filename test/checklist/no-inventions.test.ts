/** Things that a review must not claim, each beside the look-alike for which the claim is true. */
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { toMarkdown } from '../../checklist/render/index.ts';
import { itemOf, reviewOf, type Files } from '../system/support.ts';

const manifest = (name: string, dependencies?: object, rest = {}) => JSON.stringify({ name, type: 'module', dependencies, ...rest });
const app = (head: string, body: string, dependencies = {}) => ({
  'package.json': manifest('shop', { express: '5', ...dependencies }, { scripts: { start: 'node main.js' } }),
  'main.js': `import express from 'express';\n${head}\nexpress().post('/run', async (req, res) => {\n${body}\n}).listen(3000);\n`,
});
const dependenciesOf = ({ pageDependencies }: Review) => pageDependencies.map(({ name }) => name);
const faultsOf = (review: Review, item: string) => itemOf(review, item).evidence.filter(({ verdict }) => verdict === 'breaks');

describe('an Azure client whose construction is not known', () => {
  const named = async (...packages: string[]) =>
    dependenciesOf(
      await reviewOf({
        ...app(
          "import { open } from './tables.js';",
          "res.json(await open('visits').getEntity('a', 'b'));",
          Object.fromEntries(packages.map((name) => [name, '1'])),
        ),
        'tables.js': `import { TableClient } from '@azure/data-tables';
          export const open = (name) => (process.env.KEY ? TableClient.fromConnectionString(process.env.KEY, name) : new TableClient(process.env.URL, name));`,
      }),
    );

  it('belongs to the only product that the manifest lists', async () => {
    expect(await named('@azure/data-tables')).toEqual(['Azure Table Storage']);
  });

  it('belongs to none of several', async () => {
    expect((await named('@azure/communication-email', '@azure/data-tables')).join()).not.toContain('Communication');
  });
});

it.each([
  ['169.254.169.254', 0],
  ['host.docker.internal:4100', 0],
  ['fonts.acme.io', 1],
])('asks for TLS to %s at %i places', async (host, places) => {
  const files = {
    ...app('', 'res.sendStatus((await fetch(process.env.FONTS_URL, { signal: AbortSignal.timeout(500) })).status);'),
    Dockerfile: 'FROM node:26\nCOPY . .\nCMD ["node", "main.js"]\n',
    'compose.yaml': `services:\n  shop:\n    build: .\n    environment:\n      FONTS_URL: http://${host}\n`,
  };
  expect(faultsOf(await reviewOf(files), '1.6')).toHaveLength(places);
});

it('counts an abrupt shutdown against guideline 9 alone', async () => {
  const { guidelines } = await reviewOf(app("process.once('SIGTERM', () => process.exit(0));", 'res.end();'));
  expect(guidelines.flatMap(({ number, standing }) => (standing.label === 'Fails' ? number : []))).toEqual([9]);
});

it.each([
  [", lock: { mode: 'pessimistic_write' }", false],
  ['', true],
])('says that nothing stops a second writer after a read with "%s": %s', async (lock, isUnguarded) => {
  const head = `import { DataSource } from 'typeorm';
    const db = new DataSource({ type: 'postgres' });
    class Account {}
    export async function hold(id, amount, outer) {
      const runner = outer ?? db.createQueryRunner();
      if (!outer) await runner.startTransaction();
      const account = await runner.manager.findOne(Account, { where: { id }${lock} });
      account.balance = account.balance - amount;
      await runner.manager.save(account);
      if (!outer) await runner.commitTransaction();
    }`;
  const review = await reviewOf(app(head, 'res.json(await hold(req.body.id, req.body.amount));', { typeorm: '0.3.27' }));
  const asked = review.pageQuestions.flatMap(({ places }) => places.filter(({ kind }) => kind === 'write-back').map(({ text }) => text));
  const isReported = review.findings.some(({ rule }) => rule === 'no-lost-update');
  expect(isReported || asked.join().includes('nothing was found that stops')).toBe(isUnguarded);
  expect(asked.join().includes('under a lock or condition')).toBe(!isUnguarded);
});

describe('in a monorepo', () => {
  const ROOT = { 'package.json': JSON.stringify({ private: true, workspaces: ['packages/*'] }) };
  const kindsOf = async (files: Files) => (await reviewOf({ ...ROOT, ...files })).services.map(({ name, kind }) => `${name}: ${kind}`);
  const user = (code: string) => ({
    'packages/notify/package.json': manifest('notify', { bus: '*' }, { scripts: { start: 'node index.js' } }),
    'packages/notify/index.js': code,
  });

  it.each([
    ["import { put } from 'bus';\nexport const notify = async (event) => { await put(event); };", false],
    ["import { take } from 'bus';\nfor (;;) console.log(await take());", true],
    ["import * as bus from 'bus';\nfor (const start of Object.values(bus)) start();", true],
  ])('a package is a worker only if it receives: %s', async (code, isWorker) => {
    const kinds = await kindsOf({
      ...user(code),
      'packages/bus/package.json': manifest('bus', { '@aws-sdk/client-sqs': '3' }, { main: 'queue.js' }),
      'packages/bus/queue.js': `import { ReceiveMessageCommand, SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs';
        const sqs = new SQSClient({});
        export const put = (body) => sqs.send(new SendMessageCommand({ QueueUrl: process.env.QUEUE_URL, MessageBody: body }));
        export async function take() {
          const { Messages = [] } = await sqs.send(new ReceiveMessageCommand({ QueueUrl: process.env.QUEUE_URL }));
          return Messages[0];
        }`,
    });
    expect(kinds.includes('notify: worker')).toBe(isWorker);
  });

  it.each([
    ['', ['notify: worker']],
    ["if (import.meta.main) await listen('audit', console.log);", ['bus: worker', 'notify: worker']],
  ])('a shared package with a start script is a service only if that starts something: %s', async (main, kinds) => {
    const found = await kindsOf({
      ...user("import { listen } from 'bus';\nawait listen('mail', async (payload) => console.log(payload));"),
      'packages/bus/package.json': manifest('bus', { kafkajs: '2' }, { exports: './index.js', scripts: { start: 'node index.js' } }),
      'packages/bus/index.js': `import { Kafka } from 'kafkajs';
        export async function listen(topic, eachMessage) {
          const consumer = new Kafka({ brokers: ['kafka:9092'] }).consumer({ groupId: topic });
          await consumer.subscribe({ topic });
          await consumer.run({ eachMessage });
        }
        ${main}`,
    });
    expect(found).toEqual(kinds);
  });
});

describe('a module that git ignores', () => {
  const CLIENT = app(
    "import { createClient } from './generated/stock.js';\nconst stock = createClient(process.env.STOCK_URL);",
    'res.json(await stock.listItems());',
  );
  const reviewWith = (files: Files) => reviewOf({ '.gitignore': 'generated\n', ...files });
  const gapsOf = async (files: Files) => (await reviewWith(files)).blindSpots.flatMap((spot) => spot.package ?? []);

  it.each([{}, { 'generated/stock.js': 'export const createClient = (url) => ({ listItems: () => fetch(url) });' }])(
    'is listed as not followed where the code waits for it, whether or not it was generated',
    async (generated) => {
      const page = toMarkdown(await reviewWith({ ...CLIENT, ...generated }));
      expect(page).toMatch(/Not followed:\*\* calls through `generated\/stock\.js` .+ Describe its calls in the `clients` setting/);
    },
  );

  it('is followed once the settings describe its calls', async () => {
    const clients = [
      { module: './generated/stock.js', export: 'createClient', is: 'client' },
      { module: './generated/stock.js', export: 'createClient.listItems', is: 'remote-call' },
    ];
    expect(await gapsOf({ ...CLIENT, 'fallacies.config.json': JSON.stringify({ clients }) })).toEqual([]);
  });

  it.each([
    ["import { version, greet } from './generated/messages.js';", 'return greet(version);'],
    [
      "import { PrismaClient } from './generated/prisma/index.js';\nconst db = new PrismaClient();",
      'res.json(await db.user.findMany()); await db.$disconnect();',
    ],
  ])('is no gap for %s', async (head, body) => {
    expect(await gapsOf(app(head, body, { '@prisma/client': '6' }))).toEqual([]);
  });
});
