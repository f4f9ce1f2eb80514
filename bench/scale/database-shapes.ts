/** Queries that each depend on all the others: through one client, one table or one transaction. */
import type { Shape } from './shapes.ts';

const DATABASE = "import knex from 'knex';\nconst db = knex({ client: 'pg', connection: process.env.DATABASE_URL });\n";
const APP = "import express from 'express';\nconst app = express();\napp.listen(3000);\n";
const FACTORY = `import knex from 'knex';
import { readFileSync } from 'node:fs';
export function open(tenant: string) { return knex(JSON.parse(readFileSync(tenant, 'utf8'))); }
`;
const QUERIES_PER_FILE = 10;
const MIGRATIONS_PER_HANDLER = 10;

const lines = (count: number, make: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${make(index)}\n`).join('');

/** Each function gets its client from one factory. */
function clientFactory(size: number): Record<string, string> {
  const count = size / QUERIES_PER_FILE;
  const files: Record<string, string> = { 'db.ts': FACTORY, 'index.ts': APP + lines(count, (file) => `import './m${file}';`) };
  for (let file = 0; file < count; file++) {
    const read = (index: number): string =>
      `export async function read${file}x${index}(id: string) { return await open(id)('t${file}').where({ id }).first(); }`;
    files[`m${file}.ts`] = `import { open } from './db';\n${lines(QUERIES_PER_FILE, read)}`;
  }
  return files;
}

/** Each function passes its client through one helper, which so leads back to all the others. */
function passedClient(size: number): Record<string, string> {
  const write = (index: number): string =>
    `export async function add${index}(trx: Knex, row: object) { await table(trx, 't').insert(row); }`;
  return {
    'table.ts': "import type { Knex } from 'knex';\nexport function table(client: Knex, name: string) { return client(name); }\n",
    'index.ts': `import type { Knex } from 'knex';\nimport { table } from './table';\n${APP}${lines(size, write)}`,
  };
}

/** Each step of one job looks for a row, stops if it is there, and inserts it. */
function lookupsAndWrites(size: number): Record<string, string> {
  const step = (index: number): string => `if (await db('lines').where({ shop: job.data.shop, ref: job.data.r${index} }).first()) return;
await db('lines').insert({ shop: job.data.shop, ref: job.data.r${index}, total: job.data.total });`;
  return { 'index.ts': `import { Worker } from 'bullmq';\n${DATABASE}new Worker('orders', async (job) => {\n${lines(size, step)}});\n` };
}

/** One transaction reads and updates a row of each table. */
function updatesInTransaction(size: number): Record<string, string> {
  const step = (index: number): string => `const r${index} = await trx('t${index}').where({ id }).first();
await trx('t${index}').where({ id }).update({ total: r${index}.total + 1 });`;
  const body = `const { id } = req.body;\nawait db.transaction(async (trx) => {\n${lines(size, step)}});\nres.end();`;
  return { 'index.ts': `${DATABASE}${APP}app.post('/close', async (req, res) => {\n${body}\n});\n` };
}

const PAYMENTS = 'CREATE TABLE payments (id serial PRIMARY KEY, reference text UNIQUE, amount int);';
const paymentHook = (index: number): string => `import Stripe from 'stripe';
${DATABASE}${APP}const stripe = new Stripe(process.env.STRIPE_KEY);
app.post('/webhooks/stripe${index}', async (req, res) => {
  const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET);
  await db('payments').insert({ reference: event.data.object.id, amount: event.data.object.amount });
  res.end();
});
`;

/** One file declares unique fields and no table, so each of its words may name the table of each key. */
function manyKeys(size: number): Record<string, string> {
  const schema = (index: number): string => `  thing${index}: {\n    code${index}: { type: String, unique: true },\n  },`;
  return { 'db/1.sql': PAYMENTS, 'index.ts': paymentHook(0), 'schemas.ts': `export const schemas = {\n${lines(size, schema)}};\n` };
}

/** Each handler has a folder of its own, and all share the migrations. */
function migrationsPerFolder(size: number): Record<string, string> {
  const files: Record<string, string> = { 'db/1.sql': PAYMENTS };
  for (let index = 0; index < size; index++) {
    files[`migrations/${index}_step/migration.sql`] = `CREATE TABLE t${index} (id serial PRIMARY KEY, a text UNIQUE);`;
    if (index % MIGRATIONS_PER_HANDLER === 0) files[`part${index}/hook.ts`] = paymentHook(index);
  }
  return files;
}

export const DATABASE_SHAPES: readonly Shape[] = [
  { id: 'client-factory', size: 250, factor: 4, findings: 0, files: clientFactory },
  { id: 'passed-client', size: 250, factor: 4, findings: 0, files: passedClient },
  { id: 'lookups-and-writes', size: 25, factor: 4, findings: 0, files: lookupsAndWrites },
  { id: 'updates-in-transaction', size: 50, factor: 4, files: updatesInTransaction },
  { id: 'many-keys', size: 500, factor: 4, findings: 0, files: manyKeys },
  { id: 'migrations-per-folder', size: 250, factor: 4, findings: 0, files: migrationsPerFolder },
];
