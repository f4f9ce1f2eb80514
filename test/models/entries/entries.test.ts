import { describe, expect, test } from 'vitest';
import { entriesIn } from '../../../src/models/entries/entries.ts';
import { programOf } from '../../support/program.ts';

/** What runs the functions of the file, and for which paths. */
function entries(text: string, path = 'a.ts', more: Readonly<Record<string, string>> = {}): readonly string[] {
  const program = programOf({ [path]: text, ...more });
  const unit = program.unit(path);
  if (unit === undefined) throw new Error('no such file');
  return entriesIn(program, unit).map(({ by, paths, handlers }) => `${by} ${paths.join(' ')} ${String(handlers.length)}`);
}

const express = `import express from 'express'; const app = express();`;

describe('entry points registered by a call or decorator', () => {
  test.each<[string, string, string[]]>([
    ['an Express route is a request entry point', `${express} app.get('/a', () => undefined);`, ['request /a 1']],
    ['an array of paths gives one entry point with all paths', `${express} app.get(['/a', '/b'], () => undefined);`, ['request /a /b 1']],
    [
      'route middleware counts as a second handler',
      `${express} const log = () => undefined; app.get('/a', log, () => undefined);`,
      ['request /a 2'],
    ],
    [
      'a wrapped handler counts as one handler',
      `${express} import wrap from 'express-async-handler'; app.get('/a', wrap(async () => undefined));`,
      ['request /a 1'],
    ],
    ['app.use gives an entry point without a path', `${express} app.use(() => undefined);`, ['request  1']],
    [
      'the url option of a Fastify route is its path',
      `import Fastify from 'fastify'; Fastify().route({ url: '/a', handler: () => undefined });`,
      ['request /a 1'],
    ],
    [
      'the handler option of a Fastify route is its handler',
      `import Fastify from 'fastify'; Fastify().get('/a', { handler: () => undefined });`,
      ['request /a 1'],
    ],
    ['a Fastify onClose hook is not an entry point', `import Fastify from 'fastify'; Fastify().addHook('onClose', () => undefined);`, []],
    [
      'a Fastify onRequest hook is a request entry point',
      `import Fastify from 'fastify'; Fastify().addHook('onRequest', () => undefined);`,
      ['request  1'],
    ],
    [
      'Hono on() takes its paths from the second argument',
      `import { Hono } from 'hono'; new Hono().on('GET', ['/a', '/b'], () => undefined);`,
      ['request /a /b 1'],
    ],
    [
      'an OpenAPIHono route takes its path from createRoute',
      `import { OpenAPIHono, createRoute } from '@hono/zod-openapi'; new OpenAPIHono().openapi(createRoute({ path: '/a' }), () => undefined);`,
      ['request /a 1'],
    ],
    [
      'Terminus health checks give one entry point per path',
      `import { createTerminus } from '@godaddy/terminus'; createTerminus(server, { healthChecks: { '/a': () => undefined, '/b': () => undefined } });`,
      ['request /a 1', 'request /b 1'],
    ],
    ['a BullMQ worker is a job entry point', `import { Worker } from 'bullmq'; new Worker('mails', () => undefined);`, ['job  1']],
    ['Map.get with a path and a function is not an entry point', `const cache = new Map(); cache.get('/a', () => undefined);`, []],
  ])('%s', (_, text, expected) => {
    expect(entries(text)).toEqual(expected);
  });

  test('the path of a NestJS controller prefixes its routes', () => {
    const controller = (decorator: string): string =>
      `import { Controller, Get } from '@nestjs/common'; @Controller(${decorator}) class A { @Get('b') b() {} @Get() c() {} }`;
    expect(entries(controller(`'a'`))).toEqual(['request /a/b 1', 'request /a 1']);
    expect(entries(controller(`{ path: 'a', version: '2' }`))).toEqual(['request /a/b 1', 'request /a 1']);
    expect(entries(controller(''))).toEqual(['request /b 1', 'request / 1']);
  });
});

describe('entry points declared by file path and export name', () => {
  test.each<[string, string, string, string[]]>([
    [
      'route.ts gives one entry point per exported HTTP method',
      'app/(shop)/orders/[id]/route.ts',
      `export async function GET() {} export const POST = async () => undefined; export const dynamic = 'auto';`,
      ['request /orders/[id] 1', 'request /orders/[id] 1'],
    ],
    [
      'a catch-all segment stays in the route path',
      'app/files/[...key]/route.ts',
      'export async function GET() {}',
      ['request /files/[...key] 1'],
    ],
    [
      'a wrapped GET export is an entry point',
      'app/orders/route.ts',
      `import { withSession } from 'x'; export const GET = withSession(async () => undefined);`,
      ['request /orders 1'],
    ],
    [
      'a default export under pages/api is an entry point',
      'src/pages/api/health/live.ts',
      `export default function handler() {}`,
      ['request /api/health/live 1'],
    ],
    [
      'pages/api/orders/index.ts serves /api/orders',
      'pages/api/orders/index.ts',
      `export default function handler() {}`,
      ['request /api/orders 1'],
    ],
    ['pages/api/index.ts serves /api', 'pages/api/index.ts', `export default function handler() {}`, ['request /api 1']],
    ['a page outside pages/api is not an entry point', 'pages/orders.ts', `export default function Orders() {}`, []],
    [
      'route.ts under src/api has a path relative to that folder',
      'src/api/store/orders/route.ts',
      `export const GET = async () => undefined;`,
      ['request /store/orders 1'],
    ],
    [
      'route.ts under app/api has a path relative to app',
      'apps/shop/src/app/api/orders/route.ts',
      `export const GET = async () => undefined;`,
      ['request /api/orders 1'],
    ],
    [
      'an action in _index.ts serves the path of its folder',
      'app/routes/orders/_index.ts',
      `export async function action() {} export default function Orders() {}`,
      ['request /orders 1'],
    ],
    ['GET in +page.server.ts is not an entry point', 'src/routes/health/+page.server.ts', `export const GET = () => undefined;`, []],
    [
      'a loader in health.live.ts serves /health/live',
      'app/routes/health.live.ts',
      `export async function loader() {}`,
      ['request /health/live 1'],
    ],
    [
      'GET in +server.ts serves the path of its folder',
      'src/routes/health/+server.ts',
      `export const GET = () => undefined;`,
      ['request /health 1'],
    ],
    [
      'a handler of APIGatewayProxyEvent is a request entry point',
      'src/a.ts',
      `export const handler = async (event: APIGatewayProxyEvent) => undefined;`,
      ['request  1'],
    ],
    [
      'a handler of SQSEvent is a message entry point',
      'src/a.ts',
      `export const handler = async (event: SQSEvent) => undefined;`,
      ['message  1'],
    ],
    [
      'a handler of ScheduledEvent is a cron entry point',
      'src/a.ts',
      `export const handler = async (event: ScheduledEvent) => undefined;`,
      ['cron  1'],
    ],
    ['a handler of Error is not an entry point', 'src/a.ts', `export const handler = (error: Error) => undefined;`, []],
    ['GET outside a route file is not an entry point', 'src/a.ts', `export async function GET() {}`, []],
  ])('%s', (_, path, text, expected) => {
    expect(entries(text, path)).toEqual(expected);
  });
});
