import type { AnswerFacts } from './schema/answers.ts';
import type { BrokerFacts } from './schema/brokers.ts';
import type { Condition, KindName } from './schema/calls.ts';
import type { LeaseFacts, VersionedKeyFacts } from './schema/coordination.ts';
import type { DeadlineFacts } from './schema/deadlines.ts';
import type { SchedulerFacts } from './schema/delivery.ts';
import type { Evidence, Unstated } from './schema/evidence.ts';
import type { HookFacts } from './schema/hooks.ts';
import type { ItemFacts } from './schema/items.ts';
import type { Kind } from './schema/kinds.ts';
import type { LockFacts } from './schema/locks.ts';
import type { MissFact } from './schema/misses.ts';
import type { BreakerFacts, ConcurrencyFacts, IdempotencyFacts } from './schema/resilience.ts';
import type { RetryFacts } from './schema/retries.ts';
import type { RoutingFacts } from './schema/routing.ts';
import type { Meaning, TermFacts } from './schema/terms.ts';
import type { Traits } from './schema/traits.ts';
import type { UrlTimeouts } from './schema/url-timeouts.ts';
import type { Caution } from './schema/caution.ts';

export type * from './schema/delivery.ts';
export type * from './schema/answers.ts';
export type * from './schema/api.ts';
export type * from './schema/arguments.ts';
export type * from './schema/brokers.ts';
export type * from './schema/calls.ts';
export type * from './schema/clients.ts';
export type * from './schema/coordination.ts';
export type * from './schema/deadlines.ts';
export type * from './schema/evidence.ts';
export type * from './schema/guards.ts';
export type * from './schema/handlers.ts';
export type * from './schema/hooks.ts';
export type * from './schema/items.ts';
export type * from './schema/kinds.ts';
export type * from './schema/locks.ts';
export type * from './schema/misses.ts';
export type * from './schema/resilience.ts';
export type * from './schema/retries.ts';
export type * from './schema/routing.ts';
export type * from './schema/server-conventions.ts';
export type * from './schema/terms.ts';
export type * from './schema/time.ts';
export type * from './schema/traits.ts';
export type * from './schema/url-timeouts.ts';

/**
 * What a library does when the network fails, as plain data (it survives a JSON round trip).
 * Recognition is a graph: exports lead to kinds of value, and calls, constructions and members lead from kind to kind.
 * Behaviour hangs on names (`deadlines`, `retries`, `locks`), each fact with its evidence.
 */
export interface LibraryFacts {
  /** Name of its file: `axios`, `redlock-4`. */
  readonly id: string;
  readonly title: string;
  /** The title where it is used without an import: each runtime has its own implementation of a global. */
  readonly globalTitle?: string;
  /** npm packages that export it, or node built-ins (`node:http`); a trailing `*` is any ending (`@aws-sdk/client-*`); empty for globals alone. */
  readonly packages: readonly string[];
  /** Semver range that this entry holds for; absent: every version. */
  readonly versions?: string;
  readonly category: Category;
  /** The name in `products/` of what it talks to, where that is not the product of its package. */
  readonly product?: string;
  /** A Cloudflare Worker receives it as a binding of this kind. Its `exports` are also global types. */
  readonly binding?: 'kv' | 'd1';
  /** Its errors carry a mail protocol's replies, not HTTP statuses. In SMTP, 4xx is temporary and 5xx permanent. */
  readonly replyCodes?: 'smtp' | 'imap';
  /** The status besides 429 with which the service may report throttling. */
  readonly throttlesWith?: number;
  /** Set if it comes from the `clients` setting: the export and members that each entry names. Its `title` is their module. */
  readonly declared?: readonly (readonly string[])[];
  /** Version that was looked at last. */
  readonly checked: string;
  /**
   * Export path to kind. `.` is `module.exports` itself, `default` the default export, `Name` a named one,
   * `a.b` a member of one, `/sub/path#Name` an export of a subpath, `*` any other export of the main module, `/sub/*#Name` one of each subpath that fits.
   * Where `.` or `default` has no entry of its own, its members are the named exports.
   * A name with a `*` at one end is a pattern (`*Client`, `paginate*`); full names win over patterns, longer patterns over shorter.
   */
  readonly exports: Readonly<Record<string, KindName>>;
  /** Exports of code that its generator writes into the project, where git ignores it: `import { PrismaClient } from '../generated/prisma'`. */
  readonly generated?: readonly string[];
  /** Id of the entry whose queues it registers and works off: a job that is added through one is handled through either. */
  readonly wraps?: string;
  /** Global names, `fetch`. */
  readonly globals?: Readonly<Record<string, KindName>>;
  readonly kinds: Readonly<Record<KindName, Kind>>;
  readonly deadlines?: Readonly<Record<string, DeadlineFacts>>;
  readonly retries?: Readonly<Record<string, RetryFacts>>;
  readonly locks?: Readonly<Record<string, LockFacts>>;
  readonly hooks?: Readonly<Record<string, HookFacts>>;
  readonly breakers?: Readonly<Record<string, BreakerFacts>>;
  readonly answers?: Readonly<Record<string, AnswerFacts>>;
  readonly routing?: RoutingFacts;
  readonly idempotency?: IdempotencyFacts;
  readonly concurrency?: ConcurrencyFacts;
  /** The kind whose methods are PostgREST queries on one table. Each is a transaction of its own, and gives `{ data, error, count }`. */
  readonly postgrest?: string;
  readonly items?: ItemFacts;
  /**
   * Whether services keep their own records in it, or the kinds through which they do. Required of a vendor or cloud entry that
   * makes remote calls. 'by-product': it is the SDK of many products, and `products/` says which of them are stores.
   */
  readonly store?: boolean | readonly KindName[] | 'by-product' | 'unknown';
  /**
   * The classes that every failure of its remote calls belongs to, including a lost connection and a timeout.
   * Required of an entry that makes remote calls. 'none': some failures are plain errors.
   */
  readonly baseError?: TermFacts | 'none' | 'unknown';
  readonly traits?: Traits;
  readonly urlTimeouts?: UrlTimeouts;
  /** What its conditional writes give when they match nothing. A call that no fact covers has an unknown result. */
  readonly misses?: readonly MissFact[];
  /** The method or setting without which a statement must be passed its transaction. */
  readonly implicitTransactionSwitch?: string;
  readonly versionedKeys?: VersionedKeyFacts;
  readonly leases?: readonly LeaseFacts[];
  /** The first that matches a call applies. Required of an entry that sends or handles messages or jobs, unless `unstated` says why not. */
  readonly brokers?: readonly BrokerFacts[];
  readonly scheduler?: SchedulerFacts;
  /** A handler's error of these classes stops the consumer. After any other, a callback in `restartOption` can stop it too. */
  readonly consumerStops?: { readonly errors: readonly string[]; readonly restartOption: string };
  /** Required of an entry whose clients keep connections. The first whose condition holds applies, and the last has no condition. */
  readonly whenShared?: readonly SharingFact[];
  /** Calls that make the last link of a client run its procedures in the same process. */
  readonly inProcess?: { readonly packages: readonly string[]; readonly methods: readonly string[] };
  readonly terms?: Readonly<Partial<Record<Meaning, TermFacts>>>;
  /** Where there is no figure to state: that there is none, that the question does not arise, or that nobody could tell. */
  readonly unstated?: Readonly<Partial<Record<'deadlines' | 'off' | 'retries' | 'idempotency' | 'publish' | 'consume', Unstated>>>;
  /** What people get wrong about it, one sentence each, for `explain`. */
  readonly notes?: readonly string[];
}

/**
 * What a shared client needs to survive a dropped connection: a note for messages, 'none' or 'not-known'.
 * Where a library offers both a pool and single connections, this describes the pool.
 */
type SharingFact = { readonly when?: Condition } & (
  | { readonly needs: Caution; readonly evidence: readonly Evidence[] }
  | Exclude<Unstated, { readonly is: 'not-applicable' }>
);

export type Category =
  | 'http' | 'rpc' | 'graphql' | 'database' | 'cache' | 'broker' | 'queue' | 'cloud' | 'vendor' | 'mail' | 'realtime'
  | 'retry' | 'breaker' | 'limiter' | 'lock' | 'coordination' | 'clock' | 'delay' | 'framework' | 'logging' | 'runtime';
