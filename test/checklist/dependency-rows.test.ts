import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const PACKAGES = { express: '5', pg: '8', axios: '1', ioredis: '5', mongoose: '8', stripe: '17', '@prisma/client': '5' };
const route = (body: string) => `app.get('/items', async (req, res) => { ${body}; res.end(); });`;

async function review(code: string, files: Record<string, string> = {}, packages = {}) {
  const imports = Object.keys(files).map((path) => (path.startsWith('stray') || !path.endsWith('.ts') ? '' : `import './${path}';`));
  const root = scratch({
    '.git/': '',
    'package.json': JSON.stringify({
      name: 'shop',
      private: true,
      scripts: { start: 'tsx main.ts' },
      dependencies: { ...PACKAGES, ...packages },
    }),
    'main.ts': `import express from 'express'; const app = express();\n${code}\napp.listen(3000);\n${imports.join('')}`,
    ...files,
  });
  return JSON.parse((await fallacies(root, 'review', '--json')).stdout) as Review;
}
const cells = async (...given: Parameters<typeof review>) =>
  Object.fromEntries((await review(...given)).pageDependencies.map(({ name, timeout }) => [name, timeout]));

const LIBRARIES = [
  {
    peer: /^PostgreSQL(?: \(main|$)/,
    head: "import { Pool } from 'pg';",
    type: 'Pool',
    make: (ms?: number, host = 'main.partner.io') => `new Pool({ host: '${host}', ${ms ? `query_timeout: ${ms}` : ''} })`,
    call: "query('SELECT 1')",
  },
  {
    peer: /^Redis(?: \(main|$)/,
    head: "import Redis from 'ioredis';",
    type: 'Redis',
    make: (ms?: number, host = 'main.partner.io') => `new Redis({ host: '${host}', ${ms ? `commandTimeout: ${ms}` : ''} })`,
    call: "get('key')",
  },
  {
    peer: /^(?:main\.partner\.io|Host called by main\.ts)$/,
    head: "import axios, { type AxiosInstance } from 'axios';",
    type: 'AxiosInstance',
    make: (ms?: number, host = 'main.partner.io') => `axios.create({ baseURL: 'https://${host}', ${ms ? `timeout: ${ms}` : ''} })`,
    call: "get('/today')",
  },
];

describe.each(LIBRARIES)('another client of $type changes nothing that is said of the calls', ({ peer, head, type, make, call }) => {
  const helper = `function load(client: ${type}) { return client.${call}; }`;
  const others = [
    `const other = ${make(31_000)};`,
    `export const other = ${make()};`,
    `const other = ${make(31_000, 'other.partner.io')}; setInterval(async () => { await other.${call}; }, 9000);`,
    `export const other = ${make(undefined, 'other.partner.io')}; setInterval(async () => { await other.${call}; }, 9000);`,
  ];
  it.each([
    ['on a client with a timeout', `const main = ${make(4000)}; ${route(`await main.${call}`)}`, /^4 s/],
    ['on a client without one', `const main = ${make()}; ${route(`await main.${call}`)}`, /^no timeout$/],
    ['on a client that is passed', `const main = ${make(4000)}; ${helper} ${route('await load(main)')}`, /^4 s/],
    ['on a client that is not seen', `${helper} ${route('await load(req.client)')}`, /^timeout unknown/],
  ])('%s', { timeout: 120_000 }, async (_title, code, expected) => {
    const said = async (files = {}) => {
      const rows = (await review(head + code, files)).pageDependencies;
      return rows.filter(({ name }) => peer.test(name)).map(({ timeout }) => timeout);
    };
    const alone = await said();
    expect(alone).toEqual([expect.stringMatching(expected)]);
    // The calls on an unseen store share the row of the only server, which must then keep its doubt.
    const sharesRow = (other: string) => expected.test('timeout unknown') && type !== 'AxiosInstance' && other.includes('setInterval');
    for (const other of others) {
      if (!sharesRow(other)) expect(await said({ 'other.ts': head + other }), other).toEqual(alone);
      else
        expect(Object.values(await cells(head + code, { 'other.ts': head + other })), other).toEqual([
          expect.stringContaining('elsewhere timeout unknown'),
        ]);
    }
  });
});

describe('the timeout of a row', () => {
  const PG = "import { Pool } from 'pg';";
  it('is given by client where they differ, the busiest first', async () => {
    const code = `${PG} const side = new Pool({ query_timeout: 30000 });\nconst main = new Pool({});
      ${route("await side.query('SELECT 1'); await main.query('SELECT 2'); await main.query('SELECT 3')")}`;
    expect(await cells(code)).toEqual({ PostgreSQL: 'by client: main.ts:3: no timeout; main.ts:2: 30 s (each attempt)' });
  });

  it('is that of the only client that is handed on', async () => {
    const code = `${PG} app.locals.pool = new Pool({ query_timeout: 4000 }); const load = (pool: Pool) => pool.query('SELECT 1');
      ${route('await load(req.pool)')}`;
    expect(await cells(code, { 'other.ts': `${PG} const spare = new Pool({});` })).toEqual({ PostgreSQL: '4 s (each attempt)' });
  });

  it('follows a client into a callback', async () => {
    const code = `import axios, { type AxiosInstance } from 'axios';
      const paced = (options) => (work) => work(options.client);
      const tides = paced({ client: axios.create({ baseURL: process.env.TIDES_URL, timeout: 4000 }) });
      ${route("await tides((client: AxiosInstance) => client.get('/today'))")}`;
    expect(await cells(code)).toEqual({ $TIDES_URL: '4 s (idle)' });
  });

  it('has the durations that the calls set', async () => {
    const code = `import axios from 'axios'; const api = axios.create({ baseURL: process.env.API_URL });
      ${route("await api.get('/a', { timeout: 2e3 }); await api.get('/b', { timeout: 20e3 })")}`;
    expect(await cells(code)).toEqual({ $API_URL: '2 s to 20 s (set on each call)' });
  });

  it('does not come from unused code', async () => {
    const filler = Object.fromEntries(
      Array.from({ length: 100 }, (_, n) => [`fare${n}.ts`, `import './fare0'; export const fare = ${n};`]),
    );
    const code = `import { prisma } from '@shop/db'; ${route('await prisma.rider.findUnique({ where: { id: 1 } })')}`;
    const stray = `import { Pool } from 'pg'; import { PrismaClient } from '@prisma/client'; const prisma = new PrismaClient({ datasourceUrl: 'postgresql://db/shop' });
      export async function tidy(url) { await fetch(url); return await prisma.rider.count(); }`;
    const schema = 'datasource db {\n provider = "postgresql"\n url = "postgresql://db/shop"\n}';
    const said = await cells(code, { ...filler, 'stray.ts': stray, 'stray/schema.prisma': schema });
    expect(JSON.stringify(said)).not.toMatch(/Host called by|imports this file/);
    expect(Object.values(said)).toEqual(['timeout unknown: its client was not found', 'timeout unknown: package not followed']);
  });

  it('does not blame a URL whose branch has a timeout', async () => {
    const pool = (
      own: string,
    ) => `${PG} const db = new Pool({ ...(process.env.DATABASE_URL ? { connectionString: process.env.DATABASE_URL, ${own} } : { host: 'db' }) });
      ${route("await db.query('SELECT 1')")}`;
    const said = async (own: string) => JSON.stringify(await review(pool(own), { '.env.example': 'DATABASE_URL=postgres://db/shop' }));
    expect(await said('query_timeout: 4000')).not.toContain('sets no query timeout');
    expect(await said('max: 4')).toContain('sets no query timeout');
  });
});

describe('the row of an ORM', () => {
  const NEST = { '@nestjs/common': '10' };
  it.each([
    ['gets no options', '', 'no timeout unless its URL sets one'],
    ['may get an adapter', 'export const make = (adapter) => new Store({ adapter });', 'timeout unknown'],
  ])('whose injected subclass %s', async (_title, more, expected) => {
    const store = `import { Controller, Get, Injectable } from '@nestjs/common'; import { PrismaClient } from '@prisma/client';
      @Injectable() export class Store extends PrismaClient {} ${more}
      @Controller() export class Riders {
        constructor(private store: Store) {}
        @Get() async list() { return await this.store.rider.findMany(); }
      }`;
    expect(Object.values(await cells('', { 'store.ts': store }, NEST))).toEqual([expect.stringContaining(expected)]);
  });

  it.each([
    ['one client', '', /^no timeout$/],
    [
      'two clients',
      "db.spare = new Sequelize({ dialect: 'postgres', dialectOptions: { query_timeout: 4000 } });",
      /its client was not found/,
    ],
  ])('with %s and model calls outside the service', async (_title, more, expected) => {
    const files = {
      Dockerfile: 'FROM node:22\nCOPY . .\nCMD ["node", "main.ts"]',
      'db.ts': `import { Sequelize } from 'sequelize'; export const db = loadModels();
        db.sequelize = new Sequelize({ dialect: 'postgres' }); ${more}`,
      'stray.ts': "import { db } from './db.ts'; async function tidy() { await db.Rider.findAll({ where: { old: true } }); } tidy();",
    };
    const code = `import { db } from './db.ts'; ${route('await db.Rider.findAll({ where: { id: 1 } })')}`;
    const { pageDependencies, serviceDependencies } = await review(code, files, { sequelize: '6' });
    expect(serviceDependencies.map(({ service }) => service)).toContain('(other code)');
    expect(pageDependencies).toMatchObject([{ name: 'PostgreSQL', timeout: expect.stringMatching(expected) as string }]);
  });

  it.each([
    ['postgres:17', 'SQL database'],
    ['mysql:8', 'MySQL (first)'],
  ])('that is deployed with mariadb or %s is %s', async (image, name) => {
    const compose = (host: string, store: string) =>
      `services:\n  shop:\n    build: .\n    environment:\n      DB_HOST: ${host}\n  ${host}:\n    image: ${store}\n`;
    const files = {
      Dockerfile: 'FROM node:22\nCOPY . .\nCMD ["node", "main.ts"]',
      'docker-compose.first.yml': compose('first', 'mariadb:11'),
      'docker-compose.second.yml': compose('second', image),
    };
    const code = `import knex from 'knex'; import type { Knex } from 'knex';
      app.locals.db = knex({ client: process.env.DB_CLIENT, connection: { host: process.env.DB_HOST, filename: process.env.DB_FILE } });
      const load = (db: Knex) => db.raw('SELECT 1'); ${route('await load(req.db)')}`;
    const { pageDependencies, serviceDependencies } = await review(code, files, { knex: '3', mysql2: '3' });
    expect(pageDependencies).toMatchObject([
      { name, timeout: 'timeout unknown: it depends on the database driver, which was not identified' },
    ]);
    expect(serviceDependencies.flatMap(({ peer, peerAliases = [] }) => [peer, ...peerAliases])).toContain('MySQL (first)');
  });
});

describe('the peers', () => {
  const SANDBOX = "req.query.test ? 'https://sandbox.till.io' : 'https://api.till.io'";
  it.each([
    [`process.env.TILL_URL ?? (${SANDBOX})`, '$TILL_URL', ['sandbox.till.io']],
    [SANDBOX, 'api.till.io or sandbox.till.io', ['sandbox.till.io']],
    ["req.query.offline ? 'http://localhost:4000' : 'https://api.till.io'", 'api.till.io', ['localhost:4000']],
    ["process.env.TILL_URL ?? 'default'", '$TILL_URL', ['default']],
    ["process.env.TILL_URL ?? 'https://api.till.io'", 'api.till.io', []],
    ["req.query.old ? 'https://api.till.io/v1' : 'https://api.till.io/v2'", 'api.till.io', []],
  ])('name %s as %s', async (base, peer, peerAliases) => {
    const { serviceDependencies } = await review(route(`const base = ${base}; await fetch(base + '/fees')`));
    expect(serviceDependencies).toMatchObject([{ peer, peerAliases }]);
  });

  it('are not named after a variable in the query', async () => {
    const code = route(`const base = ${SANDBOX}; await fetch(base + '/fees?key=' + process.env.TILL_KEY)`);
    expect(Object.keys(await cells(code))).toEqual(['api.till.io or sandbox.till.io']);
  });

  it.each([
    ['test', ['Stripe']],
    ['production', ['Host called by main.ts', 'Stripe']],
  ])('of a transport for %s are %j', async (stage, names) => {
    const code = `import Stripe from 'stripe'; const send = (...args) => fetch(...args);
      const stripe = new Stripe('key', { httpClient: process.env.NODE_ENV === '${stage}' ? Stripe.createFetchHttpClient(send) : undefined });
      ${route('await stripe.balance.retrieve()')}`;
    expect(Object.keys(await cells(code)).sort()).toEqual(names);
  });

  it.each([
    ['@aws-sdk/util-dynamodb', []],
    ['@shop/dynamodb', ['@shop/dynamodb']],
  ])('behind %s are %j', async (name, names) => {
    const code = `import { unmarshall } from '${name}'; ${route("return unmarshall(req.body, { region: 'eu' })")}`;
    expect(Object.keys(await cells(code, {}, { [name]: '3' }))).toEqual(names);
  });
});

describe('a row claims no more than was seen', () => {
  it.each([
    ['PubSub', '', ['relay']],
    ['Relay', '', []],
    ['Relay', '{ maxListeners: 5 }', []],
    ['Relay', "{ host: 'bus' }", ['relay']],
    ['Relay', "'nats://bus:4222'", ['relay']],
    ['Relay', 'process.env.RELAY_KEY', ['relay']],
  ])('of an unknown package whose %s is given (%s): %j', async (made, given, names) => {
    const code = `import { hub } from './bus'; ${route("await hub.publish('seen', { url: req.url })")}`;
    const files = { 'bus.ts': `import { ${made} } from 'relay'; export const hub = new ${made}(${given});` };
    const { pageDependencies, blindSpots } = await review(code, files, { relay: '1' });
    expect(pageDependencies.map(({ name }) => name)).toEqual(names);
    expect(JSON.stringify(blindSpots)).toContain('relay looks like a queue package');
  });

  it.each([
    ['stray.ts', {}, []],
    ['stray.ts', { mongodb: '6' }, ['MongoDB']],
    ['copy.ts', {}, ['MongoDB']],
  ])('of %s with the packages %j: %j', async (path, packages, names) => {
    const copy = `import { MongoClient } from 'mongodb'; const client = new MongoClient(process.env.MONGO_URL);
      export const copy = () => client.db().collection('sites').findOne({});`;
    expect(Object.keys(await cells(route(''), { [path]: copy }, packages))).toEqual(names);
  });

  it('of an upload through a stream', async () => {
    const code = `import { v2 } from 'cloudinary'; ${route('req.pipe(v2.uploader.upload_stream({}, () => {}))')}`;
    expect(await cells(code, {}, { cloudinary: '2' })).toEqual({ Cloudinary: 'timeout not checked: a stream' });
  });

  it('of a mailer that uses either SES or SMTP', async () => {
    const code = `import nodemailer from 'nodemailer'; import Mail from 'nodemailer/lib/mailer'; import { SES } from 'aws-sdk';
      class Mailer {
        private transport: Mail;
        constructor() {
          if (process.env.SES) this.transport = nodemailer.createTransport({ SES: new SES({}) });
          else this.transport = nodemailer.createTransport({ host: 'mail', socketTimeout: 7000 });
        }
        send(mail) { return this.transport.sendMail(mail); }
      }
      const mailer = new Mailer(); ${route('await mailer.send(req.body)')}`;
    const timeouts = Object.values(await cells(code, {}, { nodemailer: '6', 'aws-sdk': '2' }));
    expect(timeouts).toContain('7 s (idle)');
    expect(timeouts.join()).not.toContain('10 min');
  });

  it('of a Bull queue that Nest injects', async () => {
    const desk = `import { Controller, Module, Post } from '@nestjs/common'; import { BullModule, InjectQueue } from '@nestjs/bull';
      import { Queue } from 'bull';
      @Controller() class Desk {
        constructor(@InjectQueue('print') private readonly queue: Queue) {}
        @Post('print') async print() { await this.queue.add('ticket', {}); }
      }
      @Module({
        imports: [BullModule.forRootAsync({ useFactory: () => ({ redis: { host: process.env.REDIS_HOST } }) }), BullModule.registerQueue({ name: 'print' })],
        controllers: [Desk],
      }) export class AppModule {}`;
    const rows = await cells('', { 'desk.ts': desk }, { '@nestjs/common': '10', '@nestjs/bull': '10', bull: '4' });
    expect(Object.keys(rows)).toEqual(['Bull on Redis']);
    expect(rows['Bull on Redis']).not.toContain('its client was not found');
  });
});
