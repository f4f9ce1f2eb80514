import { describe, expect, it } from 'vitest';
import { get, reviewOf, service, type Files } from './support.ts';
import { waitingEntries } from '../support/system-model.ts';

const WORK = `export async function bill() { await ${get('https://billing.acme.dev')}; }
export async function ship() { await ${get('https://shipping.acme.dev')}; }`;

/** Each entry point as its name, its source, whether it arrives again, and how many remote calls it makes. */
async function listed(code: string, files: Files = {}): Promise<readonly string[]> {
  const main = `import { bill, ship } from './work.js';\nconst Queues = { bills: 'bills' };\n${code}`;
  const review = await reviewOf({ ...service('jobs', main, { agenda: '6' }), 'jobs/work.js': WORK, ...files });
  expect(review.services[0]?.kind).toBe('worker');
  const entries = waitingEntries(review);
  expect(entries).toHaveLength(review.services.flatMap(({ entryPoints }) => entryPoints).length);
  return entries
    .map(({ name, delivery, latency }) => [name, delivery?.sources, delivery?.redelivery, latency.calls.length].join(' | '))
    .sort();
}

describe('the review lists each worker once, with its work', () => {
  it('BullMQ', async () => {
    expect(await listed("import { Worker } from 'bullmq'; new Worker('parcels', ship); new Worker(Queues.bills, bill);")).toEqual([
      'new Worker (bills) | BullMQ | automatic | 1',
      'new Worker parcels | BullMQ | automatic | 1',
    ]);
  });

  it('BullMQ through a factory', async () => {
    const code = `import { Worker } from 'bullmq';
      function start(name, work) { return new Worker(name, async (job) => { await work(job.data); }); }
      start('bills', bill); start('parcels', ship);`;
    expect(await listed(code)).toEqual(['on bills | BullMQ | automatic | 1', 'on parcels | BullMQ | automatic | 1']);
  });

  it('a factory whose workers have no topic', async () => {
    const code = `import { task } from '@trigger.dev/sdk';
      function define(id, work) { return task({ id, retry: { maxAttempts: 3 }, run: async (data) => { await work(data); } }); }
      define('bills', bill); define('parcels', ship);`;
    expect(await listed(code)).toEqual(['define bills | Trigger.dev | automatic | 1', 'define parcels | Trigger.dev | automatic | 1']);
  });

  it('Temporal', async () => {
    const code = `import { Worker } from '@temporalio/worker'; import * as activities from './activities.js';
      const worker = await Worker.create({ taskQueue: 'orders', activities }); await worker.run();`;
    const workflows = `import { proxyActivities } from '@temporalio/workflow'; import type * as activities from './activities.js';
      const once = proxyActivities<typeof activities>({ startToCloseTimeout: '1m', retry: { maximumAttempts: 1 } });
      const { ship } = proxyActivities<typeof activities>({ startToCloseTimeout: '1m' });
      export async function order() { await once.bill(); await ship(); }`;
    expect(await listed(code, { 'jobs/activities.js': "export * from './work.js';", 'jobs/workflows.ts': workflows })).toEqual([
      'Worker.create bill | Temporal | never | 1',
      'Worker.create ship | Temporal | automatic | 1',
    ]);
  });

  it('Graphile Worker', async () => {
    const code = `import { makeWorkerUtils, run } from 'graphile-worker';
      await run({ taskList: { [Queues.bills]: bill, ship } });
      await (await makeWorkerUtils({})).addJob('bills', {}, { maxAttempts: 1 });`;
    expect(await listed(code)).toEqual(['run bills | Graphile Worker | never | 1', 'run ship | Graphile Worker | automatic | 1']);
  });

  it('Agenda', async () => {
    const code = `import { Agenda, exponential } from 'agenda'; const agenda = new Agenda({});
      agenda.define('bills', bill); agenda.define('parcels', ship, { backoff: exponential() });`;
    expect(await listed(code)).toEqual(['agenda.define bills | Agenda | never | 1', 'agenda.define parcels | Agenda | automatic | 1']);
  });

  it('@hokify/agenda 6, whose options follow the handler', async () => {
    const code = `import { Agenda } from '@hokify/agenda'; new Agenda({}).define('bills', bill, { concurrency: 2 });`;
    const { 'jobs/package.json': manifest = '' } = service('jobs', '', { '@hokify/agenda': '^6.3.0' });
    expect(await listed(code, { 'jobs/package.json': manifest })).toEqual([expect.stringMatching(/define bills \| Agenda \| never \| 1$/)]);
  });
});

describe('a NestJS job', () => {
  const jobs = (registration, name = '') => ({
    'package.json': JSON.stringify({ name: 'shop', dependencies: { '@nestjs/bull': '10.0.0', bull: '4.12.0' } }),
    'main.ts': `import { BullModule, InjectQueue, Process, Processor } from '@nestjs/bull';
      import { Queue } from 'bull';
      export const queues = ${registration};
      export class Orders {
        constructor(@InjectQueue('labels') private readonly queue: Queue) {}
        async place() { await this.queue.add({ total: 5 }); }
      }
      @Processor('labels')
      export class Printer { @Process(${name}) async print() { await ${get('https://print.acme.dev')}; } }`,
  });
  const plain = "BullModule.registerQueue({ name: 'labels' })";

  it.each([
    ['', 'labels'],
    ['{ concurrency: 2 }', 'labels'],
    ["'reprint'", 'reprint'],
    ["{ name: 'reprint' }", 'reprint'],
  ])('with @Process(%s) is named %s', async (given, name) => {
    expect((await reviewOf(jobs(plain, given))).workers).toMatchObject([{ kind: 'job', name }]);
  });

  it.each([
    [plain, '1 (default of Bull)'],
    ['Object.keys(process.env).map((name) => BullModule.registerQueue({ name, defaultJobOptions: { attempts: 4 } }))', 'unknown'],
  ])('of %s has the attempts %s', async (registration, text) => {
    expect((await reviewOf(jobs(registration))).workers).toMatchObject([{ attempts: [{ text }] }]);
  });
});

it.each([
  ["redis.publish('refresh', to)", false],
  ["next.add('refresh', { to })", false],
  ['mail.sendMail({ to })', true],
])('%s in a loop sends to a list: %s', async (call, isList) => {
  const code = `import { Queue, Worker } from 'bullmq';\nimport Redis from 'ioredis';\nimport nodemailer from 'nodemailer';
    const redis = new Redis();\nconst next = new Queue('screens');\nconst mail = nodemailer.createTransport({});
    new Worker('prices', async (job) => { for (const to of job.data.list) await ${call}; });`;
  const { workers = [] } = await reviewOf(service('jobs', code));
  expect(workers.map(({ repeats }) => JSON.stringify(repeats).includes('messages to a list'))).toEqual([isList]);
});
