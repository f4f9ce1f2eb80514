import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const TIMED = 'signal: AbortSignal.timeout(2000)';
const dependencies = { express: '5', pg: '8', axios: '1', bullmq: '5', 'node-cron': '3', '@prisma/client': '6' };
const manifest = JSON.stringify({ name: 'shop', type: 'module', scripts: { start: 'node src/main.js' }, dependencies });
const project = (main: string, files: Readonly<Record<string, string>> = {}): string =>
  scratch({ '.git/': '', 'package.json': manifest, 'src/main.js': main, ...files });
const server = (code: string): string => `import express from 'express';\nconst app = express();\n${code}\napp.listen(3000);\n`;
const page = async (root: string, ...flags: string[]): Promise<string> => (await fallacies(root, 'review', ...flags)).stdout;
const json = async (root: string, ...flags: string[]): Promise<Review> => JSON.parse(await page(root, '--json', ...flags)) as Review;
const sentences = ({ pageAgenda }: Review): readonly string[] => pageAgenda.map(({ text }) => text);
const riskOf = ({ systemRisks }: Review, id: string) => systemRisks.find((risk) => risk.id === id);

describe('the sentences of "Start here"', () => {
  it('set a service and a column as names, and speak of no request in a job', async () => {
    const review = await json(
      project(`import { Worker } from 'bullmq';
import { PrismaClient } from '@prisma/client';
const prisma = new PrismaClient();
async function add(id) {
  const row = await prisma.counter.findUnique({ where: { id } });
  await prisma.counter.update({ where: { id }, data: { value: row.value + 1 } });
}
new Worker('counts', (job) => add(job.data.id));`),
    );
    expect(sentences(review).join()).toMatch(/In `add`, the service `shop` reads `value` from /);
    expect(riskOf(review, 'lost-update')?.consequence).toBe("If two writers overlap, one overwrites the other's change.");
  });

  it('do not say that the lock of one record blocks all work', async () => {
    const code = `import pg from 'pg';
const db = new pg.Client();
app.post('/send', async (req, res) => {
  await db.query('SELECT pg_advisory_lock($1)', [req.body.id]);
  await fetch('https://push.example.com/');
  await db.query('SELECT pg_advisory_unlock($1)', [req.body.id]);
  res.end();
});`;
    expect(riskOf(await json(project(server(code))), 'stuck-lock')?.consequence).toMatch(/blocks the work that needs it\.$/);
  });

  it.each([
    ['Retries lack jitter', ''],
    ['Retries lack backoff or jitter', "await queue.add('b', {}, { attempts: 5 });"],
  ])('have the title "%s"', async (title, other) => {
    const code = `import { Queue } from 'bullmq';
const queue = new Queue('mail');
async function rate() {
  for (let attempt = 0; attempt < 5; attempt++) {
    try { return await fetch('https://rates.example.com/', { ${TIMED} }); }
    catch { await new Promise((resolve) => setTimeout(resolve, 1000 * 2 ** attempt)); }
  }
}
app.post('/', async (req, res) => { await rate(); ${other} res.end(); });`;
    expect(riskOf(await json(project(server(code))), 'retry-storm')?.title).toBe(title);
  });

  it('give a worker no label of its own, and do not name a schedule after main.js', async () => {
    const review = await json(
      project(`import { Worker } from 'bullmq';
import cron from 'node-cron';
const note = () => fetch('https://crm.example.com/notes', { method: 'POST', ${TIMED} });
new Worker('orders', async () => { await note(); });
cron.schedule('* * * * *', async () => { await fetch('https://stats.example.com/', { method: 'POST', ${TIMED} }); });`),
    );
    expect(sentences(review)).toContainEqual(expect.stringMatching(/^A redelivered message repeats .* from the orders job\.$/));
    expect(sentences(review)).toContainEqual(expect.stringMatching(/ from the schedule in src\/main\.js\.$/));
  });

  it('do not say that a consumer reaches the line that declares its queue', async () => {
    const root = scratch({
      '.git/': '',
      'package.json': JSON.stringify({ name: 'shop', dependencies: { 'aws-cdk-lib': '2' } }),
      'cdk.json': '{ "app": "node bin/app.js" }',
      'bin/app.js': `const { App, Stack } = require('aws-cdk-lib');
const { Queue } = require('aws-cdk-lib/aws-sqs');
const { NodejsFunction } = require('aws-cdk-lib/aws-lambda-nodejs');
const { SqsEventSource } = require('aws-cdk-lib/aws-lambda-event-sources');
const stack = new Stack(new App(), 'Shop');
const queue = new Queue(stack, process.env.QUEUE);
new NodejsFunction(stack, process.env.PACKER, { entry: 'src/packer.js' }).addEventSource(new SqsEventSource(queue));`,
      'src/packer.js': "exports.handler = async () => { await fetch('https://depot.example.com/'); };",
    });
    expect(sentences(await json(root))).toContainEqual(expect.stringMatching(/no dead-letter queue\. It concerns the consumer in /));
  });

  it('state a fault once where its peer has no name', async () => {
    const code = `import Stripe from 'stripe';
import pg from 'pg';
const stripe = new Stripe(process.env.KEY, { timeout: 2000 });
const db = new pg.Pool({ query_timeout: 3000, connectionTimeoutMillis: 3000 });
async function receive(req, res) {
  const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET);
  try {
    await db.query('UPDATE orders SET paid = true WHERE id = $1', [event.data.object.id]);
    await fetch('https://crm.example.com/paid', { method: 'PUT', ${TIMED} });
  } catch (error) { console.error(error); }
  res.sendStatus(200);
}
app.post('/hook', receive);`;
    const { pageAgenda } = await json(project(server(code)));
    expect(pageAgenda.find(({ id }) => id === 'early-ack')?.text.match(/2xx/g)).toHaveLength(1);
  });

  it('do not say that a worker makes a call that it only imports', async () => {
    const root = project(server("import { invite } from './tasks.js';\napp.post('/', async (req, res) => res.json(await invite()));"), {
      Procfile: 'web: node src/main.js\nworker: node src/worker.js\n',
      'src/worker.js':
        "import { Worker } from 'bullmq';\nimport { index } from './tasks.js';\nnew Worker('jobs', async () => { await index(); });",
      'src/tasks.js': `export async function invite() { return fetch('https://mail.example.com/'); }
export async function index() { return fetch('https://search.example.com/', { ${TIMED} }); }`,
    });
    expect(sentences(await json(root, '--service', 'worker'))).toEqual(['In `invite`, the code calls mail.example.com with no timeout.']);
    expect(sentences(await json(root))[0]).toMatch(/^In `invite`, the service `\w+` calls mail/);
  });

  it('name no dependency that the table folds', async () => {
    const timed = Array.from({ length: 30 }, (_, index) => `await fetch('https://host${index}.example.com/', { ${TIMED} });\n`.repeat(2));
    const root = project(server(`app.get('/', async (req, res) => { ${timed.join('')} await fetch('https://slow.example.com/'); });`));
    const review = await json(root);
    expect(review.pageDependencies.at(-1)?.name).toBe('slow.example.com');
    expect(violations('review', review)).toEqual([]);
    const [, table = ''] = (await page(root)).split('## Dependencies');
    expect(table.split(/<summary>\d+ more/)[0]).toContain('| slow.example.com |');
    const [, figure = ''] = (await page(root, '--format', 'html')).split('id="services"');
    expect(figure.split(/>\d+ more</)[0]).toContain('<strong>slow.example.com</strong>');
  });
});
