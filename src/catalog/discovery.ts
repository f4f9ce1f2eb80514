/** Name resolution, service registries, watches and read consistency. */
import type { ApiFact } from './schema/api.ts';
import { AWS, NACOS, REDIS, source, ZOOKEEPER } from './shared/api.ts';

export const dnsLookups: ApiFact = {
  packages: ['dns', 'node:dns', 'dns/promises', 'node:dns/promises'],
  methods: ['lookup', 'resolve', 'resolve4', 'resolve6', 'resolveSrv'],
  evidence: [{ kind: 'types', version: '20.19.43', says: 'each call returns the records once' }],
};

export interface RegistryFacts extends ApiFact {
  /** The property on which the method is called, where several have it. */
  readonly receiver?: string;
  /** The call writes any key, so only its arguments show that it registers an instance. */
  readonly generalStore?: true;
  /** A client option that turns registration off when false. */
  readonly enabledBy?: string;
  /** What removes a crashed instance. Absent: the call has no say in that. */
  readonly expiry?: { readonly advice: string } & (
    | { readonly options: readonly string[] }
    /** The receiver's kind, or a chained method. */
    | { readonly lease: string }
    /** Names and values of an argument after the path. */
    | { readonly modes: readonly (string | number)[]; readonly persistent: readonly string[] }
  );
  /** The first is advised. */
  readonly removedBy: readonly [string, ...string[]];
}

export const registries: readonly RegistryFacts[] = [
  {
    packages: ['consul'],
    methods: ['register'],
    receiver: 'service',
    removedBy: ['deregister'],
    expiry: {
      options: ['check', 'checks', 'Check', 'Checks'],
      advice: 'Add a `check` with an `http` URL and an `interval`',
    },
    evidence: source('2.0.1', 'lib/utils.js', 'a service has a health check only if check or checks is given'),
  },
  {
    packages: ['etcd3'],
    methods: ['put'],
    generalStore: true,
    removedBy: ['revoke', 'delete'],
    expiry: { lease: 'lease', advice: 'Write the key with `client.lease(10).put(key)`' },
    evidence: source('1.1.2', 'lib/lease.js', 'put attaches the key to the lease, and revoke evicts its keys'),
  },
  {
    packages: ZOOKEEPER,
    methods: ['create', 'a_create'],
    generalStore: true,
    removedBy: ['close', 'remove', 'delete_', 'a_delete_'],
    expiry: {
      modes: ['EPHEMERAL', 'EPHEMERAL_SEQUENTIAL', 'ZOO_EPHEMERAL', 'ZOO_EPHEMERAL_SEQUENTIAL', 1, 3],
      persistent: ['PERSISTENT', 'PERSISTENT_SEQUENTIAL', 'ZOO_PERSISTENT'],
      advice: 'Create the node in ephemeral mode',
    },
    evidence: source('1.1.3', 'node-zookeeper-client/lib/CreateMode.js', 'modes 1 and 3 are ephemeral'),
  },
  {
    packages: ['eureka-js-client'],
    methods: ['start'],
    enabledBy: 'eureka.registerWithEureka',
    removedBy: ['stop', 'deregister'],
    evidence: source('4.5.0', 'lib/EurekaClient.js', 'start registers and sends heartbeats; no signal is handled'),
  },
  {
    packages: NACOS,
    methods: ['registerInstance'],
    removedBy: ['deregisterInstance'],
    evidence: source('2.6.0', 'nacos-naming/lib/naming/client.js', 'close stops the heartbeats, and removes no instance'),
  },
  {
    packages: AWS,
    methods: ['RegisterInstanceCommand', 'registerInstance'],
    removedBy: ['DeregisterInstanceCommand', 'deregisterInstance'],
    evidence: [{ kind: 'types', version: '3.1188.0', says: 'health checks are set on the Cloud Map service' }],
  },
];

/** Framework hooks that run on SIGTERM once `enabledBy` has been called, and when the application is closed. */
export const shutdownHooks = {
  createdBy: { packages: ['@nestjs/core'], methods: ['create', 'createMicroservice', 'createApplicationContext'] },
  closedBy: 'close',
  enabledBy: 'enableShutdownHooks',
  methods: ['onModuleDestroy', 'beforeApplicationShutdown', 'onApplicationShutdown'],
};

/** The factory methods of a NestJS application with and without an HTTP listener, and the packages whose decorators declare its routes. */
export const nestApplications = {
  packages: ['@nestjs/core'],
  server: 'create',
  microservice: 'createMicroservice',
  context: 'createApplicationContext',
  routePackages: ['@nestjs/common', '@nestjs/graphql'],
};

/** Framework hooks that run once, when the process starts. */
export const startupHooks = ['onModuleInit', 'onApplicationBootstrap'];

/** Methods whose callback runs once, when a server or a connection is ready. With `events`, only for those first arguments. */
export const startupCallbacks: readonly { readonly method: string; readonly events?: readonly string[] }[] = [
  { method: 'listen' },
  { method: 'ready' },
  { method: 'once', events: ['open', 'ready', 'clientReady', 'listening', 'connect', 'connected'] },
  { method: 'on', events: ['listening'] },
  { method: 'addHook', events: ['onReady', 'onListen'] },
];

export type WatchFacts = ApiFact &
  /** The argument `handler` runs when the watch is over. With fewer than `arity` arguments, the call sets none. */
  (
    | { readonly ends: 'first-event' | 'close'; readonly handler: number; readonly arity: number }
    /** `reloadedBy`: the reads that recover the changes which a new watch skips. */
    | { readonly ends: 'error'; readonly restartedBy?: string; readonly reloadedBy?: readonly string[] }
    /** A blocking query, with the names of its options. */
    | { readonly ends: 'response'; readonly index: string; readonly wait: string }
    | { readonly ends: 'never'; readonly unless: string }
  );

/** Watches that commonly wait for one event: the creation or deletion of a node. */
export const existenceWatches = ['exists', 'w_exists', 'aw_exists'];

export const watches: readonly WatchFacts[] = [
  {
    packages: ['node-zookeeper-client'],
    methods: ['getData', 'getChildren', 'exists'],
    ends: 'first-event',
    handler: 1,
    arity: 3,
    evidence: source('1.1.3', 'lib/WatcherManager.js', 'emit deletes the watchers of the path'),
  },
  {
    packages: ['zookeeper'],
    methods: ['get', 'get_children', 'get_children2', 'exists'].flatMap((name) => [`w_${name}`, `aw_${name}`]),
    ends: 'first-event',
    handler: 1,
    arity: 2,
    evidence: source('7.3.0', 'lib/zk_promise.js', 'the watch callback follows the path'),
  },
  {
    packages: ['etcd3'],
    methods: ['watch'],
    ends: 'error',
    reloadedBy: ['get', 'getAll'],
    evidence: source('1.1.2', 'lib/watch.js', 'it resumes after a disconnect; if the server cancels, it emits error'),
  },
  {
    packages: ['@kubernetes/client-node'],
    methods: ['watch'],
    ends: 'close',
    handler: 3,
    arity: 3,
    evidence: source('2.0.2', 'dist/watch.js', 'done is called once, on close or error, and nothing reconnects'),
  },
  {
    packages: ['@kubernetes/client-node'],
    methods: ['makeInformer'],
    ends: 'error',
    restartedBy: 'start',
    evidence: source('2.0.2', 'dist/cache.js', 'it resumes after a close, a timeout or a 410; other errors stop it'),
  },
  {
    packages: ['consul'],
    methods: ['get', 'keys', 'list', 'service', 'services', 'node', 'nodes', 'checks', 'state'],
    ends: 'response',
    index: 'index',
    wait: 'wait',
    evidence: source('2.0.1', 'lib/utils.js', 'index and wait are sent as given'),
  },
  {
    packages: ['consul'],
    methods: ['watch'],
    ends: 'never',
    unless: 'maxAttempts',
    evidence: source('2.0.1', 'lib/watch.js', 'it carries x-consul-index forward, and retries up to maxAttempts'),
  },
];

export interface ConsistencyFacts extends ApiFact {
  readonly staleByDefault?: true;
  /** An option that tells these reads from others of the same name. */
  readonly requires?: string;
  /** Options or chained methods, in order of precedence, each with the values that allow a stale read. */
  readonly settings: Readonly<Record<string, readonly (string | boolean)[]>>;
  /** Methods, options and flags with which the server confirms what was read. */
  readonly confirmedBy: readonly string[];
  readonly advice: string;
}

const SECONDARY = ['secondary', 'secondaryPreferred', 'nearest', 'SECONDARY', 'SECONDARY_PREFERRED', 'NEAREST'];

export const readConsistency: readonly ConsistencyFacts[] = [
  {
    packages: ['etcd3'],
    methods: ['get', 'getAll'],
    settings: { serializable: [true] },
    confirmedBy: ['if', 'acquire'],
    advice: 'Remove `serializable(true)`',
    evidence: source('1.1.2', 'lib/builder.js', 'a serializable read is local to one member'),
  },
  {
    packages: ['consul'],
    methods: ['get', 'keys', 'service', 'nodes'],
    confirmedBy: ['cas', 'acquire', 'release'],
    settings: { consistent: [], stale: [true], 'defaults.stale': [true] },
    advice: 'Pass `consistent: true`',
    evidence: source('2.0.1', 'lib/utils.js', 'consistent takes precedence over stale'),
  },
  {
    packages: ZOOKEEPER,
    methods: ['getData', 'get', 'a_get'],
    staleByDefault: true,
    settings: {},
    confirmedBy: ['sync', 'a_sync', 'create', 'a_create', 'setData', 'a_set', 'transaction'],
    advice: 'Decide by creating an ephemeral node',
    evidence: [
      {
        kind: 'documented',
        address: 'https://zookeeper.apache.org/doc/r3.4.6/zookeeperProgrammers.html#ch_zkGuarantees',
        says: 'a client may read an old value, depending on its server, unless it calls sync first',
      },
    ],
  },
  {
    packages: REDIS,
    methods: ['get', 'exists', 'hget', 'hGet', 'smembers', 'sMembers', 'sismember', 'sIsMember'],
    settings: { scaleReads: ['slave', 'all'], role: ['slave'], useReplicas: [true] },
    confirmedBy: ['NX', 'setnx', 'setNX', 'eval', 'evalsha'],
    advice: 'Use a client that reads from the primary',
    evidence: [
      ...source('6.2.0', 'ioredis/built/cluster/index.js', 'scaleReads chooses the nodes that serve reads'),
      ...source('6.2.0', 'ioredis/built/connectors/SentinelConnector/index.js', 'role slave resolves a replica'),
      ...source('6.4.0', '@redis/client/dist/lib/cluster/cluster-slots.js', 'replicas are used only with useReplicas'),
    ],
  },
  {
    packages: ['mongodb', 'mongoose'],
    methods: ['find', 'findOne', 'findById', 'countDocuments', 'exists'],
    settings: { read: SECONDARY, withReadPreference: SECONDARY, readPreference: SECONDARY },
    confirmedBy: ['findOneAndUpdate', 'insertOne'],
    advice: 'Set the read preference of this query to `primary`',
    evidence: source('7.10.1', 'mongodb/lib/read_preference.js', 'the modes of a read preference'),
  },
  {
    packages: AWS,
    methods: ['GetItemCommand', 'GetCommand', 'QueryCommand', 'getItem', 'get', 'query'],
    requires: 'TableName',
    staleByDefault: true,
    settings: { ConsistentRead: [false] },
    confirmedBy: ['ConditionExpression'],
    advice: 'Read the table itself, not a global index, with `ConsistentRead: true`',
    evidence: [{ kind: 'types', version: '3.1189.0', says: 'GetItem is eventually consistent by default' }],
  },
];
