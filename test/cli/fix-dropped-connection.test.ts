import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const PLAIN = 'plain';
const UNCAUGHT = 'not known to catch';
const SHARED = 'passed to another package';
const APP = "import express from 'express';\nconst app = express();\n";

/** Plain `fix` edits a.js if `expected` is `PLAIN`. Otherwise `expected` is the reason why only `--unsafe` does. */
async function expectEdit(expected: string, source: string, dependencies: object, other = '', rule = 'require-timeout'): Promise<void> {
  const root = scratch({ 'package.json': JSON.stringify({ dependencies }), 'a.js': source, 'b.js': other });
  const edits = async (...flags: string[]): Promise<boolean> => {
    await fallacies(root, 'fix', '--rule', rule, ...flags);
    return readFileSync(join(root, 'a.js'), 'utf8') !== source;
  };
  const [finding] = (await checkJson(root, '--rule', rule)).findings;
  expect(finding?.suggestion ? PLAIN : finding?.unsafeSuggestion?.reason).toContain(expected);
  expect([await edits(), await edits('--unsafe')]).toEqual([expected === PLAIN, true]);
}

describe('a signal under a framework that does not catch rejections', () => {
  const EXPRESS_4 = { express: '4.21.0', axios: '1.7.0' };
  const route = (call: string, onError = 'res.sendStatus(502);'): string =>
    `${APP}app.post('/', async (req, res, next) => { try { await ${call}; res.end(); } catch (error) { ${onError} } });`;

  it.each([
    'res.status(error.code || 500).send(error.message);',
    'error.message = "Rates: " + error.message; res.status(502).send(error);',
  ])('is unsafe although the handler catches: %s', async (onError) => {
    const source = route('fetch(process.env.UP)', onError);
    await expectEdit(UNCAUGHT, source, EXPRESS_4);
    await expectEdit(PLAIN, source, { express: '5.1.0' });
    await expectEdit(PLAIN, source, { ...EXPRESS_4, 'express-async-errors': '3.1.1' });
  });

  it.each([
    route('load()'),
    `${APP}app.use((req, res, next) => { load().then(() => next()).catch(next); });`,
    `${APP}const wrap = (fn) => (req, res, next) => fn(req).catch(next);\napp.get('/', wrap(load));`,
  ])("is unsafe where a library's option is plain: %s", async (handler) => {
    const caller = `import { load } from './a.js';\n${handler}`;
    await expectEdit(UNCAUGHT, 'export const load = () => fetch(process.env.UP).then((reply) => reply.json());', EXPRESS_4, caller);
    await expectEdit(PLAIN, "import axios from 'axios';\nexport const load = () => axios.get(process.env.UP);", EXPRESS_4, caller);
  });

  it.each([
    ['no-ineffective-timeout', 'const load = (url) => fetch(url, { timeout: 3000 });'],
    ['propagate-deadline', 'async function load(url, signal) { await fetch(url, { signal }); await fetch(url); }'],
  ])('is unsafe for %s too', async (rule, load) => {
    await expectEdit(UNCAUGHT, `${load}\n${route('load(process.env.UP, AbortSignal.timeout(3000))')}`, EXPRESS_4, '', rule);
  });
});

describe('a timeout on a Redis client that another file passes on', () => {
  const CLIENT = `${APP}import Redis from 'ioredis';\nexport const redis = new Redis({ host: 'cache' });
    app.get('/', async (req, res) => res.json(await redis.get('topic')));`;
  const STORE = "import { Store } from 'some-store';\n";

  it.each([
    [SHARED, "import { createAdapter } from '@socket.io/redis-adapter';\ncreateAdapter(redis, redis.duplicate());"],
    [SHARED, "import { Queue } from 'bullmq';\nnew Queue('mails', { connection: redis });"],
    [SHARED, "import Redlock from 'redlock';\nnew Redlock([redis]);"],
    [SHARED, "import fastify from 'fastify';\nimport plugin from '@fastify/redis';\nfastify().register(plugin, { client: redis });"],
    [SHARED, "const Store = require('some-store')({});\nnew Store({ client: redis });"],
    [SHARED, `${STORE}new Store(redis.duplicate());`],
    [SHARED, `${STORE}function setUp(client) { new Store({ client }); }\nsetUp(redis);`],
    [SHARED, `${STORE}const options = () => ({ client: redis });\nnew Store(options());`],
    [SHARED, `${STORE}new Store({ createClient: () => redis });`],
    [PLAIN, `${STORE}export const make = async () => new Store(await redis.get('a'));`],
    [PLAIN, "const read = (client) => client.get('a');\nexport const show = () => read(redis);"],
    [PLAIN, "redis.on('error', console.error);"],
  ])('%s: %s', async (expected, use) => {
    await expectEdit(expected, CLIENT, { express: '5.1.0', ioredis: '5.4.1' }, `import { redis } from './a.js';\n${use}`);
  });
});
