import { describe, expect, it } from 'vitest';
import { cautionsOf, NONE } from '../support/edit-cautions.ts';
import { checkJson } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const SHARED = 'passed to another package';
const APP = "import express from 'express';\nconst app = express();\n";

describe('a timeout on a Redis client that another file passes on', () => {
  const CLIENT = `${APP}import Redis from 'ioredis';\nexport const redis = new Redis({ host: 'cache' });
    app.get('/', async (req, res) => res.json(await redis.get('topic')));`;
  const STORE = "import { Store } from 'some-store';\n";

  it.each([
    ['no edit', "import { createAdapter } from '@socket.io/redis-adapter';\ncreateAdapter(redis, redis.duplicate());"],
    [SHARED, "import { Queue } from 'bullmq';\nnew Queue('mails', { connection: redis });"],
    [SHARED, "import Redlock from 'redlock';\nnew Redlock([redis]);"],
    [SHARED, "import fastify from 'fastify';\nimport plugin from '@fastify/redis';\nfastify().register(plugin, { client: redis });"],
    [SHARED, "const Store = require('some-store')({});\nnew Store({ client: redis });"],
    [SHARED, `${STORE}new Store(redis.duplicate());`],
    [SHARED, `${STORE}function setUp(client) { new Store({ client }); }\nsetUp(redis);`],
    [SHARED, `${STORE}const options = () => ({ client: redis });\nnew Store(options());`],
    [SHARED, `${STORE}new Store({ createClient: () => redis });`],
    [NONE, `${STORE}export const make = async () => new Store(await redis.get('a'));`],
    [NONE, "const read = (client) => client.get('a');\nexport const show = () => read(redis);"],
    [NONE, "redis.on('error', console.error);"],
  ])('%s: %s', async (expected, use) => {
    const manifest = JSON.stringify({ dependencies: { express: '5.1.0', ioredis: '5.4.1' } });
    const root = scratch({ 'package.json': manifest, 'a.js': CLIENT, 'b.js': `import { redis } from './a.js';\n${use}` });
    expect(cautionsOf((await checkJson(root, '--rule', 'require-timeout')).findings[0])).toContain(expected);
  });
});
