import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { get, itemOf, reviewOf, route, server, service, workload, type Files } from './support.ts';
import { modelOf } from '../support/system-model.ts';

const peersIn = ({ serviceDependencies }: Review): readonly string[] => serviceDependencies.map(({ peer }) => peer);
const app = (code: string, dependencies: Files = {}): Files => ({
  'package.json': JSON.stringify({ name: 'app', dependencies }),
  'src/main.ts': code,
});
const run = (awaited: string): string => `\nexport async function run(input) { await ${awaited}; }`;
const request = (options: string): Files => app(`import axios from 'axios';${run(`axios.request({ ${options} })`)}`);
const withCrmAt = (url: string): Files => ({
  ...app("import express from 'express'; express().get('/', () => fetch(process.env.CRM_URL)).listen(80);"),
  'docker-compose.yml': `services:\n  app:\n    build: .\n    environment:\n      - CRM_URL=${url}\n`,
});

const nest = `import { Inject, Controller } from '@nestjs/common'; import { NestFactory } from '@nestjs/core';
  import { ClientProxy, ClientProxyFactory, ClientsModule, EventPattern, Transport } from '@nestjs/microservices';`;
const handler = "@Controller() export class Events { @EventPattern('paid') async paid(data) {} }";
const sender = "export class Orders { constructor(@Inject('STOCK') private c: ClientProxy) {} go() { return this.c.send('take', 1); } }";
const rabbit = `${nest} const c = ClientProxyFactory.create({ transport: Transport.RMQ, options: { urls: [process.env.MQ_URL] } });`;
const prisma = app(`import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();${run('db.user.findMany()')}`);
const schema = 'generator js {\n provider = "prisma-client-js"\n}\ndatasource db {\n // provider = "sqlite"\n provider = "mysql"\n}';
const sequelize = `import { Sequelize } from 'sequelize'; const db = new Sequelize(process.env.DB_URL);${run("db.query('SELECT 1')")}`;
const bull = `import { Queue } from 'bullmq'; import Redis from 'ioredis';
  const connection = new Redis('redis://jobs:6379'); const queue = new Queue('mail', { connection });`;
const factory = `class Crm { constructor({ url }) { this.url = url; } async load() { await fetch(this.url); } }
  const open = (options) => new Crm(options); open({ url: process.env.CRM_URL });`;
const slack = "import { WebClient } from '@slack/web-api'; const slack = new WebClient('token');";

describe('peer names', () => {
  it('names the client whose option reconnects', async () => {
    const { systemRisks } = await reviewOf(
      app(`${slack} import Redis from 'ioredis'; const redis = new Redis({ retryStrategy: () => 100 });${run("redis.get('a')")}`),
    );
    expect(systemRisks.map(({ what }) => what).join(' ')).toContain('retries its connection to Redis with no attempt limit seen.');
  });

  it.each<[string, Files, readonly string[]]>([
    ['a local port with a default', app(run('fetch(`http://localhost:${process.env.PORT || "4100"}/a`)')), ['localhost:4100']],
    ['an unknown local port', app(run('fetch(`http://localhost:${process.env.PORT}/a`)')), ['localhost:$PORT']],
    [
      'a host among other variables',
      app(run('fetch(`${process.env.SCHEME}://${process.env.USER}:x@${process.env.CRM_HOST}:${process.env.PORT}/a`)')),
      ['$CRM_HOST'],
    ],
    ['a variable in the query', app(run('fetch(`https://${input}/a?key=${process.env.KEY}`)')), ['HTTP (unresolved)']],
    ['an empty base URL', request("url: 'https://crm.io/a', baseURL: ''"), ['crm.io']],
    ['a full URL beside a base URL', request("url: 'https://crm.io/a', baseURL: 'https://erp.io'"), ['crm.io']],
    ['a path after its base URL', request("baseURL: 'https://erp.io', url: 'a'"), ['erp.io']],
    ['an address that is set to none', withCrmAt('none'), ['$CRM_URL']],
    ['a host that starts with none', withCrmAt('http://nonesuch'), ['nonesuch']],
    ['a Nest proxy', app(rabbit + run("c.send('take', 1)")), ['RabbitMQ']],
    [
      'a Nest client by its token',
      app(`${nest} ClientsModule.registerAsync([
      { name: 'STOCK', useFactory: () => ({ transport: Transport.KAFKA, options: { client: { brokers: ['events:9092'] } } }) },
      { name: 'MAIL', useFactory: () => ({ options: { host: process.env.MAIL_HOST } }) }]); ${sender}`),
      ['$MAIL_HOST', 'Kafka (events)'],
    ],
    [
      'a Nest client with another token',
      app(`${nest} ClientsModule.register([{ name: 'MAIL', options: { host: 'mail' } }]); ${sender}`),
      ['@nestjs/microservices (unresolved)', 'mail'],
    ],
    ['a Nest server', app(`${nest} NestFactory.createMicroservice(App, { transport: Transport.NATS }); ${handler}`), ['NATS']],
    ['Nest options in a helper', app(`${nest} export const options = () => ({ transport: Transport.RMQ }); ${handler}`), ['RabbitMQ']],
    ['a Nest server on TCP', app(`${nest} NestFactory.createMicroservice(App, { options: { port: 1 } }); ${handler}`), []],
    ['a custom Nest server', app(`${nest} NestFactory.createMicroservice(App, { strategy: own }); ${handler}`), ['NestJS transport']],
    ['Prisma', { ...prisma, 'prisma/schema.prisma': schema }, ['MySQL']],
    ['Prisma without a schema', prisma, ['SQL database']],
    [
      'TypeORM',
      app(`import { TypeOrmModule } from '@nestjs/typeorm'; import { Repository } from 'typeorm';
      TypeOrmModule.forRootAsync({ useFactory: () => ({ type: 'postgres', host: 'db' }) });
      export const all = async (users: Repository<User>) => await users.find();`),
      ['PostgreSQL (db)'],
    ],
    [
      'a server beside SQLite',
      app(`import { DataSource } from 'typeorm';
      export const db = process.env.LOCAL ? new DataSource({ type: 'sqlite' }) : new DataSource({ type: 'mysql' });
      ${run("db.query('SELECT 1')")}`),
      ['MySQL'],
    ],
    ['the only driver', app(sequelize, { pg: '8' }), ['PostgreSQL']],
    ['two drivers', app(sequelize, { pg: '8', mysql2: '3' }), ['SQL database']],
    ['Knex', app("import knex from 'knex'; export const db = knex({ client: 'mssql', connection: {} });"), ['SQL Server']],
    ['Knex as a query builder', app("import knex from 'knex'; export const sql = knex({ client: 'pg' });"), []],
    ['Drizzle', app("import { drizzle } from 'drizzle-orm/mysql2'; export const db = drizzle(process.env.DB_URL);"), ['MySQL']],
    ['Kysely', app("import { Kysely, PostgresDialect } from 'kysely'; new Kysely({ dialect: new PostgresDialect({}) });"), ['PostgreSQL']],
    [
      'MikroORM',
      app(`import { MikroORM } from '@mikro-orm/core'; import { MongoDriver } from '@mikro-orm/mongodb';
      MikroORM.init({ driver: MongoDriver });`),
      ['MongoDB'],
    ],
    ['a queue and its connection', app(bull + run("queue.add('a', 1)")), ['BullMQ on Redis (jobs)']],
    ['a queue and a cache', app(bull + run("queue.add('a', await connection.get('a'))")), ['BullMQ on Redis (jobs)', 'Redis (jobs)']],
    ['an SDK and its host', app(slack + run(get('https://hooks.slack.com/a'))), ['Slack']],
    ['a similar host', app(slack + run(get('https://notslack.com/a'))), ['Slack', 'notslack.com']],
    [
      'AWS clients',
      app(`import { SFNClient } from '@aws-sdk/client-sfn'; import AWS from 'aws-sdk';
      import { NodeHttpHandler } from '@smithy/node-http-handler';
      new SFNClient({ requestHandler: new NodeHttpHandler({}) }); new AWS.SecretsManager();`),
      ['AWS Secrets Manager', 'AWS Step Functions'],
    ],
    [
      'a health check',
      app(`${nest} import { MicroserviceHealthIndicator } from '@nestjs/terminus';
      export const ping = async (h: MicroserviceHealthIndicator) => await h.pingCheck('a', { transport: Transport.REDIS });`),
      [],
    ],
    ['a placeholder', app(run("fetch(process.env.CRM_URL ?? 'https://example.com')")), ['$CRM_URL']],
    ['a config key', app(`import config from 'config';${run("fetch(`${config.get('crm.url')}/a`)")}`), ['crm.url (setting)']],
    [
      'a variable in a field',
      app(`export class Crm { constructor(config) { this.base = config.get('CRM_URL'); }
      async load() { await fetch(this.base + '/a'); } }`),
      ['$CRM_URL'],
    ],
    [
      'a constructor argument',
      app(`class Crm { constructor({ url }) { this.url = url; } async load() { await fetch(this.url); } }
      export const crm = new Crm({ url: process.env.CRM_URL });`),
      ['$CRM_URL'],
    ],
    [
      'an address passed down',
      app(`const a = (url) => fetch(url); const b = (to) => a(to);${run('b(process.env.CRM_URL)')}`),
      ['$CRM_URL'],
    ],
    [
      'a variable with a default',
      app(`export class Crm { constructor(config) { this.base = config.get('CRM_URL') || 'http://localhost'; }
      async load() { await fetch(this.base + '/a'); } }`),
      ['$CRM_URL'],
    ],
    ['an imported configuration', app(`import all from '@acme/config';${run('fetch(all.crm.url)')}`), ['crm.url (setting)']],
    ['a factory', app(`${factory} open({ url: process.env.CRM_URL });`), ['$CRM_URL']],
    ['a factory with two addresses', app(`${factory} open({ url: process.env.ERP_URL });`), ['HTTP (unresolved)']],
    ['a contract', app("import { Contract } from 'ethers'; export const token = new Contract('0xabc', []);"), ['Ethereum node']],
    [
      'an AWS client by its type',
      app(`import { SES } from 'aws-sdk'; export const ses = new SES();
      export const send = async (client: SES) => await client.sendEmail({}).promise();`),
      ['AWS SES'],
    ],
    ['an address in data', app(run('fetch(input.callbackUrl)')), ['HTTP (unresolved)']],
    ['an SDK without facts', app("import { CosmosClient } from '@azure/cosmos'; new CosmosClient('a');"), ['Azure Cosmos DB']],
    ['a helper of an SDK', app("import { ObjectId } from 'mongodb'; export const id = new ObjectId();"), []],
  ])('%s', async (_, files, peers) => {
    expect(peersIn(await reviewOf(files))).toEqual(peers);
  });

  it('shows a job queue between its services', async () => {
    const options = "{ connection: { host: 'redis' } }";
    const review = await reviewOf({
      ...server('api', `import { Queue } from 'bullmq'; const q = new Queue('mail', ${options});${route('/a', "q.add('a', 1)")}`),
      ...service('mailer', `import { Worker } from 'bullmq'; new Worker('mail', async () => {}, ${options});`),
      ...workload('redis', { container: { image: 'redis' } }),
    });
    expect(review.serviceDependencies[0]).toMatchObject({ peerKind: 'broker', peerType: 'queue', peerProduct: 'BullMQ' });
    expect(modelOf(review).topics).toMatchObject([{ name: 'mail', broker: 'BullMQ on Redis', publishers: ['api'], consumers: ['mailer'] }]);
  });
});

describe('a name proves nothing', () => {
  it.each(['https://api.acme.dev', 'https://v3.recurly.com'])('an untraced SDK blocks passes beside a request to %s', async (url) => {
    const review = await reviewOf(server('api', `import { Client } from 'recurly'; new Client('key');${route('/a', get(url))}`));
    expect(['1.1', '1.6'].map((id) => itemOf(review, id).verdict)).toEqual(['partial', 'partial']);
    expect(review.blindSpots.map(({ kind }) => kind)).toContain('untraced client');
  });

  it('a request through a broker still needs a breaker, and its chain is open', async () => {
    const review = await reviewOf(server('api', rabbit + route('/a', "c.send('take', 1)")));
    expect(['2.1', '2.4'].map((id) => itemOf(review, id).verdict)).toEqual(['fail', 'partial']);
  });
});

describe('a report from before products were named', () => {
  const mail = `import nodemailer from 'nodemailer'; const smtp = nodemailer.createTransport({});${route('/a', 'smtp.sendMail({})')}`;
  const asOlder = (review: Review): string =>
    JSON.stringify(review, (key, value: unknown) => (['peerAliases', 'peerProduct'].includes(key) ? undefined : value)).replaceAll(
      'SMTP mail server',
      'nodemailer',
    );

  it('shows a new peer in --since, and not a renamed one whose call moved', async () => {
    const earlier = asOlder(await reviewOf(server('api', mail)));
    const files = { ...server('api', `\n${mail}${route('/b', get('https://crm.acme.dev'))}`), 'earlier.json': earlier };
    const { changes } = await reviewOf(files, '--since', 'earlier.json');
    expect(changes?.new.filter(({ risk }) => risk === 'no-breaker').map(({ message }) => message.includes('crm.acme.dev'))).toEqual([true]);
    expect(changes?.fixed).toEqual([]);
  });

  it('shares its peers in merge', async () => {
    const [older, newer] = [asOlder(await reviewOf(server('api', mail))), JSON.stringify(await reviewOf(server('web', mail)))];
    const { stdout } = await fallacies(scratch({ 'a.json': older, 'b.json': newer }), 'merge', 'a.json', 'b.json');
    expect(stdout).toContain('| **SMTP mail server** |');
  });
});

it.each([
  ['PostgREST', "import { PostgrestClient } from '@supabase/postgrest-js'; new PostgrestClient(process.env.DB_URL);"],
  ['Redis', "import driver from 'unstorage/drivers/redis'; driver({ url: process.env.CACHE_URL });"],
  ...[
    ['Redis', 'redis'],
    ['MongoDB', 'mongodb'],
  ].map(([peer = '', driver = '']): [string, string] => [
    peer,
    `import { createStorage } from 'unstorage'; import driver from 'unstorage/drivers/${driver}';
    await createStorage({ driver: driver({ url: process.env.CACHE_URL }) }).getItem('rates');`,
  ]),
  ['Unkey', "import { Ratelimit } from '@unkey/ratelimit'; new Ratelimit({ limit: 1 });"],
])('names %s from its declared client', async (peer, code) => {
  expect(peersIn(await reviewOf(app(code)))).toEqual([peer]);
});
