import { expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

/** The lines of the findings, then the sources of the hotspots. */
async function raised(rule: string, code: string, files: Record<string, string> = {}): Promise<readonly (number | string)[]> {
  const root = scratch({ ...files, 'src/app.ts': `import express from 'express'; const app = express(); ${code}` });
  const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: [rule], hotspots: true });
  return [...findings.map(({ location }) => location.start.line), ...hotspots.map(({ source }) => source)];
}

const DEBIT = 'await tx.wallet.update({ where: { id }, data: { balance: { decrement: 5 } } });';
const NOTE = 'await tx.note.create({ data: { walletId: id } });';
const LOOKUP = "await fetch('https://docks.acme.io');";
const transaction = (body: string): string => `await db.$transaction(async (tx) => { ${body} });`;

it.each([
  ['after', transaction(NOTE) + LOOKUP, ['retried-write']],
  ['before', LOOKUP + transaction(NOTE), []],
  ['inside', transaction(NOTE + LOOKUP), []],
  ['at the commit of', LOOKUP + transaction(DEBIT), ['retried-write']],
])('judges a retry for a failure %s a transaction', async (_name, body, expected) => {
  const code = `import { PrismaClient } from '@prisma/client'; import retry from 'p-retry'; const db = new PrismaClient();
    app.post('/', ({ body: { id } }) => retry(async () => { ${body} }));`;
  expect(await raised('require-idempotency-key', code)).toEqual(expected);
});

it.each([
  ['id = $1', ['consumer-write']],
  ['code = $1 AND depot = 3', ['consumer-write']],
  ["id = $1 AND state <> 'lost'", []],
  ["id = $1 AND state = 'sent'", []],
])('judges a webhook that tests an update where %s', async (condition, expected) => {
  const code = `import pg from 'pg'; import { Resend } from 'resend'; import { Webhook } from 'svix';
    const pool = new pg.Pool(), resend = new Resend('key');
    app.post('/webhooks/lost', async (req, res) => {
      const event = new Webhook('secret').verify(req.body, req.headers);
      const { rows } = await pool.query("UPDATE parcels SET state = 'lost' WHERE ${condition} RETURNING email", [event.parcel]);
      if (rows.length > 0) await resend.emails.send({ to: rows[0].email });
      res.end();
    });`;
  expect(await raised('require-idempotency-key', code)).toEqual(expected);
});

const QUEUE = "const queue = new Queue('prints', { connection: { host: process.env.HOST } });";
const RACED = 'await Promise.race([queue.waitUntilReady(), new Promise((_, fail) => setTimeout(fail, 3000))]);';
const SHARED = `export ${QUEUE} app.get('/', async () => { ${RACED} });`;

it.each([
  ['is returned', `async function open() { ${QUEUE} ${RACED} return { queue }; } register(open);`, ['unseen-client']],
  ['stays in its function', `async function open() { ${QUEUE} ${RACED} } register(open);`, []],
  ['may be injected', `${SHARED} register(async (prints: Queue) => { await prints.add('print', {}); });`, ['unseen-client']],
  ['has no other call', SHARED, []],
])('judges a client with one raced call that %s', async (_name, code, expected) => {
  expect(await raised('require-timeout', `import { Queue } from 'bullmq'; ${code}`)).toEqual(expected);
});

it.each([
  ["process.env.NODE_ENV === 'development'", [3]],
  ["process.env.NODE_ENV === 'production'", [2]],
  ['process.env.PRIMARY', [2]],
])('reports one deployed client of two that %s chooses', async (test, expected) => {
  const code = `import Redis from 'ioredis'; const redis = ${test}
    ? new Redis({ host: 'one' })
    : new Redis({ host: 'two' });
    app.get('/', () => redis.get('key'));`;
  expect(await raised('require-timeout', code)).toEqual(expected);
});

const qdrant = (options: string): string => `import { QdrantClient } from '@qdrant/js-client-rest';
  const client = new QdrantClient({ url: process.env.URL, ${options} }); const find = () => client.search('recipes', {});`;
const MODEL = "import OpenAI from 'openai'; const client = new OpenAI(); const find = () => client.chat.completions.create({});";
const WAITS = "app.get('/', async (req, res) => { res.json(await find()); });";

it.each([
  ['a request waits for', qdrant('') + WAITS, ['unseen-client']],
  ['an option replaces', qdrant('timeout: 4000') + WAITS, []],
  ['no request waits for', `${qdrant('')} app.get('/', (req, res) => { find().catch(console.error); res.end(); });`, []],
  ['only a timer reaches', `${qdrant('')} setInterval(find, 1000);`, []],
  ['suits a slow call', MODEL + WAITS, []],
])('judges a default timeout of minutes that %s', async (_name, code, expected) => {
  expect(await raised('require-timeout', code)).toEqual(expected);
});

it.each([
  ['8.0.0', []],
  ['~8.17.1', []],
  ['8.19.1', []],
  ['8.19.2', ['unseen-client']],
  ['^8.17.1', ['unseen-client']],
])('judges the default timeout of Elasticsearch client %s', async (version, expected) => {
  const code = `import { Client } from '@elastic/elasticsearch';
    const client = new Client({ node: process.env.URL }); const find = () => client.search({ index: 'recipes' }); ${WAITS}`;
  const files = { 'package.json': JSON.stringify({ dependencies: { '@elastic/elasticsearch': version } }) };
  expect(await raised('require-timeout', code, files)).toEqual(expected);
});
