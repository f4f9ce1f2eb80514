/** Writes that cannot repeat or have a key, each beside a look-alike. fixtures/cases/blocking has the plain forms. */
import { expect, it } from 'vitest';
import { judgedBy } from '../../support/outcome.ts';

async function outcomeOf(head: string, body: string, files = {}) {
  const source = `import retry from 'p-retry'; ${head}\nexport async function run(input) { ${body} }`;
  return (await judgedBy('require-idempotency-key', { 'src/index.ts': source, ...files })).outcome;
}

const PG = "import pg from 'pg'; const db = new pg.Pool();";
const update = (set: string, options = '') =>
  `await retry(() => db.query('UPDATE bills SET ${set} WHERE id = $1', [input.a, input.b]), { retries: 3, ${options} });`;

it.each([
  [update('owed = COALESCE(owed, 0) + $2'), 'finding'],
  [update('owed = CASE WHEN open THEN owed ELSE 0 END + $2'), 'finding'],
  [update('owed = CASE WHEN open THEN owed - $2 ELSE owed END'), 'finding'],
  [update('owed = COALESCE(owed, total - $2)'), 'quiet'],
  [update('title = $2, lock_version = lock_version + 1'), 'quiet'],
  [update('owed = owed + $2, version = version + 1'), 'finding'],
  [update('token = token - $2'), 'finding'],
  [update('owed = owed + $2', "shouldRetry: (e) => e.code === '55P03'"), 'quiet'],
  [update('owed = owed + $2', "shouldRetry: (e) => e.code === '55P03' || e.code === 'ECONNRESET'"), 'finding'],
  ['await retry(() => db.query(`INSERT INTO ${input.table} (room) VALUES ($1)`, [input.b]));', 'question'],
])('%s gives %s', async (body, outcome) => {
  expect(await outcomeOf(PG, body)).toBe(outcome);
});

it.each([
  ['key', false],
  ['crypto.randomUUID()', true],
])('work after a unique insert of %s is reported: %s', async (value, isReported) => {
  const body = `const key = crypto.randomUUID(); await retry(async () => {
    await db.query('INSERT INTO bookings (code) VALUES ($1)', [${value}]);
    await db.query('INSERT INTO tickets (room) VALUES ($1)', [input.b]); });`;
  const files = { 'migrations/1.sql': 'CREATE TABLE bookings (id serial PRIMARY KEY, code text NOT NULL UNIQUE);' };
  expect((await outcomeOf(PG, body, files)) === 'finding').toBe(isReported);
});

it.each([
  ['await retry(() => rows.insertOne(input));', 'quiet'],
  ['for (let n = 0; n < 3; n++) { try { return await rows.insertOne(doc); } catch {} }', 'quiet'],
  ['for (let n = 0; n < 3; n++) { try { return await rows.insertOne({ ...doc }); } catch {} }', 'finding'],
  ['await retry(() => rows.insertOne(build(input)));', 'finding'],
  ['await retry(() => { delete doc._id; return rows.insertOne(doc); });', 'finding'],
  ['await retry(() => rows.insertOne(doc, { forceServerObjectId: true }));', 'finding'],
  ['await retry(() => rows.updateOne({ a: 1 }, { $push: { notes: input.b }, $inc: { version: 1 } }));', 'question'],
])('%s gives %s', async (body, outcome) => {
  const head = `import { MongoClient } from 'mongodb'; const rows = new MongoClient(process.env.URL).db().collection('tickets');
    const build = ({ subject }) => ({ subject });`;
  expect(await outcomeOf(head, `const doc = build(input); ${body}`)).toBe(outcome);
});

const refund = (headers: string) =>
  `axios.post('https://api.razorpay.com/v1/payments/1/refund', { amount: input.b }, { headers: ${headers} })`;
const SET = "const headers = {}; if (input.key) headers['X-Refund-Idempotency'] = input.key;";
const WRAPPER = `function bank(input) { ${SET} return ${refund('headers')}; }`;
const BUILDER = `function build(input) { ${SET} return headers; } export const bank = (input) => ${refund('build(input)')};`;

it.each([
  ['a literal', '', refund("{ 'X-Refund-Idempotency': input.key }"), false],
  ['its wrapper', WRAPPER, 'bank(input)', false],
  ['another wrapper', WRAPPER, refund('{}'), true],
  ['its helper', BUILDER, 'bank(input)', false],
  ["another request's helper", BUILDER, refund('{}'), true],
  [
    'an interceptor',
    "axios.interceptors.request.use((c) => { c.headers['X-Refund-Idempotency'] = c.key; return c; });",
    refund('{}'),
    false,
  ],
])('judges a request with a key header in %s', async (_name, head, call, isReported) => {
  expect((await outcomeOf(`import axios from 'axios'; ${head}`, `await retry(() => ${call});`)) === 'finding').toBe(isReported);
});

it.each([
  ["razorpay.payments.refund(input.a, { amount: 5 }, { headers: { 'X-Refund-Idempotency': input.key } })", true],
  ["razorpay.payments.refund(input.a, { amount: 5 }, { 'X-Refund-Idempotency': input.key })", true],
  ["razorpay.transfers.create({ amount: 5 }, { headers: { 'X-Transfer-Idempotency': input.key } })", true],
  ['razorpay.payments.refund(input.a, { amount: 5, receipt: input.key })', false],
  ["axios.post('https://pay.acme.dev/v2/payments/1/refunds', { amount: 5 }, { headers: { 'Idempotency-Key': input.key } })", false],
])('%s is reported: %s', async (call, isReported) => {
  const head = "import axios from 'axios'; import Razorpay from 'razorpay'; const razorpay = new Razorpay({});";
  expect((await outcomeOf(head, `await retry(() => ${call});`)) === 'finding').toBe(isReported);
});
