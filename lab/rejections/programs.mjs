/**
 * Each program starts a server or worker whose async handler awaits `work`. It returns a function that sends one request or job,
 * and resolves with the answer's text or the job's result once that has ended, well or badly.
 */
/* global Response */
import { execFileSync } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { connectionString, decorated, dependencies, HOST, load, redis, requester, serve, writeFiles } from './parts.mjs';

const QUERY = { query: '{ run }' };
const QUEUE = `lab${process.pid}`;
const schemaOf = (work) => ({ typeDefs: 'type Query { run: String }', resolvers: { Query: { run: work } } });
const failed = () => 'failed';
const withDone = (work) => async (_job, done) => {
  const result = await work();
  done(null, result);
  return result;
};
const bullSender = (queue) => async () => (await queue.add({})).finished().catch(failed);

const bytes = {
  requestSerialize: Buffer.from,
  responseSerialize: Buffer.from,
  requestDeserialize: Buffer.from,
  responseDeserialize: String,
};
const grpcService = { run: { path: '/lab/Run', requestStream: false, responseStream: false, options: {}, ...bytes } };

async function express(method, work) {
  const app = (await load('express')).default();
  return serve(app[method]('/', async (_request, response) => response.send(await work())));
}

async function fastify(handler, prepare) {
  const app = (await load('fastify')).default();
  prepare?.(app);
  await app.get('/', handler).listen({ host: HOST, port: 0 });
  return requester(app.server.address().port);
}

async function hapi(handler, extension) {
  const server = (await load('@hapi/hapi')).server({ host: HOST, port: 0 });
  server.route({ method: 'GET', path: '/', handler });
  if (extension) server.ext('onPreHandler', extension);
  await server.start();
  return requester(server.info.port);
}

async function bull(handler) {
  const queue = new (await load('bull')).default(QUEUE, { redis });
  void queue.process(handler);
  return bullSender(queue);
}

async function bullmqSender() {
  const { Queue, QueueEvents } = await load('bullmq');
  const [queue, events] = [Queue, QueueEvents].map((Class) => new Class(QUEUE, { connection: redis }));
  await events.waitUntilReady();
  return async () => (await queue.add('run', {})).waitUntilFinished(events).catch(failed);
}

async function beeQueue(handler) {
  const queue = await new (await load('bee-queue')).default(QUEUE, { redis }).ready();
  queue.process(handler);
  return () =>
    new Promise((resolve) => {
      void queue
        .createJob({})
        .on('succeeded', resolve)
        .on('failed', () => resolve(failed()))
        .save();
    });
}

async function nest(metadata) {
  const { NestFactory } = await load('@nestjs/core');
  const app = await NestFactory.create(decorated((await load('@nestjs/common')).Module(metadata)), { logger: ['error'] });
  await app.listen(0, HOST);
  return app.getHttpServer().address().port;
}

async function nestBull(handler) {
  const { BullModule, Process, Processor } = await load('@nestjs/bull');
  await nest({ imports: [BullModule.registerQueue({ name: QUEUE, redis })], providers: [decorated(Processor(QUEUE), Process(), handler)] });
  return bullSender(new (await load('bull')).default(QUEUE, { redis }));
}

const DYNAMIC = "export const dynamic = 'force-dynamic';";
const NEXT_FILES = {
  'next.config.js': 'module.exports = { outputFileTracingRoot: __dirname, experimental: { cpus: 1 } };',
  'app/layout.js': 'export default function Layout({ children }) { return <html><body>{children}</body></html>; }',
  'app/route/route.js': `${DYNAMIC} export async function GET() { return new Response(await globalThis.work()); }`,
  'app/page/page.js': `${DYNAMIC} export default async function Page() { return <p>{await globalThis.work()}</p>; }`,
  'pages/api/run.js': 'export default async function handler(request, response) { response.send(await globalThis.work()); }',
  'pages/props.js': `export async function getServerSideProps() { return { props: { text: await globalThis.work() } }; }
    export default function Page({ text }) { return <p>{text}</p>; }`,
};

/** Serves a production build, which is kept until its files change. */
async function next(route, work) {
  Object.assign(process.env, { NEXT_TELEMETRY_DISABLED: '1', NEXT_IGNORE_INCORRECT_LOCKFILE: '1' });
  const sources = JSON.stringify(NEXT_FILES);
  if (!existsSync('built.json') || readFileSync('built.json', 'utf8') !== sources) {
    writeFiles('.', NEXT_FILES);
    execFileSync(process.execPath, ['node_modules/next/dist/bin/next', 'build']);
    writeFiles('.', { 'built.json': sources });
  }
  globalThis.work = work;
  const app = (await load('next')).default({ dev: false, hostname: HOST });
  await app.prepare();
  return serve(app.getRequestHandler(), route);
}

/** A route without a component, in the server build that the compiler would write. */
async function remix(module, body) {
  const { createRequestHandler } = await load('@remix-run/express' in dependencies ? '@remix-run/express' : '@react-router/express');
  const routes = { run: { id: 'run', path: 'run', module } };
  const build = {
    routes,
    entry: { module: {} },
    assets: { routes: {} },
    future: {},
    ssr: true,
    prerender: [],
    routeDiscovery: { mode: 'initial' },
  };
  return serve((await load('express')).default().use(createRequestHandler({ build })), '/run', body);
}

export const programs = {
  http: (work) => serve(async (_request, response) => response.end(await work())),
  express: (work) => express('get', work),
  expressMiddleware: (work) => express('use', work),
  fastify: (work) => fastify(work),
  fastifyHook: (work) =>
    fastify(
      async () => 'served',
      (app) => app.addHook('preHandler', async () => void (await work())),
    ),
  fastifyErrorHandler: (work) =>
    fastify(
      () => Promise.reject(new Error('first')),
      (app) => app.setErrorHandler(work),
    ),
  // Fastify refuses an async hook that takes `done`, so this one returns its promise.
  fastifyHookDone: (work) =>
    fastify(
      async () => 'served',
      (app) => app.addHook('preHandler', (_request, _reply, done) => work().then(() => done())),
    ),
  hapi: (work) => hapi(work),
  hapiExtension: (work) =>
    hapi(
      () => 'served',
      (_request, toolkit) => work().then(() => toolkit.continue),
    ),
  async koa(work) {
    const router = new (await load('@koa/router')).default().get('/', async (context) => (context.body = await work()));
    return serve(new (await load('koa')).default().use(router.routes()).callback());
  },
  async hono(work) {
    const app = new (await load('hono')).Hono().get('/', async (context) => context.text(await work()));
    return serve((await load('@hono/node-server')).getRequestListener(app.fetch));
  },
  async elysia(work) {
    const app = new (await load('elysia')).Elysia({ adapter: (await load('@elysiajs/node')).node() }).get('/', async () => work());
    const listening = new Promise((resolve) => subscribe('tracing:net.server.listen:asyncEnd', resolve));
    app.listen({ hostname: HOST, port: 0 });
    return requester((await listening).server.address().port);
  },
  async trpc(work) {
    const { router, procedure } = (await load('@trpc/server')).initTRPC.create();
    const { createHTTPHandler } = await load('@trpc/server/adapters/standalone');
    return serve(createHTTPHandler({ router: router({ run: procedure.query(work) }) }), '/run');
  },
  async apollo(work) {
    const isOld = 'apollo-server' in dependencies;
    const server = new (await load(isOld ? 'apollo-server' : '@apollo/server')).ApolloServer(schemaOf(work));
    const listen = { host: HOST, port: 0 };
    const { url } = await (isOld
      ? server.listen(listen)
      : (await load('@apollo/server/standalone')).startStandaloneServer(server, { listen }));
    return requester(new URL(url).port, '/', QUERY);
  },
  async yoga(work) {
    const { createSchema, createYoga } = await load('graphql-yoga');
    return serve(createYoga({ schema: createSchema(schemaOf(work)) }), '/graphql', QUERY);
  },
  async executableSchema(work) {
    const schema = (await load('@graphql-tools/schema')).makeExecutableSchema(schemaOf(work));
    const { graphql } = await load('graphql');
    return serve(async (_request, response) => response.end(JSON.stringify(await graphql({ schema, source: QUERY.query }))));
  },
  async routingControllers(work) {
    await load('reflect-metadata');
    const { Controller, createExpressServer, Get } = await load('routing-controllers');
    return serve(createExpressServer({ controllers: [decorated(Controller(), Get('/'), work)] }));
  },
  async tsoa(work) {
    const compilerOptions = { module: 'commonjs', target: 'es2022', experimentalDecorators: true };
    writeFiles('.', {
      'tsoa.json': JSON.stringify({ entryFile: 'controller.ts', spec: { outputDirectory: '.' }, routes: { routesDir: '.' } }),
      'controller.ts': `import { Get, Route } from 'tsoa';
        @Route('run') export class Run { @Get() async run(): Promise<string> { return await (globalThis as any).work(); } }`,
    });
    execFileSync(process.execPath, ['node_modules/.bin/tsoa', 'routes']);
    const { transpile } = await load('typescript');
    for (const name of ['controller', 'routes'])
      writeFiles('.', { [`${name}.js`]: transpile(readFileSync(`${name}.ts`, 'utf8'), compilerOptions) });
    globalThis.work = work;
    const app = (await load('express')).default();
    (await load(path.resolve('routes.js'))).RegisterRoutes(app);
    return serve(app, '/run');
  },
  async mcp(work) {
    const { McpServer } = await load('@modelcontextprotocol/sdk/server/mcp.js');
    const { StreamableHTTPServerTransport } = await load('@modelcontextprotocol/sdk/server/streamableHttp.js');
    const listener = async (request, response) => {
      const server = new McpServer({ name: 'lab', version: '1' });
      server.registerTool('run', {}, async () => ({ content: [{ type: 'text', text: await work() }] }));
      const transport = new StreamableHTTPServerTransport({ sessionIdGenerator: undefined });
      await server.connect(transport);
      await transport.handleRequest(request, response);
    };
    return serve(listener, '/', { jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name: 'run' } });
  },

  remixLoader: (work) => remix({ loader: async () => new Response(await work()) }),
  remixAction: (work) => remix({ action: async () => new Response(await work()) }, {}),
  nextRoute: (work) => next('/route', work),
  nextApi: (work) => next('/api/run', work),
  nextPage: (work) => next('/page', work),
  nextServerSideProps: (work) => next('/props', work),

  async nestController(work) {
    const { Controller, Get } = await load('@nestjs/common');
    return requester(await nest({ controllers: [decorated(Controller(), Get(), work)] }));
  },
  async nestResolver(work) {
    const { GraphQLModule, Query, Resolver } = await load('@nestjs/graphql');
    const imports = [GraphQLModule.forRoot({ driver: (await load('@nestjs/apollo')).ApolloDriver, autoSchemaFile: true })];
    return requester(
      await nest({
        imports,
        providers: [
          decorated(
            Resolver(),
            Query(() => String),
            work,
          ),
        ],
      }),
      '/graphql',
      QUERY,
    );
  },
  nestBull: (work) => nestBull(work),
  nestBullDone: (work) => nestBull(withDone(work)),
  async nestBullmq(work) {
    const { BullModule, Processor, WorkerHost } = await load('@nestjs/bullmq');
    const processor = decorated(Processor(QUEUE), undefined, work, { name: 'process', base: WorkerHost });
    await nest({ imports: [BullModule.registerQueue({ name: QUEUE, connection: redis })], providers: [processor] });
    return bullmqSender();
  },

  async grpc(work) {
    const { credentials, makeGenericClientConstructor, Server, ServerCredentials } = await load('@grpc/grpc-js');
    const server = new Server();
    server.addService(grpcService, { run: async (_call, callback) => callback(null, await work()) });
    const port = await promisify(server.bindAsync).call(server, `${HOST}:0`, ServerCredentials.createInsecure());
    const client = new (makeGenericClientConstructor(grpcService))(`${HOST}:${port}`, credentials.createInsecure());
    return () => promisify(client.run).call(client, 'run').catch(failed);
  },
  async niceGrpc(work) {
    const { createChannel, createClient, createServer } = await load('nice-grpc');
    const server = createServer();
    server.add(grpcService, { run: work });
    const client = createClient(grpcService, createChannel(`${HOST}:${await server.listen(`${HOST}:0`)}`));
    return () => client.run(Buffer.from('run')).catch(failed);
  },
  async connect(work) {
    const { create, createFileRegistry } = await load('@bufbuild/protobuf');
    const { FileDescriptorProtoSchema, file_google_protobuf_wrappers: wrappers } = await load('@bufbuild/protobuf/wkt');
    const text = '.google.protobuf.StringValue';
    const file = create(FileDescriptorProtoSchema, {
      name: 'lab.proto',
      syntax: 'proto3',
      dependency: ['google/protobuf/wrappers.proto'],
      service: [{ name: 'Lab', method: [{ name: 'Run', inputType: text, outputType: text }] }],
    });
    const service = createFileRegistry(file, () => wrappers).getService('Lab');
    const routes = (router) => router.service(service, { run: async () => ({ value: await work() }) });
    return serve((await load('@connectrpc/connect-node')).connectNodeAdapter({ routes }), '/Lab/Run', '');
  },

  bull: (work) => bull(work),
  bullDone: (work) => bull(withDone(work)),
  beeQueue: (work) => beeQueue(work),
  beeQueueDone: (work) => beeQueue(withDone(work)),
  async bullmq(work) {
    await new (await load('bullmq')).Worker(QUEUE, work, { connection: redis }).waitUntilReady();
    return bullmqSender();
  },
  async pgBoss(work) {
    const exported = await load('pg-boss');
    const boss = new (exported.PgBoss ?? exported.default)({ connectionString, schema: QUEUE });
    await boss.start();
    await boss.createQueue?.(QUEUE);
    await boss.work(QUEUE, work);
    return async () => {
      const id = await boss.send(QUEUE, {}, { retryLimit: 0 });
      for (;;) {
        // Version 9 has no `createQueue`, and finds a job by its id alone.
        const { state, output } = await boss.getJobById(...(boss.createQueue ? [QUEUE, id] : [id]));
        if (state === 'completed' || state === 'failed') return JSON.stringify(output);
        await sleep(100);
      }
    };
  },
  async graphileWorker(work) {
    const runner = await (
      await load('graphile-worker')
    ).run({ connectionString, schema: QUEUE, taskList: { run: async () => void (await work()) } });
    return async () => {
      const ended = once(runner.events, 'job:complete');
      await runner.addJob('run', {}, { maxAttempts: 1 });
      return (await ended)[0].error ? failed() : 'served';
    };
  },
};
