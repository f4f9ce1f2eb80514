import { describe, expect, it } from 'vitest';
import { edges, failures, get, itemOf, reviewOf, route, server, service, workload, type Files } from './support.ts';
import { modelOf } from '../support/system-model.ts';

function typed(name: string, code: string): Files {
  return { ...server(name, "import './code.ts';"), [`${name}/code.ts`]: code };
}

const targets = { ...server('users'), ...service('billing', "require('express')().listen(process.env.PORT || 4002);") };
const axios = "import axios from 'axios';\n";
const proxy = "import { createProxyMiddleware } from 'http-proxy-middleware';\n";
const call = 'const call = (config) => fetch(config.usersUrl);\n';
const config = { 'web/config.ts': 'export default { one: { url: process.env.USERS_URL }, two: { url: process.env.BILLING_URL } };' };

describe('joins by address', () => {
  it.each<[string, string, Files?]>([
    ['a variable', 'fetch(`${process.env.USER_SERVICE_URL}/a`);'],
    ['a variable that starts with its owner', 'fetch(process.env.WEB_USERS_URL);'],
    ['a host and a port', "const { USERS_HOST, USERS_PORT } = process.env; fetch('http://' + USERS_HOST + ':' + USERS_PORT + '/a');"],
    ['a configuration key', "import config from 'config'; fetch(config.get('services.users.url') + '/a');"],
    ['a configuration object', "import config from './config'; fetch(new URL('/a', config.one.url));", config],
    ['a key that a caller gives', "import config from './config'; const call = (name) => fetch(config[name].url); call('one');", config],
    ['an example file', 'fetch(process.env.PEOPLE);', { 'web/.env.example': 'PEOPLE=http://users:3000' }],
    ['a base URL', `${axios}const http = axios.create({ baseURL: process.env.USERS_API }); http.get('/a');`],
    [
      'a base class',
      `${axios}class Base { constructor(url) { this.http = axios.create({ baseURL: url }); } }
      export class People extends Base { constructor() { super(process.env.USERS_URL); } }`,
    ],
    [
      'a container',
      `${axios}export class Forwarder {
      constructor(@inject(TYPES.USERS_URL) private one: string, @inject(TYPES.BILLING_URL) private two: string) {}
      load() { return { link: this.two, user: this.call({ at: this.one }) }; }
      call({ at }) { return this.send(at); }
      send(at) { return axios.request({ url: \`\${at}/a\` }); } }`,
    ],
    [
      'a proxy table',
      `${proxy}const table = { '/a': process.env.USERS_URL };
      Object.entries(table).forEach(([path, target]) => app.use(path, createProxyMiddleware({ target })));`,
    ],
    [
      'a proxy list',
      `${proxy}for (const one of [{ url: '/a', proxy: { target: process.env.USERS_URL } }]) createProxyMiddleware(one.proxy);`,
    ],
    [
      'a NestJS HTTP service',
      `import { HttpService } from '@nestjs/axios'; import { ConfigService } from '@nestjs/config';
      export class People { private at: string;
        constructor(private http: HttpService, settings: ConfigService) { this.at = settings.get<string>('users.url', ''); }
        load() { return this.http.get(this.at + '/a'); } }`,
    ],
    [
      'a getter',
      `class Settings { get people() { return read('USERS_URL'); } }
      export class People { constructor(private all: Settings) {} load() { return fetch(this.all.people); } }`,
    ],
    [
      'a validated environment',
      "import { env } from './env'; fetch(env.USERS_URL);",
      { 'web/env.ts': 'export const env = check(schema);' },
    ],
    [
      'a client in a wrapper class',
      `${axios}class Http { constructor(at) { this.client = this.make(at); }
      make(at) { return axios.create({ baseURL: at }); } } new Http(\`\${config.USERS_BASE_URL}/v1\`);`,
    ],
    ['the settings of a context', `${call}export const load = (ctx) => call(ctx.config);`],
    ['a setting that data may override', "import config from 'config'; export const load = (job) => fetch(job.url ?? config.usersUrl);"],
    ['a port variable', 'fetch(`http://localhost:${process.env.USERS_PORT}/a`);'],
    ['a host that a caller gives', "const call = (name) => fetch(`http://${name}-srv:3000/a`); call('users');"],
    ['a proxy function', "import forward from 'express-http-proxy'; app.use('/a', forward(process.env.USERS_URL, {}));"],
    ['a proxy server', "require('http-proxy').createProxyServer().web(req, res, { target: process.env.USERS_URL }, next);"],
    ['a data source', 'export class People extends RESTDataSource { baseURL = process.env.USERS_URL; }'],
    ['a Fastify proxy', "app.register(require('@fastify/http-proxy'), { upstream: process.env.USERS_URL });"],
    ['a subgraph', "new IntrospectAndCompose({ subgraphs: [{ name: 'a', url: process.env.USERS_GRAPHQL_URL }] });"],
  ])('follows %s', async (_, code, files = {}) => {
    expect(edges(await reviewOf({ ...targets, ...typed('web', code), ...files }))).toEqual(['web -> users?']);
  });

  it.each<[string, string, Files?]>([
    ['a setting that no request uses', "import config from './config'; console.log(config.one.url); fetch(other);", config],
    ['a setting in the query', 'fetch(`${other}/a?next=${process.env.USERS_URL}`);'],
    ['data that is named like a service', 'export const load = (user, userUrl) => [fetch(user.url), fetch(userUrl)];'],
    [
      'settings from a request',
      `class Hook { constructor(config) { this.config = config; } ring() { return fetch(this.config.billingUrl); } }
      app.post('/a', (req) => new Hook(req.body.customer).ring());`,
    ],
    ['settings from a store', `${call}call(await tenants.findOne({ id }));`],
    ['settings from a response', `${call}call(await (await fetch(other)).json());`],
    ['the settings of a tenant', `${call}export const ring = ({ tenant }) => call(tenant.config);`],
    ['a subdomain of a vendor', "const call = (name) => fetch(`https://${name}.vendor.com/a`); call('users');"],
    ['a vendor in the name', 'fetch(process.env.GOOGLE_USERS_URL);'],
    ['a vendor as the default', "fetch(process.env.BILLING_URL ?? 'https://api.stripe.com');"],
    ['another host in an example file', 'fetch(process.env.USERS_URL);', { 'web/.env.example': 'USERS_URL=http://keycloak:8080' }],
    ['a port that several services open', "fetch('http://localhost:3000/a');"],
  ])('ignores %s', async (_, code, files = {}) => {
    expect(edges(await reviewOf({ ...targets, ...typed('web', code), ...files }))).toEqual([]);
  });

  it.each([
    ['WEBHOOK_URL', '', []],
    ['WEBHOOK_URL', 'http://localhost:9999', []],
    ['WEBHOOK_URL', 'http://localhost:3000', ['web -> webhook?']],
    ['WEBHOOK_URL', 'http://webhook', ['web -> webhook?']],
    ['WEBHOOK_SERVICE_URL', '', ['web -> webhook?']],
  ])('needs more than a generic word: %s=%s', async (name, value, expected) => {
    const web = { ...server('web', `fetch(process.env.${name});`), 'web/.env.example': `${name}=${value}` };
    expect(edges(await reviewOf({ ...web, ...server('webhook') }))).toEqual(expected);
  });

  it('does not call the address of a customer a setting', async () => {
    const review = await reviewOf(server('web', call + route('/a', 'call(req.body.customer)')));
    expect(review.serviceDependencies).toMatchObject([{ peer: 'HTTP (unresolved)' }]);
  });

  it('replaces a local port with the service that opens it', async () => {
    const review = await reviewOf({ ...targets, ...server('web', route('/a', get('http://localhost:4002/a'))) });
    expect(review.serviceDependencies).toMatchObject([{ service: 'web', peer: 'billing', via: 'port 4002', inferred: true, calls: 1 }]);
  });

  it('joins only the callers of a shared client', async () => {
    const review = await reviewOf({
      ...targets,
      'shared/clients.js': `${axios}export const users = axios.create({ baseURL: process.env.USERS_URL });
        export const bill = () => fetch(process.env.BILLING_URL);`,
      ...server('web', `import { users } from '../shared/clients.js';\n${route('/a', "users.get('/a')")}`),
      ...server('office', `import { bill } from '../shared/clients.js';\n${route('/a', 'bill()')}`),
    });
    expect(edges(review)).toEqual(['office -> billing?', 'web -> users?']);
  });

  it('does not join a service that constructs a shared client and never uses it', async () => {
    const creates = "import { People } from '../shared/people.js';\nconst people = new People(process.env.USERS_URL);\n";
    const review = await reviewOf({
      ...targets,
      'shared/people.js': 'export class People { constructor(at) { this.at = at; } load() { return fetch(this.at); } }',
      ...server('web', creates + route('/a', 'people.load()')),
      ...server('office', creates),
    });
    expect(edges(review)).toEqual(['web -> users?']);
  });

  it('neither fails nor passes on an inferred cycle', async () => {
    const to = (name: string): string => `app.register(require('@fastify/http-proxy'), { upstream: process.env.${name}_URL });`;
    const review = await reviewOf({ ...server('web', to('USERS')), ...server('users', to('WEB')) });
    expect(edges(review)).toEqual(['users -> web?', 'web -> users?']);
    expect(modelOf(review).chains.filter(({ inferred }) => !inferred)).toEqual([]);
    for (const id of ['1.6', '2.1', '2.4']) expect(['fail', 'pass', 'n/a']).not.toContain(itemOf(review, id).verdict);
  });

  it('draws no edge to a service that the caller contains', async () => {
    const all = server('all', "import '../users/main.js'; fetch(process.env.USERS_URL); fetch(process.env.BILLING_URL);");
    expect(edges(await reviewOf({ ...targets, ...all }))).toEqual(['all -> billing?']);
  });

  it.each([
    ['built().listen(80);', ['web -> mail?']],
    ['', []],
  ])('calls a worker only if it opens a port: %s', async (listens, expected) => {
    const mail = service('mail', `import { Worker } from 'bullmq'; new Worker('send', async () => {}); ${listens}`);
    expect(edges(await reviewOf({ ...mail, ...server('web', 'fetch(process.env.MAIL_URL);') }))).toEqual(expected);
  });

  it('prints no credentials', async () => {
    const files = { ...targets, ...typed('web', 'fetch(process.env.PEOPLE_URL);'), 'web/.env': 'PEOPLE_URL=http://me:hunter2@users/a' };
    expect(JSON.stringify(await reviewOf(files))).not.toContain('hunter2');
  });
});

describe('joins by message', () => {
  const kafka = "import { Kafka } from 'kafkajs';\nconst kafka = new Kafka({ brokers: [process.env.BROKER] });\n";
  const sends = (topic: string): string => `${kafka}await kafka.producer().send({ topic: ${topic}, messages: [] });`;
  const reads = (topic: string): string =>
    `${kafka}const reader = kafka.consumer({}); await reader.subscribe({ topic: ${topic} }); await reader.run({ eachMessage() {} });`;

  it('keeps the broker, and judges its connection once', async () => {
    const review = await reviewOf({
      ...server('web', sends("'paid'")),
      ...workload('web', { env: { BROKER: 'kafka:9092' } }),
      ...server('mail', reads("'paid'")),
      ...server('stock', reads("'sold'")),
      ...server('far', reads("'paid'")),
      ...workload('far', { env: { BROKER: 'other:9092' } }),
    });
    expect(edges(review)).toEqual(['web ~> mail']);
    expect(review.serviceDependencies.filter((row) => row.service === 'web')).toMatchObject([
      { peerKind: 'broker' },
      { via: 'topic paid', publishes: ['paid'], failsWith: [] },
    ]);
    expect(failures(review, '1.6').join()).not.toContain('to mail');
  });

  it.each([
    ['PAID_TOPIC', ['web ~> mail?', 'web ~> stock?']],
    ['KAFKA_TOPIC', []],
  ])('compares the variable %s', async (name, expected) => {
    const topic = `process.env.${name}`;
    const pair = { ...server('web', sends(topic)), ...server('mail', reads(topic)) };
    expect(edges(await reviewOf(pair))).toEqual(['web ~> mail?']);
    expect(edges(await reviewOf({ ...pair, ...server('stock', reads(topic)) }))).toEqual(expected);
  });

  it('routes through an exchange', async () => {
    const open = "import amqp from 'amqplib';\nconst channel = await (await amqp.connect(url)).createChannel();\n";
    const binds = (key: string): string =>
      `${open}const { queue } = await channel.assertQueue('');
      channel.bindQueue(queue, 'shop', '${key}'); channel.consume(queue, () => {});`;
    const web = server('web', `${open}const send = (key) => channel.publish('shop', key, body); send('order.paid');`);
    expect(edges(await reviewOf({ ...web, ...server('mail', binds('order.*')), ...server('stock', binds('item.#')) }))).toEqual([
      'web ~> mail?',
    ]);
  });

  it('does not join every user of an exchange whose keys are unresolved', async () => {
    const bus = `import amqp from 'amqplib';\nconst channel = await (await amqp.connect(url)).createChannel();
      channel.bindQueue(queue, 'shop', wanted); channel.consume(queue, () => {}); channel.publish('shop', event.name, body);`;
    expect(edges(await reviewOf({ ...server('web', bus), ...server('mail', bus), ...server('stock', bus) }))).toEqual([]);
  });

  it('matches NestJS patterns, and tells equal ones by the client', async () => {
    const nest = "import { ClientProxy, EventPattern, MessagePattern } from '@nestjs/microservices';\n";
    const lists = `${nest}export class Handler { @MessagePattern({ v: 1, cmd: 'list' }) list() {} }`;
    const review = await reviewOf({
      ...typed(
        'web',
        `${nest}export class Web { constructor(@Inject('USER_SERVICE') private one: ClientProxy, private bus: ClientProxy) {}
        run() { this.bus.emit('seen', {}); return this.one.send({ cmd: 'list', v: 1 }, {}); } }`,
      ),
      ...typed('users', lists),
      ...typed('stock', lists),
      ...typed('mail', `${nest}export class Mail { @EventPattern('seen') seen() {} }`),
    });
    expect(edges(review)).toEqual(['web -> users?', 'web ~> mail?']);
  });

  it('matches a worker that takes the name of its queue', async () => {
    const queue = "import { Queue, Worker } from 'bullmq';\nconst jobs = new Queue('send');\n";
    const mail = server('mail', `${queue}const start = (one) => new Worker(one.name, async () => {}); start(jobs);`);
    expect(edges(await reviewOf({ ...server('web', `${queue}await jobs.add('a');`), ...mail }))).toEqual(['web ~> mail?']);
  });

  it('matches classes that pass the name of their queue to a shared driver', async () => {
    const uses = (name: string, queue: string): string => `import { ${queue}, BaseWorker } from '../shared/queues';
      export class Step extends BaseWorker {
        constructor(private next: ${queue}) { super('${name}'); this.start(() => this.next.add({})); } }`;
    const review = await reviewOf({
      'shared/queues.ts': `import { Queue, Worker } from 'bullmq';
        class Driver { private queue: Queue;
          open(name) { this.queue = new Queue(name); }
          work(name, run) { const Kind = isPro ? require('pro').Worker : Worker; return new Kind(name, run); }
          add(job) { return this.queue.add('job', job); } }
        class BaseQueue { constructor(private name: string, private driver: Driver) {}
          open() { this.driver.open(this.name); }
          add(job) { return this.driver.add(job); } }
        export class BaseWorker { private driver = new Driver(); constructor(private name: string) {}
          start(run) { this.driver.work(this.name, run); } }
        export class Orders extends BaseQueue { constructor() { super('orders', new Driver()); this.open(); } }
        export class Mails extends BaseQueue { constructor() { super('mails', new Driver()); this.open(); }
          add(job) { return super.add(job); } }`,
      ...typed('web', uses('requests', 'Orders')),
      ...typed('stock', uses('orders', 'Mails')),
      ...typed('mail', uses('mails', 'Mails')),
    });
    expect(edges(review)).toEqual(['stock ~> mail?', 'web ~> stock?']);
  });

  it.each([
    ['event.name', ['untraced messages']],
    ["'sold'", []],
  ])('names a blind spot only for an unresolved topic: %s', async (topic, expected) => {
    const review = await reviewOf({ ...server('web', sends(topic)), ...server('mail', reads("'paid'")) });
    expect(edges(review)).toEqual([]);
    expect(review.blindSpots.map(({ kind }) => kind)).toEqual(expected);
  });

  it('matches an injected queue', async () => {
    const bull = "import { InjectQueue, Processor } from '@nestjs/bullmq';\nimport { Queue } from 'bullmq';\n";
    const review = await reviewOf({
      ...typed(
        'web',
        `${bull}export class Web { constructor(@InjectQueue('send') private jobs: Queue) {}
        run() { return this.jobs.add('a'); } }`,
      ),
      ...typed('mail', `${bull}@Processor('send') export class Mail { process() {} }`),
    });
    expect(edges(review)).toEqual([expect.stringContaining('web ~> mail')]);
  });

  it('matches event classes of an installed package', async () => {
    const event = (base: string, name: string): string =>
      `import { ${base}, Topics } from '@shop/events';\nexport class One extends ${base} { topic = Topics.${name}; }`;
    const files = {
      ...typed('web', event('Producer', 'Paid')),
      ...typed('mail', event('Consumer', 'Paid')),
      ...typed('stock', event('Consumer', 'Sold')),
    };
    expect(edges(await reviewOf(files))).toEqual(['web ~> mail?']);
  });
});

describe('joins by RPC service', () => {
  const grpc = "import * as grpc from '@grpc/grpc-js';\nconst { shop } = grpc.loadPackageDefinition(definition);\n";
  const nest = "import { GrpcMethod } from '@nestjs/microservices';\n";
  const connect = "import { createClient } from '@connectrpc/connect';\nimport { People, Other } from '@shop/proto';\n";

  it.each([
    [
      'grpc-js',
      `${grpc}new shop.People(at, grpc.credentials.createInsecure()).find({}, done);`,
      `${grpc}rpc.addService(shop.People.service, {});`,
    ],
    ['NestJS', `${nest}client.getService('PeopleService');`, `${nest}export class One { @GrpcMethod('PeopleService') find() {} }`],
    [
      'Connect',
      `${connect}await createClient(People, transport).find({});`,
      `${connect}export default (router) => router.service(People, {});`,
    ],
    [
      'tRPC',
      "import { createTRPCClient } from '@trpc/client';\nimport type { People } from '../users/code';\n" +
        'createTRPCClient<People>({}).a.query();',
      "import { createHTTPServer } from '@trpc/server/adapters/standalone';\n" +
        'createHTTPServer({ router }); export type People = typeof router;',
    ],
  ])('matches %s', async (_, client, serves) => {
    const review = await reviewOf({
      ...typed('web', client),
      ...typed('users', serves),
      ...typed('stock', serves.replaceAll('People', 'Other')),
    });
    expect(edges(review)).toEqual(['web -> users?']);
    expect(review.serviceDependencies.filter((row) => row.service === 'web')).toHaveLength(1);
  });
});
