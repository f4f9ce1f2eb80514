import { describe, expect, it } from 'vitest';
import { checkJson } from '../../../support/real-cli.ts';
import { reported } from '../../../support/reported.ts';
import { scratch } from '../../../support/scratch.ts';
import { reviewOf } from '../../../system/support.ts';

const manifest = (dependencies: Record<string, string>) => ({
  'package.json': JSON.stringify({ name: 'shop', scripts: { start: 'node src/index.ts' }, dependencies }),
});
const route = (call: string) => `import express from 'express';
  express().get('/items', async (req, res) => res.json(await ${call})).listen(3000);`;

async function callsOnMap(source: string, files: Record<string, string>): Promise<number> {
  const { serviceDependencies } = await reviewOf({ 'src/index.ts': source, ...files });
  return serviceDependencies.reduce((sum, { calls }) => sum + calls, 0);
}

describe('a client on the context of tRPC', () => {
  it.each([
    ['typeof createContext', 'node-postgres', true],
    ['Context', 'node-postgres', true],
    ['{ store: typeof store }', 'node-postgres', true],
    ['typeof createContext', 'better-sqlite3', false],
    ['{ store: Other }', 'node-postgres', false],
  ])('of type %s, on %s', async (type, driver, isSeen) => {
    const setUp = `import { initTRPC } from '@trpc/server'; import { drizzle } from 'drizzle-orm/${driver}';
      const store = drizzle(process.env.URL);
      const createContext = async (options) => ({ store, ...options });
      type Context = Awaited<ReturnType<typeof createContext>>;
      export const procedure = initTRPC.context<${type}>().create().procedure.use(auth);`;
    const source = `import { procedure } from './trpc'; import { eq } from 'drizzle-orm';
      export const reward = procedure.input(schema).mutation(async ({ ctx, input }) => {
        const [wallet] = await ctx.store.select().from(wallets).where(eq(wallets.id, input.id));
        await ctx.store.update(wallets).set({ balance: wallet.balance + 5 }).where(eq(wallets.id, input.id));
      });`;
    expect((await reported('no-lost-update', source, { 'src/trpc.ts': setUp })) !== 'nothing').toBe(isSeen);
  });
});

describe('the calls on the map', () => {
  it.each([
    ['app.rates = new Redis()', 1],
    ['other.rates = new Redis()', 0],
    ['app.rates = new Map()', 0],
    ['app.rates = app.rates', 0],
  ])('after %s', async (assignment, calls) => {
    const source = `import Fastify from 'fastify'; import Redis from 'ioredis'; import { routes } from './routes';
      const app = Fastify(); const other = {}; ${assignment}; app.register(routes); app.listen({ port: 3000 });`;
    const routes = `export const routes = async (fastify) => { fastify.get('/rates', async () => await fastify.rates.get('all')); };`;
    expect(await callsOnMap(source, { ...manifest({ fastify: '5.2.0', ioredis: '5.6.0' }), 'src/routes.ts': routes })).toBe(calls);
  });

  it.each([
    ['Item.find({ shelf: 1 })', 'mongoose', 1],
    ['Item.aggregate([])', 'mongoose', 1],
    ['Item.find((one) => one.shelf)', 'mongoose', 0],
    ['Item.find({ where: { shelf: 1 } })', 'mongoose', 0],
    ['Item.find({ shelf: 1 })', 'lodash', 0],
  ])('for %s from a package, beside %s', async (call, installed, calls) => {
    const files = manifest({ express: '4.21.0', '@shop/models': '1.0.0', [installed]: '8.9.0' });
    expect(await callsOnMap(`import { Item } from '@shop/models'; ${route(call)}`, files)).toBe(calls);
  });

  it.each([
    ['@mikro-orm/postgresql', 'EntityManager', 'repo(Item).find({})', 1],
    ['@mikro-orm/postgresql', 'EntityManager', 'repo(Item).create({})', 0],
    ['@mikro-orm/knex', 'EntityManager', 'find(Item, {})', 1],
  ])('for %s: %s.%s', async (name, type, call, calls) => {
    const source = `import { ${type} } from '${name}'; export function serve(client: ${type}) { return client.${call}; } ${route('serve(em)')}`;
    expect(await callsOnMap(source, manifest({ express: '4.21.0', [name]: '6.4.0' }))).toBe(calls);
  });

  it.each([
    ['getBlockNumber()', 1],
    ['isCommunityResource()', 0],
  ])('for %s of a hosted provider', async (call, calls) => {
    const source = `import { providers } from 'ethers'; const chain = new providers.InfuraProvider('mainnet'); ${route(`chain.${call}`)}`;
    expect(await callsOnMap(source, manifest({ express: '4.21.0', ethers: '5.7.2' }))).toBe(calls);
  });
});

describe('the options of a client', () => {
  it.each([
    ['', 'finding'],
    ['driverOptions: { connection: { query_timeout: 5000 } }', 'nothing'],
  ])('pass through defineConfig({ %s })', async (options, expected) => {
    const source = `import { defineConfig, MikroORM } from '@mikro-orm/postgresql';
      const orm = await MikroORM.init(defineConfig({ ${options} })); ${route('orm.em.findOne(Item, 1)')}`;
    expect(await reported('require-timeout', source, manifest({ '@mikro-orm/postgresql': '6.4.0' }))).toBe(expected);
  });

  it.each([
    ['config: {}', 'finding'],
    ['config: { commandTimeout: 2000 }', 'nothing'],
    ['commonOptions: { commandTimeout: 2000 }, config: [{}]', 'nothing'],
  ])('are read from a fork of the Redis module: %s', async (options, expected) => {
    const source = `import { InjectRedis, RedisModule } from '@songkeys/nestjs-redis'; import Redis from 'ioredis';
      export class Rates { constructor(@InjectRedis() private redis: Redis) {} async list() { return await this.redis.get('rates'); } }
      @Module({ imports: [RedisModule.forRoot({ ${options} })] }) export class App {}`;
    expect(await reported('require-timeout', source)).toBe(expected);
  });
});

it.each([
  [`const { PrismaClient } = await import('@prisma/client')`, 'PrismaClient'],
  [`const { PrismaClient } = require('@prisma/client')`, 'PrismaClient'],
  [`const orm = await import('@prisma/client')`, 'orm.PrismaClient'],
])('names a client as it is written after %s', async (load, name) => {
  const source = `import express from 'express';
    express().get('/', async (req, res) => { ${load}; const db = new ${name}(); res.json(await db.notice.findFirst()); }).listen(3000);`;
  const { findings } = await checkJson(scratch({ '.git/': '', ...manifest({}), 'src/index.ts': source }), '--preset', 'all');
  expect(findings.find(({ rule }) => rule === 'no-per-call-resilience')?.message).toContain(`\`new ${name}\``);
});
