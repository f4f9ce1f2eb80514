import {
  CRASHES,
  CURED,
  DIES,
  EXIT_CODE,
  EXITS,
  exitsOn,
  hearing,
  hearingOnce,
  LOGS,
  MULTIPLIES,
  ON_BORROWED,
  reconnecting,
  reconnectingEachTime,
  reconnectsOn,
  restartsBy,
  THROWS,
  type Subject,
  type Suite,
} from './suite.ts';

type Program = Pick<Subject, 'client' | 'beside' | 'source'>;

const NEVER_RECONNECTS = ['use a pool', ...reconnectsOn('end')];
const LENDING_POOL = [ON_BORROWED, '`release()` in `finally`'];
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
const replaced = (keepOpen: typeof reconnecting, listeners: string): Program =>
  pg(
    `${hearingOnce(`current.query("SELECT pg_notify('once' || $2, $1)", [text, process.pid])`)} let current; ${keepOpen(`
  const client = new pg.Client({ ${OPTIONS} });
  client${LOGS};
  ${listeners}
  await client.connect();
  current = client;
  client.on('notification', ({ payload }) => hear(payload));
  await client.query('LISTEN once' + process.pid);`)}`,
  );
const ON_END = "client.on('end', reconnect);";

const BOSS: Program = {
  client: ['pg-boss', '10.4.2'],
  source: `import PgBoss from 'pg-boss';
    const boss = new PgBoss({ ${OPTIONS}, schema: 'boss' + process.pid });
    ${hearing("boss.send('jobs', { round })")}
    await boss.start();
    await boss.createQueue('jobs');
    await boss.work('jobs', { pollingIntervalSeconds: 0.5, batchSize: 100 }, async (jobs) => jobs.forEach(({ data }) => heard.add(data.round)));`,
};

/** Uses both connections of the pool, and fails only after both calls have ended. */
const twice = (work: string): string => `
  async function work() { ${work} }
  export async function probe() {
    for (const { reason } of await Promise.allSettled([work(), work()])) if (reason) throw reason;
  }`;
const borrowing = (work: string): string => `const client = await pool.connect(); try { await ${work}; } finally { client.release(); }`;
const lends = (listeners: string): Program => pool(listeners, twice(borrowing("client.query('SELECT 1')")));

const behind = (client: Subject['client'], program: Program): Program => ({
  ...program,
  client,
  beside: Object.fromEntries([program.client]),
});
const KYSELY = `import { Kysely, PostgresDialect, sql } from 'kysely';
  const db = new Kysely({ dialect: new PostgresDialect({ pool }) });
  ${twice('await sql`SELECT 1`.execute(db);')}`;
const kysely = (listeners: string): Program => behind(['kysely', '0.28.21'], pool(listeners, KYSELY));

const TRANSACTION = "transaction((tx) => tx.execute('SELECT 1'))";
const DRIZZLE =
  "import { drizzle } from 'drizzle-orm/node-postgres'; const options = { casing: 'snake_case' }; const db = drizzle(pool, options);";
const drizzle = (listeners: string, work = `await db.${TRANSACTION};`): Program =>
  behind(['drizzle-orm', '0.45.4'], pool(listeners, DRIZZLE + twice(work)));

const BORROWERS: readonly Subject[] = [
  { title: 'connect(), unchanged', ...lends(''), ...CRASHES, isFixed: false, prints: LENDING_POOL },
  { title: 'connect(), as printed', ...lends(BOTH), ...CURED },
  { title: 'unchanged', ...kysely(''), ...CRASHES, isFixed: false, prints: [ON_BORROWED] },
  { title: 'as printed', ...kysely(BOTH), ...CURED },
  { title: 'unchanged', ...drizzle(''), ...CRASHES, isFixed: false, prints: [...LENDING_POOL, 'drizzle(client, options).transaction('] },
  { title: 'as printed', ...drizzle(BOTH, borrowing(`drizzle(client, options).${TRANSACTION}`)), ...CURED },
];

/** Takes a lock, and works on its session. The probe then tries the same lock from another one. */
const leads = (session: string): string => `
  let isLeading = true;
  const session = ${session};
  await session.query('SELECT pg_advisory_lock($1)', [process.pid]);
  export async function probe({ round }) {
    if (isLeading) await session.query('SELECT 1').catch(console.error);
    const rival = new pg.Client({ ${OPTIONS} });
    await rival.connect();
    const { rows } = await rival.query('SELECT pg_try_advisory_xact_lock($1) AS held', [process.pid]);
    await rival.end();
    if (rows[0].held && isLeading) process.send('overlaps ' + round);
  }`;
const LEADS = leads('await pool.connect()');
const reacting = (reaction: string): string => `.on('error', (error) => { console.error(error.message); ${reaction}; })`;
const STOPS = reacting('isLeading = false');
const QUITS = reacting(`process.exit(${EXIT_CODE})`);
const OVERLAPS = { expected: ['works', 'overlaps'] } as const;
const WARNED = { isFixed: false, prints: ['stop the work that the lock guards, or exit'] } as const;

const LEADERS: readonly Subject[] = [
  { title: 'session lock, unchanged', ...pool('', LEADS), ...CRASHES, ...WARNED },
  { title: 'session lock, listeners that only log', ...pool(BOTH, LEADS), ...OVERLAPS },
  { title: 'session lock, stop', ...pool(BOTH, `${LEADS} session${STOPS};`), ...CURED },
  { title: 'session lock, exit', ...pool(BOTH, `${LEADS} session${QUITS};`), ...EXITS, leaves: 'nothing' },
];

/** A dead connection shows only when it is used, so every error reaches a borrowed client. */
export const failover: Suite = {
  server: 'postgres',
  steps: [{ isUp: true }, { failsOver: true, isUp: true }],
  subjects: [
    { title: 'pool, after fix', ...pool(''), ...CURED, isFixed: true },
    ...BORROWERS,
    { title: "connect(), the pool's listener alone", ...lends(`pool${LOGS};`), ...CRASHES, prints: LENDING_POOL },
    { title: 'both listeners alone', ...drizzle(BOTH), ...DIES },
    ...LEADERS,
    // `pool.query` takes the error itself, so the loss of the lock goes unnoticed with or without a listener.
    { title: 'lock by pool.query, unchanged', ...pool('', leads('pool')), ...OVERLAPS },
    { title: 'lock by pool.query, exit', ...pool(`pool${QUITS};`, leads('pool')), ...OVERLAPS },
  ],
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
    { title: 'transactions, no listener', ...pool('', transactions()), ...CRASHES, isFixed: false, prints: LENDING_POOL },
    { title: "transactions, the pool's listener alone", ...pool(`pool${LOGS};`, transactions()), ...CRASHES, prints: LENDING_POOL },
    { title: 'transactions, both listeners', ...pool(BOTH, transactions()), ...CURED },
    {
      title: 'transactions, both listeners, no finally',
      ...pool(BOTH, transactions('client.release();')),
      expected: ['works', 'works', 'dead'],
    },
    ...BORROWERS,
    ...LEADERS,
    { title: 'lock by pool.query, unchanged', ...pool('', leads('pool')), ...CRASHES, ...WARNED },
    { title: 'lock by pool.query, exit', ...pool(`pool${QUITS};`, leads('pool')), ...EXITS, leaves: 'nothing' },
    { title: 'LISTEN, no listener', ...pool('', KEPT), ...CRASHES, prints: [ON_BORROWED, 'replaced after an error'] },
    { title: 'LISTEN, both listeners, a kept client', ...pool(BOTH, KEPT), ...DIES },
    { title: 'LISTEN, both listeners, a replaced client', ...pool(BOTH, REPLACED), ...CURED },
    { title: 'Client, no listener', ...single(''), ...CRASHES, prints: NEVER_RECONNECTS },
    { title: 'Client, a listener that logs', ...single(`client${LOGS};`), ...DIES, prints: NEVER_RECONNECTS },
    { title: 'Client, reconnect', ...replaced(reconnecting, ON_END), ...CURED },
    {
      title: 'Client, reconnect on each event',
      ...replaced(reconnectingEachTime, `client.once('error', reconnect); client.once('connect', () => { ${ON_END} });`),
      ...MULTIPLIES,
    },
    { title: 'Client, exit', ...single(`client${exitsOn('error')};`), ...EXITS },
    { title: 'worker, no listener', ...BOSS, ...CRASHES, prints: [LOGS] },
    { title: 'worker, after fix', ...BOSS, ...CURED, isFixed: true },
  ],
};
