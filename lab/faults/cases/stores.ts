/** Cures that change what is sent to PostgreSQL, and when the service is called. */
import { setTimeout as sleep } from 'node:timers/promises';
import { FAULTS, type Cases, type Form, type Setup } from '../case.ts';
import { inTransaction, openPool, type Connection, type Pool } from './pool.ts';
import { ignore, isTransient, send, StatusError } from './request.ts';

const POLL_MS = 200;

interface Store extends Setup {
  readonly pool: Pool;
  readonly write: (connection: Connection) => Promise<unknown>;
  /** Adds a request to the outbox. */
  readonly record: (connection: Connection, id: string) => Promise<unknown>;
}

/** Gives the code a schema with ten rows in `accounts`, and an empty `outbox`. */
async function openStore(setup: Setup): Promise<Store> {
  const { port, name } = setup;
  const pool = await openPool(port);
  await pool.query(`
    CREATE SCHEMA ${name};
    CREATE TABLE ${name}.accounts AS SELECT generate_series(1, 10) AS id, 0 AS value;
    CREATE TABLE ${name}.outbox (position serial, id text, due timestamptz DEFAULT now())`);
  return {
    ...setup,
    pool,
    write: (connection) => connection.query(`UPDATE ${name}.accounts SET value = 1 WHERE id = 1`),
    record: (connection, id) => connection.query(`INSERT INTO ${name}.outbox (id) VALUES ($1)`, [id]),
  };
}

function withStore(operation: (store: Store, id: string) => Promise<unknown>): Form {
  return async (setup) => {
    const store = await openStore(setup);
    return (id) => operation(store, id);
  };
}

/** Runs the statements, and then reports to the service. */
function statements(run: (store: Store) => Promise<unknown>): Form {
  return withStore(async (store, id) => {
    await run(store);
    await send(store.url, id);
  });
}

async function publish({ pool, url, name }: Store, id: string): Promise<void> {
  await send(url, id);
  await pool.query(`DELETE FROM ${name}.outbox WHERE id = $1`, [id]);
}

/** Sets a row aside after a permanent error, and otherwise delays it. */
async function postpone({ pool, name }: Store, id: string, error: unknown): Promise<void> {
  const delayMs = (error instanceof StatusError ? error.retryAfterMs : undefined) ?? 1000;
  const due = isTransient(error) ? `now() + interval '${delayMs} ms'` : 'NULL';
  await pool.query(`UPDATE ${name}.outbox SET due = ${due} WHERE id = $1`, [id]);
}

function outbox(relayRow: (store: Store, id: string) => Promise<void>): Form {
  return async (setup) => {
    const store = await openStore(setup);
    const poll = async (): Promise<void> => {
      const { rows } = await store.pool.query(`SELECT id FROM ${store.name}.outbox WHERE due <= now() ORDER BY position`);
      for (const { id } of rows) await relayRow(store, id);
    };
    const relay = async (): Promise<never> => {
      for (;;) await sleep(POLL_MS).then(poll).catch(ignore);
    };
    void relay();
    return (id) => writeAndRecord(store, id);
  };
}

function writeAndRecord({ pool, write, record }: Store, id: string): Promise<void> {
  return inTransaction(pool, async (connection) => {
    await write(connection);
    await record(connection, id);
  });
}

const common = { packages: ['pg'], server: 'postgres' } as const;

export const storeCases: Cases = {
  outbox: {
    ...common,
    cures: ['outbox'],
    faults: FAULTS,
    before: statements(({ pool, write }) => write(pool)),
    after: outbox((store, id) => publish(store, id).catch((error: unknown) => postpone(store, id, error))),
    // A relay that only publishes each row and removes it never gets past a row that is always refused.
    control: { form: outbox(publish), fault: 'permanentError', harm: 'later call fails' },
  },
  'short-transaction': {
    ...common,
    cures: ['shortSection'],
    faults: FAULTS,
    before: withStore(({ pool, write, url }, id) => inTransaction(pool, (connection) => write(connection).then(() => send(url, id)))),
    after: outbox((store, id) => publish(store, id).catch((error: unknown) => postpone(store, id, error))),
  },
  'paged-read': {
    ...common,
    cures: ['boundedRead'],
    faults: ['droppedConnection'],
    before: statements(({ pool, name }) => pool.query(`SELECT id FROM ${name}.accounts`)),
    after: statements(async ({ pool, name }) => {
      for (let last: string | undefined = '0'; last !== undefined;) {
        const page: { rows: { id: string }[] } = await pool.query(`SELECT id FROM ${name}.accounts WHERE id > $1 ORDER BY id LIMIT 4`, [
          last,
        ]);
        last = page.rows.at(-1)?.id;
      }
    }),
  },
  'computed-in-store': {
    ...common,
    cures: ['atomicUpdate', 'storeVersion'],
    faults: ['droppedConnection'],
    before: statements(async ({ pool, name }) => {
      const { rows } = await pool.query(`SELECT value FROM ${name}.accounts WHERE id = 1`);
      await pool.query(`UPDATE ${name}.accounts SET value = $1 WHERE id = 1`, [(rows[0]?.value ?? 0) + 1]);
    }),
    after: statements(({ pool, name }) => pool.query(`UPDATE ${name}.accounts SET value = value + 1 WHERE id = 1`)),
  },
};
