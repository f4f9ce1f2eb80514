import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

function project(packages: string, files: Record<string, string>) {
  const dependencies = Object.fromEntries(packages.split(' ').map((name) => [name, '*']));
  return scratch({ 'package.json': JSON.stringify({ name: 'shop', scripts: { start: 'tsx main.ts' }, dependencies }), ...files });
}

async function reviewOf(root: string, ...flags: string[]) {
  return JSON.parse((await fallacies(root, 'review', '--format', 'json', ...flags)).stdout) as Required<Review>;
}

async function routesOf(packages: string, files: Record<string, string>) {
  const { services } = await reviewOf(project(packages, files));
  return services.flatMap(({ entryPoints }) => entryPoints.map(({ name }) => name)).filter((name) => /^([A-Z]+|Query|resolve) /.test(name));
}

const EXPRESS = `import express, { Router } from 'express'; const app = express(); app.listen(1); const ok = (request, response) => response.end();
  const a = Router().get('/a', ok); const b = Router().get('/b', ok);`;

describe('the prefix of a router', () => {
  it.each([
    ['a table', `[{ at: '/x', router: a }, { at: '/y', router: b }].forEach(({ at, router }) => app.use(at, router));`],
    ['a loop', 'for (const [key, router] of Object.entries({ x: a, y: b })) app.use(`/${key}`, router);'],
    ['a helper', `function mount(at, router) { app.use(at, router); } mount('/x', a); mount('/y', b);`],
    ['a rest parameter', `function mount(at, ...all) { for (const one of all) app.use(at, one); } mount('/x', a); mount('/y', b);`],
    ['a default', `app.use(process.env.BASE ?? '/x', a); app.use('/y', ok, [b]);`],
  ])('comes from %s', async (_, code) => {
    expect(await routesOf('express', { 'main.ts': EXPRESS + code })).toEqual(['GET /x/a', 'GET /y/b']);
  });

  it.each([
    ['a setting', `app.use(process.env.BASE, a); app.use(config.get('base'), b);`],
    ['no mount', ''],
  ])('is marked if it comes from %s', async (_, code) => {
    expect(await routesOf('express', { 'main.ts': `import config from 'config'; ${EXPRESS}${code}` })).toEqual(['GET /…/a', 'GET /…/b']);
  });

  it('is not taken from unresolved middleware', async () => {
    const code = `import guard from 'guard'; ${EXPRESS} const signedIn = guard(); app.use(guard(), a); app.use(signedIn, b);`;
    expect(await routesOf('express', { 'main.ts': code })).toEqual(['GET /a', 'GET /b']);
  });

  it('is listed for each mount, and ends in a cycle', async () => {
    const code = `${EXPRESS} app.use(['/v1', '/v2'], a); a.use('/in', b); b.use('/again', a);`;
    expect(await routesOf('express', { 'main.ts': code })).toEqual(['GET /v1/a', 'GET /v2/a', 'GET /v1/in/b', 'GET /v2/in/b']);
  });

  it('tells apart the routers of one factory and of one base class', async () => {
    const code = `import express from 'express'; const app = express(); app.listen(1); const ok = (request, response) => response.end();
      const create = () => express.Router(); app.use('/x', create().get('/a', ok)); app.use('/y', create().get('/b', ok));
      class Base { router = express.Router(); }
      class C extends Base { constructor() { super(); this.router.get('/c', ok); } }
      class D extends Base { constructor() { super(); this.router.get('/d', ok); } }
      app.use('/p', new C().router); app.use('/q', new D().router);`;
    expect(await routesOf('express', { 'main.ts': code })).toEqual(['GET /x/a', 'GET /y/b', 'GET /p/c', 'GET /q/d']);
  });

  it('belongs to the NestJS application that imports the controller', async () => {
    const application = (name: string) => `import { Controller, Get } from '@nestjs/common'; import { NestFactory } from '@nestjs/core';
      const Api = (path) => Controller('api/' + path); @Api('${name}') class Web { @Get() list() {} }
      const app = await NestFactory.create({ controllers: [Web] }); app.setGlobalPrefix('${name}s'); await app.listen(1);`;
    const routes = await routesOf('@nestjs/common @nestjs/core', { 'main.ts': application('pot'), 'other/main.ts': application('jug') });
    expect(routes).toEqual(['GET /pots/api/pot']);
  });
});

it('lists a route whose handler is unresolved, and no setting', async () => {
  const code = `import { docs } from 'docs'; ${EXPRESS} app.use(a, b); app.get('/docs', docs); app.get('env');`;
  expect(await routesOf('express', { 'main.ts': code })).toEqual(['GET /a', 'GET /b', 'GET /docs']);
});

it('lists the routes that a framework serves itself', async () => {
  const hapi = `import Hapi from '@hapi/hapi'; Hapi.server().route({ method: 'GET', path: '/{file*}', handler: { directory: { path: '.' } } });`;
  const hono = `import { OpenAPIHono } from '@hono/zod-openapi'; new OpenAPIHono().doc('/doc', {});`;
  expect(await routesOf('@hapi/hapi hono', { 'main.ts': hapi + hono })).toEqual(['GET /{file*}', 'GET /doc']);
});

it('places each route of a chain on its own line', async () => {
  const code = `import { Hono } from 'hono'; export default new Hono()\n.get('/a', (c) => c.text(''))\n.get('/b', (c) => c.text(''));`;
  const { services } = await reviewOf(project('hono', { 'main.ts': code }));
  expect(services[0]?.entryPoints.map(({ at }) => at.line)).toEqual([2, 3]);
});

it("gives tsoa's controllers only to the service that registers them", async () => {
  const server = (code: string) => `import express from 'express'; const app = express(); ${code} app.listen(1);`;
  const { services } = await reviewOf(
    project('express tsoa', {
      'package.json': JSON.stringify({
        scripts: { start: 'tsx main.ts', 'start:proxy': 'tsx proxy.ts' },
        dependencies: { express: '*', tsoa: '*' },
      }),
      'main.ts': server(`import { RegisterRoutes } from './generated/routes'; RegisterRoutes(app);`),
      'proxy.ts': server(`app.get('/b', (request, response) => response.end());`),
      'jugs.ts': `import { Get, Route } from 'tsoa'; @Route('jugs') export class Jugs { @Get() list() {} }`,
    }),
  );
  expect(services.map(({ entryPoints }) => entryPoints.map(({ name }) => name))).toEqual([['GET /jugs'], ['GET /b']]);
});

it('lists each Fastify route object of a table once', async () => {
  const code = `import Fastify from 'fastify'; const app = Fastify(); app.listen({ port: 1 });
    const routes = [{ method: 'GET', url: '/a', handler: async () => 1 }, { method: ['PUT', 'POST'], url: '/b', handler: async () => 2 }];
    app.register(async (scope) => routes.forEach((route) => scope.route(route)), { prefix: '/v1' });`;
  expect(await routesOf('fastify', { 'main.ts': code })).toEqual(['GET /v1/a', 'PUT /v1/b', 'POST /v1/b']);
});

it.each([
  ['resolve orders', `builder.queryFields((t) => ({ orders: t.field({ type: 'Int', resolve: () => 1 }) }));`],
  ['resolve orders', `builder.queryField('orders', (t) => t.field({ type: 'Int', resolve: () => 1 }));`],
  ['resolve orders', `objectType({ name: 'Query', definition(t) { t.field('orders', { type: 'Int', resolve: () => 1 }); } });`],
  ['Query orders', `import { Query } from '@nestjs/graphql'; export class Web { @Query(() => Number, { name: 'orders' }) list() {} }`],
])('names a GraphQL field "%s": %s', async (name, code) => {
  expect(await routesOf('graphql', { 'main.ts': `import { builder, objectType } from 'schema'; ${code}` })).toEqual([name]);
});

it.each([
  [
    'is cached',
    'express @prisma/client',
    `import express from 'express'; import { PrismaClient } from '@prisma/client'; const store = globalThis.kept ?? new PrismaClient();
    express().get('/jugs', async (request, response) => response.json(await store.jug.findMany())).listen(1);`,
  ],
  [
    'hapi holds',
    '@hapi/hapi @prisma/client',
    `import Hapi from '@hapi/hapi'; import { PrismaClient } from '@prisma/client'; const web = Hapi.server(); web.app.prisma = new PrismaClient();
    web.route({ method: 'GET', path: '/jugs', handler: async (request) => await request.server.app.prisma.jug.findMany() }); web.start();`,
  ],
  ...['app.jugs', 'request.server.jugs'].map((jugs) => [
    `Fastify holds as ${jugs}`,
    'fastify pg',
    `import Fastify from 'fastify'; import { Pool } from 'pg'; const pool = new Pool(); const app = Fastify(); app.listen({ port: 1 });
    app.decorate('jugs', { all: () => pool.query('select 1') }); app.get('/jugs', async (request) => await ${jugs}.all());`,
  ]),
  [
    'Elysia holds',
    'elysia pg',
    `import { Elysia } from 'elysia'; import { Pool } from 'pg'; const pool = new Pool();
    new Elysia().decorate({ jugs: { all: () => pool.query('select 1') } }).get('/jugs', ({ jugs }) => jugs.all()).listen(1);`,
  ],
])('links a route to a client that %s', async (_, packages, code) => {
  const { services, serviceDependencies } = await reviewOf(project(packages, { 'main.ts': code }));
  const failing = serviceDependencies.flatMap(({ failsWith }) => failsWith).flatMap(({ entryPoints }) => entryPoints);
  expect(failing.map((index) => services[0]?.entryPoints[index]?.name)).toEqual(['GET /jugs']);
});

describe('the blind spot for routes', () => {
  async function reasonsFor(code: string) {
    const { blindSpots } = await reviewOf(project('express', { 'main.ts': `import { web, Get } from 'other'; ${EXPRESS}${code}` }));
    return blindSpots.filter(({ kind }) => kind === 'routes not found').map(({ reason }) => reason);
  }

  it.each([
    ['unknown handlers', `app.get('/x', web.x); app.post('/y', ok, web.y);`],
    ['AdonisJS', `web.get('x', 'XController.index'); web.post('y', [Y, 'store']).as('y');`],
    [
      'computed methods',
      `for (const { method, path } of [{ method: 'get', path: '/x' }, { method: 'put', path: '/y' }]) app[method](path, ok);`,
    ],
  ])('counts those of %s beside known routes', async (_, code) => {
    expect(await reasonsFor(code)).toEqual(['In shop, 2 routes have no known handler.']);
  });

  it.each([
    ['an unknown router', `web.get('/x', ok); web.post('/y', ok);`],
    ['restify', `web.get({ path: '/x' }, ok); web.del('/y', ok);`],
    ['unknown decorators', `class Web { @Get('x') x() {} @Get('y') y() {} }`],
    ['a second decorator', `class Web { @route('/x') @Get() x() {} @route('/y') @Get() y() {} }`],
  ])('lists those of %s as entry points instead', async (_, code) => {
    const main = `import { web, Get, route } from 'other'; ${EXPRESS}${code} await web.get('/z', () => 1);`;
    const { services, blindSpots } = await reviewOf(project('express', { 'main.ts': main }));
    expect(services[0]?.entryPoints.flatMap(({ name }) => /\/[xyz]$/.exec(name) ?? []).sort()).toEqual(['/x', '/y']);
    expect(blindSpots.map(({ kind }) => kind)).not.toContain('routes not found');
  });

  it.each([`web.get('/x', (error, rows) => rows);`, `await web.get('/x', () => 1);`, `web.post('/x', { a: 1 });`])(
    'leaves out a client: %s',
    async (code) => {
      expect(await reasonsFor(code)).toEqual([]);
    },
  );
});

it('shows nothing as new when only the name of a route has changed', async () => {
  const code = (mount: string) => `import axios from 'axios'; import Stripe from 'stripe'; ${EXPRESS} const stripe = new Stripe('');
    a.post('/pay', async (request, response) => response.json(await stripe.charges.create({}), await axios.get('https://a.dev', { timeout: 90000 })));
    app.listen(2).setTimeout(1000); app.use(${mount}a);`;
  const earlier = await reviewOf(project('express axios stripe', { 'main.ts': code('') }));
  const root = project('express axios stripe', { 'main.ts': code(`['/v1', '/v2'], `), 'earlier.json': JSON.stringify(earlier) });
  const { changes, services } = await reviewOf(root, '--since', 'earlier.json');
  expect([earlier.services, services].map(([service]) => service.entryPoints.find(({ name }) => name.endsWith('/pay'))?.name)).toEqual([
    'POST /pay',
    'POST /v1/pay',
  ]);
  expect(changes).toMatchObject({ new: [], fixed: [] });
  expect(changes.unchanged).toBeGreaterThan(0);
});
