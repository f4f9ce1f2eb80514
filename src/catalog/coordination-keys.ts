/** The keys of coordination services: how they are read, written, compared and locked. */
import type { Evidence, LockFacts } from './schema.ts';
import { source } from './shared/api.ts';

export interface VersionedKeyFacts {
  readonly store: 'etcd' | 'zookeeper' | 'consul';
  /** The kind whose `read` and `write` members take a key and then a value. */
  readonly kind: string;
  readonly read: string;
  readonly write: string;
  /** The fields of an object that may replace those two arguments. */
  readonly fields?: { readonly key: string; readonly value: string };
  /** The chained method that takes the value instead. */
  readonly valueMethod?: string;
  /** Where a write names the version that it expects. */
  readonly expects:
    /** A conflict is an error. The version `any` turns the test off. */
    | { readonly in: 'argument'; readonly position: number; readonly any: number }
    /** A conflict gives false. */
    | { readonly in: 'option'; readonly name: string }
    /** `if(key, target, '==', version).then(write)`. A conflict makes the member `outcome` of the result false. */
    | { readonly in: 'transaction'; readonly tests: readonly string[]; readonly targets: readonly string[]; readonly outcome: string };
  /** Members of a read's result that resemble its version, but need not change with its value. */
  readonly otherCounters: readonly string[];
  readonly evidence: readonly Evidence[];
}

/** By library id. */
export const versionedKeys: Readonly<Partial<Record<string, VersionedKeyFacts>>> = {
  etcd3: {
    store: 'etcd',
    kind: 'client',
    read: 'get',
    write: 'put',
    valueMethod: 'value',
    expects: { in: 'transaction', tests: ['if', 'and'], targets: ['Mod', 'Version', 'Value'], outcome: 'succeeded' },
    otherCounters: ['create_revision', 'revision'],
    evidence: source('1.1.2', 'lib/builder.js', 'ComparatorBuilder sends its comparisons and operations as one transaction'),
  },
  'node-zookeeper-client': {
    store: 'zookeeper',
    kind: 'client',
    read: 'getData',
    write: 'setData',
    expects: { in: 'argument', position: 2, any: -1 },
    otherCounters: ['cversion', 'aversion'],
    evidence: source('1.1.3', 'index.js', 'the version of setData defaults to -1, which matches any version'),
  },
  consul: {
    store: 'consul',
    kind: 'kv',
    read: 'get',
    write: 'set',
    fields: { key: 'key', value: 'value' },
    expects: { in: 'option', name: 'cas' },
    otherCounters: ['CreateIndex', 'LockIndex'],
    evidence: source('2.0.1', 'lib/kv.js', 'set sends its cas option as a query parameter'),
  },
};

/** An ephemeral ZooKeeper node that serves as a lock. Its lease is the session, which the client renews. */
export const ephemeralNodeLock: LockFacts = {
  scope: 'lease',
  extends: true,
  ownerChecked: true,
  fencingToken: false,
  releasedBy: ['remove'],
  evidence: source('1.1.3', 'lib/ConnectionManager.js', 'the client pings the server, and sends no request once its session has expired'),
};
