/** Redis clients that another package calls: a session store, a cache, and Socket.IO. */
import { form, readWrite, type Form, type Forms } from '../form.ts';
import type { PackageName } from '../packages.ts';

const IN_FLIGHT = 'commandOptions: { timeout: 5000, rejectInFlight: true }';

const sessions = form(
  'redis',
  ['redis', 'connect-redis'],
  [
    "import { createClient } from 'redis'; import { RedisStore } from 'connect-redis';",
    "const client = createClient({ url }); client.on('error', console.error);",
    'await client.connect(); const store = new RedisStore({ client });',
    readWrite('await store.get(id); return id;', 'await store.set(id, { cookie: {} }); return id;'),
  ],
);

/** Keyv reports a failure as a miss, so each call reads back what it has stored. */
function keyv(packages: readonly PackageName[], create: string): Form {
  const stored = "await cache.set(id, id); if ((await cache.get(id)) !== id) throw new Error('a miss'); return id;";
  return form(
    'redis',
    ['@keyv/redis', ...packages],
    ["import { createKeyv } from '@keyv/redis';", create, readWrite(stored, 'await cache.set(id, id); return id;')],
    {
      follow(source, { text, code }) {
        const second = /`(connectionTimeout: \d+)` in the second/.exec(text)?.[1] ?? '';
        return source.replace('createKeyv(url)', `createKeyv(${code}, { ${second} })`);
      },
    },
  );
}

const listeningKeyv = keyv([], "const cache = createKeyv(url); cache.on('error', console.error);");

const SERVER = "import { Server } from 'socket.io';";
const ADAPTERS = "import { createAdapter, createShardedAdapter } from '@socket.io/redis-adapter';";
const EMIT = "io.emit('said', id); io.serverSideEmit('said', id);";
const JOIN = "io.of('/').adapter.addAll('socket', new Set([id]));";

const CLIENTS = {
  ioredis: {
    open: "import Redis from 'ioredis'; const open = (options) => new Redis({ host, port, ...options }).on('error', console.error);",
    timeout: 'commandTimeout: 5000',
  },
  redis: {
    open: "import { createClient } from 'redis'; const open = (options) => createClient({ url, ...options }).on('error', console.error).connect();",
    timeout: IN_FLIGHT,
  },
} as const;

const SOCKET_IO: readonly PackageName[] = [
  'socket.io',
  '@socket.io/redis-adapter',
  '@socket.io/redis-streams-adapter',
  '@socket.io/redis-emitter',
];

/** The client in the slot gets the usual timeout, which must end the process. The CLI gives no such advice. */
function crashes(client: keyof typeof CLIENTS, setUp: string, calls = EMIT): Form {
  const { open, timeout } = CLIENTS[client];
  const base = form('redis', [client, ...SOCKET_IO], [open, setUp, `export async function read(id) { ${calls} return id; }`]);
  return { ...base, trials: ['pause'], wrong: { source: base.source.replace('/*OPT*/', timeout), harms: 'survival' } };
}

const TIMED = 'await open({ /*OPT*/ })';
const SET_UPS = {
  adapter: `${SERVER} ${ADAPTERS} const io = new Server({ adapter: createAdapter(${TIMED}, await open()) });`,
  'streams adapter': `${SERVER} import { createAdapter } from '@socket.io/redis-streams-adapter';
    const io = new Server({ adapter: createAdapter(${TIMED}) });`,
  emitter: `import { Emitter } from '@socket.io/redis-emitter'; const io = new Emitter(${TIMED});`,
};

/** A client that serves both an adapter and a call that is waited for. */
function shared(adapter: string, call: string, follow: NonNullable<Form['follow']>): Form {
  return form(
    'redis',
    ['ioredis', ...SOCKET_IO],
    [
      `import Redis from 'ioredis'; ${SERVER} ${ADAPTERS}`,
      "const publisher = new Redis({ host, port, /*OPT*/ }); publisher.on('error', console.error); const redis = publisher;",
      // The trials share one Redis, and must not hear each other.
      'const channels = { key: crypto.randomUUID(), channelPrefix: crypto.randomUUID() };',
      `const io = new Server({ adapter: ${adapter}(publisher, publisher.duplicate().on('error', console.error), channels) });`,
      `export async function read(id) { ${EMIT} ${JOIN} await ${call}; return id; }`,
    ],
    { trials: ['silent', 'pause', 'down', 'idle'], follow },
  );
}

export const redisStoreForms: Forms = {
  'connect-redis': sessions,
  keyv: listeningKeyv,
  'keyv: cache-manager': keyv(
    ['cache-manager'],
    "import { createCache } from 'cache-manager'; const cache = createCache({ stores: [createKeyv(url)] });",
  ),
  'keyv: no connection timeout': {
    ...listeningKeyv,
    trials: ['down'],
    wrong: { source: listeningKeyv.source.replace('createKeyv(url)', `createKeyv({ url, ${IN_FLIGHT} })`), harms: 'down' },
  },
  ...Object.fromEntries(
    (['ioredis', 'redis'] as const).flatMap((client) =>
      Object.entries(SET_UPS).map(([name, setUp]) => [`socket.io: timed ${name} on ${client}`, crashes(client, setUp)]),
    ),
  ),
  'socket.io: timed subscriber of the sharded adapter': crashes(
    'ioredis',
    `${SERVER} ${ADAPTERS} const io = new Server({ adapter: createShardedAdapter(await open(), ${TIMED}) });`,
    JOIN,
  ),
  'socket.io: shared publisher': shared('createAdapter', 'redis.echo(id)', (source, { text }) =>
    text.includes('only on a second client')
      ? source.replace('/*OPT*/', '').replace('redis = publisher', "redis = new Redis({ host, port, /*OPT*/ }).on('error', console.error)")
      : source,
  ),
  'socket.io: sharded adapter': shared('createShardedAdapter', 'io.fetchSockets()', (source, { text }) =>
    text.includes('unset it on each copy') ? source.replace('duplicate()', 'duplicate({ commandTimeout: undefined })') : source,
  ),
};
