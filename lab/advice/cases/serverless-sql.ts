/** Databases that are reached over HTTP or a WebSocket. */
import type { Class, Fn } from '../../harness/proof.ts';
import { overHttp, relayTo, type Library, type Others } from '../../proofs/neon.ts';
import type { AdviceCase, Cases } from '../case.ts';
import { load } from '../packages.ts';
import { poolClient, type Pool } from './postgres.ts';

type Neon = Library & { readonly Pool: Class<Pool & { Client: unknown }> };

const loadNeon = (): Promise<Neon> => load('@neondatabase/serverless', 'neon');

function neonPool(discardOnError: boolean): AdviceCase['open'] {
  return async ({ port, advised }) => {
    const neon = await loadNeon();
    const relay = await relayTo(port, await load<Others['ws']>('ws', 'neon'));
    const pool = new neon.Pool({ host: '127.0.0.1', user: 'postgres', database: 'postgres', ...advised() });
    // Trials run side by side, so each pool has a relay of its own.
    pool.Client = class extends neon.Client {
      constructor(options: unknown) {
        super(options);
        Object.assign(this.neonConfig, relay);
      }
    };
    return poolClient(pool, discardOnError);
  };
}

export const serverlessSqlCases: Cases = {
  libsql: {
    package: 'libsql',
    advice: ['libsql', 'query'],
    server: 'http',
    rejected: { 'timeout: 5000': 'silent' },
    async open({ url, advised }) {
      const { createClient } = await load<{ createClient: (options: object) => { execute: Fn } }>('@libsql/client', 'libsql');
      const client = createClient({ url, ...advised() });
      return { call: () => client.execute('SELECT 1') };
    },
  },
  'neon-http': {
    package: 'neon',
    advice: ['neon', 'http'],
    server: 'http',
    async open({ port, advised }) {
      const neon = await loadNeon();
      advised({ neonConfig: neon.neonConfig });
      const sql = overHttp(neon, port);
      return { call: () => sql.query('SELECT 1') };
    },
  },
  'neon-pool': { package: 'neon', advice: ['neon', 'query'], server: 'postgres', open: neonPool(true) },
  'neon-transactions': {
    package: 'neon',
    advice: ['neon', 'query', 'withTransactions'],
    server: 'postgres',
    limit: 'silent',
    open: neonPool(false),
  },
};
