/** What the code says about its peers, entry points and shutdown. */
import type { Recording } from '../../base/recording.ts';
import type { Category, DeliverySemantics, Operation, Product, ServerlessPlatform } from '../../catalog/index.ts';
import type { Span } from '../../extract/file-facts.ts';
import type { PackageKind, UseWords } from '../../link/heuristics/index.ts';
import type { CodeSubscription, ServiceLinks } from '../../link/index.ts';
import type {
  ImplicitRetry,
  BackgroundSite,
  ConsumerSite,
  EntryLatency,
  LibraryRef,
  Location,
  PlainEffect,
  PollerKind,
  RepeatedEffect,
  Topic,
} from '../../link/program-facts.ts';
import type { BreakerName } from '../breakers/index.ts';
import type { DeclaredBinding, ImportedVersionGap } from '../../link/values/index.ts';
import type { RunGuard, SecondRun } from '../messaging/index.ts';
import type { JobPolicy } from '../retries/index.ts';
import type { PackageOrigin } from './package-origin.ts';

/** Questions about the whole program. */
export interface Topology {
  /** The workers of these files. `nameOf` gives the name of a topic in their service. */
  workersOf(files: readonly string[], nameOf: (topic: Topic) => string): ServiceWorkers;
  /** These files and those that they import. Of a barrel file, only the exports that are imported count. */
  filesUsedBy(paths: readonly string[]): ReadonlySet<string>;
  contextOf(path: string, span: Span): CodeContext;
  callsIn(path: string): readonly PeerCall[];
  /** The file starts a NestJS microservice that needs no broker. */
  servesDirectly(path: string): boolean;
  entriesIn(path: string): readonly EntryReach[];
  /** The handlers that Cloudflare calls in a Worker, named as they are exported. */
  workerEntriesIn(path: string): readonly EntryReach[];
  /** An exported function as an entry point, for a handler that only a manifest names. */
  exportedEntry(path: string, name: string, by: EntryReach['by']): EntryReach | undefined;
  outlineOf(path: string): ModuleOutline;
  lifecycleOf(path: string): Lifecycle;
  unknownImportsIn(path: string): readonly UnknownImport[];
  versionGapsIn(path: string): readonly ImportedVersionGap[];
  signsIn(path: string): readonly Sign[];
  packageUsesIn(path: string): readonly PackageUse[];
  linksIn(path: string): ServiceLinks;
  /** Whether a chain of callers within these files leads to the code. Undefined if it has no known caller at all. */
  isCalledWithin(location: Location, files: ReadonlySet<string>): boolean | undefined;
  subscriptionsIn(path: string): readonly CodeSubscription[];
  /** The range of each function of a file, by its id. An outer one comes before those inside it. */
  functionsIn(path: string): readonly Pick<Location, 'start' | 'end'>[];
  /** Returns a test of whether a service may run a function of a file that it imports. */
  mayRunIn(code: ServiceCode): (path: string, functionId: number) => boolean;
  /** What the nearest dotenv file above a source file gives a variable. It may hold credentials: never print it. */
  dotenvValue(path: string, name: string): string | undefined;
  /** Files for which one of these questions was abandoned. */
  readonly abandoned: ReadonlySet<string>;
}

/** A concatenation. It is source text and may hold credentials: never print it. */
export type Address = readonly AddressPart[];

export type AddressPart =
  /** `rivals` are the addresses that other branches give instead of the one that begins here. */
  | { readonly kind: 'text'; readonly text: string; readonly rivals?: readonly Address[] }
  | { readonly kind: 'variable'; readonly name: string; readonly fallback?: Address }
  /** `setting` is the configuration key or injection token that it is read from. `req.url` may lack the path of its mount. */
  | { readonly kind: 'unresolved'; readonly setting?: string; readonly isIncomingPath?: true | 'below-mount' };

/** A remote call or the construction of a client. A call in a wrapper appears once for each caller that gives it an address. */
export interface PeerCall {
  /** No manifest or lock file lists the package that it imports. */
  readonly isUndeclared?: true;
  readonly role: 'call' | 'client';
  readonly location: Location;
  /** The call that supplies the address: this one, or a call of the wrapper around it. */
  readonly origin: Location;
  readonly callee: string;
  readonly library: LibraryRef;
  /** 'database' also for the calls of a vendor's SDK that access the service's own records. */
  readonly category: Category;
  /** The catalog does not know whether services keep their records in this vendor's product. */
  readonly mayBeStore?: true;
  /** Its library may retry it, but the facts on its client do not say. */
  readonly hasUnknownRetries?: true;
  /** It reads a path such as `/health`. */
  readonly asksForHealth?: true;
  /** What its library and the options of its client say that it connects to. */
  readonly product?: Product | undefined;
  /** For an ORM whose options do not tell: the database that the schema or the installed driver implies. */
  readonly impliedProduct?: Product | undefined;
  /** A client that is recognised by its package and name alone. */
  readonly untraced?: true;
  /** A client that is only called where it is named, so that it serves no untraced call. */
  readonly isConfined?: true;
  readonly packageDirectory?: string | undefined;
  /** Set for NestJS microservices. `token` is the name that a client is registered or injected by. */
  readonly transport?: { readonly side: 'client' | 'server' | 'unknown'; readonly token: string | undefined };
  /** Proxy middleware sends it, so the incoming request waits for it without an `await`. */
  readonly isForwarded?: true;
  /** For a proxy from a table: the paths of the rows that name this target. Empty if paths and targets could not be paired. */
  readonly mountedAt?: readonly string[];
  /** That middleware sends another path than the one it received. */
  readonly rewritesPath?: true;
  /** How its library repeats it by default, if it is a call on a known client. */
  readonly libraryRetry?: ImplicitRetry | undefined;
  /** The construction of its client. */
  readonly client: Location | undefined;
  readonly address: Address;
  /** For a wrapper that knows the host, and leaves the path to its callers. */
  readonly byCaller?: readonly Pick<PeerCall, 'origin' | 'address'>[];
  /** Its client has, or may have, an option that turns TLS on whatever the URL says. */
  readonly tlsOption: 'on' | 'absent' | 'unknown';
  readonly effect: PlainEffect;
  /** The method of an HTTP request in upper case, if it is resolved. */
  readonly method?: string | undefined;
  readonly kind: 'sync' | 'async' | 'stream';
  /** The circuit breakers that cover it on some path. Never empty. */
  readonly breakers?: readonly BreakerName[];
  /** One of them stands between its origin and the request. */
  readonly isCoveredInWrapper?: boolean;
  /** The binding of a Worker that it goes through, with the files that take that binding from `env`. */
  readonly binding?: Omit<DeclaredBinding, 'path'> & { readonly readIn: readonly string[] };
  /** Set for a call that moves money. */
  readonly payment: { readonly key: RepeatedEffect['key']; readonly option: string } | undefined;
}

export type { DeclaredBinding, JobPolicy, RunGuard };

/** What surrounds a piece of code, and what it calls. */
export interface CodeContext {
  /** The functions around it, to look up in `EntryReach.functions`. */
  readonly functions: readonly Span[];
  /** The remote calls that it makes, directly or not. */
  readonly calls: readonly PeerCall[];
}

export interface EntryDelivery extends DeliverySemantics {
  /** The senders, brokers, schedulers and platforms that the fields come from. */
  readonly sources: readonly string[];
}

export interface ServiceWorkers {
  readonly workers: readonly WorkerReach[];
  /** The entry points in helpers and base classes, for which the workers of their users stand. */
  readonly replaced: ReadonlySet<EntryReach>;
}

export interface WorkerReach {
  /** Absent for a schedule, and for a library that is no broker. */
  readonly consumer: ConsumerSite | undefined;
  /** Absent if its handler is unresolved. */
  readonly entry: EntryReach | undefined;
  /** A timer, a poller whose start was not seen, a workflow or a webhook handler: not among the service's entry points. */
  readonly isInternal?: true;
}

/** An entry point with the remote calls behind it. */
export interface EntryReach {
  /** A copy that renames it or adds to it keeps this. */
  readonly id: string;
  readonly name: string;
  /** One registration may serve several methods and paths. */
  readonly otherNames: readonly string[];
  /** `createOrder`, `OrderListener.onMessage`. */
  readonly handlerName?: string | undefined;
  /** Where its handlers are declared, without the middleware of a route. */
  readonly handlersAt?: readonly Location[];
  /** The call that does most of the work of a handler without a name of its own. */
  readonly mainCall?: string | undefined;
  /** The library call in the helper or base class that registers it. */
  readonly registeredAt?: Location;
  readonly by: 'request' | 'message' | 'job' | 'cron';
  readonly poller?: PollerKind;
  /** A timer that is listed only because its work is unknown. */
  readonly isUnfollowed?: true;
  /** It verifies a sender's signature, tests a provider's event without one, or only its path suggests a webhook. */
  readonly webhook?: 'verified' | 'unsigned' | 'named' | undefined;
  /** One of its names hints at a webhook, if only that of its file. */
  readonly mayBeWebhook?: boolean;
  /** Computed when asked. Undefined if that was abandoned. */
  readonly work: Recording<[], EntryWork | undefined>;
  readonly location: Location;
  /** The method's name, for a route in a chain of calls. All of those share the start of `location`. */
  readonly namedAt?: Location;
  /** With the prefixes of its routers. `…` stands for a part that could not be resolved. */
  readonly paths: readonly string[];
  /** As its own file writes them. */
  readonly ownPaths: readonly string[];
  readonly delivery?: EntryDelivery | undefined;
  /** The functions that it runs. Their spans are compared by identity. */
  readonly functions: ReadonlySet<Span>;
  readonly reaches: ReadonlySet<PeerCall>;
  readonly waitsFor: ReadonlySet<PeerCall>;
  /** The calls that it reaches on a path without a circuit breaker. */
  readonly unguarded: ReadonlySet<PeerCall>;
  /** Undefined when it waits for no remote call. */
  readonly latency: EntryLatency | undefined;
  /** Its path is a usual name for a health check. */
  readonly isHealthRoute: boolean;
  /** Its path is one such as `/health`, which unlike `/status` has no other use. */
  readonly hasHealthPath?: boolean;
  /** It runs around the routes of a server, and has no path of its own. */
  readonly isMiddleware: boolean;
  /** Whether its status can depend on anything. */
  readonly status: 'constant' | 'conditional' | 'unknown';
  /** It checks a dependency on every request. Computed when asked. */
  readonly checksDependency: Recording<[], boolean>;
  /** It returns the failed messages of a batch as `batchItemFailures`. */
  readonly returnsFailedItems: boolean;
}

/** What the table of background work says about a handler. */
export interface EntryWork {
  /** One for each handler, or for each step of a workflow. */
  readonly runs: readonly SecondRun[];
  /** The workflow engine that runs it. */
  readonly engine: string | undefined;
  readonly periodMs: number | undefined;
  /** The cron expression. */
  readonly schedule: string | undefined;
  /** The tables and queues that its timer, loop or schedule polls. */
  readonly polls: readonly BackgroundSite[];
  /** Its queue or workflow engine starts it on a schedule. */
  readonly isScheduledJob: boolean;
  readonly policies: readonly JobPolicy[];
  /** The option of the worker, its queue or a job that may delete a job after its last attempt. */
  readonly removedBy: string | undefined;
}

/** An uncatalogued package with what it looks like, or a module of the project that was not found. */
export interface UnknownImport {
  readonly kind: PackageKind | 'missing';
  readonly name: string;
  readonly location: Location;
  /** The file has a use of this kind that the `clients` setting does not describe. */
  readonly hasUnjudgedCalls?: true;
  /** For a queue: only a verb such as `publish` or `enqueue` suggests it, which many other packages have too. */
  readonly isOnlyByVerb?: true;
  /** Some file gives the package an address or credentials. Without that, it may work within the process. */
  readonly isRemote?: true;
  /** It is no package: `name` is the path of a module that is not judged, and these files send its requests. */
  readonly senders?: readonly string[];
  /** It is no package: `name` is the path of a module that git ignores, and the location is a call into it. */
  readonly isIgnored?: true;
}

/** A call, decorator or base class that comes from an uncatalogued package. */
export interface PackageUse extends PackageOrigin, Pick<UseWords, 'form' | 'isWaited'> {
  readonly kinds: readonly PackageKind[];
  /** The module or the callee, as written, has a noun such as `queue` or `consumer`. */
  readonly namesMessaging: boolean;
  /** It is given an address, credentials or a connection setting. */
  readonly connects: boolean;
  /** The keys of the object literals among its arguments. */
  readonly options: readonly { readonly argument: number; readonly option: string }[];
  /** The positions of the first function and the first number among its arguments. */
  readonly callbackAt: number | undefined;
  readonly numberAt: number | undefined;
  /** What the rules presume the call to do, as long as no entry describes it. Undefined if they do not presume it remote. */
  readonly effect: 'read' | 'write' | 'unknown' | undefined;
  /** What the `clients` setting makes of the call. */
  readonly declaredAs: Operation['is'] | undefined;
  readonly location: Location;
}

/** Syntax or a name which suggests that the code deals with a subject. It proves nothing. */
export interface Sign {
  readonly kind:
    | 'retry'
    | 'lock'
    | 'lease'
    | 'working status'
    | 'transaction'
    | 'waiting loop'
    | 'compared update times'
    | 'clock in a name'
    | 'timer'
    | 'safeguarded pause'
    | 'event handler'
    | 'webhook';
  readonly location: Location;
}

export interface ServiceCode {
  /** The routes that its files declare, and that it does not serve. */
  readonly unserved: readonly EntryReach[];
  readonly files: ReadonlySet<string>;
  readonly entries: readonly EntryReach[];
  /** Whether a file is its own, all of which it is taken to run. */
  readonly owns: (path: string) => boolean;
  /** Importing a function is not enough: code that may run must use it, use all of what holds it, or call a member by a computed name. */
  readonly needsUse?: true;
}

/** Where a file is deployed as a function. */
export interface FunctionHost {
  readonly platform: ServerlessPlatform['id'];
  /** The function folder of a backend, and otherwise the project. */
  readonly directory: string;
  /** It is deployed apart from the application beside it. */
  readonly isBackend: boolean;
  readonly manifest: string | undefined;
}

export interface ModuleOutline {
  readonly host?: FunctionHost | undefined;
  /** The files that define what it imports. */
  readonly imports: readonly string[];
  /** The files that it imports and that were not read. */
  readonly unread: readonly string[];
  readonly hasExports: boolean;
  readonly entries: readonly Pick<EntryReach, 'by' | 'location' | 'delivery'>[];
  /** A call that starts a server or a worker, known by its name alone. */
  readonly start?: Location | undefined;
}

/** A call that creates the server of a framework, which is named by its package. */
export interface CreatedServer {
  readonly framework: string;
  readonly location: Location;
}

export interface Lifecycle {
  readonly servers?: readonly CreatedServer[];
  /** The file creates a NestJS application that serves HTTP, another transport or nothing (`context`), or may declare its routes. */
  readonly nestRoles?: readonly ('server' | 'microservice' | 'context' | 'component')[];
  /** The routes whose handler is not known. */
  readonly unfollowedRoutes?: readonly Location[];
  /** Calls that open a port. */
  readonly listens: readonly Location[];
  /** A string in the file is a health path, so a route that was not recognised may serve it. */
  readonly namesHealthPath: boolean;
  readonly namesBreaker?: boolean;
  readonly shutdowns: readonly Shutdown[];
}

/** A handler of a termination signal, or a library call that installs one. */
export interface Shutdown {
  readonly location: Location;
  /** Empty when they could not be resolved. */
  readonly signals: readonly string[];
  readonly closesServer: boolean;
  readonly closesConsumer: boolean;
  /** It calls `process.exit` without waiting for the work in progress. */
  readonly exitsAtOnce: boolean;
  /** False when it calls something that could not be followed. */
  readonly complete: boolean;
  /** How long it waits before it closes the server. */
  readonly delayMs: number | undefined;
  /** When it stops waiting and exits. */
  readonly timeoutMs: number | undefined;
  /** How long a library lets requests run before it destroys their connections. */
  readonly drainMs?: number | undefined;
  /** A delay or limit is set to something that could not be resolved. */
  readonly hasUnresolvedTime?: boolean;
}
