/** How the leases and sessions of coordination services are kept alive, and how their loss is reported. */
import type { Evidence } from './schema.ts';

export interface LeaseFacts {
  /** The id of the library, and the kind and member of the call that creates the lease. */
  readonly library: string;
  readonly kind: string;
  readonly member: string;
  readonly noun: string;
  /** The call creates a lease only with one of these modes, given by name or by value. */
  readonly modes?: Readonly<Record<string, number>>;
  /** The modes that number the leases, so that the lowest can lead. */
  readonly rankedModes?: readonly string[];
  /** It has no other use than leader election. */
  readonly elects?: true;
  /** The holder must call `member` if an option of the creating call is false, or is set at all. */
  readonly renewal?: { readonly member: string; readonly argument: number; readonly option: string; readonly when: 'false' | 'set' };
  /** Absent if the library hides the renewals. If it is given without `renewal`, every request of the client renews the lease. */
  readonly ttl?: {
    /** How the creating call asks for it: `lease(15)` or `{ ttl: '15s' }`. Absent if the server may grant less. */
    readonly requested?: 'seconds-argument' | 'duration-option';
    /** The field of a renewal's reply, or the method of the client, that gives what the server granted. */
    readonly granted: string;
    readonly grantedUnitMs: number;
  };
  /** The member that attaches a key to the lease. */
  readonly attaches?: string;
  /** The member that stores data, which is work of the leader unless it uses the lease. */
  readonly stores?: string;
  /** Fields of a key that grow from one leader to the next, and so can fence its writes. */
  readonly tokens?: readonly string[];
  /** The event that reports a won election. */
  readonly elected?: string;
  /** The events that report the loss, and whether the result or the receiver of the creating call emits them. */
  readonly events: readonly string[];
  readonly emitter: 'result' | 'receiver';
  /** Members by which a holder may find out about the loss itself. */
  readonly probes: readonly string[];
  /** Completes "Also stop …". */
  readonly advice: string;
  readonly evidence: Evidence;
}

export const leases: readonly LeaseFacts[] = [
  {
    library: 'etcd3',
    kind: 'client',
    member: 'lease',
    noun: 'an etcd lease',
    renewal: { member: 'keepaliveOnce', argument: 1, option: 'autoKeepAlive', when: 'false' },
    attaches: 'put',
    stores: 'put',
    tokens: ['create_revision', 'mod_revision'],
    ttl: { requested: 'seconds-argument', granted: 'TTL', grantedUnitMs: 1000 },
    events: ['lost', 'keepaliveFailed'],
    emitter: 'result',
    probes: ['revoked', 'watch'],
    advice: "in the lease's 'lost' listener",
    evidence: {
      kind: 'source',
      version: '1.1.2',
      file: 'lib/lease.js',
      says: "it renews itself unless autoKeepAlive is false, and emits 'lost'",
    },
  },
  {
    library: 'etcd3',
    kind: 'election',
    member: 'campaign',
    noun: 'an etcd lease',
    elects: true,
    elected: 'elected',
    events: ['error'],
    emitter: 'result',
    probes: ['observe', 'leader'],
    advice: 'when a renewal fails (campaign() hides them: use lease() with keepaliveOnce)',
    evidence: { kind: 'source', version: '1.1.2', file: 'lib/election.js', says: "a campaign emits the loss of its lease as 'error'" },
  },
  {
    library: 'etcd3',
    kind: 'lock',
    member: 'acquire',
    noun: 'an etcd lease',
    events: [],
    emitter: 'result',
    probes: ['watch', 'leaseId'],
    advice: 'when a renewal fails (lock() hides them: use lease() with keepaliveOnce)',
    evidence: {
      kind: 'source',
      version: '1.1.2',
      file: 'lib/lock.js',
      says: 'a lock keeps its lease private, and does not report its loss',
    },
  },
  {
    library: 'consul',
    kind: 'session',
    member: 'create',
    noun: 'a Consul session',
    renewal: { member: 'renew', argument: 0, option: 'ttl', when: 'set' },
    attaches: 'set',
    stores: 'set',
    tokens: ['ModifyIndex'],
    ttl: { requested: 'duration-option', granted: 'TTL', grantedUnitMs: 1000 },
    events: [],
    emitter: 'receiver',
    probes: ['watch', 'get', 'info'],
    advice: 'when session.renew fails, or when a watch on the key no longer shows this session',
    evidence: {
      kind: 'source',
      version: '2.0.1',
      file: 'lib/session.js',
      says: 'create takes a ttl, and renew renews a session that has one',
    },
  },
  {
    library: 'node-zookeeper-client',
    kind: 'client',
    member: 'create',
    noun: 'an ephemeral ZooKeeper node',
    modes: { EPHEMERAL: 1, EPHEMERAL_SEQUENTIAL: 3 },
    rankedModes: ['EPHEMERAL_SEQUENTIAL'],
    stores: 'setData',
    tokens: ['czxid'],
    ttl: { granted: 'getSessionTimeout', grantedUnitMs: 1 },
    events: ['disconnected', 'expired', 'state'],
    emitter: 'receiver',
    probes: ['getState'],
    advice: "in the client's 'disconnected' and 'expired' listeners",
    evidence: { kind: 'source', version: '1.1.3', file: 'index.js', says: 'the client emits each change of its session state' },
  },
];

export interface LeaseWriteFacts {
  readonly methods: readonly string[];
  /** The position of the body in 0.x. From 1.0 on, it is `body` of the first argument. */
  readonly body: number;
  /** What the server does if the Lease exists and the body has no `resourceVersion`. Absent for a creation. */
  readonly withoutVersion?: 'rejects' | 'overwrites';
  readonly evidence: readonly Evidence[];
}

const signatures: readonly Evidence[] = [
  { kind: 'types', version: '0.22.3', says: 'the body follows the namespace' },
  { kind: 'types', version: '1.4.0', says: 'the first argument holds all parameters' },
];

/** The methods of @kubernetes/client-node that write a Lease. Their names are unmistakable, so the client need not be resolved. */
export const kubernetesLeaseWrites: readonly LeaseWriteFacts[] = [
  { methods: ['createNamespacedLease', 'createNamespacedLeaseWithHttpInfo'], body: 1, evidence: signatures },
  {
    methods: ['replaceNamespacedLease', 'replaceNamespacedLeaseWithHttpInfo'],
    body: 2,
    withoutVersion: 'rejects',
    evidence: [
      ...signatures,
      {
        kind: 'documented',
        address: 'https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/coordination/lease/strategy.go',
        says: 'a Lease allows creation on update, and no unconditional update',
      },
    ],
  },
  { methods: ['patchNamespacedLease', 'patchNamespacedLeaseWithHttpInfo'], body: 2, withoutVersion: 'overwrites', evidence: signatures },
];
