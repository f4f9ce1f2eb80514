/** Starts the real servers, and reads them on connections that no trial disturbs. */
import type { DaemonKind } from '../daemons/daemon.ts';
import { mongodReplica } from '../daemons/mongod.ts';
import { postgres } from '../daemons/postgres.ts';
import { startUntilExit } from '../daemons/until-exit.ts';
import { loadFrom } from '../harness/load.ts';
import type { Class, Fn } from '../harness/proof.ts';
import { until } from '../harness/until.ts';
import type { ServerName } from './form.ts';
import { COMMON_FOLDER } from './packages.ts';

interface Mongo {
  readonly close: Fn;
  db(name: string): {
    command(command: object): Promise<{ readonly isWritablePrimary?: boolean }>;
    collection(name: string): { readonly insertOne: Fn; findOne(filter: object): Promise<{ readonly n: number } | null> };
  };
}

const host = '127.0.0.1';
const TABLE = 'CREATE TABLE items (id text)';
/** A slow statement that the analysis takes for an ordinary one. */
const PRICE = "CREATE FUNCTION price(ms float) RETURNS text LANGUAGE sql AS 'SELECT pg_sleep(ms / 1000)::text'";

/** Each trial has a pool of its own. */
const roomyPostgres: DaemonKind = {
  ...postgres,
  async command(place) {
    const command = await postgres.command(place);
    return { ...command, args: [...command.args, '-c', 'max_connections=1500'] };
  },
};

/** Returns the server's port, or undefined for a stand-in, which runs beside its form. */
export async function startStore(server: ServerName): Promise<number | undefined> {
  if (server === 'http' || server === 'http2' || server === 'websocket' || server === 'mute') return undefined;
  const kinds: Partial<Record<ServerName, DaemonKind>> = { postgres: roomyPostgres, mongodb: mongodReplica };
  const port = await startUntilExit(kinds[server] ?? server);
  if (server === 'postgres') await queryPostgres(port, `${TABLE}; ${PRICE}`);
  if (server === 'mysql') await prepareMysql(port);
  if (server === 'mongodb') await prepareMongo(port);
  return port;
}

export async function committedRows(port: number, id: string): Promise<number> {
  return (await queryPostgres(port, `SELECT id FROM items WHERE id = '${id}'`)).rowCount;
}

/** MongoDB drops a write that its driver sends again, so arrivals would count too many. */
export async function mongoIncrements(port: number, id: string): Promise<number> {
  const client = await openMongo(port);
  const item = await client.db('lab').collection('items').findOne({ _id: id });
  await client.close();
  return item?.n ?? 0;
}

async function queryPostgres(port: number, sql: string): Promise<{ readonly rowCount: number }> {
  const pg = await loadFrom<{ Pool: Class<{ end: Fn; query(sql: string): Promise<{ rowCount: number }> }> }>(COMMON_FOLDER, 'pg');
  const pool = new pg.Pool({ host, port, user: 'postgres', database: 'postgres' });
  const result = await pool.query(sql);
  await pool.end();
  return result;
}

async function prepareMysql(port: number): Promise<void> {
  const mysql = await loadFrom<{ createPool(options: object): Record<'query' | 'end', Fn> }>(COMMON_FOLDER, 'mysql2/promise');
  const pool = mysql.createPool({ host, port, user: 'lab', database: 'test', multipleStatements: true });
  await pool.query(`${TABLE}; SET GLOBAL max_connections = 1000, GLOBAL connect_timeout = 120, GLOBAL max_connect_errors = 100000`);
  await pool.end();
}

async function openMongo(port: number): Promise<Mongo> {
  const { MongoClient } = await loadFrom<{ MongoClient: Class<Mongo> }>(COMMON_FOLDER, 'mongodb');
  return new MongoClient(`mongodb://${host}:${port}`, { directConnection: true });
}

async function prepareMongo(port: number): Promise<void> {
  const client = await openMongo(port);
  const admin = client.db('admin');
  await admin.command({ replSetInitiate: { _id: 'lab', members: [{ _id: 0, host: `${host}:${port}` }] } });
  await until('MongoDB takes writes', async () => (await admin.command({ hello: 1 })).isWritablePrimary === true);
  await client.db('lab').collection('items').insertOne({ _id: 'seed' });
  await client.close();
}
