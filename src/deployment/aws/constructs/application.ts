// Collects what the readers of CDK and SST find, and adds it to the inventory.
import { channelName } from '../../channel-name.ts';
import type { GatewayRoute, Queue, Subscription, Topic, Trigger, Stages } from '../../deployment.ts';
import { environmentOf } from '../../environment.ts';
import type { DeclaredFunction, Inventory } from '../../inventory.ts';
import { join } from '../../paths.ts';
import type { Repository } from '../../repository.ts';
import type { Tree } from '../../tree.ts';
import { count, duration } from '../../units.ts';
import { LAMBDA_TOPICS } from '../cloudformation.ts';
import { VISIBILITY_TIMEOUT_MS } from '../defaults.ts';
import { apiRoute, triggerOf, type EventSource } from '../triggers.ts';
import { label, quantity, type Call, type Calls } from './calls.ts';

/** A function's settings, whichever tool spells them. */
interface FunctionSettings extends Pick<DeclaredFunction, 'code' | 'handler' | 'runtime'> {
  readonly name: string;
  readonly timeout: Tree;
  readonly onFailure: Tree;
  readonly environment: [string, Tree][];
  readonly defaultTimeoutMs: number;
}

/** A function that later calls can add to. */
export interface FunctionDraft extends FunctionSettings {
  readonly call: Call;
  readonly isUnnamed: boolean;
  readonly triggers: Trigger[];
  readonly routes: GatewayRoute[];
}

interface QueueSettings {
  readonly name: Tree;
  readonly visibility: Tree;
  readonly deadLetter: Tree;
  readonly maxReceiveCount: Tree;
}

function mention(noun: string, { name, isUnnamed }: Pick<Call, 'name' | 'isUnnamed'>): string {
  return isUnnamed ? `this ${noun}` : `the ${noun} ${name}`;
}

/** One CDK or SST application. */
export class Application {
  readonly calls: Calls;
  readonly repository: Repository;
  readonly #inventory: Inventory;
  readonly #directory: string;
  readonly #format: 'cdk' | 'sst';
  readonly #functions: FunctionDraft[] = [];
  readonly #queues = new Map<string | undefined, Omit<Queue, 'isDeadLetterQueue'> & { subscriptions: Subscription[] }>();
  readonly #failureTargets = new Set<string | undefined>();

  constructor(repository: Repository, inventory: Inventory, calls: Calls, directory: string, format: 'cdk' | 'sst') {
    this.repository = repository;
    this.calls = calls;
    this.#inventory = inventory;
    this.#directory = directory;
    this.#format = format;
  }

  /** A path of the program as a path from the root. */
  path(written: string): string {
    return join(written.startsWith('/') ? '' : this.#directory, written);
  }

  notStatic({ at }: Pick<Call, 'at'>, what: string, affects: readonly Topic[] = LAMBDA_TOPICS): void {
    this.repository.report('dynamic', at, `${what} cannot be evaluated statically.`, affects);
  }

  /** The entries of a map of routes, consumers or variables. */
  entries(map: Tree, what: string, affects?: readonly Topic[]): [string, Tree][] {
    if (map.isUnresolved) this.notStatic(map, what, affects);
    return [...map.entries, ...map.items.map((item, index): [string, Tree] => [String(index), item])].filter(([, value]) => value.exists);
  }

  addFunction(call: Call, settings: FunctionSettings): FunctionDraft {
    // Routes find their function by name.
    const taken = new Set([...this.#functions, ...this.#inventory.functions.map(({ lambda }) => lambda)].map(({ name }) => name));
    let { name } = settings;
    for (let suffix = 2; taken.has(name); suffix++) name = `${settings.name}-${suffix}`;
    const draft = { ...settings, name, isUnnamed: call.isUnnamed && settings.name === call.name, call, triggers: [], routes: [] };
    if (call.conditional) this.notStatic(call, `Whether ${mention('function', draft)} is deployed`, ['functions']);
    this.#functions.push(draft);
    this.#addFailureTarget(settings.onFailure);
    return draft;
  }

  /** The function that a value refers to, if this application declares it. */
  functionAt(value: Tree): FunctionDraft | undefined {
    return this.#functions.find(({ call }) => call.id === value.content.reference && call.type.endsWith('Function'));
  }

  /** The same where a function is required. */
  target(value: Tree): FunctionDraft | undefined {
    const found = this.functionAt(value);
    if (found === undefined) this.notStatic(value, 'The function that a trigger invokes', ['functions', 'queues', 'routes']);
    return found;
  }

  addQueue(call: Call, { name, visibility, deadLetter, maxReceiveCount }: QueueSettings): void {
    const { unresolved } = deadLetter.content;
    const isUnknown = unresolved !== undefined && this.calls.of(deadLetter)?.type.includes('Queue') !== true;
    if (call.conditional) this.notStatic(call, `Whether ${mention('queue', call)} is deployed`, ['queues']);
    this.#addFailureTarget(deadLetter);
    this.#queues.set(call.id, {
      id: call.id,
      name: label(name) ?? call.name,
      ...(call.isUnnamed && label(name) === undefined && { isUnnamed: true }),
      format: this.#format,
      at: call.at,
      visibilityTimeoutMs: quantity(visibility).factOr(duration, VISIBILITY_TIMEOUT_MS),
      deadLetter: isUnknown ? { unresolved, at: deadLetter.at } : { value: deadLetter.exists, at: deadLetter.at },
      maxReceiveCount: maxReceiveCount.fact(count),
      subscriptions: [],
    });
  }

  /** Withdraws the settings of a function or queue whose CloudFormation resource is changed directly. */
  override(resource: Call, property: string, value: Tree): void {
    const queue = this.#queues.get(resource.id);
    const index = this.#functions.findIndex(({ call }) => call === resource);
    const fn = this.#functions[index];
    const fact = { unresolved: 'overridden', at: value.at };
    if (queue && /redrive/i.test(property)) this.#queues.set(resource.id, { ...queue, deadLetter: fact });
    else if (queue && /visibility/i.test(property)) this.#queues.set(resource.id, { ...queue, visibilityTimeoutMs: fact });
    else if (fn && /timeout/i.test(property)) this.#functions[index] = { ...fn, timeout: value };
  }

  /** Names a topic, stream or table, for the triggers and variables that refer to it. */
  addSource(call: Call, name: Tree): void {
    this.#inventory.eventSources.set(call.id, label(name) ?? call.name);
    if (call.isUnnamed && label(name) === undefined) this.#inventory.unnamedSources.add(call.id);
  }

  addTrigger(fn: FunctionDraft | undefined, call: Call, type: string, source: EventSource): void {
    if (source.onFailure) this.#addFailureTarget(source.onFailure);
    if (fn && call.conditional && !fn.call.conditional)
      this.notStatic(call, `Whether a trigger of ${fn.isUnnamed ? 'a function' : fn.name} is deployed`, ['functions']);
    fn?.triggers.push(...triggerOf(type, call.at, source));
  }

  /** A topic or rule delivers to a queue. */
  subscribeQueue(queue: Tree, call: Call, type: string, source: EventSource): void {
    for (const { broker, topics, queue: id = '' } of triggerOf(type, call.at, source)) {
      const names = topics ?? [this.#inventory.eventSources.get(id) ?? this.#importedName(source.source) ?? []].flat();
      if (broker === undefined) continue;
      this.#queues.get(queue.content.reference)?.subscriptions.push({ broker, topics: names });
      const target = this.#importedName(queue);
      if (target !== undefined) this.#inventory.subscriptions.push(...names.map((topic) => ({ broker, topic, target })));
    }
  }

  /** The name in `Topic.fromTopicArn(this, 'id', arn)` or `Queue.fromQueueArn(this, 'id', arn)`. */
  #importedName(resource: Tree | undefined): string | undefined {
    return resource && channelName((this.calls.of(resource)?.args.get(2) ?? resource).partialText);
  }

  addRoute(fn: FunctionDraft | undefined, path: string | undefined, timeout: Tree, defaultMs: number): void {
    fn?.triggers.push({ kind: 'http', at: timeout.at });
    fn?.routes.push(apiRoute(fn.name, timeout.at, path, timeout.factOr(duration, defaultMs)));
  }

  /** A queue, or a wrapper such as `new SqsDlq(queue)`. */
  #addFailureTarget(target: Tree): void {
    this.#failureTargets.add(target.content.reference).add(this.calls.of(target)?.scope?.id);
  }

  finish(variant: Stages | undefined): void {
    for (const queue of this.#queues.values()) {
      this.#inventory.queues.push({ ...queue, isDeadLetterQueue: this.#failureTargets.has(queue.id) });
    }
    for (const fn of this.#functions) {
      const { code, handler, runtime, routes, name, triggers, onFailure, defaultTimeoutMs } = fn;
      const hasDeadLetter = onFailure.content.reference !== undefined || (onFailure.text ?? 'false') !== 'false';
      const lambda = {
        name,
        ...(fn.isUnnamed && { isUnnamed: true }),
        format: this.#format,
        at: fn.call.at,
        timeoutMs: quantity(fn.timeout).factOr(duration, defaultTimeoutMs),
        deadLetter: hasDeadLetter ? onFailure.at : undefined,
        environment: environmentOf(fn.environment),
        triggers,
        variant,
      };
      this.#inventory.functions.push({ code, handler, runtime, routes, lambda });
    }
  }
}
