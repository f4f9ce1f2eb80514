/** The Redis clients of Socket.IO, whose packages leave failed commands uncaught. */
import { form, type Form, type Forms, type Printed } from '../form.ts';
import type { PackageName } from '../packages.ts';
import { IN_FLIGHT } from './redis-stores.ts';

const SERVER = "import { Server } from 'socket.io';";
const ADAPTERS = "import { createAdapter, createShardedAdapter } from '@socket.io/redis-adapter';";
const EMIT = "io.emit('said', id); io.serverSideEmit('said', id);";
const ASK = "io.timeout(100).emit('asked', id, () => {});";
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

const CREATIONS = { ioredis: 'new Redis({ host, port, /*OPT*/ })', redis: 'createClient({ url, /*OPT*/ })' } as const;
const IMPORTS = { ioredis: "import Redis from 'ioredis';", redis: "import { createClient } from 'redis';" } as const;

/** A program with commands of its own on `redis`. Socket.IO's `publisher` is that client, a copy of it, or another one. */
function withCommands(name: 'ioredis' | 'redis' | 'redis-4', adapter: string, publisher: string, more: Partial<Form> = {}): Form {
  const client = name === 'ioredis' ? name : 'redis';
  const connect = client === 'redis' ? 'await Promise.all([...all].map((one) => one.connect()));' : '';
  return form(
    'redis',
    [name, ...SOCKET_IO],
    [
      `${IMPORTS[client]} ${SERVER} ${ADAPTERS}`,
      `const redis = ${CREATIONS[client]}; const publisher = ${publisher}; const subscriber = publisher.duplicate();`,
      `const all = new Set([redis, publisher, subscriber]); for (const one of all) one.on('error', console.error); ${connect}`,
      // The trials share one Redis, and must not hear each other.
      'const channels = { key: crypto.randomUUID(), channelPrefix: crypto.randomUUID() };',
      `const io = new Server({ adapter: ${adapter}(publisher, subscriber, channels) });`,
      `export async function read(id) { ${EMIT} ${ASK} ${JOIN} return await redis.echo(id); }`,
    ],
    { trials: ['silent', 'pause', 'restart', 'idle'], follow: withOwnClients, ...(client === 'redis' && { mustSurvive: true }), ...more },
  );
}

function withOwnClients(source: string, { text }: Printed): string {
  const option = /so pass `([^`]+)` for those clients/.exec(text)?.[1] ?? '';
  const upgraded = source.replace('/*OPT*/', /[Ss]et `([^`]+)`/.exec(text)?.[1] ?? '');
  return upgraded
    .replace(/publisher = redis(?:\.duplicate\(\))?;/, `publisher = redis.duplicate({ ${option} });`)
    .replace('publisher = createClient({ url })', `publisher = createClient({ url, ${option} })`);
}

const UPGRADE = { upgradesTo: ['redis'] } as const;
const copies = withCommands('redis-4', 'createAdapter', 'redis.duplicate()', UPGRADE);

export const socketIoForms: Forms = {
  ...Object.fromEntries(
    (['ioredis', 'redis'] as const).flatMap((client) => [
      ...Object.entries(SET_UPS).map(([name, setUp]) => [`socket.io: timed ${name} on ${client}`, crashes(client, setUp)] as const),
      [`socket.io: timed sharded publisher on ${client}`, crashes(client, sharded(TIMED, 'await open()'), ASK)] as const,
      [`socket.io: shared publisher on ${client}`, withCommands(client, 'createAdapter', 'redis')] as const,
      [`socket.io: sharded copies on ${client}`, withCommands(client, 'createShardedAdapter', 'redis.duplicate()')] as const,
    ]),
  ),
  'socket.io: timed subscriber of the sharded adapter': crashes('ioredis', sharded('await open()', TIMED), JOIN),
  'socket.io: upgrade with copies': copies,
  'socket.io: upgrade with separate clients': withCommands('redis-4', 'createAdapter', 'createClient({ url })', UPGRADE),
  'socket.io: upgrade with no option': { ...copies, trials: ['restart'], wrong: { source: copies.source, harms: 'survival' } },
};

function sharded(publisher: string, subscriber: string): string {
  return `${SERVER} ${ADAPTERS} const io = new Server({ adapter: createShardedAdapter(${publisher}, ${subscriber}) });`;
}
