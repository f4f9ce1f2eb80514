/** The tables that all cures share. Deleting their rows between runs is much faster than creating them again. */
const TABLES = {
  wallets: 'id text PRIMARY KEY, balance int NOT NULL, version int, status text, fence int DEFAULT 0',
  operations: 'id text PRIMARY KEY, amount int',
  payment_keys: 'id text PRIMARY KEY, key uuid DEFAULT gen_random_uuid()',
  outbox: 'id text PRIMARY KEY, amount int',
  orders: 'id text PRIMARY KEY, status text, refund int',
  documents: 'id text PRIMARY KEY, version bigint',
  fee_runs: 'day date PRIMARY KEY',
  leases: 'holder text, expires_at timestamptz',
  changes: 'id serial PRIMARY KEY, created_at timestamptz(3), tx xid8 DEFAULT pg_current_xact_id(), done boolean DEFAULT false',
  positions: 'created_at timestamptz(3), id int, tx xid8',
  copies: 'id int PRIMARY KEY',
};

/** A version written by a clock that is ahead of every replica's. */
export const FUTURE_VERSION = Date.UTC(3000, 0);

export const CREATE = [
  'DROP SCHEMA public CASCADE; CREATE SCHEMA public',
  ...Object.entries(TABLES).map(([name, columns]) => `CREATE TABLE ${name} (${columns})`),
].join(';');

export const RESET = [
  ...Object.keys(TABLES).map((name) => `DELETE FROM ${name}`),
  "INSERT INTO wallets VALUES ('ada', 100, 1, 'open')",
  "INSERT INTO orders VALUES ('first', 'paid')",
  `INSERT INTO documents VALUES ('first', ${FUTURE_VERSION})`,
  "INSERT INTO leases VALUES (NULL, 'epoch')",
  "INSERT INTO positions VALUES ('epoch', 0, '0')",
].join(';');
