import { expect, it } from 'vitest';
import { raised } from '../../support/rules/raised.ts';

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
