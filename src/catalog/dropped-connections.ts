/** What clients do when their connection drops. A client without a row is not judged. */
import type { Condition, Evidence } from './schema.ts';

export interface DropFacts {
  /** Ids of catalog entries, each for its own range of versions, and the kind of client in them. */
  readonly libraries: readonly string[];
  readonly kind: string;
  readonly when?: Condition;
  /** `always`: also after an uncaught exception that the process survives. */
  readonly recovers: 'always' | 'if-heard' | 'never';
  /** If it never recovers: the event that every drop emits. */
  readonly endsWith?: 'close' | 'end' | 'error';
  /** With `recovery: { setup }` it reconnects, and restores only what `setup` opens. */
  readonly takesSetup?: true;
  /** While it reconnects, it throws no `'error'` for want of a listener. */
  readonly needsNoListener?: true;
  /** It has no connection before this method is called. */
  readonly openedBy?: string;
  /** With a listener, that method waits for the server instead of failing. */
  readonly waitsToOpen?: true;
  /** The option that stops reconnecting if it is or returns `false` or an error. */
  readonly strategy?: string;
  /** The setting that makes commands fail while it reconnects, instead of waiting. */
  readonly failsFastWith?: string;
  /** Its connections can hold session locks and subscriptions, which SQL statements take. */
  readonly hasSqlSession?: true;
  /** A borrowed client emits its errors itself. */
  readonly lends?: true;
  /** Given an address, it makes a pool and keeps it in `member`. `deadline` tells the driver. */
  readonly ownPool?: { readonly member: string; readonly option: string; readonly deadline: string };
  /** A listener that logs changes nothing else, so `fix` may add one, unless the client lends or its session holds something. */
  readonly isSafeToEdit?: true;
  readonly evidence: Evidence;
}

const source = (version: string, file: string, says: string): Evidence => ({ kind: 'source', version, file, says });
const pool = {
  recovers: 'always',
  lends: true,
  hasSqlSession: true,
  evidence: source('8.23.1', 'pg-pool/index.js', 'it emits the errors of idle clients only'),
} as const;
const boss = {
  kind: 'boss',
  openedBy: 'start',
  isSafeToEdit: true,
  evidence: source('12.40.0', 'dist/db.js', 'it emits the errors of its pool'),
} as const;
const redis3 = {
  libraries: ['redis-3'],
  kind: 'redis',
  recovers: 'always',
  failsFastWith: 'enable_offline_queue: false',
  evidence: source('3.1.2', 'index.js', "a socket error is emitted as 'error'; with retry_strategy, only once that gives up"),
} as const;
const single = { kind: 'connection', recovers: 'never' } as const;
const session = { ...single, hasSqlSession: true, endsWith: 'error' } as const;
const amqp = {
  ...single,
  libraries: ['amqplib'],
  takesSetup: true,
  evidence: source('2.3.1', 'lib/recovery.js', 'it reconnects only with the recovery option, and then calls setup again'),
} as const;

/** The first that matches applies. */
export const dropFacts: readonly DropFacts[] = [
  { ...pool, libraries: ['pg'], kind: 'pool', isSafeToEdit: true },
  { ...pool, libraries: ['drizzle-orm'], kind: 'db', ownPool: { member: '$client', option: 'connection', deadline: 'query' } },
  { ...boss, libraries: ['pg-boss-11'], when: { package: 'pg-boss', versions: '>=12' }, recovers: 'if-heard' },
  { ...boss, libraries: ['pg-boss-9', 'pg-boss', 'pg-boss-11'], recovers: 'always' },
  { ...redis3, when: { written: 'retry_strategy' }, strategy: 'retry_strategy', needsNoListener: true },
  redis3,
  {
    libraries: ['redis-4', 'redis-5'],
    kind: 'redis',
    recovers: 'if-heard',
    openedBy: 'connect',
    waitsToOpen: true,
    strategy: 'socket.reconnectStrategy',
    evidence: source('6.4.0', '@redis/client/dist/lib/client/index.js', "a socket error is emitted as 'error'"),
  },
  {
    libraries: ['ioredis-4', 'ioredis', 'ioredis-6'],
    kind: 'redis',
    recovers: 'always',
    needsNoListener: true,
    evidence: source('5.11.1', 'built/Redis.js', "silentEmit() logs an 'error' that has no listener"),
  },
  { ...amqp, when: { written: 'recovery' }, recovers: 'if-heard', strategy: 'recovery' },
  // Recovery came with 1.1, but until 2.2 nothing limits only the first attempts, so a wrong password hangs the start.
  { ...amqp, when: { package: 'amqplib', versions: '>=2.2.0' } },
  {
    ...single,
    libraries: ['amqplib'],
    endsWith: 'close',
    evidence: source('0.10.9', 'lib/connection.js', "onSocketError() emits 'error' and closes for good"),
  },
  {
    ...session,
    libraries: ['pg'],
    openedBy: 'connect',
    endsWith: 'end',
    evidence: source('8.23.1', 'lib/client.js', 'a lost connection is not restored'),
  },
  { ...session, libraries: ['mysql'], evidence: source('2.18.1', 'Readme.md', 'a terminated connection cannot be re-connected') },
  {
    ...session,
    libraries: ['mysql2'],
    evidence: source('3.24.6', 'lib/base/connection.js', 'after a fatal error, it refuses every command'),
  },
];

/** The methods that close one of these clients, and those with which a library such as Kysely closes the client that it was given. */
export const closingMethods: Readonly<Record<'ofClient' | 'ofAdopter', readonly string[]>> = {
  ofClient: ['end', 'close', 'quit', 'disconnect', 'destroy', 'stop'],
  ofAdopter: ['destroy'],
};

/** Calls that add an `'error'` listener to the clients that they are given, except in the versions of `unless`. */
export const listeningAdopters: readonly {
  readonly library: string;
  readonly name: string;
  readonly unless?: Condition;
  readonly evidence: Evidence;
}[] = [
  { library: 'graphile-worker', name: 'run', evidence: source('0.16.6', 'dist/lib.js', 'it listens on pgPool and on its clients') },
  {
    library: 'prisma-adapter-pg',
    name: 'PrismaPg',
    unless: { package: '@prisma/adapter-pg', versions: '<6.13.0' },
    evidence: source('6.13.0', 'dist/index.js', 'it adds onIdleClientError to the pool; 6.12.0 adds no listener'),
  },
  {
    library: 'socket-io-redis-adapter',
    name: 'createAdapter',
    evidence: source('8.3.0', 'dist/index.js', 'it listens on both clients, as 7.2.0 does'),
  },
];

/** Libraries that borrow from the pg pool that they hold: for every query, or `onlyIn` one method. */
export const borrowingLibraries: readonly {
  readonly library: string;
  readonly onlyIn?: string;
  /** It keeps a client whose connection turns out to be dead. */
  readonly mayLeak?: true;
  readonly evidence: Evidence;
}[] = [
  {
    library: 'kysely',
    evidence: source(
      '0.28.21',
      'dist/esm/dialect/postgres/postgres-driver.js',
      'acquireConnection() calls connect(), and adds no listener',
    ),
  },
  {
    library: 'drizzle-orm',
    onlyIn: 'transaction',
    mayLeak: true,
    evidence: source('0.45.4', 'node-postgres/session.js', 'transaction() sends begin before the try that releases the client'),
  },
];

/** Their servers log an uncaught exception and keep running. */
export const catchingFrameworks: readonly string[] = ['next', 'nuxt'];
