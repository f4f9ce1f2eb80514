/** Which programs run on which releases of each framework. */

type Packages = Readonly<Record<string, string>>;

export interface Trial {
  /** The id of a catalog library or of a server convention. */
  readonly framework: string;
  /** Names in programs.mjs. The framework catches rejections if it does so in all of them. */
  readonly programs: readonly string[];
  /** Programs whose handler also takes a `done` callback. They are recorded, and do not decide what the catalog lists. */
  readonly withCallback?: readonly string[];
  /** One for each major version, oldest first. The first package of a release is the one whose version counts. */
  readonly releases: readonly Packages[];
  /** A package that every release has, and that is loaded before the program. */
  readonly patch?: string;
  readonly server?: 'redis' | 'postgres';
  readonly node?: string;
}

const each = (name: string, versions: readonly string[], others: Packages = {}): Packages[] =>
  versions.map((version) => ({ [name]: version, ...others }));

const express4 = { express: '4.22.3' };
const graphql = { graphql: '16.11.0' };
const grpc = { '@grpc/grpc-js': '1.14.7' };
const react = { react: '18.3.1', 'react-dom': '18.3.1' };
const reactRouter = (version: string): Packages => ({
  '@react-router/express': version,
  'react-router': version,
  ...express4,
  react: '19.2.0',
  'react-dom': '19.2.0',
});
const nest = (common: string, core = common, platform = common): Packages => ({
  '@nestjs/common': common,
  '@nestjs/core': core,
  '@nestjs/platform-express': platform,
  'reflect-metadata': '0.2.2',
  rxjs: '7.8.2',
});
/** Up to 10, NestJS runs on Express 4. */
const [nest9, nest10, nest11, nest12] = [nest('9.4.3'), nest('10.4.22'), nest('11.1.9'), nest('12.7.2', '12.7.0', '12.6.3')];
const nestApollo = (version: string, others: Packages): Packages => ({
  '@nestjs/graphql': version,
  '@nestjs/apollo': version,
  ...graphql,
  ...others,
});
const apollo5 = { '@apollo/server': '5.5.4', '@as-integrations/express5': '1.1.2' };
const nestQueues = (name: string, queue: Packages): Packages[] => [
  { [name]: '10.2.3', ...nest10, ...queue },
  { [name]: '11.0.5', ...nest11, ...queue },
  { [name]: '12.0.0', ...nest12, ...queue },
];

export const trials: readonly Trial[] = [
  { framework: 'express', programs: ['express', 'expressMiddleware'], releases: each('express', ['4.22.3', '5.3.0']) },
  {
    framework: 'express',
    programs: ['express', 'expressMiddleware'],
    releases: [{ ...express4, 'express-async-errors': '3.1.1' }],
    patch: 'express-async-errors',
  },
  {
    framework: 'fastify',
    programs: ['fastify', 'fastifyHook', 'fastifyErrorHandler'],
    withCallback: ['fastifyHookDone'],
    releases: each('fastify', ['4.29.1', '5.12.10']),
  },
  {
    framework: 'koa',
    programs: ['koa'],
    releases: [
      ...each('@koa/router', ['10.1.1', '11.0.2', '12.0.2', '13.1.1'], { koa: '2.16.4' }),
      ...each('@koa/router', ['14.0.0', '15.7.0'], { koa: '3.3.0' }),
    ],
  },
  { framework: 'hono', programs: ['hono'], releases: each('hono', ['3.12.12', '4.13.28', '5.0.6'], { '@hono/node-server': '1.19.20' }) },
  { framework: 'hapi', programs: ['hapi', 'hapiExtension'], releases: each('@hapi/hapi', ['20.3.0', '21.4.15']) },
  { framework: 'nestjs-common', programs: ['nestController'], releases: [nest9, nest10, nest11, nest12] },
  {
    framework: 'bullmq',
    programs: ['bullmq'],
    releases: each('bullmq', ['3.16.2', '4.18.3', '5.81.6', '6.9.0'], { ioredis: '5.8.2' }),
    server: 'redis',
  },
  { framework: 'bull', programs: ['bull'], withCallback: ['bullDone'], releases: each('bull', ['3.29.3', '4.16.5']), server: 'redis' },
  {
    framework: 'bee-queue',
    programs: ['beeQueue'],
    withCallback: ['beeQueueDone'],
    releases: each('bee-queue', ['1.7.1', '2.0.0']),
    server: 'redis',
  },
  { framework: 'pg-boss-9', programs: ['pgBoss'], releases: each('pg-boss', ['9.0.3']), server: 'postgres' },
  { framework: 'pg-boss', programs: ['pgBoss'], releases: each('pg-boss', ['10.4.2']), server: 'postgres' },
  {
    framework: 'pg-boss-11',
    programs: ['pgBoss'],
    releases: each('pg-boss', ['11.1.2', '12.40.0'], { '@opentelemetry/api': '1.9.0' }),
    server: 'postgres',
    node: '>=22.12',
  },
  {
    framework: 'graphile-worker',
    programs: ['graphileWorker'],
    releases: each('graphile-worker', ['0.16.6', '0.17.3', '0.18.0']),
    server: 'postgres',
    node: '>=22.18',
  },
  { framework: 'trpc-server', programs: ['trpc'], releases: each('@trpc/server', ['10.45.4', '11.37.2']) },
  {
    framework: 'apollo-server',
    programs: ['apollo'],
    releases: [{ 'apollo-server': '3.13.0', ...graphql }, ...each('@apollo/server', ['4.13.0', '5.5.4'], graphql)],
  },
  { framework: 'graphql-yoga', programs: ['yoga'], releases: each('graphql-yoga', ['4.0.5', '5.24.6', '6.2.0'], graphql), node: '>=22' },
  { framework: 'grpc-js', programs: ['grpc'], releases: [grpc] },
  { framework: 'nice-grpc', programs: ['niceGrpc'], releases: each('nice-grpc', ['2.1.14']) },
  {
    framework: 'connectrpc',
    programs: ['connect'],
    releases: each('@connectrpc/connect', ['2.1.1'], { '@connectrpc/connect-node': '2.1.1', '@bufbuild/protobuf': '2.10.1' }),
  },
  { framework: 'node-http', programs: ['http'], releases: [{}] },
  {
    framework: 'next',
    programs: ['nextRoute', 'nextApi', 'nextPage', 'nextServerSideProps'],
    releases: each('next', ['14.2.35', '15.5.31', '16.5.3'], react),
  },
  {
    framework: 'remix',
    programs: ['remixLoader', 'remixAction'],
    releases: [{ '@remix-run/express': '2.17.5', ...express4 }, reactRouter('7.9.6'), reactRouter('8.5.5')],
    node: '>=22.22',
  },
  {
    framework: 'graphql-tools-schema',
    programs: ['executableSchema'],
    releases: each('@graphql-tools/schema', ['9.0.19', '10.0.25', '11.0.10'], graphql),
    node: '>=22',
  },
  {
    framework: 'nestjs-graphql',
    programs: ['nestResolver'],
    releases: [
      nestApollo('12.2.2', { ...nest10, '@apollo/server': '4.13.0' }),
      nestApollo('13.4.5', { ...nest11, ...apollo5 }),
      nestApollo('14.2.2', { ...nest12, ...apollo5 }),
    ],
  },
  {
    framework: 'nestjs-bull',
    programs: ['nestBull'],
    withCallback: ['nestBullDone'],
    releases: nestQueues('@nestjs/bull', { bull: '4.16.5' }),
    server: 'redis',
  },
  { framework: 'nestjs-bullmq', programs: ['nestBullmq'], releases: nestQueues('@nestjs/bullmq', { bullmq: '5.81.6' }), server: 'redis' },
  {
    framework: 'routing-controllers',
    programs: ['routingControllers'],
    releases: each('routing-controllers', ['0.10.4', '0.11.3'], { ...express4, 'class-transformer': '0.5.1', 'class-validator': '0.14.2' }),
  },
  { framework: 'tsoa', programs: ['tsoa'], releases: each('tsoa', ['6.6.0'], { ...express4, typescript: '5.9.3' }) },
  {
    framework: 'elysia',
    programs: ['elysia'],
    releases: each('elysia', ['1.4.32'], { '@elysiajs/node': '1.4.5', '@sinclair/typebox': '0.34.52', 'file-type': '21.0.0' }),
  },
  { framework: 'mcp-server', programs: ['mcp'], releases: each('@modelcontextprotocol/sdk', ['1.32.3']) },
];

/** `express@4.22.3 express-async-errors@3.1.1`. */
export function nameOf(release: Packages): string {
  return (
    Object.entries(release)
      .map(([name, version]) => `${name}@${version}`)
      .join(' ') || 'node'
  );
}

/** The name of its folder among the installed packages. */
export function folderNameOf({ framework, patch }: Trial, release: Packages): string {
  return [framework, patch, Object.values(release)[0]].filter((part) => part !== undefined).join('-');
}
