/** The lab's own connections to the stores, which pass no proxy. */
import { loadFrom } from '../harness/load.ts';
import { INSTALLED } from './examples.ts';
import type { Ports } from './service.ts';

type Query = (sql: string) => Promise<{ rows: readonly Record<string, unknown>[] }>;

interface Pool {
  readonly query: Query;
  readonly connect: () => Promise<{ query: Query; release: (shouldClose: boolean) => void }>;
  readonly end: () => Promise<void>;
}

interface Redis {
  readonly call: (...command: readonly string[]) => Promise<unknown>;
  readonly exists: (key: string) => Promise<number>;
  readonly flushdb: () => Promise<unknown>;
  readonly disconnect: () => void;
}

export interface Stores {
  readonly pool: Pool;
  readonly redis: Redis;
  /** The first column of a query's first row. */
  readonly select: (sql: string) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

export async function connect(ports: Ports): Promise<Stores> {
  const pg = await loadFrom<{ Pool: new (options: object) => Pool }>(INSTALLED, 'pg');
  const ioredis = await loadFrom<{ default: new (port: number, host: string) => Redis }>(INSTALLED, 'ioredis');
  const pool = new pg.Pool({ host: '127.0.0.1', port: ports.postgres, user: 'postgres', database: 'postgres', ssl: false });
  const redis = new ioredis.default(ports.redis, '127.0.0.1');
  return {
    pool,
    redis,
    select: async (sql) => Object.values((await pool.query(sql)).rows[0] ?? {})[0],
    close: () => {
      redis.disconnect();
      return pool.end();
    },
  };
}
