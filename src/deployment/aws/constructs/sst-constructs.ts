// The constructs of SST 1 (`@serverless-stack/resources`) and SST 2 (`sst/constructs`).
import { Tree } from '../../tree.ts';
import { HTTP_API_TIMEOUT_MS, REST_API_TIMEOUT_MS, SST_2_TIMEOUT_MS } from '../defaults.ts';
import type { EventSource } from '../triggers.ts';
import type { Application, FunctionDraft } from './application.ts';
import { referenceTo, scopesOf, type Call } from './calls.ts';
import { addCdkQueue, addEventSource, cdkEventSource, type Reader } from './cdk.ts';
import { SstFunction } from './sst-function.ts';

/** The first pattern that matches the type of a call chooses its reader. */
export const SST_CONSTRUCT_READERS: readonly (readonly [RegExp, Reader])[] = [
  [
    /^sst\.Function$/,
    (app, call) => {
      functionOf(app, call, call.props);
    },
  ],
  [/^sst\.Queue(?:\.addConsumer)?$/, readQueue],
  [/^sst\.(?:Table|KinesisStream)(?:\.addConsumers)?$/, readStream],
  [/^sst\.(?:Api|ApiGatewayV1Api|WebSocketApi)(?:\.addRoutes)?$/, readApi],
  [/^sst\.Cron$/, readCron],
  [/^sst\.Topic(?:\.addSubscribers)?$/, readTopic],
  [
    /^sst\.Bucket(?:\.addNotifications)?$/,
    (app, call) => {
      deliver(app, call, option(call, 'notifications'), 's3', {});
    },
  ],
  [
    /^sst\.Cognito$/,
    (app, call) => {
      deliver(app, call, call.props.get('triggers'), 'cognito', {});
    },
  ],
  [/^sst\.EventBus(?:\.addRules)?$/, readRules],
  [
    /^sst\.EventBus\.addTargets$/,
    (app, call) => {
      deliver(app, call, call.args.get(2), 'eventbridge', {});
    },
  ],
  [/^sst\.EventBus(?:\.subscribe)+$/, readBusSubscriber],
];

/** `new Api(stack, 'id', { routes })` or `api.addRoutes(stack, routes)`. */
function option(call: Call, name: string): Tree {
  return call.receiver ? call.args.get(1) : call.props.get(name);
}

/** A handler path, options or a function, each alone or under `function`. */
function functionOf(app: Application, call: Call, given: Tree): FunctionDraft | undefined {
  const definition = given.content.fields?.get('function') ?? given.get('cdk').content.fields?.get('function') ?? given;
  if (definition.isUnresolved && definition.content.fields === undefined) return app.target(definition);
  const { props } = call.receiver ?? call;
  const ofConstruct = call.type === 'sst.Function' ? [] : [props.get('defaults', 'function').or(props.get('defaultFunctionProps'))];
  const settings = new SstFunction(definition, [...ofConstruct, ...stackDefaults(app, call)]);
  const fn = app.addFunction(call, {
    ...settings.common(app, call, 'srcPath'),
    onFailure: settings.get('deadLetterQueue').or(settings.get('onFailure')).or(settings.get('deadLetterQueueEnabled')),
    defaultTimeoutMs: SST_2_TIMEOUT_MS,
  });
  if (settings.hasUrl) app.addTrigger(fn, call, 'http', {});
  for (const source of definition.get('events').items) addEventSource(app, fn, call, source);
  return fn;
}

/** What earlier calls set for the application and for the function's stack, latest first. */
function stackDefaults({ calls }: Application, call: Call): Tree[] {
  const scopes = scopesOf(call.scope ?? call.receiver);
  return calls.all
    .slice(0, calls.all.indexOf(call))
    .flatMap(({ method, receiver, members, args, at, conditional }) => {
      if (method !== 'setDefaultFunctionProps' && method !== 'addDefaultFunctionEnv') return [];
      if (receiver && receiver.type !== 'sst.App' && !members.includes('app') && !scopes.includes(receiver)) return [];
      const values = args.get(0).transform((node) => (conditional && node.text !== undefined ? Tree.unknown(node.at) : node));
      return [method === 'addDefaultFunctionEnv' ? Tree.of(at, { environment: values }) : values];
    })
    .reverse();
}

function readQueue(app: Application, call: Call): void {
  const queue = call.receiver ?? call;
  const props = queue.props.get('cdk', 'queue').or(queue.props.get('sqsQueue'));
  const wrapsExisting = props.content.reference !== undefined;
  if (queue === call && !wrapsExisting) addCdkQueue(app, call, props);
  const consumer = option(call, 'consumer');
  if (consumer.exists) addConsumer(app, call, consumer, 'sqs', wrapsExisting ? props : referenceTo(queue));
}

function readStream(app: Application, call: Call): void {
  const stream = call.receiver ?? call;
  app.addSource(stream, stream.args.get(1));
  for (const [, consumer] of app.entries(option(call, 'consumers'), `The consumers of ${stream.name}`)) {
    addConsumer(app, call, consumer, stream.type === 'sst.Table' ? 'dynamodb' : 'kinesis', referenceTo(stream));
  }
}

function addConsumer(app: Application, call: Call, consumer: Tree, type: string, source: Tree): void {
  const options = app.functionAt(consumer) ? new Tree(consumer.at) : consumer.get('cdk', 'eventSource').or(consumer.get('consumerProps'));
  const hasIgnoredOption = consumer.content.fields?.has('deadLetterQueue') === true;
  const remark = hasIgnoredOption ? 'The deadLetterQueue of an SST consumer has no effect.' : undefined;
  app.addTrigger(functionOf(app, call, consumer), call, type, { ...cdkEventSource(source, options), remark });
}

function readApi(app: Application, call: Call): void {
  const api = call.receiver ?? call;
  const defaultMs = api.type === 'sst.Api' ? HTTP_API_TIMEOUT_MS : REST_API_TIMEOUT_MS;
  for (const [key, route] of app.entries(option(call, 'routes'), `The routes of ${api.name}`)) {
    if (['url', 'alb', 'nlb', 'aws'].includes(route.get('type').partialText)) continue;
    const timeout = app.functionAt(route) ? new Tree(route.at) : route.get('cdk', 'integration', 'timeout');
    app.addRoute(functionOf(app, call, route), key.split(/\s+/)[1], timeout, defaultMs);
  }
}

function readCron(app: Application, call: Call): void {
  app.addTrigger(functionOf(app, call, call.props.get('job')), call, 'schedule', { enabled: call.props.get('enabled') });
}

function readTopic(app: Application, call: Call): void {
  const topic = call.receiver ?? call;
  app.addSource(topic, topic.props.get('cdk', 'topic', 'topicName'));
  deliver(app, call, option(call, 'subscribers'), 'sns', { source: referenceTo(topic) });
}

function readRules(app: Application, call: Call): void {
  for (const [, rule] of app.entries(option(call, 'rules'), 'The rules of an event bus')) {
    deliver(app, call, rule.get('targets'), 'eventbridge', { names: rule.get('pattern', 'detailType') });
  }
}

/** `bus.subscribe('order.created', { handler })`, with an optional scope first. */
function readBusSubscriber(app: Application, call: Call): void {
  const first = call.scope ? 1 : 0;
  app.addTrigger(functionOf(app, call, call.args.get(first + 1)), call, 'eventbridge', { names: call.args.get(first) });
}

function deliver(app: Application, call: Call, targets: Tree, type: string, source: EventSource): void {
  for (const [, target] of app.entries(targets, `The targets of ${(call.receiver ?? call).name}`)) {
    const resource = target.get('queue').or(target.get('topic'));
    if (/Queue$|Topic$/.test(app.calls.of(resource)?.type ?? '')) app.subscribeQueue(resource, call, type, source);
    else if (target.get('type').text !== 'log_group') app.addTrigger(functionOf(app, call, target), call, type, source);
  }
}
