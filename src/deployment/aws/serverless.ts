import { directoryOf } from '../../base/directory-of.ts';
import type { GatewayRoute, Trigger, Stages } from '../deployment.ts';
import { environmentOf } from '../environment.ts';
import type { DeclaredFunction, Inventory } from '../inventory.ts';
import type { Repository } from '../repository.ts';
import { Tree } from '../tree.ts';
import { count, duration } from '../units.ts';
import { LAMBDA_TOPICS, Stack } from './cloudformation.ts';
import { HTTP_API_TIMEOUT_MS, REST_API_TIMEOUT_MS, SERVERLESS_TIMEOUT_MS } from './defaults.ts';
import { resolveIntrinsics, resourceId } from './intrinsics.ts';
import { stagesOf } from './serverless-stage.ts';
import { resolveVariables } from './serverless-variables.ts';
import { describeStages, productionStages } from './stages.ts';
import { tasksOf, type StateTask } from './state-machines.ts';
import { apiRoute, triggerOf } from './triggers.ts';

/** Adds what Serverless Framework services declare, and returns the files that were read. */
export function readServerless(repository: Repository, inventory: Inventory, chosen?: string): ReadonlySet<string> {
  const paths = repository.named(/^serverless\.(?:ya?ml|json)$/);
  const used = new Set(paths);
  for (const path of paths) {
    repository.guard(path, LAMBDA_TOPICS, () => {
      const stages = stagesOf(repository, path);
      const stage = chosen ?? productionStages(stages)[0];
      const config = resolveVariables(repository, path, used, stage);
      const judged = stage ?? config.get('provider', 'stage').text ?? 'dev';
      readService(repository, inventory, path, config, describeStages(repository, path, judged, stages, stage === undefined));
    });
  }
  for (const path of repository.named(/^serverless\.[cm]?[jt]s$/)) {
    if (!/\bprovider\s*:/.test(repository.text(path, []))) continue;
    repository.report('dynamic', { path, line: 1 }, 'A Serverless configuration written as code is not read.', LAMBDA_TOPICS);
  }
  return used;
}

/** A section may be a list of maps, each from its own file. */
function merged(section: Tree): Tree {
  return section.oneOrMany.filter((part) => part.presence).reduce((all, part) => all.merge(part), new Tree(section.at));
}

function readService(repository: Repository, inventory: Inventory, path: string, written: Tree, variant: Stages): void {
  if (!written.presence) return;
  const config = resolveIntrinsics(written, merged(written.get('resources')), path);
  const provider = config.get('provider');
  if ((provider.get('name').text ?? 'aws') !== 'aws') {
    repository.report('unsupported', provider.at, 'Serverless providers other than AWS are not read.', LAMBDA_TOPICS);
    return;
  }
  const template = merged(config.get('resources'));
  const functions = merged(config.get('functions')).entries;
  const parts = [
    ...['functions', 'resources'].flatMap((key) => config.get(key).oneOrMany),
    template.get('Resources'),
    ...template.get('Resources').entries.map(([, resource]) => resource),
    ...functions.flatMap(([, settings]) => settings.get('events').oneOrMany),
  ];
  const unread = parts.find((part) => part.isUnresolved)?.at ?? config.get('constructs').presence;
  if (unread) repository.report('dynamic', unread, 'Part of the Serverless configuration cannot be evaluated statically.', LAMBDA_TOPICS);
  const stack = new Stack(template, path, 'serverless');
  const machines = config.get('stepFunctions', 'stateMachines').entries;
  const tasks = [...stack.tasks(repository), ...machines.flatMap(([, machine]) => tasksOf(machine.get('definition')))];
  const service = config.get('service', 'name').text ?? config.get('service').text;
  for (const [name, settings] of functions) {
    inventory.functions.push({ ...functionOf(name, settings, provider, directoryOf(path), variant, stepsOf(name, path, tasks)), service });
  }
  stack.addTo(
    repository,
    inventory,
    functions.map(([, settings]) => failureTarget(settings)),
  );
}

/** A task names a function by its key, or by the logical id that the framework derives from that. */
function stepsOf(name: string, path: string, tasks: readonly StateTask[]): Trigger[] {
  const derived = `${name.charAt(0).toUpperCase()}${name.slice(1)}LambdaFunction`.replaceAll('-', 'Dash').replaceAll('_', 'Underscore');
  return tasks.filter(({ target }) => [name, derived].some((id) => resourceId(path, id) === target)).map((task) => task.trigger);
}

function failureTarget(settings: Tree): Tree {
  const target = settings.get('onError').or(settings.get('destinations', 'onFailure'));
  return target.get('arn').or(target);
}

function functionOf(name: string, settings: Tree, provider: Tree, code: string, variant: Stages, steps: Trigger[]): DeclaredFunction {
  const inherited = (key: string): Tree => settings.get(key).or(provider.get(key));
  const events = settings.get('events').items.flatMap((event) => event.entries.slice(0, 1));
  const triggers = [...events.flatMap(([type, event]) => trigger(type, event)), ...steps];
  const url = settings.get('url');
  if (url.presence && url.text !== 'false') triggers.push({ kind: 'http', at: url.at });
  const onFailure = failureTarget(settings);
  return {
    code,
    handler: settings.get('handler'),
    runtime: inherited('runtime').text,
    routes: events.flatMap(([type, event]) => routeOf(name, type, event, provider) ?? []),
    lambda: {
      name,
      format: 'serverless',
      at: settings.at,
      timeoutMs: inherited('timeout').factOr(duration, SERVERLESS_TIMEOUT_MS),
      deadLetter: onFailure.exists ? onFailure.at : undefined,
      environment: environmentOf([...provider.get('environment').entries, ...settings.get('environment').entries]),
      triggers,
      variant,
    },
  };
}

function trigger(type: string, event: Tree): Trigger[] {
  const source = event.get('arn').or(event);
  const options = event.content.reference === undefined && event.content.scalar === undefined ? event : new Tree(event.at);
  const isArn = source.partialText.startsWith('arn:');
  const stream = options.get('type').text ?? (isArn ? source.partialText : type);
  const topic = type === 'sns' && !isArn && event.text !== undefined ? event : options.get('topicName').or(options.get('topic'));
  return triggerOf(type === 'stream' ? stream : options.get('schedule').presence ? 'schedule' : type, event.at, {
    source,
    names: topic.or(options.get('queue')).or(options.get('pattern', 'detail-type')),
    enabled: options.get('enabled'),
    batchWindow: options.get('maximumBatchingWindow').or(options.get('batchWindow')),
    itemFailures: options.get('functionResponseType'),
    retries: options.get('maximumRetryAttempts'),
    recordAge: options.get('maximumRecordAgeInSeconds'),
    onFailure: options.get('destinations', 'onFailure'),
  });
}

function routeOf(name: string, type: string, event: Tree, provider: Tree): GatewayRoute | undefined {
  const path = (event.get('path').text ?? event.text?.split(' ')[1])?.replace(/^\/?/, '/');
  const timeout = event.get('timeoutInMillis');
  if (type === 'httpApi') return apiRoute(name, event.at, path, timeout.factOr(count, HTTP_API_TIMEOUT_MS));
  if (type !== 'http') return undefined;
  return apiRoute(name, event.at, path, timeout.or(provider.get('apiGateway', 'timeoutInMillis')).factOr(count, REST_API_TIMEOUT_MS));
}
