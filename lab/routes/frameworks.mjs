/**
 * How to read each framework's route table. A reader is called before the application loads. It returns a function that takes
 * the exports of the main file and the listening server, and lists `{ methods, path }`.
 */
import { subscribe } from 'node:diagnostics_channel';
import { createRequire } from 'node:module';
import path from 'node:path';

const load = createRequire(path.resolve('package.json'));

/** Calls `observe(receiver, args, result)` after each call of a method. */
function spy(owner, method, observe) {
  const original = owner[method];
  owner[method] = function (...args) {
    const result = original.apply(this, args);
    observe(this, args, result);
    return result;
  };
}

/** Express keeps the routes of each router, but not the paths of mounts, so these are recorded as they are made. */
function express() {
  const { application, Router } = load('express');
  const mounts = [];
  const routerOf = (app) => app._router ?? app.router;
  const record = (parent, [first], children) => {
    const prefixes = [first].flat().filter((one) => typeof one === 'string');
    for (const prefix of prefixes.length > 0 ? prefixes : ['']) mounts.push(...children.map((child) => ({ parent, prefix, child })));
  };
  // Express 4 has the methods on `Router` itself.
  spy(Router.use ? Router : Router.prototype, 'use', (router, args) =>
    record(
      router,
      args,
      args.flat().filter((one) => one.stack),
    ),
  );
  spy(application, 'use', (app, args) =>
    record(
      routerOf(app),
      args,
      args
        .flat()
        .filter((one) => one.set)
        .map(routerOf),
    ),
  );
  const list = (router, base) => [
    ...router.stack.flatMap(({ route }) =>
      route ? [route.path].flat().map((own) => ({ methods: Object.keys(route.methods), path: `${base}/${own}` })) : [],
    ),
    ...mounts.filter(({ parent }) => parent === router).flatMap(({ prefix, child }) => list(child, base + prefix)),
  ];
  return (_main, server) => list(routerOf(server.listeners('request')[0]), '');
}

function nestjs() {
  // Under a global prefix, NestJS would add its 404 handler as routes.
  load('@nestjs/platform-express').ExpressAdapter.prototype.setNotFoundHandler = () => undefined;
  return express();
}

function fastify() {
  const routes = [];
  subscribe('fastify.initialization', (started) => {
    started.fastify.addHook('onRoute', ({ method, url }) => routes.push({ methods: [method].flat(), path: url }));
  });
  return () => routes;
}

function hapi() {
  const servers = [];
  spy(load('@hapi/hapi'), 'server', (_hapi, _args, server) => servers.push(server));
  return () => servers.flatMap((server) => server.table()).map(fromRow);
}

const fromRow = (row) => ({ methods: [row.method], path: row.path });

/** By the package that the application depends on. */
export const readers = {
  express,
  '@nestjs/platform-express': nestjs,
  fastify,
  '@hapi/hapi': hapi,
  elysia: () => (main) => main.default.routes.map(fromRow),
  hono: () => (main) =>
    load('hono/dev')
      .inspectRoutes(main.default)
      .filter(({ isMiddleware }) => !isMiddleware)
      .map(fromRow),
  koa: () => (main) => main.default.middleware.flatMap(({ router }) => router?.stack ?? []),
  '@trpc/server': () => (main) =>
    Object.entries(main.appRouter._def.procedures).map(([name, { _def }]) => ({ methods: [_def.type], path: name })),
};
