import { expect, it } from 'vitest';
import { cures } from '../../../rules/shared/advice/cures.ts';
import { judgedBy } from '../../support/outcome.ts';
import { findingsOf } from '../../support/run-case.ts';

const POOL = "import { Pool } from 'pg';\nexport const c = new Pool();\n";
const DRIZZLE = `${POOL} import { drizzle } from 'drizzle-orm/node-postgres'; import { sql } from 'drizzle-orm'; export const db = drizzle(c);`;
const KYSELY = `${POOL} import { Kysely, PostgresDialect, sql } from 'kysely'; const db = new Kysely({ dialect: new PostgresDialect({ pool: c }) });`;
const LOCK = '`SELECT pg_try_advisory_lock(1)`';
const LOG = ".on('error', console.error);";
const redis = (options: string) => `import { createClient } from 'redis'; export const c = createClient(${options}); await c.connect();`;

it.each([
  ['plain queries', 'edit', `${POOL} await c.query('SELECT 1');`],
  ['connect()', 'lendingPool release', `${POOL} await c.connect();`],
  ['connect() with a callback', 'lendingPool release', `${POOL} c.connect((error, one, done) => done());`],
  ['a typed parameter', 'lendingPool release', `${POOL} export const borrow = (pool: Pool) => pool.connect();`],
  ['one heard borrower', '', `${POOL} (await c.connect())${LOG}`],
  ['an unknown package', 'lendingPool', `${POOL} import { auth } from 'some-auth'; auth({ database: c });`],
  ['Kysely', 'lendingPool', KYSELY],
  ['Drizzle without a transaction', 'edit', `${DRIZZLE} await db.execute('SELECT 1');`],
  ["Drizzle's transaction", 'lendingPool drizzle', `${DRIZZLE} await db.transaction(work);`],
  ['the same on a heard pool', 'lendingPool drizzle', `${DRIZZLE} c${LOG} await db.transaction(work);`],
  ['the same on a context', 'lendingPool drizzle', `${DRIZZLE} export const run = (ctx) => ctx.store.transaction(work);`],
  ['Drizzle in an unknown package', 'lendingPool', `${DRIZZLE} import { auth } from 'some-auth'; auth(db);`],
  ['LISTEN', 'lendingPool release subscription', `${POOL} await (await c.connect()).query('LISTEN jobs');`],
  ['a lock', 'sessionLock', `${POOL} await c.query(${LOCK});`],
  ['a lock through a helper', 'sessionLock', `${POOL} const run = (text) => c.query(text); await run(${LOCK});`],
  ['a lock through Drizzle', 'sessionLock', `${DRIZZLE} await db.execute(sql${LOCK});`],
  ['a lock through Kysely', 'lendingPool sessionLock', `${KYSELY} await sql${LOCK}.execute(db);`],
  ["a transaction's lock", 'edit', `${POOL} await c.query('SELECT pg_advisory_xact_lock(1)');`],
  ["another pool's lock", 'edit', `${POOL} const d = new Pool(); d${LOG} await d.query(${LOCK});`],
  [
    "a single client's lock",
    'sessionLock neverReconnects preferPool',
    `${POOL.replaceAll('Pool', 'Client')} await c.connect(); await c.query(${LOCK});`,
  ],
  ['Redis beside a lock', 'nodeRedis', `${redis('')} export const lead = (db) => db.query(${LOCK});`],
  ['Redis that gives up', 'nodeRedis', `${redis('{ socket: { reconnectStrategy: false } }')} c${LOG}`],
])('advises for %s: %s', async (_, expected, source) => {
  const { findings } = await judgedBy('require-error-listener', { 'src/db.ts': source });
  const advised = findings.map(({ message, suggestion }) => {
    const printed = Object.entries(cures.errorListener.variants).filter(([, text]) => message.includes(text.replace('{event}', 'end')));
    return [...printed.map(([name]) => name), ...(suggestion ? ['edit'] : [])].join(' ');
  });
  expect(advised).toEqual([expected]);
});

it.each([
  ['0.10.9', '', "only on `'close'`"],
  ['2.1.0', '', 'never once you are shutting down'],
  ['2.2.0', '', '`{ recovery: { initialMaxRetries: 0, setup: async (connection) => { … } } }`'],
  ['2.3.1', ', { recovery: true }', 'consumers in `setup`'],
])('tells amqplib %s%s to reconnect once, and names no pool', async (amqplib, options, advice) => {
  const files = new Map([
    ['package.json', JSON.stringify({ dependencies: { amqplib } })],
    ['src/broker.ts', `import amqp from 'amqplib'; export const broker = await amqp.connect(process.env.BROKER_URL${options});`],
  ]);
  const fixes = (await findingsOf(files, { rules: ['require-error-listener'] })).map(({ fix }) => fix);
  expect(fixes).toEqual([expect.stringContaining(advice)]);
  expect(fixes.join()).not.toContain('pool');
});
