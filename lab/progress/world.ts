/** The stores that a trial runs on. Requests are counted, so a deadlock shows without a time limit. */
import { folderOf } from '../harness/install.ts';
import { loadFrom } from '../harness/load.ts';
import { until } from '../harness/until.ts';
import { INSTALLED } from '../hazards/examples.ts';

export const CONNECTIONS = 4;
export const LEASE_MS = 600_000;
export const LIMITER_FOLDER = folderOf('progress', 'pinned');

type Row = Readonly<Record<string, unknown>>;
/** Runs a statement, and returns its first row. */
export type Sql = (text: string, ...values: unknown[]) => Promise<Row | undefined>;

interface Client {
  readonly query: (text: string, values: unknown[]) => Promise<{ rows?: Row[] }>;
  readonly release: (shouldClose?: boolean) => void;
}

interface Pool {
  readonly connect: () => Promise<Client>;
  readonly end: () => Promise<void>;
}

export interface World {
  readonly redisPort: number;
  readonly sql: Sql;
  readonly redis: (...command: unknown[]) => Promise<unknown>;
  readonly borrow: <Result>(use: (sql: Sql) => Promise<Result>) => Promise<Result>;
  /** Marks any other wait that will end by itself. */
  readonly track: <Result>(request: Promise<Result>) => Promise<Result>;
  /** Runs on empty stores until the end or a deadlock, and counts the operations that are in the table `done` once. */
  readonly countFinished: (run: () => Promise<void>) => Promise<number>;
}

const SCHEMA = `
  CREATE UNLOGGED TABLE done (id text, key text UNIQUE);
  CREATE UNLOGGED TABLE claims (id text PRIMARY KEY, owner text, expires timestamptz);
  CREATE UNLOGGED TABLE account (version int, balance int)`;
const RESET = 'DELETE FROM done; DELETE FROM claims; DELETE FROM account; INSERT INTO account VALUES (0, 100)';

export async function openWorld(postgresPort: number, redisPort: number): Promise<World> {
  const pg = await loadFrom<{ Pool: new (options: object) => Pool }>(INSTALLED, 'pg');
  const ioredis = await loadFrom<{ default: new (port: number, host: string) => { call: World['redis'] } }>(INSTALLED, 'ioredis');
  const cache = new ioredis.default(redisPort, '127.0.0.1');
  const openPool = async (): Promise<Pool> => {
    const address = { host: '127.0.0.1', port: postgresPort, user: 'postgres', database: 'postgres', ssl: false };
    const opened = new pg.Pool({ ...address, max: CONNECTIONS, idleTimeoutMillis: 0 });
    for (const client of await Promise.all(Array.from({ length: CONNECTIONS }, () => opened.connect()))) client.release();
    return opened;
  };
  let pool = await openPool();
  let requests = 0;
  const borrowed = new Set<Client>();
  const track: World['track'] = (request) => {
    requests += 1;
    return request.finally(() => (requests -= 1));
  };
  const borrow: World['borrow'] = async (use) => {
    const client = await pool.connect();
    borrowed.add(client);
    try {
      return await use(async (text, ...values) => (await track(client.query(text, values))).rows?.[0]);
    } finally {
      borrowed.delete(client);
      client.release();
    }
  };
  const sql: Sql = (...statement) => borrow((query) => query(...statement));
  const redis: World['redis'] = (...command) => track(cache.call(...command));
  const countFinished: World['countFinished'] = async (run) => {
    await Promise.all([sql(RESET), redis('FLUSHALL')]);
    let polls = 0;
    // The first poll comes before the first request. At any later one, live work is waiting for a reply.
    const idle = until('the trial ends', () => (polls += 1) > 1 && requests === 0);
    await Promise.race([run(), idle]);
    await idle;
    if (borrowed.size > 0) {
      const ended = pool.end();
      for (const client of borrowed) client.release(true);
      borrowed.clear();
      await ended;
      pool = await openPool();
    }
    return Number((await sql('SELECT count(*) FROM (SELECT id FROM done GROUP BY id HAVING count(*) = 1) once'))?.count);
  };
  await sql(SCHEMA);
  return { redisPort, sql, redis, borrow, track, countFinished };
}
