/** Redis clients and BullMQ. */
import { form, readWrite, work, wrongCure, type Form, type Forms } from '../form.ts';
import type { PackageName } from '../packages.ts';
import { ENDS_PROCESS } from './warnings.ts';

const ECHO = 'return await /*RACE*/(redis.echo(id));';
const COMMANDS = readWrite(ECHO, 'await /*RACE*/(redis.incr(id)); return id;');

function ioredis(calls: string, create = 'new Redis({ host, port, /*OPT*/ })', name: PackageName = 'ioredis'): Form {
  return form(
    'redis',
    [name],
    [`import Redis from '${name.replace(/-\d$/, '')}';`, `const redis = ${create};`, "redis.on('error', console.error);", calls],
  );
}

function nodeRedis(name: PackageName, calls: string): Form {
  const client = "import { createClient } from 'redis'; const redis = createClient({ url, /*OPT*/ }); redis.on('error', console.error);";
  return form('redis', [name], [client, 'await redis.connect();', calls]);
}

function bullmq(name: PackageName, create: string, add: string): Form {
  return form(
    'redis',
    [name, 'ioredis'],
    [
      `import { Queue, FlowProducer } from 'bullmq'; const queue = ${create}; queue.on('error', console.error);`,
      readWrite(`await /*RACE*/(${add}); return id;`),
    ],
    { follow: (source, { code }) => source.replace('/*CONNECTION*/ }', code.replace('connection: {', '')) },
  );
}

const CONNECTION = '{ connection: { host, port, /*CONNECTION*/ } }';
const queue = (name: PackageName): Form => bullmq(name, `new Queue('mail', ${CONNECTION})`, "queue.add('send', { id })");

/** The server ends this read after a second, so only a dead connection makes it hang. */
function blocking(withCalls: (calls: string) => Form, read: string, open: string): Form {
  return {
    ...withCalls(readWrite(`await redis.${read}; return id;`, 'await /*RACE*/(redis.incr(id)); return id;')),
    trials: ['silent', 'deadLink', 'idle'],
    cures: 'deadLink',
    follow(source, { text }) {
      const ms = /replace that connection if no reply comes within (\d+)/.exec(text)?.[1];
      if (ms === undefined) return source;
      return `${source.replace(`redis.${read}`, 'readOrReplace(id)')}
        let reader;
        async function readOrReplace(id) {
          reader ??= Promise.resolve(${open});
          const late = new Promise((_, reject) => setTimeout(reject, ${ms}, new Error('no reply')));
          try { await Promise.race([reader.then((own) => own.${read}), late]); } catch (error) { reader = undefined; throw error; }
        }`;
    },
  };
}

const blockingNodeRedis = (name: PackageName): Form =>
  blocking(
    (calls) => nodeRedis(name, calls),
    "xRead({ key: id, id: '$' }, { BLOCK: 1000 })",
    "redis.duplicate().on('error', console.error).connect()",
  );

export const redisForms: Forms = {
  ioredis: ioredis(COMMANDS),
  'ioredis: socket timeout': wrongCure(ioredis(COMMANDS), 'commandTimeout: 5000, socketTimeout: 6000', 'write'),
  'ioredis-6': ioredis(COMMANDS, 'new Redis({ host, port })', 'ioredis-6'),
  'ioredis-db': ioredis(COMMANDS, 'new Redis({ host, port, db: 2 })'),
  'ioredis-unawaited': { ...ioredis(readWrite(ECHO, 'redis.incr(id); return id;')), costs: { survival: ENDS_PROCESS } },
  'ioredis-duplicate': {
    ...ioredis(`const reader = redis.duplicate();
      ${work('const [job] = await Promise.all([reader.blpop(id, 0), sleep(3 * T).then(() => redis.rpush(id, 1))]); return job;')}`),
    follow: (source, { text }) =>
      text.includes('unset it') ? source.replace('duplicate()', 'duplicate({ commandTimeout: undefined })') : source,
  },
  'ioredis-blocking': blocking(ioredis, "xread('BLOCK', 1000, 'STREAMS', id, '$')", 'new Redis(url)'),
  'node-redis': nodeRedis('redis', COMMANDS),
  'node-redis: socket timeout': wrongCure(nodeRedis('redis', COMMANDS), 'socket: { socketTimeout: 5000 }', 'silent'),
  'node-redis: queue timeout': wrongCure(nodeRedis('redis', COMMANDS), 'commandOptions: { timeout: 5000 }', 'silent'),
  'node-redis: blocking': blockingNodeRedis('redis'),
  'node-redis-4': nodeRedis('redis-4', COMMANDS),
  'node-redis-4: blocking': blockingNodeRedis('redis-4'),
  'bullmq-5': queue('bullmq'),
  'bullmq-6': queue('bullmq-6'),
};

const CREATIONS = ['new Redis', 'Redis.createClient'].flatMap((callee) =>
  ['{ host, port }', 'url', 'port, host'].map((list) => `${callee}(${list})`),
);

const BULL_OPTIONS = "redis: { host, port, keyPrefix: 'shop' }";

/** A queue that also processes its jobs, so that it opens all three connections. */
const bull = form(
  'redis',
  ['bull', 'ioredis'],
  [
    `import Queue from 'bull'; import Redis from 'ioredis'; const queue = new Queue(crypto.randomUUID(), { ${BULL_OPTIONS}, /*OPT*/ });`,
    "queue.on('error', console.error); queue.process(async ({ data }) => data.id).catch(console.error);",
    readWrite('await queue.add({ id }); return id;'),
    work('await sleep(3 * T); return await (await queue.add({ id })).finished();'),
  ],
);

export const otherRedisForms: Forms = {
  bull,
  'bull: plain waiting connections': wrongCure(
    bull,
    "createClient: (type) => new Redis({ host, port, ...(type === 'client' && { commandTimeout: 5000 }) })",
    'work',
  ),
  'bull: own settings': wrongCure(
    bull,
    "createClient: () => new Redis({ host, port, keyPrefix: 'shop', enableReadyCheck: false, maxRetriesPerRequest: null })",
    'work',
  ),
  ...Object.fromEntries(
    (['ioredis', 'ioredis-6', 'iovalkey'] as const).flatMap((name) =>
      CREATIONS.map((create) => [`${name}: ${create}`, ioredis(COMMANDS, create, name)]),
    ),
  ),
  'ioredis-4': { ...ioredis(COMMANDS), packages: ['ioredis-4'] },
  'node-redis-3': form(
    'redis',
    ['redis-3'],
    [
      "import { createClient } from 'redis'; const redis = createClient({ host, port }); redis.on('error', console.error);",
      readWrite(
        'return await /*RACE*/(new Promise((resolve, reject) => redis.incr(id, (error) => (error ? reject(error) : resolve(id)))));',
      ),
    ],
  ),
  'bullmq-6: flow': bullmq('bullmq-6', `new FlowProducer(${CONNECTION})`, "queue.add({ name: 'send', queueName: 'mail', data: { id } })"),
};
