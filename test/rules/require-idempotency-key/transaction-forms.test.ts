import { expect, it } from 'vitest';
import { hook, retried, route, wrongCells, type Table } from '../../support/form-tables.ts';

type Text = (inner: string) => string;
type Form = (first: Text, second: Text) => string;
type Row = [string, Table<Form>['forms'][string]];

const PG = "import pg from 'pg';\nconst db = new pg.Pool();\n",
  KNEX = "import knex from 'knex';\nconst db = knex({ client: 'pg' });\n";
const ORM = "import { DataSource } from 'typeorm';\nconst db = new DataSource({ type: 'postgres' });\n",
  PGP = "import pgp from 'pg-promise';\nconst db = pgp()(process.env.D);\n";
const manual = (b: string) =>
  `{ const c = await db.connect();\ntry {\nawait c.query('BEGIN');\n${b}\nawait c.query('COMMIT');\n} catch (x) { await c.query('ROLLBACK'); throw x; } finally { c.release(); } }`;
const OWN = PG + `async function withTransaction(work) ${manual('await work(c);')}\n`;
const cb = (name: string) => (b: string) => `await ${name}(async (c) => {\n${b}\n});`;
const raw = (s: Text) => (h: string) => s(`${h}.raw`).replace(/\$\d/g, '?'),
  query = (s: Text) => (h: string) => s(`${h}.query`);
const kinds: Record<string, [Text, typeof raw, string]> = {
  'pg BEGIN': [manual, query, PG],
  'own helper': [cb('withTransaction'), query, OWN],
  knex: [cb('db.transaction'), raw, KNEX],
  TypeORM: [cb('db.transaction'), query, ORM],
  'pg-promise': [cb('db.tx'), query, PGP],
};
const each = (label: string, shared: number, shape: (transaction: Text, a: Text, b: Text) => string) =>
  Object.entries(kinds).map(([name, [t, q, head]]): Row => [`${label}  ${name}`, [shared, (a, b) => shape(t, q(a), q(b)), head]]);
const forms: Table<Form>['forms'] = Object.fromEntries<Row[1]>([
  ...each('shared', 1, (t, a, b) => t(`${a('c')}\n${b('c')}`)),
  ['no transaction', [0, (a, b) => `${a('db.query')}\n${b('db.query')}`, PG]],
  ...each('two transactions', 0, (t, a, b) => `${t(a('c'))}\n${t(b('c'))}`),
  ...each('first on the pool', 0, (t, a, b) => t(`${a('db')}\n${b('c')}`)),
]);
const K = 'require-idempotency-key';
const credit = (q: string) => `await ${q}('UPDATE @wallets SET balance = balance + $1 WHERE id = $2', [e.amount, e.user]);`;
const count = (q: string) => `await ${q}('UPDATE @users SET order_count = order_count + 1 WHERE id = $1', [e.user]);`;
const record = (q: string) => `await ${q}('INSERT INTO @processed_events (id) VALUES ($1)', [e.id]);`;
const lock = (q: string) => `await ${q}('SELECT pg_advisory_xact_lock($1)', [e.user]);`;
const read = (q: string) => `const found = await ${q}('SELECT balance FROM @wallets WHERE id = $1', [e.user]);\n`;
const checks: Table<Form>['checks'] = {
  // Each reports when the transaction is not shared.
  credit: [K, 0, (f) => hook(f(credit, record))],
  webhook: [K, 0, (f) => hook(f(count, record))],
  retry: [K, 0, (f) => retried(f(credit, record))],
  update: [
    'no-lost-update',
    0,
    (f) =>
      route(
        f(
          lock,
          (q) => `${read(q)}await ${q}('UPDATE @wallets SET balance = $1 WHERE id = $2', [found.rows[0].balance + e.amount, e.user]);`,
        ),
      ),
  ],
  race: [
    'no-check-then-act',
    0,
    (f) => route(f(lock, (q) => `${read(q)}if (found.rows[0].balance < e.amount) throw new Error('low');\n${credit(q).replace('+', '-')}`)),
  ],
};

it('all checks agree on whether two statements share a transaction', async () => {
  const wrong = await wrongCells({
    forms,
    checks,
    mayAsk: ['webhook', 'retry'],
    dependencies: { pg: '8', knex: '3', typeorm: '0.3', 'pg-promise': '11', 'p-retry': '6', express: '4', stripe: '17' },
    prelude: `import Stripe from 'stripe';\nconst stripe = new Stripe(process.env.S);\n`,
  });
  expect(wrong).toEqual([]);
});
