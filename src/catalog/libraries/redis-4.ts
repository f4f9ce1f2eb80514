import { LAB, library, msAtClient, type Entry } from '../library.ts';
import { camelCase, emitterMembers, idempotent, read, unknown, write } from '../shared/redis-commands.ts';
import { setNx, setnxCommand } from '../shared/redis-locks.ts';
import { inFlightAdvice } from '../shared/node-redis-advice.ts';
import { redisBrokers } from '../shared/brokers.ts';
import { nodeRedisListener } from '../shared/cautions.ts';

const make = { is: 'client', returns: 'redis', openedBy: 'connect', keeps: 'connections', options: [0], retry: 'reconnect', url: { option: 'url', carriesOptions: false } } as const;
const takesOptions = { ...idempotent, options: [2] } as const;

const blocks = { blocking: true, wait: { option: 'BLOCK', unit: 'ms' } } as const;
/** The command groups that `redis` adds to each client, as in `client.json.get(key)`. */
const modules = ['bf', 'cf', 'cms', 'ft', 'graph', 'json', 'tDigest', 'topK', 'ts'];

/** A written `BLOCK` counts with any value. Command options may come first, and shift the position of the read's own. */
const streamRead = <Call extends object>(one: Call, position: number) => [
  { ...one, ...blocks, options: 'any', when: { written: 'BLOCK' } },
  { ...one, ...blocks, options: [position], when: { option: 'BLOCK' } },
  one,
] as const;

export const ignoredFlags = {
  names: ['NX', 'PX', 'EX', 'PXAT', 'EXAT'],
  versions: { redis: '>=4', '@redis/client': '>=1' },
  evidence: [
    { kind: 'source', version: '4.7.1', file: '@redis/client/dist/lib/commands/SET.js', says: 'takes key, value and options, and reads only properties of options' },
  ],
} as const;

export default library({
  id: 'redis-4',
  title: 'node-redis 4',
  packages: ['redis'],
  versions: '>=4 <5',
  category: 'cache',
  checked: '4.7.1',
  exports: {
    createClient: 'createClient', createCluster: 'createCluster', RedisClientType: 'Client', RedisClusterType: 'Client',
    'default.createClient': 'createClient', 'default.createCluster': 'createCluster',
  },
  kinds: {
    createClient: {
      // Over a socket of the machine there is no network that could lose an answer.
      call: [{ ...make, when: { written: 'socket.path' } }, { ...make, deadline: 'command' }],
    },
    createCluster: { call: { is: 'client', returns: 'redis', keeps: 'connections', options: [0], deadline: 'cluster' } },
    Client: { instance: 'redis' },
    redis: {
      members: {
        ...camelCase,
        set: [
          { ...takesOptions, when: { option: 'NX', equals: true }, lock: 'set-nx' },
          { ...takesOptions, when: { option: 'condition', equals: 'NX' }, lock: 'set-nx' },
          { ...takesOptions, when: { argument: 'NX' }, lock: 'set-nx' },
          takesOptions,
        ],
        setNX: { ...idempotent, lock: 'setnx' },
        SETNX: { ...idempotent, lock: 'setnx' },
        xRead: streamRead(read, 1),
        xReadGroup: streamRead(write, 3),
        ...Object.fromEntries(modules.map((name) => [name, { kind: 'module' }])),
        connect: { ...read, returns: 'redis' },
        multi: { is: 'value', returns: 'multi' },
        duplicate: { is: 'value', returns: 'redis', options: [0], inherits: true, connects: true },
        withCommandOptions: { is: 'value', returns: 'redis', inherits: true },
        withAbortSignal: { is: 'value', returns: 'redis', inherits: true },
        '*': unknown,
      },
      notMembers: [
        ...emitterMembers, 'disconnect', 'quit', 'close', 'destroy', 'unref', 'ref', 'isOpen', 'isReady', 'options',
        'scanIterator', 'hScanIterator', 'sScanIterator', 'zScanIterator', 'unsubscribe', 'pUnsubscribe',
      ],
    },
    module: { members: { '*': unknown } },
    multi: {
      members: { exec: unknown, execAsPipeline: unknown, execTyped: unknown, '*': { is: 'value', returns: 'multi' } },
    },
  },
  brokers: redisBrokers,
  whenShared: [{
    needs: nodeRedisListener,
    evidence: [{ kind: 'source', version: '4.7.1', file: '@redis/client/dist/lib/client/index.js', says: "a socket error is emitted as 'error'" }],
  }],
  baseError: 'unknown',
  misses: [
    { methods: ['^(?:setNX|hSetNX|H?SETNX)$'], gives: false, evidence: [{ kind: 'source', version: '4.7.1', file: '@redis/client/dist/lib/commands/SETNX.js', says: 'SETNX and HSETNX turn the reply into a boolean' }] },
  ],
  deadlines: {
    command: {
      byDefault: {
        kind: 'none',
        says: 'a command to an unresponsive server waits forever, and connect() retries forever',
        evidence: [LAB],
      },
      options: [
        {
          path: 'socket.connectTimeout', ...msAtClient, coverage: 'connect', off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/redis-4.json#deadlines.command.options[socket.connectTimeout]' }],
        },
        {
          path: 'socket.socketTimeout', ...msAtClient, coverage: 'idle',
          ineffective: 'version 4 does not support socketTimeout; it came with version 5',
          evidence: [LAB],
        },
        {
          path: 'commandOptions.timeout', ...msAtClient, coverage: 'attempt',
          ineffective: 'version 4 does not support commandOptions in the client options',
          evidence: [LAB],
        },
      ],
      ...inFlightAdvice,
    },
    cluster: {
      byDefault: {
        kind: 'none',
        says: 'a command to an unresponsive node waits forever',
        evidence: [{ kind: 'source', version: '4.7.1', file: '@redis/client/dist/lib/cluster/cluster-slots.js', says: 'nodes are clients made from defaults' }],
      },
      options: [
        {
          path: 'defaults.socket.connectTimeout', ...msAtClient, coverage: 'connect', off: [0],
          evidence: [{ kind: 'proven', result: 'lab/results/redis-4.json#deadlines.command.options[socket.connectTimeout]' }, { kind: 'source', version: '4.7.1', file: '@redis/client/dist/lib/cluster/cluster-slots.js', says: 'defaults are passed to the client of each node' }],
        },
      ],
      ...inFlightAdvice,
    },
  },
  retries: {
    reconnect: {
      asked: 'option',
      form: 'connection',
      attempts: { paths: [], counts: 'retries', byDefault: 'endless', disabledByFalse: 'socket.reconnectStrategy' },
      delay: { byDefault: 'growing', baseMs: 50, computed: 'socket.reconnectStrategy', constant: 'socket.reconnectStrategy' },
      jitter: { byDefault: false },
      evidence: [LAB],
    },
  },
  locks: { 'set-nx': { ...setNx, ignoredFlags: { ...ignoredFlags, acceptedWith: 'legacyMode' } }, setnx: setnxCommand },
  notes: [
    'A written command whose reply was lost rejects and is not sent again.',
    'While disconnected, commands wait in the offline queue forever, unless disableOfflineQueue is on.',
  ],
} as const satisfies Entry);
