import {
  CRASHES,
  CURED,
  DIES,
  EXITS,
  exitsOn,
  hearing,
  LOGS,
  NEVER_RECONNECTS,
  ON_BORROWED,
  reconnecting,
  restartsBy,
  THROWS,
  type Subject,
  type Suite,
} from './suite.ts';

type Program = Pick<Subject, 'client' | 'source'>;

const LENDING_POOL = [ON_BORROWED, '`release()` in `finally`', 'replaced after an error'];
const OPTIONS = "host: '127.0.0.1', port: Number(process.env.PORT), user: 'postgres', database: 'postgres'";
const BOTH = `pool${LOGS}; pool${ON_BORROWED};`;

const pg = (code: string): Program => ({ client: ['pg', '8.23.1'], source: `import pg from 'pg';\n${code}` });

// Without an idle timeout, the pool still holds a connection at the restart, however slow the machine is.
const pool = (listeners: string, work = "export const probe = () => pool.query('SELECT 1');"): Program =>
  pg(`const pool = new pg.Pool({ ${OPTIONS}, max: 2, idleTimeoutMillis: 0 });\n${listeners}\n${work}`);

/** Commits one transaction, and leaves another running for the restart to break. */
const transactions = (release = 'finally { client.release(); }'): string => `
  async function transact(seconds, begun) {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      begun?.();
      await client.query('SELECT pg_sleep($1)', [seconds]);
      await client.query('COMMIT');
    } catch (error) {
      await client.query('ROLLBACK');
      throw error;
    } ${release}
  }
  export async function probe() {
    await transact(0);
    await new Promise((begun, failed) => transact(3600, begun).catch(failed));
  }`;

const notifying = (sender: string): string => hearing(`${sender}.query("SELECT pg_notify('news', $1)", [round])`);
const LISTEN = "client.on('notification', ({ payload }) => heard.add(payload)); await client.query('LISTEN news');";
const KEPT = `${notifying('pool')} const client = await pool.connect(); ${LISTEN}`;
const REPLACED = `${notifying('pool')} ${reconnecting(`
  const client = await pool.connect();
  client.once('error', () => { client.release(true); reconnect(); });
  ${LISTEN}`)}`;

const single = (listener: string): Program =>
  pg(`${notifying('client')} const client = new pg.Client({ ${OPTIONS} }); ${listener} await client.connect(); ${LISTEN}`);
// A query on a client whose connect() failed waits forever, so only a connected one is handed out.
const RECONNECTS = pg(
  `${notifying('current')} let current; ${reconnecting(`
  const client = new pg.Client({ ${OPTIONS} });
  client${LOGS};
  client.on('end', reconnect);
  await client.connect();
  current = client;
  ${LISTEN}`)}`,
);

const BOSS: Program = {
  client: ['pg-boss', '10.4.2'],
  source: `import PgBoss from 'pg-boss';
    const boss = new PgBoss({ ${OPTIONS}, schema: 'boss' + process.pid });
    ${hearing("boss.send('jobs', { round })")}
    await boss.start();
    await boss.createQueue('jobs');
    await boss.work('jobs', { pollingIntervalSeconds: 0.5, batchSize: 100 }, async (jobs) => jobs.forEach(({ data }) => heard.add(data.round)));`,
};

export const postgres: Suite = {
  server: 'postgres',
  steps: restartsBy('SIGINT', 'SIGQUIT'),
  subjects: [
    { title: 'pool, no listener', ...pool(''), ...CRASHES, prints: [LOGS] },
    { title: 'pool, the printed listener', ...pool(`pool${LOGS};`), ...CURED },
    { title: 'pool, after fix', ...pool(''), ...CURED, isFixed: true },
    { title: 'pool, once', ...pool("pool.once('error', console.error);"), expected: ['works', 'works', 'crashes'] },
    { title: 'pool, a listener that throws', ...pool(`pool${THROWS};`), ...CRASHES },
    { title: 'pool, unhandledRejection', ...pool("process.on('unhandledRejection', console.error);"), ...CRASHES },
    { title: 'transactions, no listener', ...pool('', transactions()), ...CRASHES, prints: LENDING_POOL },
    { title: 'transactions, after fix', ...pool('', transactions()), ...CRASHES, isFixed: true, prints: LENDING_POOL },
    { title: 'transactions, both listeners', ...pool(BOTH, transactions()), ...CURED },
    {
      title: 'transactions, both listeners, no finally',
      ...pool(BOTH, transactions('client.release();')),
      expected: ['works', 'works', 'dead'],
    },
    { title: 'LISTEN, both listeners, a kept client', ...pool(BOTH, KEPT), ...DIES },
    { title: 'LISTEN, both listeners, a replaced client', ...pool(BOTH, REPLACED), ...CURED },
    { title: 'Client, no listener', ...single(''), ...CRASHES, prints: NEVER_RECONNECTS },
    { title: 'Client, a listener that logs', ...single(`client${LOGS};`), ...DIES, prints: NEVER_RECONNECTS },
    { title: 'Client, reconnect', ...RECONNECTS, ...CURED },
    { title: 'Client, exit', ...single(`client${exitsOn('error')};`), ...EXITS },
    { title: 'worker, no listener', ...BOSS, ...CRASHES, prints: [LOGS] },
    { title: 'worker, after fix', ...BOSS, ...CURED, isFixed: true },
  ],
};
