/** Where an error is not delivered as a rejection that someone handles. */

/** Ids of libraries whose requests fail with an `error` event. Their callback gets only the response. */
export const errorEventLibraries: readonly string[] = ['node-http', 'node-http2', 'follow-redirects'];

/** Packages whose requests return a stream, which emits the error unless a callback takes it. */
export const errorEventPackages: readonly string[] = ['request', '@cypress/request'];

/** A framework that the lab has seen survive a handler's rejection: the process stays up, and serves the next request or job. */
export interface RejectionCatcher {
  /** The id of a catalog library, or of a server convention (file routes and the like). */
  readonly framework: string;
  /** Absent if it holds for every version that the catalog entry covers. */
  readonly versions?: string;
  /** A package that makes the other versions catch rejections too. */
  readonly patch?: string;
  /** A handler with more parameters takes a `done` callback, and its promise is ignored. */
  readonly maxParameters?: number;
}

/**
 * Measured by `npm run lab -- rejections`, and sorted by id. `versions` are those of the library's first installed package.
 * The rows of server conventions decide no edit, since a file route counts as an export that nothing calls.
 * Bull, also under NestJS, ignores the promise of a processor that takes `done`.
 */
export const rejectionCatchers: readonly RejectionCatcher[] = [
  { framework: 'apollo-server', versions: '>=3.0.0-0' },
  { framework: 'bee-queue', versions: '>=1.0.0-0' },
  { framework: 'bull', versions: '>=3.0.0-0', maxParameters: 1 },
  { framework: 'bullmq', versions: '>=3.0.0-0' },
  { framework: 'connectrpc', versions: '>=2.0.0-0' },
  { framework: 'elysia', versions: '>=1.0.0-0' },
  { framework: 'express', versions: '>=5.0.0-0', patch: 'express-async-errors' },
  { framework: 'fastify', versions: '>=4.0.0-0' },
  { framework: 'graphile-worker', versions: '>=0.16.0-0' },
  { framework: 'graphql-tools-schema', versions: '>=9.0.0-0' },
  { framework: 'graphql-yoga', versions: '>=4.0.0-0' },
  { framework: 'hapi', versions: '>=20.0.0-0' },
  { framework: 'hono', versions: '>=3.0.0-0' },
  { framework: 'koa', versions: '>=10.0.0-0' },
  { framework: 'mcp-server', versions: '>=1.0.0-0' },
  { framework: 'nestjs-bull', versions: '>=10.0.0-0', maxParameters: 1 },
  { framework: 'nestjs-bullmq', versions: '>=10.0.0-0' },
  { framework: 'nestjs-common', versions: '>=9.0.0-0' },
  { framework: 'nestjs-graphql', versions: '>=12.0.0-0' },
  { framework: 'next', versions: '>=14.0.0-0' },
  { framework: 'nice-grpc', versions: '>=2.0.0-0' },
  { framework: 'pg-boss' },
  { framework: 'pg-boss-11' },
  { framework: 'pg-boss-9' },
  { framework: 'remix', versions: '>=2.0.0-0' },
  { framework: 'routing-controllers', versions: '>=0.10.0-0' },
  { framework: 'trpc-server' },
  { framework: 'tsoa', versions: '>=6.0.0-0' },
];
