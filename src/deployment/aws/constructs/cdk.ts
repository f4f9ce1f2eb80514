// The constructs of AWS CDK 1 and 2. SST 1 and 2 applications use them too.
import { directoryOf } from '../../../base/directory-of.ts';
import { baseName } from '../../paths.ts';
import { Tree } from '../../tree.ts';
import { HTTP_API_TIMEOUT_MS, LAMBDA_TIMEOUT_MS, REST_API_TIMEOUT_MS } from '../defaults.ts';
import type { EventSource } from '../triggers.ts';
import type { Application, FunctionDraft } from './application.ts';
import { referenceTo, scopesOf, type Call } from './calls.ts';

/** Reads one call. */
export type Reader = (app: Application, call: Call) => void;

/** The first pattern that matches the type of a call chooses its reader. */
export const CDK_READERS: readonly (readonly [RegExp, Reader])[] = [
  [/^lambda(?:-nodejs|-python|-go)?\.(?:Nodejs|Python|Go|Singleton|DockerImage)?Function$/, readFunction],
  [
    /^sqs\.Queue$/,
    (app, call) => {
      addCdkQueue(app, call, call.props);
    },
  ],
  [/^(?:sns\.Topic|kinesis\.Stream|dynamodb\.Table(?:V2)?)$/, readSource],
  [/\.addEnvironment$/, readVariable],
  [
    /\.addEventSource$/,
    (app, call) => {
      addEventSource(app, app.target(receiverOf(call)), call, call.args.get(0));
    },
  ],
  [/^lambda\.EventSourceMapping$|\.addEventSourceMapping$/, readMapping],
  [/^lambda\.FunctionUrl$|\.addFunctionUrl$|^elasticloadbalancingv2-targets\.LambdaTarget$/, readDirectHttp],
  [
    /^s3-notifications\.LambdaDestination$/,
    (app, call) => {
      app.addTrigger(app.target(call.args.get(0)), call, 's3', {});
    },
  ],
  [/^sns\.Subscription$|\.addSubscription$/, readSubscription],
  [/^events\.Rule(?:\.addTarget)?$|^scheduler\.Schedule$/, readRule],
  [/^apigateway\.LambdaRestApi$|\.(?:addMethod|addProxy)$/, readRestRoute],
  [/^apigatewayv2\.Http(?:Api|Route)$|\.addRoutes$/, readHttpRoute],
  [/\.(?:addPropertyOverride|addOverride|redrivePolicy|visibilityTimeout|timeout)$/, readOverride],
];

/** The object that a method is called on, past an alias. */
export function receiverOf({ receiver, at }: Call): Tree {
  if (receiver?.type === 'lambda.Alias') return receiver.props.get('version');
  if (receiver?.method === 'addAlias') return receiverOf(receiver);
  return receiver ? referenceTo(receiver) : Tree.unknown(at);
}

function readFunction(app: Application, call: Call): void {
  const { props, name, type } = call;
  const language = /^lambda-(python|go)\./.exec(type)?.[1];
  const fn = app.addFunction(call, {
    name,
    ...codeOf(app, call),
    runtime: /Runtime\.([A-Z]+)/.exec(props.get('runtime').partialText)?.[1]?.toLowerCase() ?? language,
    timeout: props.get('timeout'),
    onFailure: props
      .get('deadLetterQueue')
      .or(props.get('onFailure'))
      .or(props.get('deadLetterTopic'))
      .or(props.get('deadLetterQueueEnabled')),
    environment: app.entries(props.get('environment'), `The environment of ${call.isUnnamed ? 'a function' : name}`, ['environment']),
    defaultTimeoutMs: LAMBDA_TIMEOUT_MS,
  });
  for (const source of props.get('events').oneOrMany) addEventSource(app, fn, call, source);
}

function codeOf(app: Application, { props, type, at, name }: Call): Pick<FunctionDraft, 'code' | 'handler'> {
  const asset = app.calls.of(props.get('code'));
  const handler = props.get('handler');
  if (type !== 'lambda-nodejs.NodejsFunction' || asset) {
    const path = (asset && /asset/i.test(asset.method) ? asset.args.get(0) : props.get('entry')).text;
    // Inline code must not be matched to a file that happens to have the handler's name.
    return path === undefined ? { code: undefined, handler: Tree.unknown(at) } : { code: app.path(path), handler };
  }
  // Without `entry`, the function `api` of `stack.ts` is in `stack.api.ts`.
  const entry = props.get('entry').or(Tree.of(at, `/${withoutExtension(at.path)}.${name}.ts`));
  if (entry.text === undefined) return { code: undefined, handler: entry };
  const file = app.path(entry.text);
  const exported = handler.text?.split('.').at(-1) ?? 'handler';
  return { code: directoryOf(file), handler: Tree.of(entry.at, `${withoutExtension(baseName(file))}.${exported}`) };
}

function withoutExtension(path: string): string {
  return path.replace(/\.[cm]?[jt]sx?$/, '');
}

/** Adds a queue with the options of `sqs.Queue`. */
export function addCdkQueue(app: Application, call: Call, props: Tree): void {
  app.addQueue(call, {
    name: props.get('queueName'),
    visibility: props.get('visibilityTimeout'),
    deadLetter: props.get('deadLetterQueue', 'queue'),
    maxReceiveCount: props.get('deadLetterQueue', 'maxReceiveCount'),
  });
}

function readSource(app: Application, call: Call): void {
  app.addSource(call, call.props.get('topicName').or(call.props.get('streamName')).or(call.props.get('tableName')));
}

function readVariable(app: Application, call: Call): void {
  const fn = app.functionAt(receiverOf(call));
  const name = call.args.get(0).text;
  if (name === undefined || call.receiver === undefined) app.notStatic(call, 'An environment variable', ['environment']);
  else fn?.environment.push([name, call.conditional ? Tree.unknown(call.at) : call.args.get(1)]);
}

/** The options of `SqsEventSource`, of the stream sources and of `EventSourceMapping`. */
export function cdkEventSource(source: Tree, props: Tree): EventSource {
  return {
    source,
    enabled: props.get('enabled'),
    batchWindow: props.get('maxBatchingWindow'),
    itemFailures: props.get('reportBatchItemFailures'),
    retries: props.get('retryAttempts'),
    recordAge: props.get('maxRecordAge'),
    onFailure: props.get('onFailure'),
  };
}

/** `fn.addEventSource(new SqsEventSource(queue, { batchSize: 5 }))`. */
export function addEventSource(app: Application, fn: FunctionDraft | undefined, call: Call, value: Tree): void {
  const made = app.calls.of(value);
  if (made === undefined) {
    app.notStatic(call, 'An event source', ['functions', 'queues']);
    return;
  }
  const { method, args } = made;
  const first = args.get(0);
  if (method === 'ApiEventSource') app.addRoute(fn, args.get(1).text, new Tree(call.at), REST_API_TIMEOUT_MS);
  else if (method.includes('Kafka')) app.addTrigger(fn, call, method, { ...cdkEventSource(first, first), names: first.get('topic') });
  else app.addTrigger(fn, call, method, cdkEventSource(first, args.get(1)));
}

function readMapping(app: Application, call: Call): void {
  const props = call.form === 'new' ? call.props : call.args.get(1);
  const source = props.get('eventSourceArn');
  const fn = app.target(call.form === 'new' ? props.get('target') : receiverOf(call));
  app.addTrigger(fn, call, app.calls.of(source)?.type.replace('sst.Queue', 'sqs') ?? source.partialText, cdkEventSource(source, props));
}

function readDirectHttp(app: Application, call: Call): void {
  app.addTrigger(app.target(call.form === 'new' ? call.props.get('function').or(call.args.get(0)) : receiverOf(call)), call, 'http', {});
}

/** `topic.addSubscription(new SqsSubscription(queue))`, `new Subscription(this, 'id', { topic, endpoint: queue.queueArn })`. */
function readSubscription(app: Application, call: Call): void {
  if (call.form !== 'new') {
    deliver(app, call, call.args.get(0), 'sns', { source: receiverOf(call) });
    return;
  }
  const source = { source: call.props.get('topic') };
  app.addTrigger(app.functionAt(call.props.get('endpoint')), call, 'sns', source);
  app.subscribeQueue(call.props.get('endpoint'), call, 'sns', source);
}

/** `new Rule(this, 'id', { schedule, targets })`, `rule.addTarget(new LambdaFunction(fn))`. */
function readRule(app: Application, call: Call): void {
  const { props } = call.receiver ?? call;
  const targets = call.receiver ? call.args.get(0) : props.get('targets').or(props.get('target'));
  const source = { enabled: props.get('enabled'), names: props.get('eventPattern', 'detailType') };
  for (const target of targets.oneOrMany) deliver(app, call, target, props.get('schedule').exists ? 'schedule' : 'eventbridge', source);
}

function deliver(app: Application, call: Call, target: Tree, type: string, source: EventSource): void {
  const wrapper = app.calls.of(target);
  if (wrapper === undefined) app.notStatic(call, 'The target of a rule or topic', ['functions', 'queues']);
  else if (wrapper.method.startsWith('Lambda')) app.addTrigger(app.target(wrapper.args.get(0)), call, type, source);
  else app.subscribeQueue(wrapper.args.get(0), call, type, source);
}

/** `api.root.addResource('orders').addMethod('GET', new LambdaIntegration(fn))`; without an integration, a parent's default. */
function readRestRoute(app: Application, call: Call): void {
  const chain = scopesOf(call);
  const segments = chain.filter(({ method }) => method === 'addResource' || method === 'resourceForPath').map(({ args }) => args.get(0));
  const parts = [...segments.reverse().map(({ partialText }) => partialText), call.method === 'addMethod' ? '' : '{proxy+}'];
  const path = Tree.of(call.at, `/${parts.join('/').split('/').filter(Boolean).join('/')}`).text;
  const defaults = chain
    .filter(({ type }) => type.startsWith('apigateway.'))
    .flatMap(({ args }) => args.items.at(-1)?.content.fields?.get('defaultIntegration') ?? []);
  const integration = [...(call.method === 'addMethod' ? [call.args.get(1)] : []), ...defaults].find(({ exists }) => exists);
  const api = chain.find(({ type }) => type === 'apigateway.LambdaRestApi');
  if (integration) addIntegration(app, integration, path, REST_API_TIMEOUT_MS);
  else if (api && (api !== call || api.props.get('proxy').text !== 'false')) {
    app.addRoute(app.target(api.props.get('handler')), path, api.props.get('integrationOptions', 'timeout'), REST_API_TIMEOUT_MS);
  }
}

/** `api.addRoutes({ path, integration: new HttpLambdaIntegration('id', fn) })`. */
function readHttpRoute(app: Application, call: Call): void {
  const props = call.form === 'new' ? call.props : call.args.get(0);
  if (call.isForeign) app.notStatic(call, 'The receiver of addRoutes');
  const integration = props.get('integration').or(props.get('defaultIntegration'));
  const path = app.calls.of(props.get('routeKey'))?.args.get(0) ?? props.get('path');
  if (integration.exists) addIntegration(app, integration, path.text, HTTP_API_TIMEOUT_MS);
}

function addIntegration(app: Application, value: Tree, path: string | undefined, defaultMs: number): void {
  const made = app.calls.of(value);
  if (made === undefined) app.notStatic(value, 'The integration of a route', ['routes']);
  if (made?.method.includes('Lambda') !== true) return;
  const position = made.method === 'HttpLambdaIntegration' ? 1 : 0;
  const given = made.args.get(position);
  app.addRoute(app.target(given.get('handler').or(given)), path, made.args.get(position + 1, 'timeout'), defaultMs);
}

/** `queue.node.defaultChild.addPropertyOverride('RedrivePolicy', …)`, `cfnQueue.redrivePolicy = …`. */
function readOverride(app: Application, { receiver, form, method, args, at }: Call): void {
  if (receiver) app.override(receiver, form === 'assignment' ? method : args.get(0).partialText, Tree.unknown(at, 'overridden'));
}
