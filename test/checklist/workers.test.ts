import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review, Worker } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const SETUP = `import { Pool } from 'pg'; import express from 'express'; import cron from 'node-cron'; import Stripe from 'stripe';
import { Queue, Worker } from 'bullmq'; import { Kafka } from 'kafkajs'; import { Inngest } from 'inngest'; import { WebSocket } from 'ws';
const db = new Pool(); const app = express(); const stripe = new Stripe(process.env.KEY); app.listen(80);
const note = (text) => db.query('INSERT INTO notes (text) VALUES ($1)', [text]);`;

const BILLING = `const billing = new Queue('billing', { defaultJobOptions: { attempts: 5, backoff: { type: 'exponential', delay: 2000 } } });
app.post('/orders', async (req, res) => { await billing.add('charge', req.body); res.end(); });
new Worker('billing', async (job) => {
  await note('charging');
  await stripe.charges.create({ amount: job.data.amount, currency: 'eur' });
});`;

const POLLER = `async function tick() {
  const { rows } = await db.query("UPDATE jobs SET status = 'running', locked_at = now() WHERE status = 'pending' RETURNING *");
  for (const row of rows) {
    await fetch('https://mail.acme.dev/send', { method: 'POST', body: row.body });
    await db.query("UPDATE jobs SET status = 'done' WHERE id = $1", [row.id]);
  }
}
setInterval(tick, 2000);`;

const WEBHOOK = `app.post('/stripe', async (req, res) => {
  const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET);
  await db.query('UPDATE accounts SET balance = balance + $1 WHERE id = $2', [event.data.object.amount, event.data.object.customer]);
  res.end();
});`;

const CONSUMER = `const consumer = new Kafka({}).consumer({ groupId: 'g' }); await consumer.subscribe({ topic: 'orders' });
await consumer.run({ eachMessage: async ({ message }) => { await note(message.value); } });`;

const WORKFLOW = `new Inngest({ id: 'shop' }).createFunction({ id: 'welcome' }, { event: 'joined' }, async ({ step }) => {
  await step.run('first', () => note('a'));
  await step.run('second', () => note('b'));
});`;

const NIGHTLY = `async function nightly() { await note('night'); } cron.schedule('0 3 * * 1-5', nightly);`;

const service = (...parts: string[]) => scratch({ 'server.ts': [SETUP, ...parts].join('\n') });

async function reviewOf(root: string, ...flags: string[]): Promise<Review> {
  const review = JSON.parse((await fallacies(root, 'review', '--format', 'json', ...flags)).stdout) as Review;
  expect(violations('review', review)).toEqual([]);
  return review;
}

const cells = ({ driver, attempts, repeats, guards }: Worker) =>
  [driver, attempts, repeats, guards].map((facts) => facts.map(({ text }) => text).join('; '));

describe('the table of workers', () => {
  it('has one row for each worker, by harm, and a place for each fact that was seen', async () => {
    const socket = `new WebSocket('wss://feed.acme.dev').on('message', (data) => note(data));`;
    const { workers = [] } = await reviewOf(service(NIGHTLY, CONSUMER, WORKFLOW, POLLER, WEBHOOK, BILLING, socket));
    expect(workers.map(({ kind }) => kind)).toEqual(['job', 'webhook', 'poller', 'schedule', 'consumer', 'workflow']);
    expect(workers.map(cells)).toMatchInlineSnapshot(`
      [
        [
          "BullMQ",
          "at most 5",
          "a payment: stripe.charges.create",
          "not seen",
        ],
        [
          "Stripe requests",
          "Stripe decides",
          "a change of a balance or stock: db.query",
          "not seen",
        ],
        [
          "interval, every 2 s; polls table jobs",
          "not seen",
          "only if its guard fails, a creation: fetch",
          "claim: sets running",
        ],
        [
          "node-cron, 0 3 * * 1-5, on every replica",
          "not seen",
          "a creation: db.query",
          "not seen",
        ],
        [
          "Kafka",
          "no limit",
          "a creation: db.query",
          "not seen",
        ],
        [
          "Inngest",
          "at most 5 (default of Inngest)",
          "a creation: db.query",
          "not seen",
        ],
      ]
    `);
    const facts = workers.flatMap((one) => [one.driver, one.attempts, one.repeats, one.guards].flat());
    expect(facts.filter(({ state, at }) => state === 'seen' && at === undefined)).toEqual([]);
  });

  it('names the write that the hotspot names', async () => {
    const review = await reviewOf(
      service(`new Worker('billing', async (job) => { await note('a'); await stripe.charges.create({ amount: job.data.amount }); });`),
    );
    const hotspots = review.guidelines.flatMap(({ items }) => items).flatMap((item) => item.hotspots ?? []);
    expect(hotspots.find(({ source }) => source === 'consumer-write')?.repeats?.call).toBe('stripe.charges.create');
    expect(review.workers).toMatchObject([
      { attempts: [{ text: 'not seen; the default of BullMQ is 1' }], repeats: [{ text: 'a payment: stripe.charges.create' }] },
    ]);
  });

  it('shows a key only if no other write repeats', async () => {
    const charge = 'await stripe.charges.create({ amount: 1 }, { idempotencyKey: job.data.id });';
    const { workers = [] } = await reviewOf(
      service(`new Worker('keyed', async (job) => { ${charge} });`, `new Worker('mixed', async (job) => { ${charge} await note('a'); });`),
    );
    expect(workers.map((one) => [one.name, ...cells(one).slice(2)])).toEqual([
      ['mixed', 'a creation: db.query', 'not seen'],
      ['keyed', 'not seen', 'an idempotency key'],
    ]);
  });

  it('gives each Temporal workflow the retries and writes of its activities', async () => {
    const review = await reviewOf(
      scratch({
        'server.ts': `${SETUP}\nimport './workflows.js';`,
        'activities.ts': `import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);
          export async function charge(amount) { await stripe.charges.create({ amount }); }
          export async function look(id) { return stripe.charges.retrieve(id); }`,
        'workflows.ts': `import { proxyActivities } from '@temporalio/workflow'; import type * as activities from './activities.js';
          const { charge } = proxyActivities<typeof activities>({ startToCloseTimeout: '1m' });
          const twice = proxyActivities<typeof activities>({ startToCloseTimeout: '1m', retry: { maximumAttempts: 2 } });
          export async function order(amount) { await charge(amount); }
          export async function audit(id) { await twice.look(id); }
          export function double(amount) { return amount * 2; }`,
      }),
    );
    expect(review.workers?.map((one) => [one.kind, one.name, cells(one)[1], cells(one)[2]])).toEqual([
      ['workflow', 'order', 'no limit (default of Temporal)', 'a payment: stripe.charges.create'],
      ['workflow', 'audit', 'at most 2', 'not seen'],
    ]);
  });

  it('keeps apart the subclasses of one worker class, and counts each as the consumer of its queue', async () => {
    const subclass = (name: string, work: string) => `import Stripe from 'stripe'; import { Base } from './base.js';
      const stripe = new Stripe(process.env.KEY);
      export class ${name} extends Base {
        constructor() { super('${name}'); }
        async process(job) { await ${work}; }
        async enqueue(data) { await this.queue.add('run', data, { attempts: ${name.length} }); }
      }`;
    const review = await reviewOf(
      scratch({
        'server.ts': `${SETUP}\nimport { Pay } from './pay.js'; import { Audit } from './audit.js';
          const [pay, audit] = [new Pay(), new Audit()];
          app.post('/a', async (req, res) => { await pay.enqueue(req.body); await audit.enqueue(req.body); res.end(); });`,
        'base.ts': `import { Queue, Worker } from 'bullmq';
          export abstract class Base {
            protected queue: Queue;
            constructor(name: string) { this.queue = new Queue(name); new Worker(name, async (job) => { await this.process(job); }); }
            abstract process(job): Promise<void>;
          }`,
        'pay.ts': subclass('Pay', 'stripe.charges.create(job.data)'),
        'audit.ts': subclass('Audit', 'stripe.charges.retrieve(job.data.id)'),
      }),
    );
    const [pay, audit] = ['Pay', 'Audit'].map((name) => JSON.stringify(review.workers?.find((one) => one.name.includes(name))));
    expect(pay).toContain('a payment: stripe.charges.create');
    expect(audit).not.toContain('pay.ts');
    expect(JSON.stringify(review)).not.toContain('no consumer was found');
  });

  describe('with a registration that several workers share', () => {
    const HEAD = `import { Queue, Worker } from 'bullmq'; import Bull from 'bull'; import PgBoss from 'pg-boss'; import Stripe from 'stripe';
      const stripe = new Stripe(process.env.KEY); const boss = new PgBoss(process.env.DATABASE_URL);
      async function pay(job) { await stripe.charges.create(job.data); }
      async function audit(job) { await stripe.charges.retrieve(job.data.id); }`;
    const LIBRARIES = {
      BullMQ: ['new Worker(NAME, HANDLER)', "new Queue(NAME).add('run', data, { attempts: COUNT })"],
      'pg-boss': ['boss.work(NAME, HANDLER)', 'boss.send(NAME, data, { retryLimit: COUNT - 1 })'],
    } as const;
    const CALLS = "listen('pay', pay); listen('audit', audit);";
    const FORMS = {
      'a helper': (register: string) => `function listen(name, handler) { ${register.replace('HANDLER', 'handler')}; } ${CALLS}`,
      'a helper that logs': (register: string) =>
        `function listen(name, handler) { ${register.replace('HANDLER', 'async (job) => { console.log(name); await handler(job); }')}; } ${CALLS}`,
      'two helpers': (register: string) => `function inner(name, handler) { ${register.replace('HANDLER', 'handler')}; }
        function listen(name, handler) { inner(name, async (job) => { await handler(job); }); } ${CALLS}`,
      'a constructor': (register: string) => `class Runner {
          constructor(private name: string, private handler) {}
          start() { const { name } = this; ${register.replace('HANDLER', '(job) => this.handler(job)')}; }
        }
        new Runner('pay', pay).start(); new Runner('audit', audit).start();`,
      'a base class': (register: string) => `abstract class Base {
          start() { const { name } = this; ${register.replace('HANDLER', '(job) => this.handle(job)')}; }
        }
        class Pay extends Base { name = 'pay'; async handle(job) { await pay(job); } }
        class Audit extends Base { name = 'audit'; async handle(job) { await audit(job); } }
        new Pay().start(); startLater(Audit);`,
    };
    const EXPECTED = [
      ['pay', 'at most 3', true],
      ['audit', 'at most 5', false],
    ];

    async function rowsOf(code: string): Promise<unknown> {
      const { workers = [] } = await reviewOf(scratch({ 'server.ts': `${HEAD}\n${code}` }));
      return workers.map(({ name, attempts, repeats }) => [name, attempts.map(({ text }) => text).join(), repeats[0]?.state === 'seen']);
    }

    const cases = Object.entries(LIBRARIES).flatMap(([library, [register, add]]) =>
      Object.entries(FORMS).map(([form, write]) => ({ library, form, add, code: write(register.replace('NAME', 'name')) })),
    );
    it.each(cases)('gives each its queue, attempts and write: $library, $form', async ({ code, add }) => {
      const adding = (name: string, count: number): string =>
        `export const add${count} = (data) => ${add.replace('NAME', `'${name}'`).replace('COUNT', String(count))};`;
      expect(await rowsOf([code, adding('pay', 3), adding('audit', 5)].join('\n'))).toEqual(EXPECTED);
    });

    it('keeps apart the queues that one base class creates', async () => {
      const subclass = (name: string, count: number): string => `export class For${count} extends Base {
        constructor() { super('${name}'); }
        async handle(job) { await ${name}(job); }
        add(data) { return this.queue.add(data, { attempts: ${count} }); }
      }`;
      const base = `abstract class Base {
        constructor(name: string) { this.queue = new Bull(name); this.queue.process((job) => this.handle(job)); }
      }`;
      expect(await rowsOf([base, subclass('pay', 3), subclass('audit', 5)].join('\n'))).toEqual(EXPECTED);
    });
  });

  it('lists a timer that sets itself again if it writes', async () => {
    const timer = (name: string, work: string) =>
      `async function ${name}() { try { await ${work}; } finally { setTimeout(${name}, 5000); } }\n${name}();`;
    const { workers = [] } = await reviewOf(service(timer('beat', "note('alive')"), timer('warm', "fetch('https://rates.acme.dev')")));
    expect(workers.map((one) => cells(one)[2])).toEqual(['a creation: db.query']);
  });

  it('gives a task of Graphile Worker the attempts of each call that adds it', async () => {
    const root = service(`import { makeWorkerUtils, quickAddJob, run } from 'graphile-worker';
const utils = await makeWorkerUtils({});
await utils.addJob('mail', {}, { maxAttempts: 3 });
await quickAddJob({}, 'print', {}, { maxAttempts: 4 });
await utils.addJob('print', {});
await run({ taskList: { mail: async () => note('a'), print: async () => note('b'), sweep: async () => note('c') } });`);
    const { workers = [] } = await reviewOf(root);
    expect(Object.fromEntries(workers.map((one) => [one.name, cells(one)[1]]))).toEqual({
      mail: 'at most 3',
      print: 'at most 4; at most 25 (default of Graphile Worker)',
      sweep: 'not seen; the default of Graphile Worker is at most 25',
    });
  });

  it('has every worker, however many, and the page folds those after the fifth', async () => {
    const root = service(...Array.from({ length: 12 }, (_, index) => `new Worker('q${index}', async (job) => note(job.data));`));
    const { workers = [] } = await reviewOf(root);
    expect(workers).toHaveLength(12);
    const { stdout } = await fallacies(root, 'review');
    const question = /webhook runs twice\?\*\*[^☐]+/.exec(stdout)?.[0] ?? '';
    expect(question.split('<summary>7 more</summary>').map((part) => part.match(/- \[server\.ts:/g)?.length)).toEqual([5, 7]);
  });

  it('has names that the page escapes', async () => {
    const { stdout } = await fallacies(service("new Worker('<b>idle', async () => {});"), 'review', '--format', 'html');
    expect(stdout).toContain('<code>&#60;b&#62;idle</code>');
    expect(stdout).not.toContain('<b>idle');
  });

  it('says "not seen" where nothing was traced', async () => {
    const { workers } = await reviewOf(service("new Worker('idle', async () => {});"));
    const notSeen = [{ state: 'not-seen' }];
    expect(workers).toMatchObject([
      {
        attempts: notSeen,

        repeats: notSeen,
        guards: notSeen,
      },
    ]);
  });

  it('lists the workers of one service with --service, and a shared worker once', async () => {
    const app = (name: string) => ({
      [`${name}/package.json`]: JSON.stringify({ name, scripts: { start: 'node main.js' } }),
      [`${name}/main.js`]: `${SETUP}\nimport '../shared/sweep.js';\nnew Worker('${name}', async (job) => note(job.data));`,
    });
    const root = scratch({
      ...app('mail'),
      ...app('pay'),
      'shared/sweep.js': `import cron from 'node-cron'; cron.schedule('* * * * *', function sweep() {});`,
    });
    const listed = async (...flags: string[]) =>
      (await reviewOf(root, ...flags)).workers?.map(({ name, services }) => `${name}: ${services.join()}`);
    expect(await listed()).toEqual(['mail: mail', 'pay: pay', 'sweep: mail,pay']);
    expect(await listed('--service', 'pay')).toEqual(['pay: pay', 'sweep: pay']);
  });
});

describe('review --since', () => {
  const CRM = `app.get('/crm', () => fetch(process.env.CRM_URL + '/people'));`;
  const edit = (root: string, file: string, change: (text: string) => string) => {
    writeFileSync(path.join(root, file), change(readFileSync(path.join(root, file), 'utf8')));
  };
  async function saved(root: string, ...flags: string[]): Promise<string> {
    await fallacies(root, 'review', '--format', 'json', '--output', 'before.json', ...flags);
    return root;
  }
  const changesOf = async (root: string) => (await reviewOf(root, '--since', 'before.json')).changes;

  it('lists new dependencies and workers in each format', async () => {
    const root = await saved(service(NIGHTLY));
    edit(root, 'server.ts', (text) => `${text}\n${CONSUMER}`);
    expect(await changesOf(root)).toMatchObject({
      newDependencies: [{ peer: 'Kafka' }],
      newWorkers: [{ kind: 'consumer', name: 'orders' }],
    });
    for (const format of ['summary', 'checklist', 'md', 'html']) {
      const { stdout } = await fallacies(root, 'review', '--since', 'before.json', '--format', format);
      expect(stdout.replace(/\s+/g, ' ')).toContain('1 new dependency, 1 new worker.');
      if (format !== 'checklist') expect(stdout).toMatch(/(?:New dependency|Dependency:)[^]*→ Kafka[^]*(?:New worker|Worker:)[^]*orders/);
    }
  });

  it('does not list what was renamed or moved', async () => {
    const root = await saved(service(NIGHTLY, BILLING, CRM));
    edit(root, 'server.ts', (text) =>
      `\n\n${text}`.replaceAll('nightly', 'daily').replaceAll("'billing'", "'pay'").replace('CRM_URL', 'CRM_BASE'),
    );
    renameSync(path.join(root, 'server.ts'), path.join(root, 'main.ts'));
    expect(await changesOf(root)).toMatchObject({ newDependencies: [], newWorkers: [] });
  });

  it('does not list what the earlier review left out', async () => {
    const root = await saved(scratch({ 'server.ts': `${SETUP}\nimport './jobs.ts';`, 'jobs.ts': `${SETUP}\n${CONSUMER}` }), 'server.ts');
    expect(await changesOf(root)).toMatchObject({ newDependencies: [], newWorkers: [] });
  });

  it.each([
    ['has no workers', (review: Review) => ({ ...review, workers: undefined })],
    ['is of another release', (review: Review) => ({ ...review, workers: [], tool: { ...review.tool, version: '0.0.1' } })],
  ])('lists nothing if the earlier review %s', async (_, change) => {
    const root = await saved(service(BILLING));
    edit(root, 'before.json', (text) => JSON.stringify(change(JSON.parse(text) as Review)));
    const changes = await changesOf(root);
    expect([changes?.newWorkers, changes?.newDependencies]).toEqual([undefined, undefined]);
    expect(changes?.notes.join()).toContain('Dependencies and workers are not compared');
  });
});
