import type {
  GatewayRoute,
  LambdaFunction,
  Location,
  MeshAuthentication,
  MeshDestination,
  MeshRoute,
  Queue,
  TopicSubscription,
  Workload,
} from './deployment.ts';
import type { Tree } from './tree.ts';

/** How an image is built. */
export interface Build {
  readonly dockerfile: string;
  readonly context?: string | undefined;
  readonly target?: string | undefined;
  readonly args?: Tree | undefined;
}

/** A command line. It may hold secrets, so it stays inside this stage. */
export interface Command {
  readonly words: readonly string[];
  readonly at: Location;
}

/** A workload with the clues that lead to its code. */
export interface DeclaredWorkload {
  readonly workload: Workload;
  readonly command: Command;
  readonly build?: Build | undefined;
}

/** A function with the clues that lead to its code. */
export interface DeclaredFunction {
  readonly lambda: LambdaFunction;
  /** What its manifest calls the service. */
  readonly service?: string | undefined;
  /** A directory or archive, from the root. */
  readonly code: string | undefined;
  readonly handler: Tree;
  readonly runtime: string | undefined;
  readonly routes: readonly GatewayRoute[];
}

/** What the readers of all formats found, before it is matched to code. */
export class Inventory {
  readonly workloads: DeclaredWorkload[] = [];
  readonly functions: DeclaredFunction[] = [];
  /** By image name. */
  readonly builds = new Map<string, Build>();
  readonly routes: GatewayRoute[] = [];
  readonly queues: Queue[] = [];
  readonly subscriptions: TopicSubscription[] = [];
  /** The names of topics, streams and tables, by resource id. */
  readonly eventSources = new Map<string | undefined, string>();
  /** The ids of those whose name is not in the code. */
  readonly unnamedSources = new Set<string | undefined>();
  readonly meshRoutes: MeshRoute[] = [];
  readonly meshDestinations: MeshDestination[] = [];
  readonly meshAuthentication: MeshAuthentication[] = [];

  /** Readers record a reference to any resource as `queue`. Once all are read, this names event sources and drops the other non-queues. */
  keepQueueReferences(): void {
    const ids = new Set<string | undefined>(this.queues.map(({ id }) => id));
    const keep = <T extends { readonly queue?: string | undefined }>(item: T): T =>
      ids.has(item.queue) ? item : { ...item, queue: undefined };
    for (const [index, declared] of this.functions.entries()) {
      const environment = declared.lambda.environment.map((variable) => {
        const value = this.eventSources.get(variable.queue);
        return value === undefined ? variable : { name: variable.name, at: variable.at, value };
      });
      const triggers = declared.lambda.triggers.map((trigger) => {
        const name = this.eventSources.get(trigger.queue);
        return name === undefined
          ? trigger
          : { ...trigger, topics: [name], ...(this.unnamedSources.has(trigger.queue) && { isUnnamed: true }) };
      });
      const lambda = { ...declared.lambda, environment: environment.map(keep), triggers: triggers.map(keep) };
      this.functions[index] = { ...declared, lambda };
    }
  }
}
