// How functions and queues are wired, in the terms that all AWS formats share.
import type { Fact, GatewayRoute, Location, Queue, Trigger } from '../deployment.ts';
import { Tree } from '../tree.ts';
import { count, duration } from '../units.ts';

const KINDS: readonly (readonly [type: RegExp, kind: Trigger['kind'], broker?: string])[] = [
  [/sqs/i, 'queue', 'SQS'],
  [/mq/i, 'queue', 'Amazon MQ'],
  [/kinesis/i, 'stream', 'Kinesis'],
  [/dynamo/i, 'stream', 'DynamoDB Streams'],
  [/msk|kafka/i, 'stream', 'Kafka'],
  [/stream/i, 'stream'],
  [/sns/i, 'topic', 'SNS'],
  [/schedule/i, 'schedule'],
  [/s3/i, 'storage'],
  [/api|http|alb|loadbalancing|websocket/i, 'http'],
  [/eventbridge|cloudwatchevent/i, 'event', 'EventBridge'],
  [/event|logs?\b|cognito|iot/i, 'event'],
];

/** The settings of an event source, whichever format spells them. Durations are seconds. */
export interface EventSource {
  /** A resource or its ARN. */
  readonly source?: Tree;
  /** Topics, queues or event types within the source. */
  readonly names?: Tree;
  readonly enabled?: Tree;
  readonly batchWindow?: Tree;
  /** A boolean, or the function response types. */
  readonly itemFailures?: Tree;
  readonly retries?: Tree;
  readonly recordAge?: Tree;
  readonly onFailure?: Tree;
  readonly remark?: string | undefined;
}

/** The trigger for an event type, resource type, principal or ARN; none if it is switched off. */
export function triggerOf(type: string, at: Location, settings: EventSource): Trigger[] {
  const none = new Tree(at);
  const { source = none, names = none, itemFailures = none } = settings;
  if (settings.enabled?.text === 'false') return [];
  const name = type.startsWith('arn:') ? (type.split(':')[2] ?? '') : type;
  const [, kind = 'unresolved', broker] = KINDS.find(([pattern]) => pattern.test(name)) ?? [];
  if (broker === undefined && kind !== 'stream') return [{ kind, at }];
  const topics = names.exists ? names.texts : nameInArn(source);
  const common = { kind, at, broker, queue: source.content.reference, topics: topics.length > 0 ? topics : undefined };
  if (kind !== 'queue' && kind !== 'stream') return [common];
  const isKnown = broker !== 'Amazon MQ' && !itemFailures.oneOrMany.some(({ isUnresolved }) => isUnresolved);
  return [
    {
      ...common,
      remark: settings.remark,
      batchWindowMs: settings.batchWindow?.fact(duration),
      reportsItemFailures: isKnown ? itemFailures.texts.some((text) => text === 'ReportBatchItemFailures' || text === 'true') : undefined,
      ...(kind === 'stream' && streamPolicy(broker, settings)),
    },
  ];
}

/** `orders` of `arn:aws:sqs:eu-west-1:1:orders` and of `arn:aws:kinesis:eu-west-1:1:stream/orders`. */
function nameInArn({ at, partialText }: Tree): string[] {
  return Tree.of(at, /^arn:[^:]*:(?:sqs|sns|kinesis|dynamodb):[^:]*:[^:]*:(?:\w+\/)?([\w.-]+)/.exec(partialText)?.[1]).texts;
}

/** Both limits default to -1, which retries a batch until its records expire. */
function streamPolicy(broker: string | undefined, settings: EventSource): Pick<Trigger, 'retriesEnd' | 'keepsFailures'> {
  const { retries, recordAge, onFailure } = settings;
  const limits = [retries, recordAge].filter((limit) => limit?.exists === true && limit.text !== '-1');
  const isUnknown = onFailure?.isUnresolved === true && onFailure.content.reference === undefined;
  const keepsFailures = isUnknown ? undefined : onFailure?.exists === true;
  if (limits.some((limit) => limit?.text !== undefined)) return { retriesEnd: true, keepsFailures };
  // When Lambda gives up on a Kafka batch that has a destination is not modelled.
  return { retriesEnd: limits.length > 0 || (broker === 'Kafka' && keepsFailures !== false) ? undefined : false, keepsFailures };
}

/** A route of API Gateway. */
export function apiRoute(backend: string, at: Location, path: string | undefined, timeoutMs: Fact<number>): GatewayRoute {
  return { kind: 'api-gateway', name: 'API Gateway', at, path, backend, timeoutMs };
}

/** Reads a redrive policy, given as an object or as JSON text. */
export function redriveOf(policy: Tree): Pick<Queue, 'deadLetter' | 'maxReceiveCount'> {
  const { at, partialText } = policy;
  if (partialText.includes('deadLetterTargetArn')) {
    const attempts = /maxReceiveCount[\s":]+(\w+)/.exec(partialText)?.[1];
    return { deadLetter: { value: true, at }, maxReceiveCount: Tree.of(at, attempts).fact(count) };
  }
  const { unresolved } = policy.content;
  if (unresolved !== undefined) return { deadLetter: { unresolved, at } };
  const value = policy.get('deadLetterTargetArn').exists;
  return { deadLetter: { value, at }, maxReceiveCount: policy.get('maxReceiveCount').fact(count) };
}
