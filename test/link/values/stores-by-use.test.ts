import { expect, it } from 'vitest';
import { judgedBy } from '../../support/outcome.ts';

function service(query: string, ...packages: string[]) {
  return {
    'package.json': JSON.stringify({ name: 'shop', dependencies: Object.fromEntries(['hono', ...packages].map((name) => [name, '*'])) }),
    'src/index.ts': `import { Hono } from 'hono';
      export default new Hono().post('/', async (c) => {
        try { await ${query}; } catch {}
        return c.text('saved');
      });`,
  };
}

const DRIZZLE = "c.get('db').insert(orders).values({ total: 1 })";
const SUPABASE = "c.locals.store.from('orders').insert({ total: 1 }).throwOnError()";

it.each([
  [DRIZZLE, ['drizzle-orm'], 1],
  [DRIZZLE, ['knex'], 0],
  [DRIZZLE, ['drizzle-orm', 'better-sqlite3'], 0],
  [DRIZZLE, ['drizzle-orm', 'better-sqlite3', 'pg'], 1],
  ['c.store.transaction((tx) => tx.insert(orders).values({ total: 1 }))', ['drizzle-orm'], 1],
  [SUPABASE, ['@nuxtjs/supabase'], 1],
  ['c.store.order.create({ data: { total: 1 } })', ['@prisma/client'], 1],
  [SUPABASE.replace('.throwOnError()', ''), ['@nuxtjs/supabase', 'knex'], 0],
  ['c.chat.messages.create({ accountId: 1, data: {} })', ['@prisma/client'], 0],
  ['c.db.order.create(c.args)', ['@prisma/client'], 1],
  ['c.store.order.create({ total: 1 })', ['@prisma/client'], 0],
])('%s, with %j, is remote %i times, and needs no timeout', async (query, packages, count) => {
  const files = service(query, ...packages);
  expect((await judgedBy('no-swallowed-remote-error', files)).findings).toHaveLength(count);
  expect((await judgedBy('require-timeout', files)).findings).toEqual([]);
});

it('keeps a database local beside its embedded driver', async () => {
  const files = service(DRIZZLE, 'drizzle-orm', 'pg');
  files['src/index.ts'] += "import { drizzle } from 'drizzle-orm/node-sqlite';";
  expect((await judgedBy('no-swallowed-remote-error', files)).findings).toEqual([]);
});
