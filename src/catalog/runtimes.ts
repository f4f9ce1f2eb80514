/** Dependencies that show a package is written for AWS Lambda. */
export const lambdaPackages: readonly string[] = [
  'aws-lambda',
  '@types/aws-lambda',
  '@middy/core',
  '@aws-lambda-powertools/logger',
  '@architect/functions',
];

/** Dependencies that show some of a package may run as a server or worker. */
export const longRunningPackages: readonly string[] = [
  'express',
  'fastify',
  'koa',
  'restify',
  'next',
  '@nestjs/core',
  '@hapi/hapi',
  '@hono/node-server',
  '@apollo/server',
  'socket.io',
  'bull',
  'bullmq',
  'kafkajs',
  'amqplib',
];

/** The functions and classes that create a server, by package. `default` also stands for the module itself. */
export const serverFactories: ReadonlyMap<string, readonly string[]> = new Map([
  ['express', ['default']],
  ['fastify', ['default', 'fastify']],
  ['koa', ['default']],
  ['polka', ['default']],
  ['restify', ['createServer']],
  ['hono', ['Hono']],
  ['@hono/zod-openapi', ['OpenAPIHono']],
  ['elysia', ['default', 'Elysia']],
  ['hapi', ['server', 'Server']],
  ['@hapi/hapi', ['server', 'Server']],
  ['@hapi/glue', ['compose']],
  ['@nestjs/core', ['create']],
  ['@apollo/server', ['ApolloServer']],
  ['grpc', ['Server']],
  ['@grpc/grpc-js', ['Server']],
  ['nice-grpc', ['createServer']],
  ['@connectrpc/connect-node', ['connectNodeAdapter']],
]);
