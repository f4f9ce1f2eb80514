/** The PostgreSQL table that the leaders write to. Each trial has a row of its own. */
import { randomUUID } from 'node:crypto';
import { startUntilExit } from '../../daemons/until-exit.ts';
import { loadFrom } from '../../harness/load.ts';
import { INSTALLED } from '../examples.ts';

interface Pool {
  readonly query: (sql: string, values?: readonly unknown[]) => Promise<{ rows: readonly { runs: number }[] }>;
}

interface Database {
  readonly url: string;
  readonly pool: Pool;
}

export interface Job {
  /** Tells an example which job it runs. */
  readonly environment: NodeJS.ProcessEnv;
  /** How many writes PostgreSQL has accepted. */
  readonly runs: () => Promise<number>;
}

let database: Promise<Database> | undefined;

/** Adds a row. The first call starts the server. */
export async function createJob(): Promise<Job> {
  database ??= startDatabase();
  const { url, pool } = await database;
  const name = randomUUID();
  await pool.query('INSERT INTO jobs VALUES ($1, 0, 0)', [name]);
  return {
    environment: { DATABASE_URL: url, JOB: name },
    runs: async () => (await pool.query('SELECT runs FROM jobs WHERE name = $1', [name])).rows[0]?.runs ?? 0,
  };
}

async function startDatabase(): Promise<Database> {
  const pg = await loadFrom<{ Pool: new (options: object) => Pool }>(INSTALLED, 'pg');
  const url = `postgres://postgres@127.0.0.1:${await startUntilExit('postgres')}/postgres`;
  const pool = new pg.Pool({ connectionString: url, ssl: false });
  await pool.query('CREATE TABLE jobs (name text PRIMARY KEY, runs integer NOT NULL, fence bigint NOT NULL)');
  return { url, pool };
}
