import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { failures, itemOf, lambda, reviewOf, type Files } from './support.ts';

const IMPORTS = `import * as cdk from 'aws-cdk-lib';
import { Duration, aws_sqs as sqs, aws_sns as sns, aws_apigateway as gateway } from 'aws-cdk-lib';
import { NodejsFunction } from 'aws-cdk-lib/aws-lambda-nodejs';
import { SqsEventSource } from 'aws-cdk-lib/aws-lambda-event-sources';
import { SqsSubscription } from 'aws-cdk-lib/aws-sns-subscriptions';
import path from 'node:path';
const code = { entry: path.join(__dirname, '../src/send.js'), handler: 'run' };
`;

function cdk(body: string, declarations = '', stacks = "new Shop(app, 'Shop', { seconds: 4 });"): Files {
  return {
    ...lambda,
    'cdk.json': '{ "app": "npx ts-node --prefer-ts-exts bin/app.ts" }',
    'bin/app.ts': `import { App } from 'aws-cdk-lib';\nimport { Shop } from '../lib/shop';\nconst app = new App();\n${stacks}`,
    'lib/shop.ts': `${IMPORTS}${declarations}
      export class Shop extends cdk.Stack { constructor(scope, id, props) { super(scope, id, props);\n${body} } }`,
  };
}

function sst2(body: string, defaults = ''): Files {
  return {
    ...lambda,
    'sst.config.ts': `import { Api, Cron, Queue, Table, Topic, EventBus, use } from 'sst/constructs';
      function Storage({ stack }) { stack.setDefaultFunctionProps({ timeout: 1 }); return { jobs: new Queue(stack, 'jobs') }; }
      function Main({ stack, app }) { const { jobs } = use(Storage); ${body} }
      export default { stacks(app) { ${defaults}; app.stack(Storage).stack(Main); } };`,
  };
}

function sst3(body: string): Files {
  const config = "export default $config({ async run() { await import('./infra/main'); } });";
  return { ...lambda, 'sst.config.ts': config, 'infra/main.ts': body };
}

const fn = (options = ''): string => `new NodejsFunction(this, 'Send', { ...code, ${options} })`;
const notes = (review: Review, id: string): string =>
  itemOf(review, id)
    .evidence.map(({ note }) => note)
    .join('\n');
const consumed = ({ serviceDependencies }: Review): string[] => serviceDependencies.flatMap(({ consumes }) => consumes).sort();

describe('the timeout of a function', () => {
  it.each<[string, Files, string]>([
    ['the CDK default', cdk(fn()), '3 s'],
    ['stack properties', cdk(fn('timeout: Duration.seconds(props.seconds)')), '4 s'],
    ['a loop', cdk(`for (const [, { s }] of Object.entries({ a: { s: 9 }, b: { s: 2 } })) ${fn('timeout: Duration.seconds(s)')};`), '2 s'],
    ['a callback', cdk(`const all = [9]; all.push(2); all.forEach((s) => ${fn('timeout: Duration.seconds(s)')});`), '2 s'],
    ['a branch', cdk(`let s = 1; if (props.seconds > 3) s = 7; ${fn('timeout: Duration.seconds(s)')}`), '7 s'],
    ['a write that is skipped', cdk(`const more = {}; if (props.slow) more.timeout = Duration.minutes(1); ${fn('...more')}`), '3 s'],
    [
      'a subclass',
      cdk(
        "new Worker(this, 'Send', { timeout: Duration.seconds(8) })",
        `class Worker extends NodejsFunction {
      constructor(scope, id, { timeout, ...rest }) {
        super(scope, id, { ...code, ...rest, timeout: timeout ?? Duration.seconds(1) }); } }`,
      ),
      '8 s',
    ],
    [
      'fields and methods',
      cdk(
        'new Builder(6).build()',
        `class Builder { limit = Duration.seconds(this.s); constructor(private s) {}
      build() { return ${fn('timeout: this.limit')}; } }`,
      ),
      '6 s',
    ],
    ['import.meta', cdk(fn("entry: new URL('../src/send.js', import.meta.url).pathname")), '3 s'],
    [
      'the production stack',
      cdk(fn('timeout: Duration.seconds(props.s)'), '', "new Shop(app, 'ShopDev', { s: 1 }); new Shop(app, 'Shop', { s: 9 });"),
      '9 s',
    ],
    [
      'CDK 1',
      cdk(
        `new l.Function(this, 'Send', {
      runtime: l.Runtime.NODEJS_14_X, code: l.Code.fromAsset('src'), handler: 'send.run', timeout: core.Duration.seconds(7) })`,
        "const l = require('@aws-cdk/aws-lambda'); const core = require('@aws-cdk/core');",
      ),
      '7 s',
    ],
    ['the SST 2 default', sst2("new Cron(stack, 'c', { job: 'src/send.run' })"), '10 s'],
    [
      'application defaults',
      sst2("jobs.addConsumer(stack, 'src/send.run')", "app.setDefaultFunctionProps({ timeout: '7 seconds' })"),
      '7 s',
    ],
    [
      'the stage',
      sst2(
        "new Api(stack, 'a', { defaults: { function: { timeout: app.stage === 'prod' ? 4 : 20 } }, routes: { 'GET /': 'src/send.run' } })",
      ),
      '4 s',
    ],
    [
      'the stage that deploys most',
      sst2(`const big = app.stage === 'production';
      if (app.stage === 'prod') new Cron(stack, 'c', { job: 'src/send.run' })`),
      '10 s',
    ],
    ['the SST 3 default', sst3("new sst.aws.ApiGatewayV2('Api').route('GET /', 'src/send.run')"), '20 s'],
    [
      'an SST 3 cron',
      sst3("new sst.aws.Cron('c', { function: { handler: 'src/send.run', timeout: $dev ? '1 minute' : '4 seconds' } })"),
      '4 s',
    ],
  ])('follows %s', async (_, files, timeout) => {
    const review = await reviewOf(files);
    expect(notes(review, '1.2')).toContain(`the Lambda timeout is ${timeout}`);
    expect(review.blindSpots).toEqual([]);
  });

  it.each<[string, Files]>([
    ['context', cdk(fn("timeout: Duration.seconds(this.node.tryGetContext('seconds'))"))],
    ['the environment', cdk(fn("timeout: Duration.seconds((process.env.STAGE ?? 'dev') === 'dev' ? 1 : 60)"))],
    ['an unknown spread', cdk("new NodejsFunction(this, 'Send', { ...load(), ...code })")],
    ['a conditional write', cdk(`const more = {}; if (process.env.SLOW) more.timeout = Duration.minutes(1); ${fn('...more')}`)],
    ['a conditional variable', cdk(`let s = 1; if (process.env.SLOW) s = 7; ${fn('timeout: Duration.seconds(s)')}`)],
    ['an override', cdk(`${fn()}.node.defaultChild.addPropertyOverride('Timeout', 60)`)],
    [
      'a transform',
      sst3("$transform(sst.aws.Function, (a) => { a.timeout ??= '1 second'; }); new sst.aws.Function('f', { handler: 'src/send.run' })"),
    ],
  ])('is unresolved after %s', async (_, files) => {
    expect(notes(await reviewOf(files), '1.2')).toContain('the Lambda timeout could not be resolved');
  });

  it('is reported by function name where handlers share an export name', async () => {
    const files = cdk(`${fn()}; new NodejsFunction(this, 'Idle', { entry: 'src/idle.js', handler: 'run' })`);
    expect(notes(await reviewOf({ ...files, 'src/idle.js': 'export function run() {}' }), '1.2')).toContain('Send in mailer can take');
  });

  it('yields to a shorter gateway timeout', async () => {
    const integration = `new gateway.LambdaIntegration(${fn('timeout: Duration.minutes(1)')}, { timeout: Duration.seconds(2) })`;
    const review = await reviewOf(cdk(`new gateway.RestApi(this, 'Api').root.addResource('mail').addMethod('POST', ${integration})`));
    expect(failures(review, '1.2').join()).toContain('the gateway timeout is 2 s');
  });
});

describe('event sources', () => {
  const consumer = (options: string): Files =>
    cdk(`${fn()}.addEventSource(new SqsEventSource(new sqs.Queue(this, 'jobs', { ${options} })))`);

  it.each<[string, Files, string]>([
    ['a plain queue', consumer(''), 'with no dead-letter queue'],
    [
      'a dead-letter queue',
      consumer("deadLetterQueue: { queue: new sqs.Queue(this, 'failed'), maxReceiveCount: 3 }"),
      'keeps the messages',
    ],
    ['unknown options', consumer('...load()'), 'may be set up elsewhere'],
    [
      'an option that SST ignores',
      sst2("jobs.addConsumer(stack, { function: 'src/send.run', deadLetterQueue: new Queue(stack, 'failed').cdk.queue })"),
      'with no dead-letter queue',
    ],
    ['a table stream', sst2("new Table(stack, 'orders', { consumers: { a: 'src/send.run' } })"), 'until its records expire'],
    [
      'dlq',
      sst3("new sst.aws.Queue('jobs', { dlq: new sst.aws.Queue('failed').arn }).subscribe('src/send.run', { batch: { size: 1 } })"),
      'keeps the messages',
    ],
  ])('judges %s', async (_, files, note) => {
    expect(notes(await reviewOf(files), '3.8')).toContain(note);
  });

  it.each<[Files, string[]]>([
    [
      cdk(`const jobs = new sqs.Queue(this, 'jobs'); new sns.Topic(this, 'orders').addSubscription(new SqsSubscription(jobs));
      ${fn('events: [new SqsEventSource(jobs)]')}`),
      ['jobs', 'orders'],
    ],
    [
      sst2(
        "new Topic(stack, 'orders', { subscribers: { a: 'src/send.run' } }); new EventBus(stack, 'b').subscribe('paid', { handler: 'src/send.run' })",
      ),
      ['orders', 'paid'],
    ],
    [sst3("new sst.aws.Bus('b').subscribe('Mail', 'src/send.run', { pattern: { detailType: ['paid'] } })"), ['paid']],
  ])('lists subscriptions %#', async (files, topics) => {
    expect(consumed(await reviewOf(files))).toEqual(topics);
  });

  it('names the event type that a function publishes', async () => {
    const code = `import { EventBridgeClient, PutEventsCommand } from '@aws-sdk/client-eventbridge';
      export const run = () =>
        new EventBridgeClient().send(new PutEventsCommand({ Entries: [{ DetailType: process.env.DETAIL_TYPE }] }));`;
    const review = await reviewOf({ ...cdk(fn("environment: { DETAIL_TYPE: 'paid' }")), 'src/send.js': code });
    expect(review.serviceDependencies.flatMap(({ publishes }) => publishes)).toEqual(['paid']);
  });
});

it.each<[string, Files]>([
  ['Whether the function Send is deployed', cdk(`for (const name of load()) ${fn()};`)],
  ['Whether the function Send is deployed', cdk(`load().forEach(() => ${fn()});`)],
  ['The construct widgets.Widget is not read', cdk("new Widget(this, 'w')", "import { Widget } from 'widgets';")],
  ['The construct sst.aws.Service is not read', sst3("new sst.aws.Service('api', {})")],
  ['Only the stage production', sst2("if (app.stage === 'blue') jobs.addConsumer(stack, 'src/send.run')")],
  ['The routes of a', sst2("new Api(stack, 'a', { routes: load() })")],
  ['Part of this application', cdk('again()', 'function again() { again(); }')],
  ['was seen to import these resources', { ...cdk(fn()), 'lib/other.ts': `${IMPORTS}${fn()}` }],
  ['No TypeScript or JavaScript entry', { ...lambda, 'cdk.json': '{ "app": "python3 app.py" }' }],
])('names the blind spot: %s', async (reason, files) => {
  expect(JSON.stringify((await reviewOf(files)).blindSpots)).toContain(reason);
});
