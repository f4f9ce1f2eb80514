// What a repository says about how it is deployed, as plain data. Paths are relative to the root, with forward
// slashes ('' is the root). Durations are milliseconds. An optional field that is undefined is not configured.
import type { FunctionHost, InfrastructureTrace, TraceRequest } from '../recognisers/index.ts';
import type { Hosting } from './platforms/hosting.ts';

/** A position in a file; `line` is 1-based. */
export interface Location {
  readonly path: string;
  readonly line: number;
}

/** A configured value. It is unresolved when it is set, but to something that the repository does not determine. */
export type Fact<T> =
  | { readonly value: T; readonly unresolved?: undefined; readonly at: Location; readonly platformDefault?: true }
  | { readonly value?: undefined; readonly unresolved: string; readonly at: Location };

export type Format =
  | 'kubernetes'
  | 'helm'
  | 'kustomize'
  | 'compose'
  | 'fly'
  | 'procfile'
  | 'terraform'
  | 'sam'
  | 'serverless'
  | 'cdk'
  | 'sst';

/** A hosting platform. Containers that the repository's own manifests run have none. */
export type Platform = FunctionHost['platform'] | 'fly' | 'procfile';

/** The result of this stage. */
export interface Deployment {
  /** Sorted by name; names are unique. Empty for a repository that holds only libraries. */
  readonly services: readonly DeployedService[];
  /** The services as releases up to 0.15.0 told them apart. Only for their names. */
  readonly formerServices?: readonly DeployedService[];
  readonly stores: readonly Store[];
  /** Workloads that are neither a known store nor matched to code in the repository. */
  readonly otherWorkloads: readonly Workload[];
  readonly routes: readonly GatewayRoute[];
  readonly mesh: Mesh;
  readonly queues: readonly Queue[];
  /** Besides those that a queue lists itself. */
  readonly subscriptions: readonly TopicSubscription[];
  readonly blindSpots: readonly BlindSpot[];
}

/** A deployable unit whose code is in the repository. */
export interface DeployedService {
  readonly name: string;
  /** Other names that select it, such as the one that its manifests alone would give it. */
  readonly aliases?: readonly string[] | undefined;
  /** The alias that would be its name if it had no twin. */
  readonly plainName?: string | undefined;
  /** The names of its copies in development setups. They select it, but an answer about a copy says nothing of production. */
  readonly copies?: readonly string[] | undefined;
  /** Several services can share a directory and differ in their entries. */
  readonly directory: string;
  /** 'typescript' and 'javascript' are analysed. 'static' is a site or proxy served by a stock web server. */
  readonly language: Language;
  /** Source files where execution starts. Empty when unknown or routed by file (Next.js): use the directory. */
  readonly entries: readonly Entry[];
  /** The command at `at` leads to nothing that serves. Its package stands for it, with these workspace directories. */
  readonly untraced?: { readonly at: Location; readonly dependencies: readonly string[] } | undefined;
  readonly evidence: readonly ServiceEvidence[];
  /** One for each description of it, so a service can have a compose and a Kubernetes workload. */
  readonly workloads: readonly Workload[];
  readonly functions: readonly LambdaFunction[];
  readonly image?: Image | undefined;
  /** Set by a platform's own configuration file or function folder. */
  readonly platform?: Platform | undefined;
  readonly hosting?: Hosting | undefined;
}

export type Language =
  | 'typescript'
  | 'javascript'
  | 'python'
  | 'go'
  | 'java'
  | 'php'
  | 'ruby'
  | 'rust'
  | 'dotnet'
  | 'elixir'
  | 'static'
  | 'unknown';

export interface Entry {
  readonly path: string;
  /** The exported function, for a Lambda handler. */
  readonly exportName?: string | undefined;
  /** The command or setting that names it. */
  readonly at: Location;
}

/** What a file does to serve. 'background' consumes or schedules; 'handler' is exported for a platform to call. */
export interface Activity {
  readonly kind: 'listens' | 'handler' | 'background' | 'route';
  readonly at: Location;
}

/** What service discovery asks about the linked code. */
export interface CodeIndex {
  /** Server code, sorted. */
  readonly files: readonly string[];
  activityIn(path: string): Activity | undefined;
  /** Whether running `main` may reach the call in `path` that starts a server or a worker. */
  startsWhenRun(path: string, main: string): boolean;
  /** Whether it registers a route, a consumer or a schedule. */
  hasEntries(path: string): boolean;
  callsPeer(path: string): boolean;
  hostOf(path: string): FunctionHost | undefined;
  hasExports(path: string): boolean;
  importsOf(path: string): readonly string[];
  filesUsedBy(paths: readonly string[]): ReadonlySet<string>;
}

export interface ServiceEvidence {
  readonly kind: Format | Platform | 'dockerfile' | 'nx' | 'start-script' | 'code' | 'settings';
  readonly at: Location;
}

/** What the final stage of a service's Dockerfile sets. A workload's own values take precedence. */
export interface Image {
  readonly at: Location;
  /** The paths that any stage copies, relative to the build context. `*` stands for the rest of a pattern or an unresolved part. */
  readonly sources?: readonly string[];
  readonly environment: readonly EnvironmentVariable[];
  readonly healthcheck?: Probe | undefined;
  readonly stopSignal?: Fact<string> | undefined;
  readonly launch?: Launch | undefined;
}

/** How a container's command starts its program. */
export interface Launch {
  readonly at: Location;
  /** A shell runs it without `exec`, and so may keep the stop signal from it. */
  readonly underShell: boolean;
  /** The entrypoint decides this, rather than its arguments. */
  readonly byEntrypoint: boolean;
}

/** A Kubernetes workload, described by its main container, or a compose service. */
export interface Workload {
  readonly name: string;
  readonly format: Format;
  /** 'Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob' and so on, or 'compose'. */
  readonly kind: string;
  readonly at: Location;
  readonly namespace?: string | undefined;
  /** The directory of the kustomize overlay that produced it. */
  readonly overlay?: string | undefined;
  /** The description of the deployment that it belongs to. */
  readonly variant?: Variant | undefined;
  /** Its path marks it as a development setup, such as `docker-compose.dev.yml`. */
  readonly development: boolean;
  /** Without registry and tag. */
  readonly image?: string | undefined;
  /** Every name that reaches it, in lower case: `cart`, `cart.shop`, `cart.shop.svc.cluster.local`. */
  readonly hosts: readonly string[];
  /** Undefined for kinds without replicas. An autoscaler takes precedence. */
  readonly replicas?: Fact<number> | undefined;
  readonly autoscaler?: Autoscaler | undefined;
  readonly disruptionBudget?: Location | undefined;
  readonly limits: { readonly memory?: Fact<string> | undefined };
  readonly probes: readonly Probe[];
  readonly gracePeriodMs: Fact<number>;
  readonly stopSignal?: Fact<string> | undefined;
  /** Set when it overrides the command of its image. */
  readonly launch?: Launch | undefined;
  /** `sleepMs` is set when the hook sleeps. */
  readonly preStop?: { readonly at: Location; readonly sleepMs?: number | undefined } | undefined;
  readonly environment: readonly EnvironmentVariable[];
  /** Sources of further variables whose names are unknown, such as `envFrom` a Secret. */
  readonly unresolvedEnvironment: readonly Location[];
}

/** One description of a deployment: an overlay, a chart with its values, compose files or a directory of manifests. */
export interface Variant {
  /** `k8s/overlays/prod`, `compose.yaml + compose.prod.yaml`. */
  readonly name: string;
  /** 'secondary' is staging or an optional override file. 'replaced' gave way to rendered manifests. */
  readonly role: 'rendered' | 'configured' | 'production' | 'default' | 'secondary' | 'development' | 'replaced';
  /** Names of variants of the same chart that were not rendered. */
  readonly alternatives?: readonly string[];
}

export interface Autoscaler {
  readonly at: Location;
  readonly minReplicas: Fact<number>;
  readonly maxReplicas?: Fact<number> | undefined;
}

export interface Probe {
  /** 'healthcheck' is Docker's single check. */
  readonly kind: 'liveness' | 'readiness' | 'startup' | 'healthcheck';
  /** A command that requests a URL counts as 'http'. */
  readonly mechanism: 'http' | 'tcp' | 'grpc' | 'exec' | 'unresolved';
  readonly at: Location;
  /** The HTTP path, without the query. */
  readonly path?: Fact<string> | undefined;
  /** The HTTP port, if it is given as a number. */
  readonly port?: Fact<number> | undefined;
}

/** Safe to print: a URL has lost its credentials and path, and what could be a secret is unresolved. */
export type EnvironmentVariable = Fact<string> & {
  readonly name: string;
  /** The name of the queue, topic or subscription whose URL, ARN or path it holds. */
  readonly channel?: string;
  /** The `id` of the queue whose URL, ARN or name it holds. */
  readonly queue?: string | undefined;
};

/** A database, cache, broker or coordination service that the manifests run. One for each workload. */
export interface Store {
  readonly name: string;
  /** 'postgres', 'mysql', 'mongodb', 'redis', 'rabbitmq', 'kafka', 'nats', 'nats-streaming', 'etcd' and so on. */
  readonly product: string;
  readonly role: 'database' | 'cache' | 'broker' | 'coordination';
  readonly workload: Workload;
  /** Voting members, for etcd, ZooKeeper, Consul and Kafka controllers; counted across workloads of one cluster. */
  readonly quorum?: Fact<number> | undefined;
  /** A broker that keeps its messages in memory only. */
  readonly inMemory?: Location | undefined;
}

/** A route from outside to a workload or function. */
export interface GatewayRoute extends OrderedRoute {
  readonly kind: 'ingress' | 'gateway-api' | 'istio' | 'api-gateway';
  readonly name: string;
  readonly at: Location;
  readonly host?: string | undefined;
  /** As written: a prefix, a pattern or an exact path. */
  readonly path?: string | undefined;
  /** The host name or function that it forwards to. */
  readonly backend: string;
  /** The name of the service behind `backend`. */
  readonly service?: string | undefined;
  readonly timeoutMs?: Fact<number> | undefined;
}

/** Istio tries the routes of a host in order, and takes the first that matches. */
export interface OrderedRoute {
  /** How its path is compared. Undefined for gateways that take the longest prefix. */
  readonly match?: 'exact' | 'prefix' | 'regex' | undefined;
  /** The HTTP methods that it is limited to. */
  readonly methods?: readonly string[] | undefined;
  /** It also depends on something else, such as a header. */
  readonly conditional?: boolean | undefined;
}

/** Istio policies. `host` is as written and may be a wildcard; `service` is the service that it names. */
export interface Mesh {
  readonly routes: readonly MeshRoute[];
  readonly destinations: readonly MeshDestination[];
  readonly authentication: readonly MeshAuthentication[];
}

/** An HTTP route of a VirtualService that applies to calls inside the mesh. */
export interface MeshRoute extends OrderedRoute {
  readonly at: Location;
  readonly host: string;
  readonly service?: string | undefined;
  readonly path?: string | undefined;
  readonly timeoutMs?: Fact<number> | undefined;
  /** Istio's `attempts`: retries after the first request. */
  readonly retries?: Fact<number> | undefined;
  readonly perTryTimeoutMs?: Fact<number> | undefined;
  readonly retryOn?: Fact<string> | undefined;
}

/** A DestinationRule. */
export interface MeshDestination {
  readonly at: Location;
  readonly host: string;
  readonly service?: string | undefined;
  readonly outlierDetection?: Location | undefined;
  /** `retryBudget` or `maxRetries`. */
  readonly retryBudget?: Location | undefined;
  readonly tlsMode?: Fact<string> | undefined;
}

/** A PeerAuthentication. */
export interface MeshAuthentication {
  /** 'STRICT', 'PERMISSIVE', 'DISABLE' or 'UNSET'. */
  readonly mode: Fact<string>;
  /** The hosts of the workloads for which this is the most specific policy. */
  readonly hosts: readonly string[];
}

export interface LambdaFunction {
  readonly name: string;
  /** `name` is not in the code. It is a key that stored ids depend on, and is not shown. */
  readonly isUnnamed?: boolean;
  readonly format: Format;
  readonly at: Location;
  /** The handler in source; undefined when it was not found. */
  readonly entry?: Entry | undefined;
  readonly timeoutMs: Fact<number>;
  /** Where failed asynchronous invocations go. */
  readonly deadLetter?: Location | undefined;
  readonly environment: readonly EnvironmentVariable[];
  readonly triggers: readonly Trigger[];
  /** The stage or stack that it was read at. */
  readonly variant?: Stages | undefined;
  /** It is not deployed with variables at their defaults. */
  readonly disabled?: true;
}

/** Which of several configurations was read. */
export interface Stages {
  readonly judged: string;
  readonly others: readonly string[];
}

export interface Trigger {
  readonly kind: 'http' | 'queue' | 'stream' | 'topic' | 'event' | 'schedule' | 'storage' | 'unresolved';
  readonly at: Location;
  /** The `id` of the queue, when the repository defines it. */
  readonly queue?: string | undefined;
  /** `ReportBatchItemFailures`. */
  readonly reportsItemFailures?: boolean | undefined;
  /** 'SQS', 'Amazon MQ', 'Kinesis', 'DynamoDB Streams', 'Kafka', 'SNS' or 'EventBridge'. */
  readonly broker?: string | undefined;
  /** What it subscribes to, unless that is a queue of the repository. */
  readonly topics?: readonly string[] | undefined;
  /** As for a function, of `topics`. */
  readonly isUnnamed?: boolean;
  /** A sentence about a failure setting that is written but has no effect. */
  readonly remark?: string | undefined;
  readonly batchWindowMs?: Fact<number> | undefined;
  /** For a stream: whether attempts or record age are limited, and whether discarded records have a destination. Undefined: unknown. */
  readonly retriesEnd?: boolean | undefined;
  readonly keepsFailures?: boolean | undefined;
  /** The state of a Step Functions state machine that invokes it. Its attempts are undefined if they are unresolved. */
  readonly step?: { readonly name: string; readonly attempts: number | undefined };
}

/** SNS topics or EventBridge event types that are delivered to a queue. */
export interface Subscription {
  readonly broker: string;
  readonly topics: readonly string[];
}

/** A topic delivers to an SQS queue or to a Pub/Sub subscription, which may be declared elsewhere. */
export interface TopicSubscription {
  readonly broker: string;
  readonly topic: string;
  readonly target: string;
}

/** An SQS queue. */
export interface Queue {
  /** Unique in a deployment. */
  readonly id: string;
  readonly name: string;
  /** As for a function. */
  readonly isUnnamed?: boolean;
  readonly format: Format;
  readonly at: Location;
  readonly visibilityTimeoutMs: Fact<number>;
  /** Whether it has a dead-letter queue, with variables at their defaults. */
  readonly deadLetter: Fact<boolean>;
  readonly maxReceiveCount?: Fact<number> | undefined;
  /** Another queue or a function sends its failures here. */
  readonly isDeadLetterQueue: boolean;
  readonly subscriptions?: readonly Subscription[];
}

/** The kinds of evidence that a blind spot can hide. 'workloads' is replicas, limits, probes and shutdown settings. */
export type Topic = 'services' | 'workloads' | 'environment' | 'stores' | 'routes' | 'mesh' | 'functions' | 'queues';

/** Something that describes the deployment and could not be read. */
export interface BlindSpot {
  readonly kind: 'unsupported' | 'dynamic' | 'broken' | 'external' | 'unmatched' | 'unjoined';
  readonly at: Location;
  /** One sentence, without the path. */
  readonly reason: string;
  readonly affects: readonly Topic[];
  /** For 'broken': the file was read as a Helm template. */
  readonly isHelmTemplate?: true;
}

/** An entry of the `services` setting, with paths relative to the root. */
export interface ServiceOverride {
  readonly name: string;
  readonly at: Location;
  readonly directory?: string | undefined;
  readonly entries?: readonly string[] | undefined;
  /** Names of workloads and functions that run it. */
  readonly workloads?: readonly string[] | undefined;
  /** Drops the discovered service of this name. */
  readonly ignore?: boolean | undefined;
}

/** The output of `helm template`, `kustomize build` or `docker compose config`, as YAML or JSON. */
export interface RenderedManifests {
  /** The path that the review shows for it. */
  readonly name: string;
  readonly text: string;
}

export interface DeploymentOptions {
  /** Also finds `formerServices`, which takes a second search. */
  readonly findsFormerNames?: boolean | undefined;
  /** Helm values files; later ones win. */
  readonly valuesFiles?: readonly string[] | undefined;
  /** Compose files that are merged into one project; later ones win. */
  readonly composeFiles?: readonly string[] | undefined;
  /** Follows a CDK or SST program, or a bundler's configuration. Without it, what they declare is a blind spot. */
  readonly trace?: ((request: TraceRequest) => InfrastructureTrace) | undefined;
  /** The Serverless or SST stage. */
  readonly stage?: string | undefined;
  /** Without it, the services are the candidates that manifests and scripts propose. */
  readonly code?: CodeIndex | undefined;
  readonly services?: readonly ServiceOverride[] | undefined;
  /** Directories, inner ones first, that are searched even if they lie in a folder such as `examples`. */
  readonly applications?: readonly string[] | undefined;
  /** True for a path that the settings leave out. */
  readonly ignored?: ((path: string) => boolean) | undefined;
}
