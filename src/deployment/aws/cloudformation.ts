import { channelName } from '../channel-name.ts';
import type { Format, GatewayRoute, Subscription, Topic, TopicSubscription, Trigger } from '../deployment.ts';
import { environmentOf } from '../environment.ts';
import type { DeclaredFunction, Inventory } from '../inventory.ts';
import { join } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { Tree } from '../tree.ts';
import { count, duration } from '../units.ts';
import { HTTP_API_TIMEOUT_MS, LAMBDA_TIMEOUT_MS, REST_API_TIMEOUT_MS, VISIBILITY_TIMEOUT_MS } from './defaults.ts';
import { resolveIntrinsics, resourceId } from './intrinsics.ts';
import { tasksOf, type StateTask } from './state-machines.ts';
import { apiRoute, redriveOf, triggerOf } from './triggers.ts';

export const LAMBDA_TOPICS: readonly Topic[] = ['services', 'functions', 'queues', 'routes', 'environment'];
const RELEVANT_TYPE = /\bType["']?:\s*["']?AWS::(?:Serverless|Lambda|SQS|SNS|ECS|CloudFormation)::/;

/** Adds what SAM and CloudFormation templates declare, apart from the files in `used`. */
export function readCloudFormation(repository: Repository, inventory: Inventory, used: ReadonlySet<string>): void {
  for (const path of repository.named(/\.(?:ya?ml|template)$|(?:template|stack|cloudformation|cfn|sam)\.json$/)) {
    if (used.has(path) || !RELEVANT_TYPE.test(repository.text(path, []))) continue;
    repository.guard(path, LAMBDA_TOPICS, () => {
      const written = repository.document(path, LAMBDA_TOPICS);
      new Stack(resolveIntrinsics(written, written, path), path, 'sam').addTo(repository, inventory);
    });
  }
}

/** A template whose functions have been evaluated. */
export class Stack {
  readonly #template: Tree;
  readonly #path: string;
  readonly #format: Format;

  constructor(template: Tree, path: string, format: Format) {
    this.#template = template;
    this.#path = path;
    this.#format = format;
  }

  /** `failureTargets` are where functions declared outside the template send their failures. */
  addTo(repository: Repository, inventory: Inventory, failureTargets: readonly Tree[] = []): void {
    const resources = this.#template.get('Resources').entries;
    const targets = [...failureTargets, ...resources.map(([, resource]) => failureTarget(this.#properties(resource)))];
    const tasks = this.tasks(repository);
    for (const [name, resource] of resources) {
      const type = resource.get('Type').partialText;
      const properties = this.#properties(resource);
      const isOff = this.#template.get('Conditions', resource.get('Condition').partialText).text === 'false';
      const id = resourceId(this.#path, name);
      if (!isOff) inventory.subscriptions.push(...this.#topicSubscriptions(type, name, properties));
      if (type === 'AWS::Serverless::Function' || type === 'AWS::Lambda::Function') {
        const steps = tasks.filter(({ target }) => target === id).map(({ trigger: step }) => step);
        inventory.functions.push(this.#function(name, properties, isOff, steps));
      } else if (type === 'AWS::SQS::Queue' && !isOff) {
        inventory.queues.push({
          id,
          name: properties.get('QueueName').text ?? name,
          format: this.#format,
          at: resource.at,
          visibilityTimeoutMs: properties.get('VisibilityTimeout').factOr(duration, VISIBILITY_TIMEOUT_MS),
          ...redriveOf(properties.get('RedrivePolicy')),
          isDeadLetterQueue: targets.some(({ content }) => content.reference === id),
          subscriptions: this.#subscriptions(id),
        });
      } else if (/^AWS::(?:SNS::Topic|Kinesis::Stream|DynamoDB::Table)$/.test(type)) {
        inventory.eventSources.set(id, sourceName(name, properties));
      } else if (/^AWS::(?:ECS::Service|CloudFormation::Stack|Serverless::Application)$/.test(type)) {
        repository.report('unsupported', resource.at, `Resources of type ${type} are not read.`, [...LAMBDA_TOPICS, 'workloads']);
      }
    }
  }

  /** The tasks of its state machines, whose definitions are in the template or in a file beside it. */
  tasks(repository: Repository): StateTask[] {
    return this.#template.get('Resources').entries.flatMap(([, resource]) => {
      if (!resource.get('Type').partialText.endsWith('::StateMachine')) return [];
      const properties = resource.get('Properties');
      const file = properties.get('DefinitionUri').text;
      const path = file === undefined ? undefined : join(this.#path, '..', file);
      const definition =
        path !== undefined && repository.files.includes(path) ? repository.document(path, ['functions']) : properties.get('Definition');
      return tasksOf(definition, properties.get('DefinitionSubstitutions'));
    });
  }

  /** The queues that an SNS resource subscribes. Either end may be the ARN of another stack's resource. */
  #topicSubscriptions(type: string, name: string, properties: Tree): TopicSubscription[] {
    const isTopic = type === 'AWS::SNS::Topic';
    if (!isTopic && type !== 'AWS::SNS::Subscription') return [];
    const topic = isTopic ? sourceName(name, properties) : this.#channelName(properties.get('TopicArn'));
    return (isTopic ? properties.get('Subscription').items : [properties]).flatMap((one) => {
      const target = one.get('Protocol').text === 'sqs' ? this.#channelName(one.get('Endpoint')) : undefined;
      return topic === undefined || target === undefined ? [] : [{ broker: 'SNS', topic, target }];
    });
  }

  #channelName({ content, partialText }: Tree): string | undefined {
    const declared = this.#template.get('Resources').entries.find(([name]) => resourceId(this.#path, name) === content.reference);
    if (declared === undefined) return channelName(partialText);
    const [name, resource] = declared;
    return resource.get('Properties', 'QueueName').text ?? sourceName(name, resource.get('Properties'));
  }

  /** The topics and rules that deliver to a queue. */
  #subscriptions(queue: string): Subscription[] {
    const resources = this.#template.get('Resources').entries;
    const isQueue = (target: Tree): boolean => target.get('Endpoint').or(target.get('Arn')).content.reference === queue;
    const separate = resources.map(([, resource]) => resource.get('Properties')).filter(isQueue);
    return resources.flatMap(([name, resource]) => {
      const properties = resource.get('Properties');
      const isSubscribed =
        properties.get('Subscription').items.some(isQueue) ||
        separate.some((one) => one.get('TopicArn').content.reference === resourceId(this.#path, name));
      if (isSubscribed) return [{ broker: 'SNS', topics: [sourceName(name, properties)] }];
      const topics = properties.get('EventPattern', 'detail-type').texts;
      return properties.get('Targets').items.some(isQueue) ? [{ broker: 'EventBridge', topics }] : [];
    });
  }

  #properties(resource: Tree): Tree {
    const own = resource.get('Properties');
    const isSam = resource.get('Type').text === 'AWS::Serverless::Function';
    return (isSam ? this.#template.get('Globals', 'Function').merge(own) : own).locatedAt(resource.at);
  }

  #function(name: string, properties: Tree, disabled: boolean, steps: readonly Trigger[]): DeclaredFunction {
    const events = properties.get('Events').entries.map(([, event]) => event);
    const triggers = events.flatMap((event) => {
      const settings = event.get('Properties');
      return trigger(event.get('Type').partialText, event, settings.get('Queue').or(settings.get('Stream')).or(settings.get('Topic')));
    });
    const url = properties.get('FunctionUrlConfig').presence;
    if (url) triggers.push({ kind: 'http', at: url });
    const code = properties.get('CodeUri').or(properties.get('Code')).or(Tree.of(properties.at, '.')).text;
    return {
      code: code === undefined || code.startsWith('s3:') ? undefined : join(this.#path, '..', code),
      handler: properties.get('Handler'),
      runtime: properties.get('Runtime').text,
      routes: events.flatMap((event) => routeOf(name, event) ?? []),
      lambda: {
        name,
        format: this.#format,
        at: properties.at,
        timeoutMs: properties.get('Timeout').factOr(duration, LAMBDA_TIMEOUT_MS),
        deadLetter: failureConfig(properties).presence,
        environment: environmentOf(properties.get('Environment', 'Variables').entries),
        triggers: [...triggers, ...this.#separateTriggers(name), ...steps],
        ...(disabled && { disabled }),
      },
    };
  }

  /** Triggers that are resources of their own. */
  #separateTriggers(name: string): Trigger[] {
    const resources = this.#template.get('Resources').entries;
    const refersTo = (value: Tree, logicalId: string): boolean => value.content.reference === resourceId(this.#path, logicalId);
    return resources.flatMap(([, resource]) => {
      const properties = resource.get('Properties');
      const source = properties.get('EventSourceArn').or(properties.get('Principal'));
      if (!source.exists || !refersTo(properties.get('FunctionName'), name)) return [];
      const sourceType = resources.find(([logicalId]) => refersTo(source, logicalId))?.[1].get('Type');
      return trigger((sourceType ?? source).partialText, resource, source);
    });
  }
}

function sourceName(logicalId: string, properties: Tree): string {
  return properties.get('TopicName').or(properties.get('TableName')).or(properties.get('Name')).text ?? logicalId;
}

function trigger(type: string, event: Tree, source: Tree): Trigger[] {
  const properties = event.get('Properties');
  return triggerOf(type, event.at, {
    source,
    names: properties.get('Queues').or(properties.get('Topics')).or(properties.get('Pattern', 'detail-type')),
    enabled: properties.get('Enabled'),
    batchWindow: properties.get('MaximumBatchingWindowInSeconds'),
    itemFailures: properties.get('FunctionResponseTypes'),
    retries: properties.get('MaximumRetryAttempts'),
    recordAge: properties.get('MaximumRecordAgeInSeconds'),
    onFailure: properties.get('DestinationConfig', 'OnFailure'),
  });
}

function routeOf(name: string, event: Tree): GatewayRoute | undefined {
  const type = event.get('Type').text;
  if (type !== 'Api' && type !== 'HttpApi') return undefined;
  const timeout = event.get('Properties', 'TimeoutInMillis').factOr(count, type === 'Api' ? REST_API_TIMEOUT_MS : HTTP_API_TIMEOUT_MS);
  return apiRoute(name, event.at, event.get('Properties', 'Path').text, timeout);
}

function failureConfig(properties: Tree): Tree {
  return properties
    .get('DeadLetterQueue')
    .or(properties.get('DeadLetterConfig'))
    .or(properties.get('EventInvokeConfig', 'DestinationConfig', 'OnFailure'));
}

function failureTarget(properties: Tree): Tree {
  const config = failureConfig(properties);
  return properties.get('RedrivePolicy', 'deadLetterTargetArn').or(config.get('TargetArn')).or(config.get('Destination'));
}
