/** Redis clients that another package calls: a session store and a cache. */
import { form, readWrite, type Form, type Forms } from '../form.ts';
import type { PackageName } from '../packages.ts';

export const IN_FLIGHT = 'commandOptions: { timeout: 5000, rejectInFlight: true }';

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

const KEYV = "import KeyvRedis, { createKeyv } from '@keyv/redis';";
const LISTENING = "const cache = createKeyv(url); cache.on('error', console.error);";
/** Keyv reports a failure as a miss, so each call reads back what it has stored. */
const STORES = readWrite(
  "await cache.set(id, id); if ((await cache.get(id)) !== id) throw new Error('a miss'); return id;",
  'await cache.set(id, id); return id;',
);

function keyv(packages: readonly PackageName[], parts: readonly string[], more: Partial<Form> = {}): Form {
  return form('redis', packages, [KEYV, ...parts], {
    follow: (source, { code }) => source.replace(/(?<=(?:createKeyv|KeyvRedis)\()url/, code).replace(/^.*before the upgrade$/m, ''),
    costs: { down: /still wait while Redis is down/, work: /stored keys change/ },
    ...more,
  });
}

/** The program keeps the client that the store made, so a store that replaces a closed client does not help it. */
const takenOut = keyv(
  ['@keyv/redis'],
  [
    "const store = new KeyvRedis(url); store.on('error', console.error); const redis = await store.getClient();",
    'export async function read(id) { return await redis.echo(id); }',
  ],
  { trials: ['silent', 'pause', 'restart', 'idle'] },
);

export const redisStoreForms: Forms = {
  'connect-redis': sessions,
  keyv: keyv(['@keyv/redis'], [LISTENING, STORES]),
  'keyv: restart': keyv(['@keyv/redis'], [LISTENING, STORES], { trials: ['restart'] }),
  'keyv: options': keyv(['@keyv/redis'], [LISTENING.replace('(url)', '({ url, /*OPT*/ })'), STORES], { trials: ['silent', 'restart'] }),
  'keyv: cache-manager': keyv(
    ['@keyv/redis', 'cache-manager'],
    ["import { createCache } from 'cache-manager'; const cache = createCache({ stores: [createKeyv(url)] });", STORES],
  ),
  'keyv: client taken out': takenOut,
  'keyv: connection timeout': {
    ...takenOut,
    trials: ['restart'],
    wrong: {
      source: takenOut.source.replace('KeyvRedis(url)', `KeyvRedis({ url, ${IN_FLIGHT} }, { connectionTimeout: 5000 })`),
      harms: 'restart',
    },
  },
  'keyv: upgrade': keyv(
    ['keyv-redis-5'],
    [
      "import { Keyv } from '@keyv/redis'; const cache = new Keyv(new KeyvRedis(url)); cache.on('error', console.error);",
      "await cache.set('old', 'entry'); // before the upgrade",
      STORES,
      "export async function work(id) { if ((await cache.get('old')) !== 'entry') throw new Error('a miss'); return id; }",
    ],
    { upgradesTo: ['@keyv/redis'], trials: ['silent', 'pause', 'restart', 'work'] },
  ),
};
