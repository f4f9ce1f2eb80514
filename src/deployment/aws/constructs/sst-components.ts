// The `sst.aws` components of SST 3.
import { Tree } from '../../tree.ts';
import { HTTP_API_TIMEOUT_MS, REST_API_TIMEOUT_MS, SST_3_TIMEOUT_MS } from '../defaults.ts';
import type { EventSource } from '../triggers.ts';
import type { Application, FunctionDraft } from './application.ts';
import { quantity, type Call } from './calls.ts';
import { receiverOf, type Reader } from './cdk.ts';
import { SstFunction } from './sst-function.ts';

/** The first pattern that matches the type of a call chooses its reader. */
export const SST_COMPONENT_READERS: readonly (readonly [RegExp, Reader])[] = [
  [
    /^sst\.aws\.Function$/,
    (app, call) => {
      functionOf(app, call, call.props);
    },
  ],
  [/^sst\.aws\.Queue$/, readQueue],
  [
    /^sst\.aws\.(?:SnsTopic|Dynamo|KinesisStream)$/,
    (app, call) => {
      app.addSource(call, call.args.get(0));
    },
  ],
  [/^sst\.aws\.Cron(?:V2)?$/, readCron],
  [/^sst\.aws\.ApiGateway\w+(?:\.route)+$/, readRoute],
  [/^sst\.aws\.\w+(?:\.get)?\.subscribe(?:Queue)?$/, readSubscriber],
  [/^sst\.aws\.Bucket(?:\.get)?\.notify$/, readNotifications],
];

const SOURCES = new Map([
  ['Queue', 'sqs'],
  ['SnsTopic', 'sns'],
  ['Bus', 'eventbridge'],
  ['Dynamo', 'dynamodb'],
  ['KinesisStream', 'kinesis'],
  ['Bucket', 's3'],
]);

/** What `$transform(sst.aws.Function, (args) => { … })` changes in the components created after it. */
function transforms({ calls }: Application, call: Call, type: string): Tree[] {
  return calls.all
    .slice(0, calls.all.indexOf(call))
    .filter((one) => one.type === '$transform' && one.args.get(0).partialText.endsWith(type))
    .map(({ args }) => args.get(1));
}

/** A handler path, options, or the ARN of a function. */
function functionOf(app: Application, call: Call, definition: Tree, overrides: readonly Tree[] = []): FunctionDraft | undefined {
  if (definition.content.fields === undefined && definition.text?.startsWith('arn:') !== false) return app.target(definition);
  const timeout = Tree.of(definition.at, { timeout: definition.get('transform', 'function', 'timeout') });
  const settings = new SstFunction(definition, [], [timeout, ...transforms(app, call, 'sst.aws.Function'), ...overrides]);
  const fn = app.addFunction(call, {
    ...settings.common(app, call, 'bundle'),
    onFailure: settings.get('transform', 'function', 'deadLetterConfig', 'targetArn'),
    defaultTimeoutMs: SST_3_TIMEOUT_MS,
  });
  if (settings.hasUrl) app.addTrigger(fn, call, 'http', {});
  return fn;
}

function readQueue(app: Application, call: Call): void {
  const props = transforms(app, call, call.type).reduce((all, changes) => all.merge(changes), call.props);
  const resource = props.get('transform', 'queue');
  const dlq = props.get('dlq');
  app.addQueue(call, {
    name: resource.get('name'),
    visibility: resource.get('visibilityTimeoutSeconds').or(props.get('visibilityTimeout')),
    deadLetter: resource.get('redrivePolicy').or(dlq.get('queue')).or(dlq),
    maxReceiveCount: dlq.get('retry'),
  });
}

function readCron(app: Application, call: Call): void {
  const job = call.props.get('function').or(call.props.get('job'));
  if (job.exists) app.addTrigger(functionOf(app, call, job), call, 'schedule', { enabled: call.props.get('enabled') });
}

/** `api.route('GET /orders', 'src/orders.list')`. */
function readRoute(app: Application, call: Call): void {
  const { args, receiver, type } = call;
  const fn = functionOf(app, call, args.get(1), receiver && [receiver.props.get('transform', 'route', 'handler')]);
  const ms = args.get(2, 'transform', 'integration', 'timeoutMilliseconds');
  const timeout = ms.text === undefined ? ms : Tree.of(ms.at, `${ms.text}ms`);
  app.addRoute(fn, args.get(0).text?.split(/\s+/)[1], timeout, type.includes('V2') ? HTTP_API_TIMEOUT_MS : REST_API_TIMEOUT_MS);
}

/** `queue.subscribe(handler, options)`, `topic.subscribe(name, handler, options)`. A static method takes an ARN before the handler. */
function readSubscriber(app: Application, call: Call): void {
  const { args, receiver } = call;
  const position = args.items.findLastIndex(({ content: { fields }, exists }) => fields?.has('handler') ?? exists);
  const type = SOURCES.get(call.type.split('.')[2] ?? '') ?? 'event';
  const source = eventSource(receiver ? receiverOf(call) : args.get(position - 1), args.get(position + 1));
  if (call.method === 'subscribeQueue') app.subscribeQueue(args.get(position), call, type, source);
  else app.addTrigger(functionOf(app, call, args.get(position)), call, type, source);
}

function eventSource(source: Tree, options: Tree): EventSource {
  const mapping = options.get('transform', 'eventSourceMapping');
  return {
    source,
    names: options.get('pattern', 'detailType'),
    enabled: mapping.get('enabled'),
    batchWindow: mapping.get('maximumBatchingWindowInSeconds').or(quantity(options.get('batch', 'window'))),
    itemFailures: mapping.get('functionResponseTypes').or(options.get('batch', 'partialResponses')),
    retries: mapping.get('maximumRetryAttempts'),
    recordAge: mapping.get('maximumRecordAgeInSeconds'),
    onFailure: mapping.get('destinationConfig', 'onFailure', 'destinationArn'),
  };
}

function readNotifications(app: Application, call: Call): void {
  for (const notification of call.args.get(0, 'notifications').oneOrMany) {
    const definition = notification.get('function');
    if (definition.exists) app.addTrigger(functionOf(app, call, definition), call, 's3', {});
  }
}
