/** Clients of PostgreSQL, held as a pool, a borrowed connection and a single one. */
import { form, readWrite, work, wrongCure, type Form, type Forms, type TrialName } from '../form.ts';
import type { PackageName } from '../packages.ts';
import { CUTS_BURST, MISSES_SILENCE } from './warnings.ts';

const SELECT = "`SELECT '${id}' AS id`";
const INSERT = "`INSERT INTO items VALUES ('${id}') RETURNING id`";
const ADDRESS = "host, port, user: 'postgres', database: 'postgres'";
const POOL = "import pg from 'pg'; const pool = new pg.Pool({ connectionString: url, /*OPT*/ }); pool.on('error', console.error);";
const KNEX = `import knex from 'knex'; const db = knex({ client: 'pg', connection: { ${ADDRESS} } });`;
const TYPEORM = "import { DataSource } from 'typeorm'; const db = new DataSource({ type: 'postgres', url });\nawait db.initialize();";

const queries = (query: string): string => readWrite(`return await ${query}(${SELECT});`, `return await ${query}(${INSERT});`);
const anyQuery = (query: string): string => `${queries(query)}\nexport async function query(text) { return await ${query}(text); }`;
const steps = (query: string, more = ''): string => [INSERT, 'statement', INSERT].map((sql) => `await ${query}(${sql}${more});`).join(' ');
const transact = (begin: string, body: string): string =>
  `export async function transact(id, statement) { await ${begin}(async (tx) => { ${body} }); return id; }`;

function client(packages: readonly PackageName[], parts: readonly string[], more: Partial<Form> = {}): Form {
  return form('postgres', packages, parts, { costs: { burst: CUTS_BURST }, ...more });
}

/** For a pool that cannot be made to discard a connection, and so gets no timeout on the client's side. */
const SERVER_SIDE: Partial<Form> = { costs: { burst: CUTS_BURST, silent: MISSES_SILENCE } };

const borrow = (sql: string): string =>
  `const client = await pool.connect(); try { return await client.query(${sql}); } finally { client.release(); }`;
const borrowed = client(['pg'], [POOL, readWrite(borrow(SELECT), borrow(INSERT))], {
  follow: (source, { text }) =>
    text.includes('release(true)')
      ? source
          .replaceAll('try {', 'let failed = false; $&')
          .replaceAll('finally { client.release(); }', 'catch (error) { failed = true; throw error; } finally { client.release(failed); }')
      : source,
});

const pgTransaction = client(
  ['pg'],
  [
    POOL,
    queries('pool.query'),
    `export async function transact(id, statement) {
    const client = await pool.connect();
    try { await client.query('BEGIN'); ${steps('client.query')} await client.query('COMMIT'); return id; }
    catch (error) { await client.query('ROLLBACK'); throw error; }
    finally { client.release(); }
  }`,
  ],
  SERVER_SIDE,
);

function idleTransaction(name: PackageName, setup: string, query: string): Form {
  const body = `return await db.transaction(async (tx) => { await ${query}(${INSERT}); await sleep(3 * T); return await ${query}(${SELECT}); });`;
  return client([name, 'pg'], [setup, work(body)], { costs: {} });
}

function shortLifetime(harms: TrialName): Form {
  const base = client(['knex', 'pg'], [KNEX.replace('client:', '/*OPT*/ client:'), anyQuery('db.raw')]);
  return wrongCure(base, 'pool: { maxConnectionLifetimeMillis: 5000 },', harms);
}

function sequelize(list: string, ...more: readonly string[]): Form {
  return client(
    ['sequelize', 'pg'],
    [`import { Sequelize } from 'sequelize'; const db = new Sequelize(${list});`, queries('db.query'), ...more],
  );
}

export const postgresForms: Forms = {
  pg: client(['pg'], [POOL, queries('pool.query')]),
  'pg-client': client(
    ['pg'],
    [
      "import pg from 'pg'; const db = new pg.Client({ connectionString: url }); db.on('error', console.error);\nawait db.connect();",
      queries('db.query'),
    ],
    { hasOneConnection: true },
  ),
  'pg-borrowed': borrowed,
  'pg-borrowed: plain release': wrongCure(borrowed, 'query_timeout: 5000', 'deadLink'),
  'pg-burst': client(
    ['pg'],
    [POOL, work("return await Promise.all(Array.from({ length: 300 }, () => pool.query('SELECT $1::text, price($2)', [id, T / 10])));")],
    { costs: { work: CUTS_BURST } },
  ),
  'pg-transaction': pgTransaction,
  'pg-transaction: query timeout': wrongCure(pgTransaction, 'statement_timeout: 5000, query_timeout: 6000', 'stalledTransaction'),
  'pg-promise': client(
    ['pg-promise'],
    [`import pgPromise from 'pg-promise'; const db = pgPromise()({ ${ADDRESS} });`, anyQuery('db.any'), transact('db.tx', steps('tx.any'))],
    SERVER_SIDE,
  ),
  postgres: client(
    ['postgres'],
    [
      "import postgres from 'postgres'; const sql = postgres(url, { /*OPT*/ });",
      anyQuery('sql.unsafe'),
      transact('sql.begin', steps('tx.unsafe')),
    ],
  ),
  knex: client(['knex', 'pg'], [KNEX, anyQuery('db.raw'), transact('db.transaction', steps('tx.raw'))], SERVER_SIDE),
  'knex-transaction': idleTransaction('knex', KNEX, 'tx.raw'),
  typeorm: client(['typeorm', 'pg'], [TYPEORM, anyQuery('db.query'), transact('db.transaction', steps('tx.query'))], SERVER_SIDE),
  'typeorm-transaction': idleTransaction('typeorm', TYPEORM, 'tx.query'),
  sequelize: sequelize("url, { dialect: 'postgres' }", transact('db.transaction', steps('db.query', ', { transaction: tx }'))),
};

export const otherPostgresForms: Forms = {
  'knex-lifetime: connections': shortLifetime('connections'),
  'knex-lifetime: refused': shortLifetime('refused'),
  'knex-lifetime: session': shortLifetime('session'),
  'sequelize: url': sequelize('url'),
  'sequelize: options': sequelize("{ dialect: 'postgres', host, port, username: 'postgres' }"),
  'sequelize: credentials': sequelize("'postgres', 'postgres', '', { dialect: 'postgres', host, port }"),
  drizzle: client(
    ['drizzle-orm', 'pg'],
    [
      `import { drizzle } from 'drizzle-orm/node-postgres'; const db = drizzle({ connection: { ${ADDRESS}, /*CONNECTION*/ } });`,
      queries('db.execute'),
      transact('db.transaction', steps('tx.execute')),
    ],
    { ...SERVER_SIDE, follow: (source, { code }) => source.replace('/*CONNECTION*/', /\{(.*)\}/.exec(code)?.[1] ?? code) },
  ),
  'mikro-orm': client(
    ['@mikro-orm/postgresql', '@mikro-orm/core'],
    [
      "import { MikroORM } from '@mikro-orm/postgresql';",
      'const orm = await MikroORM.init({ clientUrl: url, discovery: { warnWhenNoEntities: false }, /*OPT*/ });',
      queries('orm.em.fork().execute'),
      transact('orm.em.fork().transactional', steps('tx.execute')),
    ],
    SERVER_SIDE,
  ),
  'prisma-adapter-pg': client(
    ['@prisma/adapter-pg', 'pg'],
    [
      `import { PrismaPg } from '@prisma/adapter-pg';\nconst adapter = await new PrismaPg({ ${ADDRESS}, /*OPT*/ }).connect();`,
      'const query = (sql) => adapter.queryRaw({ sql, args: [], argTypes: [] });',
      queries('query'),
    ],
    SERVER_SIDE,
  ),
};
