/** Ordinary code in which many places ask the same question, so that a search for each of them is quadratic or worse. */
import type { Shape } from './shapes.ts';
import { lines } from './shared-functions.ts';

const POOL = "import pg from 'pg';\nconst pool = new pg.Pool();";
const RETRIED_ROUTES = 20;
const INSERTS = 25;

function service(body: string): Record<string, string> {
  return { 'server.js': `import express from 'express';\nconst app = express();\n${body}\napp.listen(3000);\n` };
}

/** Clients whose request method calls itself again for each of several statuses. */
export function recursiveClients(clients: number, statuses: number): Record<string, string> {
  const retry = (index: number): string => `      if (error.response?.status === ${500 + index} && attempt < 3) {
        await pause(${100 + index} * 2 ** attempt);
        return this.request(method, url, data, attempt + 1);
      }`;
  const client = (index: number): string => `class Carrier${index} {
  async request(method, url, data, attempt = 0) {
    try {
      return await axios.request({ method, url, data, headers: headersFor(this.token), timeout: 5000 });
    } catch (error) {
${lines(statuses, retry)}
      throw error;
    }
  }
}
app.post('/carrier${index}', async (req, res) => res.json(await new Carrier${index}().request(req.body.method, req.body.url, req.body.data)));`;
  return service(`import axios from 'axios';
const pause = (ms) => new Promise((done) => setTimeout(done, ms));
function headersFor(token) {
  const headers = {};
${lines(40, (index) => `  headers['x-part-${index}'] = String(token).trim().slice(${index});`)}
  return headers;
}
${lines(clients, client)}`);
}

/** Retried requests, each followed by a mapper that makes only local calls. */
function retriedMapper(fields: number): Record<string, string> {
  const route = (index: number): string => `app.get('/parcel${index}', async (req, res) => {
  res.json(await retry(async () => {
    const { data } = await axios.get(process.env.CARRIER + '/parcel${index}', { timeout: 5000 });
    return toParcel(data);
  }, { retries: 3 }));
});`;
  return service(`import axios from 'axios';
import retry from 'p-retry';
function toParcel(raw) {
  return {
${lines(fields, (index) => `    field${index}: String(raw.field${index}).trim(),`)}
  };
}
${lines(RETRIED_ROUTES, route)}`);
}

/** An upsert whose columns and callers grow, with the objects that its file changes. */
function upsertCallers(size: number): Record<string, string> {
  const columns = (make: (index: number) => string): string => lines(size, make).replaceAll('\n', ', ');
  const insert = `INSERT INTO parcels (id, ${columns((index) => `c${index}`)}) VALUES ($1, ${columns((index) => `$${index + 2}`)})`;
  const route = (index: number): string => `app.post('/scan${index}', async (req, res) => {
  const { rows } = await pool.query('SELECT * FROM depots WHERE id = $1', [req.body.id]);
  await store(rows[0], req.body.label);
  res.end();
});`;
  return service(`${POOL}
function tidy(raw) {
  const text0 = String(raw);
${lines(60, (index) => `  const text${index + 1} = text${index}.replace('&${index};', '${index}') + ' ';`)}
  return text60;
}
${lines(10 * size, (index) => `export function mark${index}(state) { state.view.flags.seen${index} = true; }`)}
async function store(depot, raw) {
  const text = tidy(raw);
  await pool.query('${insert} ON CONFLICT (id) DO UPDATE SET ${columns((index) => `c${index} = EXCLUDED.c${index}`)}',
    [depot.id, ${columns((index) => `text.slice(${index})`)}]);
}
${lines(size, route)}
app.post('/top-up', async (req, res) => {
  const { rows } = await pool.query('SELECT balance FROM accounts WHERE id = $1', [req.body.id]);
  await pool.query('UPDATE accounts SET balance = $2 WHERE id = $1', [req.body.id, rows[0].balance + req.body.amount]);
  res.end();
});`);
}

/** A claimed job. Each of its steps stores its progress on a row that a helper with as many queries has loaded. */
function claimEndings(steps: number): Record<string, string> {
  const step = (index: number): string =>
    `  await fetch(process.env.PRESS + '/step${index}', { method: 'POST', signal: AbortSignal.timeout(60000) });
  await progress(job.id, ${index});`;
  return service(`${POOL}
async function load(id) {
${lines(steps, (index) => `  await pool.query('SELECT name FROM parts${index} WHERE job_id = $1', [id]);`)}
  const { rows } = await pool.query('SELECT * FROM jobs WHERE id = $1', [id]);
  return rows[0];
}
async function progress(id, step) {
  await pool.query('UPDATE jobs SET step = $2 WHERE id = $1', [id, step]);
}
async function run(id) {
  const claim = await pool.query("UPDATE jobs SET status = 'running', started_at = now() WHERE id = $1 AND status = 'queued'", [id]);
  if (claim.rowCount === 0) return;
  const job = await load(id);
${lines(steps, step)}
  await pool.query("UPDATE jobs SET status = 'done' WHERE id = $1", [id]);
}
setInterval(async () => {
  await pool.query("UPDATE jobs SET status = 'queued' WHERE status = 'running' AND started_at < now() - interval '1 minute'");
}, 60000);
app.post('/jobs/:id', async (req, res) => res.json(await run(req.params.id)));`);
}

/** A webhook inserts wide rows into one table, to which each migration adds a unique key. */
function keyedInserts(migrations: number): Record<string, string> {
  const row = lines(20, (index) => `    field_${index}: order.value${index},`);
  const files = service(`import knex from 'knex';
import Stripe from 'stripe';
const db = knex({ client: 'pg', connection: process.env.DATABASE_URL });
const stripe = new Stripe(process.env.STRIPE_KEY);
app.post('/webhooks/stripe', async (req, res) => {
  const order = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET).data.object;
${lines(INSERTS, () => `  await db('parcels').insert({\n${row}\n  });`)}
  res.end();
});`);
  for (let index = 0; index < migrations; index++) {
    files[`migrations/${1000 + index}_change.js`] = `exports.up = async (knex) => {
  await knex.schema.alterTable('parcels', (table) => {
    table.string('label_${index}', 80).notNullable().defaultTo('none').unique();
  });
};\n`;
  }
  return files;
}

export const REPEATED_SEARCH_SHAPES: readonly Shape[] = [
  { id: 'recursive-client', size: 2, factor: 4, limit: 2, rule: 'require-jitter', files: (size) => recursiveClients(1, size) },
  { id: 'retried-mapper', size: 48, factor: 4, limit: 2.3, rule: 'require-jitter', findings: RETRIED_ROUTES, files: retriedMapper },
  { id: 'upsert-callers', size: 4, factor: 4, limit: 2, rule: 'no-lost-update', findings: 1, files: upsertCallers },
  { id: 'claim-endings', size: 50, factor: 4, limit: 2, rule: 'require-fencing', findings: 1, files: claimEndings },
  { id: 'keyed-inserts', size: 1, factor: 300, limit: 2, rule: 'require-idempotency-key', findings: INSERTS, files: keyedInserts },
];
