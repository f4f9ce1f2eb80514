import { describe, expect, it } from 'vitest';
import { findings, PG } from '../../support/rules/versioned-findings.ts';

describe('a session lock', () => {
  const drizzle = `${PG} import { sql } from 'drizzle-orm'; import { drizzle } from 'drizzle-orm/node-postgres';`;
  const mikro = (options = ''): string =>
    `import { MikroORM } from '@mikro-orm/postgresql'; const { em } = await MikroORM.init({ ${options} });`;
  const postgres = `import postgres from 'postgres';`;
  const slonik = `import { createPool, sql } from 'slonik'; const db = await createPool(process.env.DB);`;
  const execute = 'db.execute(sql`SQL`)';

  it.each([
    [`${drizzle} const db = drizzle(process.env.DB);`, execute, true],
    [`${drizzle} const db = drizzle(new Pool());`, execute, true],
    [`${drizzle} const db = drizzle({ client: new Pool() });`, execute, true],
    [`${drizzle} const db = drizzle(new Pool({ max: 1 }));`, execute, false],
    [`${drizzle} const db = drizzle({ connection: { max: 1 } });`, execute, false],
    [`${drizzle} const db = drizzle(new Client());`, execute, false],
    [`${drizzle} const db = drizzle(await new Pool().connect());`, execute, false],
    [`${drizzle} import { client } from 'elsewhere'; const db = drizzle(client);`, execute, false],
    [mikro(), "em.getConnection().execute('SQL')", true],
    [mikro('pool: { max: 1 }'), "em.getConnection().execute('SQL')", false],
    [mikro(), "em.getConnection().execute('SQL', [], 'all', em.getTransactionContext())", false],
    [mikro(), "em.execute('SQL')", true],
    [`${postgres} const sql = postgres(process.env.DB);`, 'sql`SQL`', true],
    [`${postgres} const sql = postgres(process.env.DB, { max: 1 });`, 'sql`SQL`', false],
    [`${postgres} const sql = await postgres(process.env.DB).reserve();`, 'sql`SQL`', false],
    [`import pgp from 'pg-promise'; const db = pgp()(process.env.DB);`, "db.any('SQL')", true],
    [slonik, 'db.query(sql.unsafe`SQL`)', true],
    [`import mysql from 'mysql'; const db = mysql.createPool({});`, "db.query('SQL')", true],
    [`import mysql from 'mysql'; const db = mysql.createConnection({});`, "db.query('SQL')", false],
  ])('after %s through %s is on a pool: %s', async (setup, call, isPooled) => {
    const [lock, unlock] = setup.includes('mysql')
      ? ['GET_LOCK(1, 5)', 'RELEASE_LOCK(1)']
      : ['pg_advisory_lock(1)', 'pg_advisory_unlock(1)'];
    const code = `${setup} export async function tidy(work) {
      await ${call.replace('SQL', `SELECT ${lock}`)};
      try { await work(); } finally { await ${call.replace('SQL', `SELECT ${unlock}`)}; }
    }`;
    const messages = await findings('require-lock-release', {}, code);
    expect(messages.some((message) => message.includes('through a pool'))).toBe(isPooled);
  });

  it('is on one connection in a transaction', async () => {
    const code = `${drizzle} const db = drizzle(process.env.DB);
      export const tidy = (work) => db.transaction(async (tx) => {
        await tx.execute(sql\`SELECT pg_advisory_lock(1)\`);
        try { await work(); } finally { await tx.execute(sql\`SELECT pg_advisory_unlock(1)\`); }
      });`;
    expect(await findings('require-lock-release', {}, code)).toEqual([]);
  });
});
