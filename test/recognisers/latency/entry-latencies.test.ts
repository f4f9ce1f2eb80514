import { describe, expect, it } from 'vitest';
import { entryLatencies } from '../../support/entry-latencies.ts';

const head = `import express from 'express'; import { z } from 'zod'; import { setTimeout as sleep } from 'node:timers/promises';
  const app = express();
  const read = (path: string, ms: number) => fetch('https://stock.acme.dev/' + path, { signal: AbortSignal.timeout(ms) });`;

function entriesIn(text: string, others: Readonly<Record<string, string>> = {}) {
  return entryLatencies({ ...others, 'service.ts': `${head} ${text}` }, 'service.ts');
}

function latencyOf(text: string, others: Readonly<Record<string, string>> = {}) {
  const [only, ...more] = entriesIn(text, others);
  if (only === undefined || more.length > 0) throw new Error('not one entry point that waits for something');
  return only;
}

describe('the worst-case latency of an entry point', () => {
  it('is the sum of sequential calls and the maximum of parallel calls or branches', () => {
    expect(
      latencyOf(`app.get('/stock', async (request, response) => { await read('a', 2000); await read('b', 3000); response.end(); });`),
    ).toMatchObject({
      entry: { what: 'app.get /stock', by: 'request' },
      ms: 5000,
      end: 'known',
      formula: '2 s + 3 s',
      requests: 2,
    });
    expect(
      latencyOf(
        `app.get('/stock', async (request, response) => { await Promise.all([read('a', 2000), read('b', 3000)]); response.end(); });`,
      ),
    ).toMatchObject({ ms: 3000, end: 'known', requests: 2 });
    expect(
      latencyOf(
        `app.get('/stock', async (request, response) => { if (request.query.fast) await read('a', 1000); else await read('b', 3000); response.end(); });`,
      ),
    ).toMatchObject({ ms: 3000, requests: 1 });
  });

  it('follows functions of other files, their retries and delays', () => {
    const others = {
      'stock.ts': `import { setTimeout as sleep } from 'node:timers/promises';
        export async function load(id: string) { for (let n = 0; n < 3; n++) { try { return await fetch('https://stock.acme.dev/' + id, { signal: AbortSignal.timeout(2000) }); } catch { await sleep(100 * 2 ** n); } } throw new Error('gone'); }`,
    };
    expect(
      latencyOf(
        `import { load } from './stock'; app.get('/stock/:id', async (request, response) => { response.json(await load(request.params.id)); });`,
        others,
      ),
    ).toMatchObject({
      ms: 6300,
      end: 'known',
      formula: '3 × 2 s + 300 ms',
      requests: 3,
      calls: [{ callee: 'fetch', location: { path: 'stock.ts' } }],
    });
  });

  it.each([
    'await request.services.billing.charge(id);',
    'await request.services.billing.charge(id).catch(() => undefined);',
    'await new Orders(request.services.billing).pay(id);',
  ])('is unknown if it awaits an unresolved method: %s', (statement) => {
    const orders = 'class Orders { constructor(private readonly billing: unknown) {} pay(id: string) { return this.billing.charge(id); } }';
    expect(
      latencyOf(`${orders} app.post('/orders', async (request, response) => { await read('a', 2000); ${statement} response.end(); });`),
    ).toMatchObject({
      ms: 2000,
      end: 'unknown',
      because: expect.stringMatching(/^\S+\.charge could not be resolved$/) as string,
    });
  });

  it('stays known if the handler parses a body, calls array methods and sends a response', () => {
    const handler = `async (request, response) => { const rows = await (await read('a', 2000)).json(); return response.status(200).send(rows.filter(Boolean).map(String)); }`;
    expect(latencyOf(`app.get('/stock', ${handler});`)).toMatchObject({ ms: 2000, end: 'known' });
  });

  it('is labelled with the property or variable name of a tRPC procedure', () => {
    const router = `import { initTRPC } from '@trpc/server'; const t = initTRPC.create();`;
    const procedure = `t.procedure.input(z.string()).mutation(({ input }) => read(input, 2000))`;
    expect(latencyOf(`${router} export const orders = t.router({ cancelOrder: ${procedure} });`).entry.what).toBe('mutation cancelOrder');
    expect(latencyOf(`${router} export const cancelOrder = ${procedure};`).entry.what).toBe('mutation cancelOrder');
  });

  it('is labelled with the method name if the decorator gives no name', () => {
    expect(
      latencyOf(
        `import { Mutation } from '@nestjs/graphql'; class Orders { @Mutation(() => String) cancelOrder() { return read('a', 2000); } }`,
      ).entry.what,
    ).toBe('Mutation cancelOrder');
  });

  it('is unbounded without a timeout, and unknown with a loop over input or an uncatalogued library', () => {
    const open = latencyOf(
      `app.post('/orders', async (request, response) => { await read('a', 2000); await fetch('https://pay.acme.dev'); response.end(); });`,
    );
    expect(open).toMatchObject({ ms: 2000, end: 'unbounded', because: 'fetch has no timeout', formula: '2 s + ∞', requests: 2 });
    expect(
      latencyOf(
        `app.post('/orders', async (request, response) => { for (const id of request.body.ids) await read(id, 1000); response.end(); });`,
      ),
    ).toMatchObject({ end: 'unknown', formula: 'n × 1 s', requests: 1 });
    expect(
      latencyOf(
        `app.post('/orders', async (request, response) => { await read('a', 1000); await z.object({}).parseAsync(request.body); response.end(); });`,
      ),
    ).toMatchObject({ end: 'unknown', because: 'zod is not in the catalog', ms: 1000 });
  });

  it('is capped by a race with a timer', () => {
    expect(
      latencyOf(
        `app.get('/stock', async (request, response) => { await Promise.race([fetch('https://stock.acme.dev'), new Promise((_, reject) => setTimeout(reject, 4000))]); response.end(); });`,
      ),
    ).toMatchObject({ ms: 4000, end: 'known' });
  });

  it('includes an unawaited call only if its then callback sends the response', () => {
    expect(
      latencyOf(`app.get('/stock', (request, response, next) => { read('a', 2000).then((stock) => response.json(stock), next); });`),
    ).toMatchObject({ ms: 2000, end: 'known', requests: 1 });
    expect(entriesIn(`app.get('/stock', (request, response) => { read('a', 2000).catch(console.error); response.end(); });`)).toEqual([]);
  });

  it('excludes calls discarded with void, error construction and next()', () => {
    expect(entriesIn(`app.get('/stock', (request, response) => { void read('a', 2000); response.end(); });`)).toEqual([]);
    const text = `import createError from 'http-errors'; function denied() { return createError(403); }
      app.get('/stock', async (request, response, next) => { if (!request.query.id) throw denied(); await read('a', 2000); await next(); });`;
    expect(latencyOf(text)).toMatchObject({ ms: 2000, end: 'known', formula: '2 s' });
  });

  it('counts one level of a recursion with remote calls and is marked unknown', () => {
    const tree = `async function sum(id: string): Promise<number> { const node = await (await read(id, 2000)).json(); let all = 0; for (const child of node.children) all += await sum(child); return all; }`;
    expect(latencyOf(`${tree} app.get('/tree', async (request, response) => { response.json(await sum('root')); });`)).toMatchObject({
      ms: 2000,
      end: 'unknown',
      because: 'it calls itself',
      requests: 1,
    });
    const pure = `function depth(node: { children: { children: never[] }[] }): number { return 1 + Math.max(...node.children.map((child) => depth(child))); }`;
    expect(
      latencyOf(
        `${pure} app.get('/tree', async (request, response) => { const node = await (await read('a', 2000)).json(); response.json(depth(node)); });`,
      ),
    ).toMatchObject({ ms: 2000, end: 'known', formula: '2 s' });
  });

  it('is computed for GraphQL resolvers', () => {
    const map = `import { ApolloServer } from '@apollo/server'; const query = { stock: async () => read('a', 2000) }; new ApolloServer({ typeDefs: '', resolvers: { Query: { ...query }, Mutation: { order: () => read('b', 3000) } } });`;
    expect(entriesIn(map).map(({ entry, ms }) => [entry.what, ms])).toEqual([
      ['new ApolloServer Query.stock', 2000],
      ['new ApolloServer Mutation.order', 3000],
    ]);
    const field = `import { GT } from './graphql'; export const stock = GT.Field({ type: GT.String, args: {}, resolve: async (_: unknown, args: { id: string }) => read(args.id, 2000) });`;
    expect(entriesIn(field, { 'package.json': '{ "name": "shop", "dependencies": { "graphql": "16.9.0" } }' })).toMatchObject([
      { entry: { what: 'resolve stock', by: 'request' }, ms: 2000 },
    ]);
    expect(entriesIn(field, { 'package.json': '{ "name": "shop" }' })).toEqual([]);
  });

  it('is computed for a BullMQ worker', () => {
    expect(
      latencyOf(`import { Worker } from 'bullmq'; new Worker('mails', async (job) => { await read(job.data.id, 2000); });`),
    ).toMatchObject({ entry: { what: 'new Worker mails', by: 'job' }, ms: 2000 });
  });
});

describe('the server-side timeout of an entry point', () => {
  const slow = `async (request, response) => { await read('a', 8000); response.end(); }`;

  it.each([
    ['middleware of one route', `import timeout from 'connect-timeout'; app.get('/stock', timeout('5s'), ${slow});`, 'timeout'],
    ['global middleware', `import timeout from 'connect-timeout'; app.use(timeout('5s')); app.get('/stock', ${slow});`, 'timeout'],
    ['server.setTimeout', `const server = app.listen(80); server.setTimeout(5000); app.get('/stock', ${slow});`, 'server.setTimeout'],
    [
      'an option of the server',
      `import fastify from 'fastify'; const server = fastify({ handlerTimeout: 5000 }); server.get('/stock', ${slow});`,
      'fastify',
    ],
    [
      'an option of the route',
      `import fastify from 'fastify'; const server = fastify(); server.get('/stock', { handlerTimeout: 5000 }, ${slow});`,
      'server.get',
    ],
    [
      'an option of hapi',
      `import Hapi from '@hapi/hapi'; const server = Hapi.server({ routes: { timeout: { server: 5000 } } }); server.route({ method: 'GET', path: '/stock', handler: ${slow} });`,
      'Hapi.server',
    ],
    [
      'middleware of Hono for every path',
      `import { Hono } from 'hono'; import { timeout } from 'hono/timeout'; const web = new Hono(); web.use('*', timeout(5000)); web.get('/stock', async (context) => { await read('a', 8000); return context.text('ok'); });`,
      'timeout',
    ],
    [
      'middleware of Hono for one route',
      `import { Hono } from 'hono'; import { timeout } from 'hono/timeout'; const web = new Hono(); web.get('/stock', timeout(5000), async (context) => { await read('a', 8000); return context.text('ok'); });`,
      'timeout',
    ],
    [
      'handleMessageTimeout of an SQS consumer',
      `import { Consumer } from 'sqs-consumer'; Consumer.create({ queueUrl: 'https://sqs.acme.dev', handleMessageTimeout: 5000, handleMessage: async (message) => { await read(message.Body, 8000); } });`,
      'Consumer.create',
    ],
  ])('is read from %s', (_name, text, what) => {
    expect(latencyOf(text)).toMatchObject({ ms: 8000, end: 'known', bound: { ms: 5000, what } });
  });

  it.each([
    [
      'requestTimeout, which only limits receiving the request',
      `import fastify from 'fastify'; const server = fastify({ requestTimeout: 5000 }); server.get('/stock', ${slow});`,
    ],
    [
      'middleware with respond: false',
      `import timeout from 'connect-timeout'; app.use(timeout('5s', { respond: false })); app.get('/stock', ${slow});`,
    ],
    ['middleware of other paths', `import timeout from 'connect-timeout'; app.use('/reports', timeout('5s')); app.get('/stock', ${slow});`],
    ['an unresolved value', `import timeout from 'connect-timeout'; app.use(timeout(process.env.TIMEOUT)); app.get('/stock', ${slow});`],
  ])('is not read from %s', (_name, text) => {
    expect(latencyOf(text)).not.toHaveProperty('bound');
  });
});

describe('control flow in a handler', () => {
  const around = `import pLimit from 'p-limit'; import Redlock from 'redlock'; import CircuitBreaker from 'opossum';
    const one = () => read('a', 1000); const two = () => read('b', 2000);
    const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
    const all = (ids: string[]) => Promise.all(ids.map(() => two()));
    const limit = pLimit(2); const redlock = new Redlock([]); const breaker = new CircuitBreaker(two, { timeout: 1500 });`;

  it.each([
    ['if (request.query.fast) { await one(); return; } await two();', { ms: 2000, end: 'known', requests: 1 }],
    [
      'await one(); if (request.query.bad) { await two(); throw new Error(); } await one();',
      { ms: 3000, formula: '1 s + 2 s', requests: 2 },
    ],
    ['if (request.query.more) await one(); await two();', { ms: 3000, requests: 2 }],
    ['switch (request.query.by) { case 1: await one(); case 2: await two(); break; default: await two(); }', { ms: 3000 }],
    ['await Promise.race([one(), two()]);', { ms: 1000, end: 'known', requests: 2 }],
    ["await Promise.race([two(), fetch('https://pay.acme.dev')]);", { ms: 2000, end: 'known' }],
    ['await Promise.any([one(), two()]);', { ms: 2000 }],
    ['await Promise.all(request.body.ids.map(() => two()));', { ms: 2000, end: 'known' }],
    ['await all(request.body.ids);', { ms: 2000, end: 'known' }],
    ['await one(); await wait(500);', { ms: 1500, end: 'known', formula: '1 s + 500 ms' }],
    ['await one(); await wait(request.body.pause);', { ms: 1000, end: 'unknown', because: 'a delay could not be resolved' }],
    [
      'await Promise.all([two(), request.services.billing.charge()]);',
      { ms: 2000, end: 'unknown', because: 'request.services.billing.charge could not be resolved' },
    ],
    ['await request.body.ids.reduce(async (before) => { await before; await two(); }, undefined);', { ms: 2000, end: 'unknown' }],
    ['await limit(two);', { ms: 2000, requests: 1 }],
    [
      'for (let n = 0; n < 2; n++) { await two(); try { return await one(); } catch { await wait(100); } }',
      { ms: 4100, end: 'unknown', formula: '2 × 1 s + 100 ms + 2 s' },
    ],
    ['await limit(() => two());', { ms: 2000, end: 'unknown', because: 'it queues in a limiter' }],
    ["await redlock.acquire(['stock'], 5000); await one();", { ms: 1000, end: 'unknown', because: 'the wait for the lock is unknown' }],
    ['await breaker.fire();', { ms: 1500, end: 'known' }],
  ])('computes the worst-case latency of: %s', (body, expected) => {
    expect(latencyOf(`${around} app.get('/stock', async (request, response) => { ${body} response.end(); });`)).toMatchObject(expected);
  });
});
