import { describe, expect, it } from 'vitest';
import { reviewOf, type Files } from './support.ts';

const app = (code: string, dependencies: Files = {}): Files => ({
  'package.json': JSON.stringify({ name: 'app', dependencies }),
  'src/main.ts': code,
  'src/names.ts': "export const REFUND = 'refund';",
});

const tool = (setup: string, call: string): string => `import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js';
  ${setup}
  new McpServer({}).registerTool('run', {}, async () => ${call});`;

const libsql = (url: string): string => `import { createClient } from '@libsql/client'; const db = createClient({ url: '${url}' });`;
const cache = (options: string): string => `import { createCache } from 'cache-manager'; import KeyvRedis from '@keyv/redis';
  import Keyv from 'keyv'; const cache = createCache(${options});`;
const limiter = (name: string, options: string): string => `import { ${name} } from 'rate-limiter-flexible'; import Redis from 'ioredis';
  const limiter = new ${name}(${options});`;

describe('the store behind a tool', () => {
  it.each<[string, string, string, string | undefined]>([
    [
      'Prisma 8',
      "import postgres from '@prisma/orm-postgres/runtime'; const db = postgres({});",
      'db.orm.public.Order.all()',
      'PostgreSQL',
    ],
    ['MikroORM 7', "import { MikroORM } from '@mikro-orm/postgresql'; const orm = new MikroORM({});", "orm.em.findAll('A')", 'PostgreSQL'],
    ['Neon', "import { neon } from '@neondatabase/serverless'; const sql = neon(process.env.URL);", 'sql`SELECT 1`', 'PostgreSQL'],
    ['libSQL', libsql('libsql://shop'), "db.execute('SELECT 1')", 'libSQL'],
    ['libSQL in a file', libsql('file:shop.db'), "db.execute('SELECT 1')", undefined],
    ['a cache on Redis', cache("{ stores: [new Keyv({ store: new KeyvRedis('redis://cache') })] }"), "cache.get('a')", 'Redis'],
    ['a cache in memory', cache('{ stores: [new Keyv()] }'), "cache.get('a')", undefined],
    [
      'an older cache on Redis',
      "import { caching } from 'cache-manager'; import { redisStore } from 'cache-manager-redis-yet'; const cache = await caching(redisStore);",
      "cache.get('a')",
      'Redis',
    ],
    ['a limiter on Redis', limiter('RateLimiterRedis', "{ storeClient: new Redis('redis://limits') }"), "limiter.consume('a')", 'Redis'],
    ['a limiter in memory', limiter('RateLimiterMemory', '{}'), "limiter.consume('a')", undefined],
  ])('is on the map for %s', async (_name, setup, call, product) => {
    const { serviceDependencies } = await reviewOf(app(tool(setup, call), { '@mikro-orm/postgresql': '7.2.16' }));
    const rows = serviceDependencies.map(({ peerProduct, calls }) => [peerProduct, calls]);
    expect(rows).toEqual(product === undefined ? [] : [[product, 1]]);
  });
});

describe('MCP tools', () => {
  it.each([
    ['@modelcontextprotocol/sdk/server/mcp.js', "server.tool('search', 'Finds orders', {}, async () => [])", 'tool search'],
    ['@modelcontextprotocol/sdk/server/mcp.js', 'server.registerTool(REFUND, {}, async () => [])', 'tool refund'],
    ['@modelcontextprotocol/server', "server.registerTool('search', {}, async () => [])", 'tool search'],
  ])('are entry points with %s: %s', async (module, registration, name) => {
    const code = `import { McpServer } from '${module}'; import { REFUND } from './names';
      export function register(server: McpServer) { ${registration}; }`;
    const { services } = await reviewOf(app(code));
    expect(services.flatMap(({ entryPoints }) => entryPoints)).toMatchObject([{ name, by: 'request' }]);
  });

  it('share one entry point on the low-level server', async () => {
    const { services } = await reviewOf(
      app(`import { Server } from '@modelcontextprotocol/sdk/server/index.js';
        import { CallToolRequestSchema, ListToolsRequestSchema } from '@modelcontextprotocol/sdk/types.js';
        const server = new Server({});
        server.setRequestHandler(ListToolsRequestSchema, async () => []);
        server.setRequestHandler(CallToolRequestSchema, async () => []);`),
    );
    expect(services.flatMap(({ entryPoints }) => entryPoints)).toMatchObject([{ by: 'request', at: { line: 5 } }]);
  });
});
