import { describe, expect, it } from 'vitest';
import { riskOfRule } from '../../checklist/guidelines/risk-kinds.ts';
import { rules } from '../../rules/registry.ts';
import { analyse, buildReview, type Review } from '../../src/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { failures, get, istio, itemOf, lambda, retrying, reviewOf, route, sam, server, service, workload, type Files } from './support.ts';
import { modelOf, waitingEntries } from '../support/system-model.ts';

const edges = ({ serviceDependencies }: Review): readonly string[] =>
  serviceDependencies.map(({ service: from, peer }) => `${from} → ${peer}`);

function failingWith({ services, serviceDependencies }: Review, peer: string): readonly string[] {
  return serviceDependencies
    .filter((row) => row.peer === peer)
    .flatMap(({ failsWith }) => failsWith)
    .flatMap(({ service: name, entryPoints }) =>
      entryPoints.map((index) => `${name} ${services.find((one) => one.name === name)?.entryPoints[index]?.name ?? ''}`),
    );
}

const kafka = "import { Kafka } from 'kafkajs';\nconst kafka = new Kafka({ brokers: [process.env.KAFKA] });\n";

const shop: Files = {
  ...server(
    'web',
    `const ask = (url) => fetch(url);
    ${route('/basket', 'ask(`${process.env.ORDERS_URL}/orders/${req.query.id}`)')}
    ${route('/imprint', 'ask(`${process.env.ORDERS_URL}/about`)')}
    ${route('/rates', "ask('https://rates.acme.dev/eur')")}`,
  ),
  ...workload('web', { env: { ORDERS_URL: 'http://orders' } }),
  ...server(
    'orders',
    `${kafka}import pg from 'pg'; import Stripe from 'stripe';
    const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
    const stripe = new Stripe(process.env.STRIPE_KEY);
    const producer = kafka.producer();
    ${route('/orders/:id', "db.query('SELECT 1')")}
    app.post('/orders/:id', async (req, res) => {
      await stripe.charges.create({ amount: 1 });
      await db.query('INSERT INTO orders VALUES ($1)', [req.params.id]);
      await producer.send({ topic: process.env.TOPIC, messages: [{ value: req.params.id }] });
      res.end();
    });`,
  ),
  ...workload('orders', { replicas: 1, env: { DATABASE_URL: 'postgres://orders-db/orders', KAFKA: 'kafka:9092', TOPIC: 'order-paid' } }),
  ...service(
    'mail',
    `${kafka}const consumer = kafka.consumer({ groupId: 'mail' });
    await consumer.subscribe({ topic: 'order-paid' });
    await consumer.run({ eachMessage: async () => { console.log('sent'); } });`,
  ),
  ...workload('mail', { env: { KAFKA: 'kafka:9092' } }),
  'search/Dockerfile': 'FROM python:3\nCMD ["python", "main.py"]',
  'search/main.py': '',
};

describe('the system model', () => {
  it('joins services, peers and topics', async () => {
    const review = await reviewOf(shop);
    expect(review.services.map(({ name, kind, analysed, language }) => `${name} ${analysed ? kind : language}`)).toEqual([
      'mail worker',
      'orders server',
      'web server',
      'search python',
    ]);
    expect(edges(review)).toEqual([
      'mail → Kafka',
      'orders → Kafka',
      'orders → PostgreSQL (orders-db)',
      'orders → Stripe',
      'orders → mail',
      'web → orders',
      'web → rates.acme.dev',
    ]);
    expect(modelOf(review).topics).toEqual([{ name: 'order-paid', broker: 'Kafka', publishers: ['orders'], consumers: ['mail'] }]);
    expect(modelOf(review).chains).toMatchObject([{ services: ['web', 'orders'], cycle: false }]);
  });

  it('follows a failure through wrappers and across services, route by route', async () => {
    const review = await reviewOf(shop);
    expect(failingWith(review, 'PostgreSQL (orders-db)')).toEqual(['orders GET /orders/:id', 'orders POST /orders/:id', 'web GET /basket']);
    expect(failingWith(review, 'Stripe')).toEqual(['orders POST /orders/:id']);
    expect(failingWith(review, 'rates.acme.dev')).toEqual(['web GET /rates']);
  });

  it('does not count a call that the handler leaves running', async () => {
    const review = await reviewOf(server('api', `app.get('/a', (req, res) => { void ${get('https://audit.acme.dev')}; res.end(); });`));
    expect([edges(review), failingWith(review, 'audit.acme.dev')]).toEqual([['api → audit.acme.dev'], []]);
  });

  it('gives a service only what it imports from a shared barrel file', async () => {
    const review = await reviewOf({
      ...server('api', `import { rates } from '../shared/index.js';\n${route('/a', 'rates()')}`),
      'shared/index.js': "export * from './rates.js';\nexport * from './tax.js';",
      'shared/rates.js': `export const rates = () => ${get('https://rates.acme.dev')};`,
      'shared/tax.js': `export const tax = () => ${get('https://tax.acme.dev')};`,
    });
    expect(edges(review)).toEqual(['api → rates.acme.dev', '(other code) → tax.acme.dev']);
  });

  it('keeps the subclasses of a shared listener in their own services', async () => {
    const listening = (name: string): Files =>
      service(
        name,
        `import nats from 'node-nats-streaming'; import { Listener } from '../shared/listener.ts';
      class Own extends Listener { subject = '${name}'; async onMessage(message) { await ${get(`https://${name}.acme.dev`)}; message.ack(); } }
      new Own(nats.connect('shop', '${name}')).listen();`,
      );
    const review = await reviewOf({
      ...listening('mail'),
      ...listening('sms'),
      'shared/listener.ts': `import { Stan } from 'node-nats-streaming';
        export abstract class Listener {
          abstract subject: string; abstract onMessage(message: unknown): void;
          constructor(protected client: Stan) {}
          listen() { this.client.subscribe(this.subject).on('message', (message) => { this.onMessage(message); }); }
        }`,
    });
    expect(edges(review)).toEqual(['mail → NATS Streaming', 'mail → mail.acme.dev', 'sms → NATS Streaming', 'sms → sms.acme.dev']);
    expect(review.services.map(({ entryPoints }) => entryPoints.map(({ name }) => name))).toEqual([['on mail'], ['on sms']]);
  });

  it('names a resolver by its method, and joins a GraphQL client to its link', async () => {
    const review = await reviewOf({
      ...service('api', "import './orders.ts';"),
      'api/orders.ts': `import { Mutation } from '@nestjs/graphql'; import { ApolloClient, HttpLink } from '@apollo/client';
        const client = new ApolloClient({ link: new HttpLink({ uri: process.env.CORE_URL }) });
        export class Orders { @Mutation() async cancel() { await client.mutate({}); } }`,
    });
    expect([edges(review), failingWith(review, '$CORE_URL')]).toEqual([['api → $CORE_URL'], ['api Mutation cancel']]);
  });

  it('has one row for many clients of one peer', async () => {
    const list = 'new EC2Client({}).send(new DescribeImagesCommand({}))';
    const review = await reviewOf(
      server('api', `import { EC2Client, DescribeImagesCommand } from '@aws-sdk/client-ec2';\n${route('/a', list)}${route('/b', list)}`),
    );
    expect(review.serviceDependencies).toMatchObject([{ peer: 'AWS EC2', calls: 2, retries: [{ attempts: 3 }] }]);
  });

  it('follows a client that a connect callback receives', async () => {
    const review = await reviewOf(
      server(
        'api',
        `import { MongoClient } from 'mongodb'; let users;
      MongoClient.connect(process.env.MONGO_URL, (error, client) => { users = client.db().collection('users'); });
      ${route('/users', 'users.findOne({})')}`,
      ),
    );
    expect(failingWith(review, 'MongoDB')).toEqual(['api GET /users']);
  });

  it('does not call a dependency read-only beside a save', async () => {
    const review = await reviewOf(
      server(
        'api',
        `import mongoose from 'mongoose'; await mongoose.connect(process.env.MONGO_URL);
      const schema = new mongoose.Schema({}); schema.statics.build = (fields) => new User(fields); const User = mongoose.model('User', schema);
      app.post('/users', async (req, res) => { await User.findOne({}); const user = User.build(req.body); await user.save(); res.end(); });`,
      ),
    );
    expect(review.serviceDependencies.map(({ calls, idempotency }) => [calls, idempotency])).toEqual([[2, 'unknown']]);
  });

  it('prints no credentials', async () => {
    const review = await reviewOf({
      ...server(
        'api',
        `import Redis from 'ioredis'; import Stripe from 'stripe';
        const [a, b, c] = [new Redis(process.env.REDIS_URL), new Redis('redis://hunter2:hunter2@10.1.2.3:6379'), new Redis('redis://hunter2:12/hunter2@cache')];
        const stripe = new Stripe('sk_hunter2');
        ${route('/a', "Promise.all([a.get('k'), b.get('k'), c.get('k'), stripe.charges.list()])")}
        ${route('/b', get('https://hooks.acme.dev/hunter2?token=hunter2'))}
        ${route('/c', get('http://hunter2:hunter2@legacy.acme.dev/'))}
        ${route('/d', get('http://10.1.2.4/a?token=hunter2'))}`,
      ),
      ...workload('api', { env: { REDIS_URL: 'redis://hunter2:hunter2@sessions:6379' } }),
    });
    expect(edges(review)).toContain('api → Redis (sessions)');
    expect(JSON.stringify(review).match(/.{0,60}hunter2/g)).toBeNull();
  });
});

describe('a review', () => {
  it('ranks lost work first, and replicas and breakers low', async () => {
    const { systemRisks } = await reviewOf(shop);
    expect(systemRisks.slice(0, 4).map(({ id }) => id)).toEqual(['poison-message', 'dual-write', 'no-timeout', 'no-drain']);
    expect(systemRisks.filter(({ id }) => id === 'capacity' || id === 'no-breaker').map(({ severity }) => severity)).toEqual([
      'low',
      'low',
    ]);
  });

  it('has a kind of risk for every rule', () => {
    expect(rules.filter(({ id }) => riskOfRule(id) === undefined)).toEqual([]);
  });

  it('asks about the code of the repository', async () => {
    const { questions } = await reviewOf(shop);
    expect(questions[0]?.question).toMatch(/^`stripe.charges.create` moves money/);
    const general = questions.find(({ hotspots }) => hotspots === undefined);
    expect(general?.question).toBe('If orders crashes right after Stripe moves the money, what reconciles the payment?');
    expect(questions.filter(({ at }) => !(at.path in shop))).toEqual([]);
  });

  it('lets a blind spot block the verdicts that it could affect, and no others', async () => {
    const review = await reviewOf({ ...server('api'), 'infra/Pulumi.yaml': 'name: infra\nruntime: nodejs\n' });
    expect(['3.8', '7.1'].map((id) => itemOf(review, id).verdict)).toEqual(['partial', 'n/a']);
    expect(review.blindSpots).toMatchObject([{ path: 'infra/Pulumi.yaml', blocks: expect.arrayContaining(['3.8']) as string[] }]);
    expect(itemOf(await reviewOf({ ...server('api'), 'api/locks.js': 'export function ( {' }), '7.1').verdict).toBe('partial');
  });

  it('is the same from the library as from the command line', async () => {
    const root = scratch({ '.git/': '', ...shop });
    const { stdout } = await fallacies(root, 'review', '--format', 'json');
    expect(buildReview(await analyse({ root }), { date: '2026-03-01' })).toEqual(JSON.parse(stdout));
  });
});

describe('review --service', () => {
  it('covers one service', async () => {
    const review = await reviewOf(shop, '--service', 'web');
    expect(review).toMatchObject({ service: 'web', services: [{ name: 'web' }] });
    expect(edges(review)).toEqual(['web → orders', 'web → rates.acme.dev']);
    expect(new Set(review.findings.map(({ location }) => location.path))).toEqual(new Set(['web/main.js']));
    expect(itemOf(review, '3.9').verdict).toBe('n/a');
  });

  it.each([
    ['shop', 'there is no service "shop"'],
    ['search', 'not written in JavaScript or TypeScript'],
  ])('refuses %s', async (name, message) => {
    const { code, stderr } = await fallacies(scratch({ '.git/': '', ...shop }), 'review', '--service', name);
    expect(code).toBe(2);
    expect(stderr).toContain(`${message}; choose one of: mail, orders, web`);
  });
});

describe('manifests', () => {
  const askStock = get('${process.env.STOCK_URL}/about');
  const code = { ...server('api', route('/a', askStock)), ...server('stock') };
  const deployment = (replicas: number, url: string): string =>
    workload('api', { replicas, env: { STOCK_URL: url } })['k8s/api-deployment.yaml'] ?? '';

  it.each<[string, Files]>([
    ['Kubernetes', { 'k8s/api.yaml': deployment(1, 'http://stock') }],
    [
      'Helm',
      {
        'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
        'chart/values.yaml': 'replicas: 1\nstock: http://stock\n',
        'chart/templates/api.yaml': deployment(7, '{{ .Values.stock }}').replace('7', '{{ .Values.replicas }}'),
      },
    ],
    [
      'kustomize',
      {
        'base/api.yaml': deployment(3, 'http://stock'),
        'base/kustomization.yaml': 'resources: [api.yaml]\n',
        'prod/kustomization.yaml': 'resources: [../base]\nreplicas: [{ name: api, count: 1 }]\n',
      },
    ],
    ['compose', { 'compose.yaml': 'services:\n  api:\n    build: api\n    environment: { STOCK_URL: "http://stock" }\n' }],
  ])('%s gives the peer and the replicas', async (_, files) => {
    const review = await reviewOf({ ...code, ...files });
    expect(edges(review)).toEqual(['api → stock']);
    expect(failures(review, '9.5')).toEqual([expect.stringContaining('api has one replica')]);
  });

  it('Istio multiplies retries and limits the handler', async () => {
    const policy = (host: string, rule: object): Files =>
      istio('VirtualService', host, { hosts: [host], http: [{ route: [{ destination: { host } }], ...rule }] });
    const review = await reviewOf({
      ...code,
      ...server('api', retrying(askStock) + route('/a', 'load()')),
      ...workload('api', { env: { STOCK_URL: 'http://stock' } }),
      ...workload('stock'),
      ...policy('stock', { retries: { attempts: 3 } }),
      ...policy('api', { timeout: '2s' }),
    });
    expect(failures(review, '3.6')).toEqual(['Both the code and the mesh retry api → stock: 3 × 4 = 12 requests.']);
    expect(failures(review, '1.2')).toEqual([expect.stringContaining('but the mesh timeout is 2 s')]);
  });

  it.each<[string, Files]>([
    ['SAM', sam({}, 3)],
    [
      'serverless.yml',
      {
        'serverless.yml': `service: mailer
provider: { name: aws, runtime: nodejs22.x }
functions:
  send: { handler: src/send.run, timeout: 3, events: [{ sqs: { arn: !GetAtt Jobs.Arn } }] }
resources:
  Resources:
    Jobs: { Type: 'AWS::SQS::Queue', Properties: { QueueName: jobs, VisibilityTimeout: 60 } }
`,
      },
    ],
    [
      'Terraform',
      {
        'main.tf': `variable "timeout" { default = 3 }
resource "aws_sqs_queue" "jobs" {
  name = "jobs"
  visibility_timeout_seconds = 60
}
resource "aws_lambda_function" "send" {
  function_name = "send"
  runtime = "nodejs22.x"
  handler = "src/send.run"
  timeout = var.timeout
}
resource "aws_lambda_event_source_mapping" "jobs" {
  event_source_arn = aws_sqs_queue.jobs.arn
  function_name = aws_lambda_function.send.arn
}
`,
      },
    ],
  ])('%s gives the Lambda limit and the queue', async (_, files) => {
    const review = await reviewOf({ ...lambda, ...files });
    expect(failures(review, '1.2')).toEqual([expect.stringMatching(/^run in \w+ can take 5 s, but the Lambda timeout is 3 s/)]);
    expect(failures(review, '3.8')).toEqual(['SQS redelivers a failing jobs message every 60 s, with no dead-letter queue.']);
    expect(waitingEntries(review)).toMatchObject([{ limits: [{ ms: 3000 }] }]);
  });
});
