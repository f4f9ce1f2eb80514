import { describe, expect, it } from 'vitest';
import { analyse, type Finding } from '../../src/index.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';
import { get, itemOf, reviewOf, server, service, type Files } from './support.ts';
import { waitingEntries } from '../support/system-model.ts';

const CALL = get('https://stock.acme.dev/levels', 5000);
const HANDLER = `async () => { await ${CALL}; }`;

/** The name and worst-case latency of each entry point. */
async function entriesOf(files: Files): Promise<readonly string[]> {
  return waitingEntries(await reviewOf(files)).map(({ name, latency }) => `${name} ${String(latency.ms)}`);
}

async function reportedFiles(rule: string, files: Files): Promise<readonly string[]> {
  const { stdout } = await runCli(['check', '--no-cache', '--preset', 'all', '--format', 'json'], {
    cwd: scratch({ '.git/': '', ...files }),
    analyse,
  });
  const { findings } = JSON.parse(stdout) as { findings: Finding[] };
  return findings.filter((finding) => finding.rule === rule).map(({ location }) => location.path);
}

describe('hapi routes', () => {
  const route = (rest = `handler: ${HANDLER}`): string => `{ method: 'GET', path: '/a', ${rest} }`;
  const hapi = (main: string, exported: string): Files => ({
    ...service('api', `const server = require('@hapi/hapi').server(); const routes = require('./routes'); ${main}; server.start();`, {
      '@hapi/hapi': '21.3.0',
    }),
    'api/routes.js': `module.exports = ${exported};`,
  });

  it.each([
    ['a plugin', 'server.register(routes)', `{ plugin: { name: 'a', register(app) { app.route(${route()}); } } }`],
    ['a list', 'server.route([].concat(routes))', `[${route()}]`],
    ['a loop', 'for (const one of routes.all) server.route(one)', `{ all: [${route()}, { method: 'GET', path: '/b', handler() {} }] }`],
    ['a module', 'server.route(routes)', route()],
    ['an export', 'server.route(routes.a)', `{ a: ${route()} }`],
    ['options', 'server.route(routes)', route(`options: { handler: ${HANDLER} }`)],
    ['a spread controller', 'server.route(routes)', `[${route(`...{ handler: ${HANDLER} }`)}]`],
    ['a factory', `server.route(routes({ list: ${HANDLER} }))`, `(orders) => [${route('handler: orders.list')}]`],
  ])('finds a route once in %s', async (_, main, exported) => {
    expect(await entriesOf(hapi(main, exported))).toEqual([expect.stringContaining(' /a 5000')]);
  });

  it('reads the timeout of a route', async () => {
    const files = hapi('server.route(routes)', `[${route(`handler: ${HANDLER}, options: { timeout: { server: 1000 } }`)}]`);
    expect(itemOf(await reviewOf(files), '1.2').verdict).toBe('fail');
  });

  it('needs hapi', async () => {
    expect(await entriesOf(server('api', `export const table = [${route()}];`))).toEqual([]);
  });
});

describe('gRPC servers', () => {
  const grpc = (code: string): Files =>
    service(
      'api',
      `const { Server } = require('@grpc/grpc-js'); const rpc = new Server(); ${code}; rpc.bindAsync('0.0.0.0:1', credentials, done);`,
    );

  it.each<[string, Files]>([
    ['an object', grpc(`rpc.addService(Scales.service, { weigh: ${HANDLER} })`)],
    ['a class', grpc(`class Impl { async weigh() { await this.load(); } load = ${HANDLER}; } rpc.addService(Scales, new Impl())`)],
    ['a module', { ...grpc("rpc.addService(Scales, require('./impl'))"), 'api/impl.js': `module.exports = { weigh: ${HANDLER} };` }],
    ['nice-grpc', service('api', `import { createServer } from 'nice-grpc'; createServer().use(log).add(Scales, { weigh: ${HANDLER} });`)],
    [
      'Connect',
      {
        'package.json': '{}',
        'routes.ts': `import type { ConnectRouter } from '@connectrpc/connect';
      export default (router: ConnectRouter) => router.service(Scales, { weigh: ${HANDLER} });`,
      },
    ],
  ])('finds the methods of %s', async (_, files) => {
    expect(await entriesOf(files)).toEqual([expect.stringContaining(' weigh 5000')]);
  });

  it.each([
    ['fail', ''],
    ['pass', 'rpc.addService(proto.Health.service, { check(call, done) { done(); } })'],
    ['partial', "new (require('grpc-health-check').HealthImplementation)().addToServer(rpc)"],
  ])('health is %s with "%s"', async (verdict, code) => {
    expect(itemOf(await reviewOf(grpc(`rpc.addService(Scales, { weigh() {} }); ${code}`)), '9.2').verdict).toBe(verdict);
  });
});

describe('wrapped handlers', () => {
  const wrapped = (wrapper: string, handler: string, main = "app.get('/a', show);"): Files => ({
    ...server('api', `import { show } from './show.js'; ${main}`),
    'api/show.js': `import { Etcd3 } from 'etcd3'; const etcd = new Etcd3(); const wrap = ${wrapper}; export const show = ${handler};`,
  });
  const PLAIN = '(work) => async (req, res, next) => { try { await work(req, res); } catch (error) { next(error); } }';
  const READS = "async (req, res) => res.send(await etcd.get('limits').string())";

  it.each<[string, string[], Files]>([
    ['a wrapper', ['api/show.js'], wrapped(PLAIN, `wrap(${READS})`)],
    ['nested wrappers', ['api/show.js'], wrapped(PLAIN, `wrap(wrap(${READS}))`)],
    ['a curried wrapper', ['api/show.js'], wrapped('(role) => (work) => (...args) => work.apply(null, args)', `wrap('admin')(${READS})`)],
    ['an option', ['api/main.js'], wrapped('({ handler }) => (req, res) => handler(req, res)', `wrap({ handler: ${READS} })`)],
    ['no wrapper', ['api/main.js'], wrapped(PLAIN, READS)],
    ['no route', [], wrapped(PLAIN, `wrap(${READS})`, '')],
    ['a rare callback', [], wrapped('(refuse) => (req, res) => { if (busy) refuse(req, res); }', `wrap(${READS})`)],
  ])('with %s, coordination is reported in %j', async (_, paths, files) => {
    expect(await reportedFiles('no-coordination-in-hot-path', files)).toEqual(paths);
  });

  it('counts their time once', async () => {
    expect(await entriesOf(wrapped(PLAIN, `wrap(${HANDLER})`))).toEqual([expect.stringContaining(' /a 5000')]);
  });
});

describe('a webhook that verifies through a helper', () => {
  const ROUTE = "import { onPayment } from './paid.js'; app.post('/stripe', onPayment);";
  const webhook = (credits: string, main = '', wrapper = ''): Files => ({
    ...server('api', main),
    'api/verify.js': `import Stripe from 'stripe'; const stripe = new Stripe(key);
      const parse = (body, signature) => stripe.webhooks.constructEvent(body, signature, secret);
      export const verified = (req) => parse(req.body, req.headers['stripe-signature']);`,
    'api/paid.js': `import { verified } from './verify.js'; import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();
      const wrap = (work) => async (req, res) => { await work(req, res); };
      export const onPayment = ${wrapper}(async (req, res) => {
        const event = verified(req);
        await db.user.update({ where: { id: event.data.object.customer }, data: { credits: ${credits} } });
        res.end();
      });`,
  });

  it.each<[string, string[], Files]>([
    ['no route', ['api/paid.js'], webhook('{ increment: 10 }')],
    ['a route', ['api/main.js'], webhook('{ increment: 10 }', ROUTE)],
    ['a route and a wrapper', ['api/main.js'], webhook('{ increment: 10 }', ROUTE, 'wrap')],
    ['an idempotent write', [], webhook('10')],
  ])('with %s is reported in %j', async (_, paths, files) => {
    expect(await reportedFiles('require-idempotency-key', files)).toEqual(paths);
  });
});

describe('webpack entries', () => {
  const lambda = (properties: string, config: string): Files => ({
    'package.json': '{ "name": "labels" }',
    'src/print.ts': `export const run = ${HANDLER};`,
    'src/other.ts': 'export const run = () => {};',
    'webpack.config.js': `const path = require('path'); const { merge } = require('webpack-merge'); ${config}`,
    'template.yaml': `Transform: AWS::Serverless-2016-10-31\nResources:\n  Label:\n    Type: AWS::Serverless::Function
    Properties: { Runtime: nodejs22.x, Timeout: 3, ${properties} }`,
  });

  it.each([
    ['Handler: label.run', "module.exports = { entry: { label: './src/print.ts', b: './src/other.ts' } };"],
    ['Handler: label.run', "export default (env) => [{ entry: { label: { import: ['./src/other', './src/print'] } } }];"],
    ['Handler: label.run', "const entry = {}; for (const name of ['label']) entry[name] = './src/print'; module.exports = { entry };"],
    [
      'Handler: dist/app.run',
      "module.exports = { context: path.resolve(__dirname, 'src'), entry: './print', output: { filename: 'app.js' } };",
    ],
    [
      'CodeUri: out/a, Handler: index.run',
      `module.exports = merge({ entry: { a: path.join(__dirname, 'src/print.ts'), b: './src/other' } },
        { output: { path: path.resolve('out'), filename: '[name]/index.js' } });`,
    ],
  ])('finds %s in %s', async (properties, config) => {
    expect(itemOf(await reviewOf(lambda(properties, config)), '1.2').verdict).toBe('fail');
  });

  it.each(["process.exit(7); module.exports = { entry: require('glob').sync('*') };", 'module.exports = {{'])(
    'has a blind spot for %s',
    async (config) => {
      const { blindSpots } = await reviewOf(lambda('Handler: label.run', config));
      expect(blindSpots).toContainEqual(expect.objectContaining({ kind: 'code not found', path: 'template.yaml' }));
    },
  );

  it('finds the source of a bundle that a container runs', async () => {
    const { services } = await reviewOf({
      ...server('api'),
      'api/second.js': "require('express')().listen(1);",
      'api/Dockerfile': 'FROM node:22\nCMD ["node", "/app/dist/bundle.js"]',
      'api/webpack.config.js': "module.exports = { entry: { bundle: './main.js' } };",
    });
    expect(services).toContainEqual(expect.objectContaining({ name: 'api' }));
  });
});

describe('a server without routes', () => {
  it.each([
    [true, "const app = require('express')(); app.use((req, res, next) => next()); load(app); app.listen(1);"],
    [true, "import restify from 'restify'; load(restify.createServer());"],
    [false, "import express from 'express'; express().get('/', (req, res) => res.end());"],
    [false, "import { NestFactory } from '@nestjs/core'; NestFactory.createApplicationContext(App);"],
  ])('is a blind spot (%s): %s', async (expected, code) => {
    const { blindSpots } = await reviewOf(service('api', code));
    expect(blindSpots.some(({ kind, blocks }) => kind === 'routes not found' && blocks.includes('1.2'))).toBe(expected);
  });
});
