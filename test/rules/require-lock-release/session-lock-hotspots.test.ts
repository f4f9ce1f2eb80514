import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../../support/scratch.ts';

const IMPORTS = `import { sql } from 'kysely'; import { Client, Pool, type PoolClient } from 'pg';
import { services } from '@acme/container'; import { LOCK, UNLOCK } from './statements';`;
const STATEMENTS = "export const LOCK = 'SELECT pg_advisory_lock(1)'; export const UNLOCK = 'SELECT pg_advisory_unlock(1)';";

/** Sends the lock and the unlock, which replace `SQL`. */
function locked(lock: string, unlock = lock): string {
  return `await ${lock.replace('SQL', 'SELECT pg_advisory_lock(1)')};
    try { await services.tidy(); } finally { await ${unlock.replace('SQL', 'SELECT pg_advisory_unlock(1)')}; }`;
}

async function reportsOn(body: string, path = 'src/tidy.ts'): Promise<readonly string[]> {
  const root = scratch({
    '.git/': '',
    'package.json': JSON.stringify({ private: true, dependencies: { express: '5', kysely: '0.28.0', pg: '8.11.0' } }),
    [path.replace(/\w+\.ts$/, 'statements.ts')]: STATEMENTS,
    [path]: `${IMPORTS}\nexport async function tidy(db, typed: PoolClient) { ${body} }`,
  });
  const { findings, hotspots = [] } = await analyse({ root, hotspots: true });
  const ofRule = ({ rule }: { readonly rule: string }): boolean => rule === 'require-lock-release';
  return [...findings.filter(ofRule).map(() => 'finding'), ...hotspots.filter(ofRule).map(({ source }) => source)];
}

describe('a session lock', () => {
  it.each([
    ['an untyped parameter', locked("db.query('SQL')")],
    ['an unknown method', locked("services.database.run('SQL')")],
    ['a tagged template', locked('db.$queryRaw`SQL`')],
    ['a statement of Kysely', locked('sql`SQL`.execute(services.db)')],
    ['a template in a call', locked('db.execute(sql`SQL`)')],
    ['imported text', 'await db.query(LOCK); try { await services.tidy(); } finally { await db.query(UNLOCK); }'],
    ['a connection that nothing gives back', `const one = db.getConnection(); ${locked("one.execute('SQL')")}`],
    ['what an unknown wrapper passes', `await services.retry(async (one) => { ${locked("one.query('SQL')")} });`],
    [
      'a checkout, with the unlock elsewhere',
      `await db.connection().execute(async (one) => { ${locked('sql`SQL`.execute(one)', 'sql`SQL`.execute(db)')} });`,
    ],
    ['MySQL', "await db.query('SELECT GET_LOCK(1, 5)'); await db.query('SELECT RELEASE_LOCK(1)');"],
  ])('is a hotspot on %s', async (_, body) => {
    expect(await reportsOn(body)).toEqual(['session-lock']);
  });

  it.each([
    ['a checkout of Kysely', `await db.connection().execute(async (one) => { ${locked('sql`SQL`.execute(one)')} });`],
    ['an unresolved transaction', `await db.transaction(async (tx) => { ${locked("tx.raw('SQL')")} });`],
    ['an unresolved checkout', `const one = await db.connect(); try { ${locked("one.query('SQL')")} } finally { one.release(); }`],
    ['a single client', `const one = new Client(); ${locked("one.query('SQL')")}`],
    ['a parameter that is typed as a connection', locked("typed.query('SQL')")],
    ['a log line', "console.log('SELECT pg_advisory_lock(1)');"],
    ['a transaction lock', "await db.query('SELECT pg_advisory_xact_lock(1)');"],
  ])('is not asked about on %s', async (_, body) => {
    expect(await reportsOn(body)).toEqual([]);
  });

  it('is only a finding on a known pool', async () => {
    expect(await reportsOn(`${locked("pool.query('SQL')")} } const pool = new Pool(); {`)).toEqual(['finding']);
  });

  it('is a hotspot in the runner of migrations', async () => {
    expect(await reportsOn(locked("db.run('SQL')"), 'src/migrations/runner.ts')).toEqual(['session-lock']);
  });
});
