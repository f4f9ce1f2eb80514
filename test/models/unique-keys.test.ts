import { truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { LIMITS } from '../../src/discover/index.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { checkJson } from '../support/real-cli.ts';
import { SHARING_ENV } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const HEAD = "import pg from 'pg';\nconst pool = new pg.Pool();";
const INSERT = "await pool.query('INSERT INTO payments (reference, amount) VALUES ($1, $2)', [charge.id, charge.amount]);";
const locked = (body: string) => `${HEAD} import Redlock from 'redlock'; const redlock = new Redlock([]);
export const pay = (charge) => redlock.using([charge.id], 5000, async () => { ${body} });`;
const SERVICE = {
  '.git/': '',
  'package.json': '{ "dependencies": { "express": "5.1.0", "pg": "8.23.1", "stripe": "18.0.0" } }',
  'src/hook.js': `${HEAD} import express from 'express'; import Stripe from 'stripe';
express().post('/webhooks/stripe', async (req, res) => {
  const charge = new Stripe(process.env.KEY).webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET).data.object;
  ${INSERT}
  res.end();
});`,
  'src/lock.js': locked(INSERT),
  'src/retry.js': `${HEAD} import pRetry from 'p-retry';\nexport const pay = (charge) => pRetry(async () => { ${INSERT} });`,
  'db/1.sql': 'CREATE TABLE payments (id serial PRIMARY KEY, reference text, amount int);',
};

const sql = (text: string) => ({ 'db/2.sql': `-- Keys\n${text};` });
const create = (columns: string) => ({ 'db/1.sql': `CREATE TABLE payments (\n  id serial PRIMARY KEY,\n  ${columns}\n);` });
const migration = (body: string, head = '') => ({
  'migrations/2.js': `${head}\nexport async function up(db) {\n  await db.schema${body};\n}`,
});
const knex = (line: string, table = "'payments'", head = '') => migration(`.alterTable(${table}, (t) => {\n    ${line};\n  })`, head);
const model = (text: string) => ({ 'src/models/tables.ts': text });
const entity = (field: string, head = '') =>
  model(`@Entity('payments')\n${head}export class Payment {\n  ${field}\n  reference: string;\n}`);
const prisma = (lines: string) => ({ 'prisma/schema.prisma': `model Charge {\n  id Int @id\n  ${lines}\n  @@map("payments")\n}` });

/** The control of each form lacks the text in «». */
const CERTAIN = {
  'a SQL column': create('reference text «UNIQUE»'),
  'a SQL constraint': create('reference text«, CONSTRAINT once UNIQUE (reference)»'),
  'a MySQL key': create('reference text, «UNIQUE» KEY `once` (`reference`)'),
  'a compound key': create('reference text«, UNIQUE (reference, amount)»'),
  'a later constraint': sql('«ALTER TABLE ONLY public.payments ADD CONSTRAINT once UNIQUE (reference)»'),
  'a later column': sql('ALTER TABLE payments ADD COLUMN reference text «UNIQUE»'),
  'an index': sql('CREATE «UNIQUE» INDEX CONCURRENTLY once ON payments USING btree (reference)'),
  'a nonclustered index': sql('CREATE «UNIQUE» NONCLUSTERED INDEX once ON payments (reference)'),
  'a DO block': sql('DO $$ BEGIN CREATE «UNIQUE» INDEX once ON payments (reference); END $$'),
  'a dump': sql("COPY people (name) FROM stdin;\nO'Hara\n\\.\nCREATE «UNIQUE» INDEX once ON payments (reference)"),
  'a Prisma field': prisma('reference String «@unique»'),
  'a Prisma list': prisma('reference String\n  «@@unique([reference])»'),
  'a Knex column': knex("t.string('reference')«.unique()»"),
  'a Knex constraint': knex("«t.unique(['reference'])»"),
  'a table in a constant': knex("t.string('reference')«.unique()»", 'TABLE', "const TABLE = 'payments';"),
  'SQL in code': migration(".raw('CREATE «UNIQUE »INDEX once ON payments (reference)')"),
  'a Kysely column': migration("\n    .createTable('payments')\n    .addColumn('reference', 'text', (c) => c«.unique()»)"),
  'a Kysely constraint': migration("\n    .alterTable('payments')\n    «.addUniqueConstraint('once', ['reference'])»"),
  'a Sequelize index': migration(".addIndex('payments', ['reference']«, { unique: true }»)"),
  'a Sequelize model': model("db.define('payment', {\n  reference: {\n    type: STRING,\n    «unique: true,»\n  },\n});"),
  'a Drizzle column': model("export const payments = pgTable('payments', {\n  reference: text()«.unique()»,\n});"),
  'a Drizzle index': model("export const payments = pgTable('payments', columns, (t) => [\n  «uniqueIndex('once').on(t.reference),»\n]);"),
  'a TypeORM column': entity('@Column(«{ unique: true }»)'),
  'a TypeORM class': entity('@Column()', "«@Unique(['reference'])»\n"),
  'a blank line among decorators': entity('@Index(«{ unique: true }»)\n\n  @Column()'),
  'a comment among decorators': entity('@Index(«{ unique: true }»)\n  // From Stripe\n  @Column()'),
};
const UNCERTAIN = {
  'a partial index': sql('CREATE «UNIQUE» INDEX once ON payments (reference) WHERE amount > 0'),
  'a partial index in code': entity("@Index({ «unique: true, »where: 'paid' })"),
  'an expression': sql('CREATE «UNIQUE» INDEX once ON payments (lower(reference))'),
  EXCLUDE: create('reference text«, EXCLUDE USING gist (reference WITH =)»'),
  MODIFY: sql('ALTER TABLE payments MODIFY reference varchar(80) «UNIQUE»'),
  'names in brackets': sql('CREATE «UNIQUE» INDEX [once] ON [dbo].[payments] ([reference])'),
  'dynamic SQL': sql("DO $$ BEGIN EXECUTE format('CREATE «UNIQUE» INDEX ON %I (reference)', name); END $$"),
  'a script': { 'scripts/keys.sql': 'CREATE «UNIQUE» INDEX once ON payments (reference);' },
  'a Kysely index': migration("\n    .createIndex('once')\n    .on('payments')\n    .column('reference')\n    «.unique()»"),
  'an imported table name': knex("t.string('reference')«.unique()»", 'TABLE', "import { TABLE } from 'names';"),
  'columns in a constant': knex('«t.unique(COLUMNS)»'),
  'a base class': {
    ...model("@Entity('payments')\nexport class Payment extends Audited {}"),
    'src/base.ts':
      'export abstract class Imported {\n  @Column(«{ unique: true }»)\n  reference: string;\n}\nexport class Audited extends Imported {}',
  },
};

const withKey = (text: string) => text.replaceAll(/[«»]/g, '');
const withoutKey = (text: string) => text.replaceAll(/«[^«»]*»/g, '');

/** The verdicts on the webhook, the lock and the retry. */
async function verdicts(files: Record<string, string>, edit: (text: string) => string) {
  const root = scratch({ ...SERVICE, ...Object.fromEntries(Object.entries(files).map(([name, text]) => [name, edit(text)])) });
  const { judgements } = await analyse({ root, contexts: ['server'], rules: ['require-idempotency-key', 'require-fencing'] });
  return ['hook', 'lock', 'retry']
    .map((name) =>
      judgements
        .filter(({ location }) => location.path === `src/${name}.js`)
        .map(({ verdict }) => verdict)
        .join(),
    )
    .join(' ');
}

describe.each([
  ['holds holds holds', CERTAIN],
  ['unknown unknown unknown', UNCERTAIN],
])('a key gives %s', (expected, forms) => {
  it.each(Object.entries<Record<string, string>>(forms))('with %s', async (name, files) => {
    expect(await verdicts(files, withKey)).toBe(expected);
    // A base class may come from a package, and the column is named like the event's id.
    expect(await verdicts(files, withoutKey)).toBe(`${name === 'a base class' ? 'unknown' : 'breaks'} breaks breaks`);
  });
});

describe.each(['\n', '\r\n', '\r'])('with a BOM and the line end %j', (end) => {
  it.each(['a dump', 'a Prisma field', 'a comment among decorators'] as const)('reads %s', async (name) => {
    const saved = (text: string) => `\uFEFF${text.replaceAll('\n', end)}`;
    expect(await verdicts(CERTAIN[name], (text) => saved(withKey(text)))).toBe('holds holds holds');
    expect(await verdicts(CERTAIN[name], (text) => saved(withoutKey(text)))).toBe('breaks breaks breaks');
  });
});

it('leaves the work after an insert that may be rejected unknown', async () => {
  const lock = locked(`${INSERT} await pool.query('INSERT INTO payouts (amount) VALUES ($1)', [charge.amount]);`);
  const files = { ...UNCERTAIN.EXCLUDE, 'src/lock.js': lock };
  expect(await verdicts(files, withKey)).toBe('unknown unknown unknown');
  expect(await verdicts(files, withoutKey)).toBe('breaks breaks breaks');
});

it.each(['db/2.sql', 'prisma/schema.prisma'])('warns of an unread %s, also from the cache', async (name) => {
  const cwd = scratch({ ...SERVICE, [name]: '' });
  const check = (...flags: string[]) =>
    runCli(['check', '--rule', 'require-idempotency-key', ...flags], { cwd, analyse, env: SHARING_ENV });
  const stderr = expect.stringContaining(name) as string;
  expect(await check('--strict-input')).toMatchObject({ code: 1 });
  truncateSync(path.join(cwd, name), LIMITS.fileSize + 1);
  expect(await check()).toMatchObject({ code: 0, stderr });
  expect(await check()).toMatchObject({ code: 0, stderr });
  expect(await check('--strict-input')).toMatchObject({ code: 2, stderr });
  writeFileSync(path.join(cwd, name), '');
  expect(await check('--strict-input')).toMatchObject({ code: 1 });
});

it.each([
  "new Queue('payments').add('pay', job.data)",
  "new Pool().query('INSERT INTO payments (reference) VALUES ($1)', [job.data.reference])",
])('still asks about a consumer with %s where a key is uncertain', async (write) => {
  const root = scratch({
    'package.json': '{}',
    'schema.sql': "DO $$ BEGIN EXECUTE format('CREATE UNIQUE INDEX ON %I (reference)', name); END $$",
    'worker.js': `import { Queue, Worker } from 'bullmq'; import { Pool } from 'pg'; new Worker('in', async (job) => { await ${write}; });`,
  });
  const { hotspots } = await checkJson(root, '--show', 'hotspots', '--rule', 'require-idempotency-key');
  expect(hotspots).toMatchObject([{ source: 'consumer-write' }]);
});
