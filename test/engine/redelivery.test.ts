import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/api/index.ts';
import { scratch } from '../support/scratch.ts';

type Files = Record<string, string>;

const RULE = 'require-idempotency-key';
const WORK = `import { Resend } from 'resend'; import pg from 'pg';
const resend = new Resend(process.env.KEY); export const pool = new pg.Pool();
export async function invoice(data) {
  await resend.emails.send({ from: data.from, to: data.to, subject: 'Invoice', text: data.text });
  await pool.query('UPDATE invoices SET sent = true WHERE id = $1', [data.id]);
}
export async function archive(data) { await pool.query('UPDATE invoices SET archived = true WHERE id = $1', [data.id]); }`;
const IMPORT = "import { invoice, archive, pool } from './work';\n";

/** The files that get a finding or a hotspot. */
async function reported(files: Files): Promise<{ findings: string[]; hotspots: string[] }> {
  const root = scratch({ '.git/': '', 'package.json': '{ "dependencies": { "agenda": "6", "next": "15" } }', 'work.ts': WORK, ...files });
  const { findings, hotspots = [], warnings } = await analyse({ root, rules: [RULE], hotspots: true });
  expect(warnings).toEqual([]);
  return { findings: findings.map(({ location }) => location.path), hotspots: hotspots.map(({ location }) => location.path) };
}

const main = (code: string): Files => ({ 'main.ts': IMPORT + code });
const SILENT = { findings: [], hotspots: [] };
const HOTSPOT = { findings: [], hotspots: ['main.ts'] };

describe('attempts that are set apart from the worker', () => {
  const nest = (root: string, queue = '', producer = ''): Files => ({
    'app.module.ts': `import { BullModule } from '@nestjs/bullmq';
      export const imports = [BullModule.${root}, BullModule.registerQueue({ name: 'bills', ${queue} })];`,
    'producer.ts': `import { InjectQueue } from '@nestjs/bullmq'; import { Queue } from 'bullmq';\n${producer}`,
    ...main(`import { Processor } from '@nestjs/bullmq';
      @Processor('bills') export class Bills { async process(job) { await invoice(job.data); } }`),
  });
  const DEFAULTS = '{ defaultJobOptions: { attempts: 5 } }';
  const adding = (options: string): string => `export class Producer { constructor(@InjectQueue('bills') private readonly queue: Queue) {}
    async add(data) { await this.queue.add('bill', data, ${options}); } }`;
  const inheriting = (name: string): string => `abstract class Base { constructor(private readonly queue: Queue) {}
    async add(data) { await this.queue.add('bill', data, { attempts: 5 }); } }
    export class Producer extends Base { constructor(@InjectQueue('${name}') queue: Queue) { super(queue); } }`;
  const factory = (bills: string, parameter = 'options = {}'): Files => ({
    'queues.ts': `import { Queue } from 'bullmq';
      const createQueue = (name, ${parameter}) => new Queue(name, { defaultJobOptions: { attempts: 5, ...options } });
      export const old = createQueue('old');\nexport const bills = createQueue(${bills});`,
    ...main("import { Worker } from 'bullmq'; new Worker('old', archive); new Worker('bills', invoice);"),
  });
  const temporal = (proxy: string, activity: string, type = 'typeof work'): Files => ({
    'proxies.ts': `import { proxyActivities } from '@temporalio/workflow'; import type * as work from './work';
      import type { create } from './main';
      ${proxy} proxyActivities<${type}>({ startToCloseTimeout: '1m', retry: { maximumAttempts: 4 } });`,
    'workflows.ts': `import { steps } from './proxies'; export async function flow(data) { await ${activity}(data); }`,
    ...main('export const create = () => ({ async bill(data) { await invoice(data); } });'),
  });

  it.each<[string, Files, string[]]>([
    ['forRoot', nest(`forRoot(${DEFAULTS})`, '', adding('{}')), ['app.module.ts']],
    ['forRootAsync', nest(`forRootAsync({ useFactory: () => (${DEFAULTS}) })`), ['app.module.ts']],
    ['forRoot with one attempt', nest('forRoot({ defaultJobOptions: { attempts: 1 } })'), []],
    ['forRoot, replaced by the queue', nest(`forRoot(${DEFAULTS})`, 'defaultJobOptions: { removeOnComplete: true }'), []],
    ['forRoot, overridden by every job', nest(`forRoot(${DEFAULTS})`, '', adding('{ attempts: 1 }')), []],
    ['forRoot with another key', nest(`forRoot('other', ${DEFAULTS})`), []],
    ['forRoot with the key of the queue', nest(`forRoot('other', ${DEFAULTS})`, "configKey: 'other'"), ['app.module.ts']],
    [
      'forRoot of another application',
      {
        ...nest('forRoot({})'),
        'admin/package.json': '{}',
        'admin/app.ts': `import { BullModule } from '@nestjs/bullmq'; BullModule.forRoot(${DEFAULTS});`,
      },
      [],
    ],
    ['a base class of producers', nest('forRoot({})', '', inheriting('bills')), ['producer.ts']],
    ['a base class for another queue', nest('forRoot({})', '', inheriting('old')), []],
    ['a queue factory', factory("'bills'"), ['queues.ts']],
    ['a queue factory whose caller turns retries off', factory("'bills', { attempts: 1 }"), []],
    ['a queue factory whose caller sets its own attempts', factory("'bills', { attempts: 3 }"), ['queues.ts']],
    ['a queue factory that forwards its options', factory("'bills', { attempts: 3 }", 'options'), ['queues.ts']],
    ['a queue factory for other queues', factory("'mails'"), []],
    ['an exported proxy', temporal('export const steps =', 'steps.invoice'), ['proxies.ts']],
    ['a proxy from a helper', temporal('export const steps = () =>', 'steps().invoice'), ['proxies.ts']],
    ['a proxy of injected activities', temporal('export const steps =', 'steps.bill', 'ReturnType<typeof create>'), ['proxies.ts']],
    ['a proxy that calls only a safe activity', temporal('export const steps =', 'steps.archive'), []],
  ])('%s', async (_name, files, expected) => {
    expect((await reported(files)).findings).toEqual(expected);
  });
});

describe('workers that retry get a hotspot', () => {
  const graphile = (...options: string[]): Files =>
    main(`import { makeWorkerUtils, run } from 'graphile-worker'; const utils = await makeWorkerUtils({});
      await run({ taskList: { archive, invoice } });
      export async function add(name) { ${options.map((given) => `await utils.addJob(${given});`).join(' ')} }`);
  const ONCE = "'invoice', {}, { maxAttempts: 1 }";
  const agenda = (options: string): Files =>
    main(`import { Agenda, exponential } from 'agenda'; new Agenda({}).define('bill', invoice, ${options});`);
  const QSTASH = `import express from 'express'; import { Client, Receiver } from '@upstash/qstash';
    const app = express(); const qstash = new Client({}); const receiver = new Receiver({});
    app.post('/jobs/bill', async (req, res) => {
      await receiver.verify({ signature: req.get('upstash-signature'), body: req.body });
      await pool.query('INSERT INTO notes (text) VALUES ($1)', [req.body.text]); res.end();
    });`;
  const qstash = (path: string, retries: number): Files =>
    main(`${QSTASH} export const add = () => qstash.publishJSON({ url: \`\${process.env.HOST}${path}\`, retries: ${retries} });`);

  it.each<[string, Files, object]>([
    ['Graphile Worker', graphile(), HOTSPOT],
    ['Graphile Worker with one attempt', graphile(ONCE, "'archive', {}"), SILENT],
    ['Graphile Worker with a second publisher', graphile(ONCE, "'invoice', {}"), HOTSPOT],
    ['Graphile Worker with an unresolved task name', graphile(ONCE, 'name, {}'), HOTSPOT],
    ['Agenda with a backoff', agenda('{ backoff: exponential() }'), HOTSPOT],
    ['Agenda without one', agenda('{ concurrency: 2 }'), SILENT],
    ['QStash', qstash('/jobs/bill', 3), HOTSPOT],
    ['QStash without retries', qstash('/jobs/bill', 0), SILENT],
    ['QStash without retries for another route', qstash('/jobs/ship', 0), HOTSPOT],
    ['a route that verifies something else', main(QSTASH.replace('upstash-signature', 'x-token')), SILENT],
  ])('%s', async (_name, files, expected) => {
    expect(await reported(files)).toEqual(expected);
  });

  it('QStash around a Next.js route', async () => {
    const route = `import { verifySignatureAppRouter } from '@upstash/qstash/nextjs'; import { invoice } from '../../work';
      export const POST = verifySignatureAppRouter(async (request) => { await invoice(await request.json()); return new Response(); });`;
    expect(await reported({ 'app/bill/route.ts': route })).toEqual({ findings: [], hotspots: ['app/bill/route.ts'] });
  });
});

describe('a Cloudflare consumer', () => {
  const consumer = (settings: string): string => `[[queues.consumers]]\nqueue = "bills"\n${settings}\n`;

  it.each<[string, string, string[]]>([
    ['the default retries', consumer(''), ['main.ts']],
    ['no retries', consumer('max_retries = 0'), []],
    ['retries in one environment', `${consumer('max_retries = 0')}[[env.production.queues.consumers]]\nqueue = "bills"`, ['main.ts']],
    [
      'its own dead-letter queue',
      `${consumer('max_retries = 0\ndead_letter_queue = "failed"')}[[queues.consumers]]\nqueue = "failed"\nmax_retries = 0`,
      ['main.ts'],
    ],
  ])('with %s', async (_name, settings, findings) => {
    const inline = WORK.replace(
      'export async function invoice(data) {',
      'export default { async queue(batch) { const data = batch.messages[0].body;',
    );
    const files = { 'main.ts': inline.replace('\n}\n', '\n} };\n'), 'wrangler.toml': `name = "bills"\nmain = "main.ts"\n${settings}` };
    expect(await reported(files)).toEqual({ findings, hotspots: [] });
  });
});

describe('webhooks', () => {
  const route = (middleware: string, check: string, more = ''): Files =>
    main(`import express from 'express'; import twilio from 'twilio'; import { createHmac } from 'node:crypto';
      const app = express(); ${more}
      app.post('/incoming', ${middleware} async (req, res) => {
        ${check}
        await pool.query('INSERT INTO tickets (wish) VALUES ($1)', [req.body.wish]); res.end();
      });`);
  const DIGEST = "const digestOf = (data) => createHmac('sha1', process.env.SECRET).update(data).digest('base64');";
  const compares = (header: string): string => `if (req.get('${header}') !== digestOf(req.body)) return res.end();`;
  const LIST = `async function listTickets() { return (await pool.query('SELECT * FROM tickets')).rows; }
    const senderIn = (rows, from) => rows.find((row) => row.phone === from);`;

  it.each<[string, Files, object]>([
    ["Twilio's middleware", route('twilio.webhook(),', ''), HOTSPOT],
    ["Twilio's middleware, mounted", route('', '', "app.use('/incoming', twilio.webhook());"), HOTSPOT],
    [
      "Twilio's verifier",
      route('', 'if (!twilio.validateRequest(process.env.TOKEN, req.get("x"), req.url, req.body)) return res.end();'),
      HOTSPOT,
    ],
    ["Twilio's header", route('', compares('x-twilio-signature'), DIGEST), HOTSPOT],
    ["a function of the project with the name of Twilio's", route('', 'validateRequest(req);', 'function validateRequest(req) {}'), SILENT],
    [
      'a lookup that is not by the event',
      route('twilio.webhook(),', 'if (!senderIn(await listTickets(), req.body.From)) return res.end();', LIST),
      HOTSPOT,
    ],
    ['an HMAC of a variable with any name', route('', compares('x-carrier-signature'), DIGEST), { findings: ['main.ts'], hotspots: [] }],
    ['an HMAC without a signature header', route('', compares('x-session'), DIGEST), SILENT],
  ])('%s', async (_name, files, expected) => {
    expect(await reported(files)).toEqual(expected);
  });
});
