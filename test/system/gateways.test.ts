import path from 'node:path';
import { expect, it } from 'vitest';
import { readCases } from '../support/cases.ts';
import { judgedBy } from '../support/outcome.ts';
import { edges, failures, itemOf, reviewOf, route, server } from './support.ts';

const cases = readCases(path.resolve(import.meta.dirname, '../../fixtures/cases'));

async function reviewed(name: string) {
  const review = await reviewOf(Object.fromEntries(cases.find((one) => one.name === `gateways/${name}`)?.files ?? []));
  const entriesOf = (service: string) => review.services.find((one) => one.name === service)?.entryPoints.map((one) => one.name) ?? [];
  const waitingFor = (peer: string) =>
    review.serviceDependencies
      .find((row) => row.peer === peer)
      ?.failsWith.flatMap(({ service, entryPoints }) => entryPoints.map((index) => entriesOf(service)[index]));
  return { review, entriesOf, waitingFor };
}

it('makes each route wait for the target of its own proxy', async () => {
  const { review, waitingFor } = await reviewed('proxy-middleware');
  expect(edges(review)).toEqual(['web -> pricing', 'web -> stock']);
  expect(waitingFor('stock')).toEqual(['app.use /stock', 'app.use /both', 'app.use /level', 'app.use /made/stock']);
  expect(waitingFor('pricing')).toEqual(expect.arrayContaining(['app.use /made/pricing', 'GET /called']));
});

it.each([
  ['3.0.11', 1],
  ['4.2.2', 0],
])('knows whether `timeout` ends the request in http-proxy-middleware %s', async (version, count) => {
  const code = "app.use(require('http-proxy-middleware').createProxyMiddleware({ target: process.env.STOCK_URL, timeout: 7000 }));";
  expect(failures(await reviewOf(server('web', code, { 'http-proxy-middleware': version })), '1.1')).toHaveLength(count);
});

it('joins a NestJS stub to its generated controller, and lets no route wait for an unsent call', async () => {
  const { review, entriesOf, waitingFor } = await reviewed('nest-grpc-stub');
  expect(edges(review)).toEqual(['web -> stock']);
  expect(entriesOf('stock')).toEqual(['GrpcMethod count']);
  expect(entriesOf('web').filter((name) => !waitingFor('stock')?.includes(name))).toEqual(['GET /watched', 'GET /unsent']);
});

it('does not report a stub under an interceptor with a timeout', async () => {
  const code = (operator: string) => `import { ClientGrpcProxy } from '@nestjs/microservices';
    import { delay, firstValueFrom, timeout } from 'rxjs';
    export class Limit { intercept(context, next) { return next.handle().pipe(${operator}(5000)); } }
    const stub = new ClientGrpcProxy({ url: process.env.STOCK_URL }).getService('Stock');
    app.get('/left', () => firstValueFrom(stub.count({})));`;
  expect(failures(await reviewOf(server('web', code('timeout'))), '1.1')).toEqual([]);
  expect(failures(await reviewOf(server('web', code('delay'))), '1.1')).toHaveLength(1);
});

it.each([
  ['one.proxy', 'unknown'],
  ['{ target: one.proxy.target }', 'none'],
  ["'/old', { target: one.proxy.target }", 'none'],
])('keeps every target of a table of proxies: %s', async (options, timeout) => {
  const code = `import { createProxyMiddleware } from 'http-proxy-middleware';
    const table = [{ url: '/a', proxy: { target: 'http://users' } }, { url: '/b', proxy: { target: 'http://stock' } }];
    table.forEach((one) => app.use(one.url, createProxyMiddleware(${options})));`;
  const review = await reviewOf({ ...server('web', code), ...server('users'), ...server('stock') });
  expect(review.serviceDependencies.map(({ peer, timeouts }) => `${peer}: ${timeouts.map(({ state }) => state).join()}`)).toEqual([
    `stock: ${timeout}`,
    `users: ${timeout}`,
  ]);
});

it('judges the breaker of a proxy like that of any request', async () => {
  const verdicts = async (code: string) => {
    const review = await reviewOf({ ...server('web', code), ...server('users') });
    return ['1.6', '2.1', '2.4'].map((id) => itemOf(review, id).verdict);
  };
  const proxied = await verdicts("app.use(require('express-http-proxy')(process.env.USERS_URL));");
  expect(proxied).toEqual(await verdicts(route('/a', 'fetch(process.env.USERS_URL)')));
  expect(proxied[1]).toBe('fail');
});

it.each([
  ["app.use(createProxyMiddleware({ target: 'http://users', router: { '/b': 'http://stock' } }));", '?'],
  ["for (const one of [{ target: 'http://users' }, { target: 'http://stock' }]) app.use(createProxyMiddleware(one));", '?'],
  ["for (const target of ['http://users', 'http://stock']) app.use(createProxyMiddleware({ target }));", ''],
])('keeps both targets of %s', async (code, mark) => {
  const web = server('web', `import { createProxyMiddleware } from 'http-proxy-middleware';\n${code}`);
  expect(edges(await reviewOf({ ...web, ...server('users'), ...server('stock') }))).toEqual([`web -> stock${mark}`, `web -> users${mark}`]);
});

it.each([
  ["'grpc.service_config': JSON.stringify(policy)", 'stub.count({})', 0],
  ['interceptors: [limit]', 'stub.count({})', 0],
  ["'grpc.keepalive_time_ms': 9000", 'stub.count({})', 1],
  ['', 'stub.count({}, { deadline: Date.now() + 900 })', 0],
  ['', 'stub.count({}, metadata)', 1],
  ['', 'stub.count({}).pipe(guard())', 0],
  ['', 'stub.count({}).pipe(takeUntil(timer(900)))', 0],
  ['', 'race(stub.count({}), timer(900))', 0],
  ['', 'stub.count({}).pipe(map(String))', 1],
  ['', 'stub.watchOrders({})', 0],
  ['', 'stub.subscribeToOrders({})', 0],
  ['', 'stub.ListenForEvents({})', 0],
  ['', 'stub.getStreamKey({})', 1],
  ['', 'stub.subscriberCount({})', 1],
  ['', 'stub.watchlist({})', 1],
])('judges a stub with channel options { %s } in %s', async (channel, reply, count) => {
  const code = `import { ClientGrpcProxy } from '@nestjs/microservices';
    import { firstValueFrom, map, pipe, race, takeUntil, timeout, timer } from 'rxjs';
    const guard = () => pipe(timeout(900));
    const stub = new ClientGrpcProxy({ url: process.env.STOCK_URL, channelOptions: { ${channel} } }).getService('Stock');
    app.get('/left', () => firstValueFrom(${reply}));`;
  expect(failures(await reviewOf(server('web', code)), '1.1')).toHaveLength(count);
});

it.each([
  ['on: { proxyReq: (sent) => sent.setTimeout(900, () => sent.destroy()) }', 0],
  ["on: { proxyReq: (sent) => sent.setHeader('via', 'web') }", 1],
  ['on: { proxyReq: (sent) => limit(sent) }', 0],
  ['on: { proxyReq: (sent) => sign(sent) }', 1],
  ['on: { proxyReq: () => flush() }', 1],
  ["plugins: [(server) => server.on('proxyReq', (sent) => limit(sent))]", 0],
  ["plugins: [(server) => server.on('proxyReq', (sent) => sign(sent))]", 1],
  ["target: process.env.STOCK_URL || 'ws://stock', ws: true", 0],
  ['ws: true', 1],
  ["headers: { accept: 'text/event-stream' }", 0],
  ["headers: { accept: 'text/event-stream; charset=utf-8' }", 0],
  ["on: { error: () => console.error('Cannot reach /api/stream') }", 1],
  ["pathFilter: '/watch-list', on: { error: () => console.error('Failed to stream') }", 1],
  ["target: process.env.CHAT ? 'ws://chat' : 'http://stock'", 1],
  ["agent: new (require('agentkeepalive'))({ timeout: 900 })", 0],
  ["agent: new (require('node:http').Agent)({ keepAlive: true })", 1],
])('judges a proxy with %s', async (option, count) => {
  const code = `function limit(sent) { sent.setTimeout(900, () => sent.destroy()); }
    function flush() { setTimeout(console.log, 900); }
    function sign(sent) { if (!sent.setHeader('via', 'web')) sign(sent); }
    app.use(require('http-proxy-middleware').createProxyMiddleware({ target: process.env.STOCK_URL, ${option} }));`;
  expect(failures(await reviewOf(server('web', code)), '1.1')).toHaveLength(count);
});

it.each([
  ...['/sse/*', '/stream/', '/stream/:id', '/sse/events', '/api/chatStream', '/api/stream/**', '/chat_stream'].map((path) => [path, 0]),
  ...['/upstream', '/watch-list/:id', '/stream-keys', '/videos/:stream', '/videos/:streamId'].map((path) => [path, 1]),
])('judges a proxy on %s', async (path, count) => {
  const code = `app.use('${path}', require('http-proxy-middleware').createProxyMiddleware({ target: process.env.STOCK_URL }));`;
  expect(failures(await reviewOf(server('web', code)), '1.1')).toHaveLength(count);
});

it.each([
  ["createProxyMiddleware({ target: 'http://127.0.0.1:9000' })", 'low'],
  ["proxy('localhost:9000')", 'low'],
  ["proxy('localhost.acme.dev')", 'high'],
  ["createProxyMiddleware({ target: process.env.STOCK_URL || 'http://localhost:9000' })", 'high'],
  ["createProxyMiddleware({ target: 'http://localhost:9000', router: { '/b': 'http://stock' } })", 'high'],
])('rates the missing timeout of %s as %s', async (made, severity) => {
  const code = `import { createProxyMiddleware } from 'http-proxy-middleware'; import proxy from 'express-http-proxy'; app.use(${made});`;
  const { findings } = await judgedBy('require-timeout', server('web', code));
  expect(findings.map((finding) => finding.severity)).toEqual([severity]);
});

it.each([
  ['Promise.race([firstValueFrom(reply), new Promise((_, fail) => setTimeout(fail, 900))])', 0],
  ['Promise.all([firstValueFrom(reply), new Promise((done) => setTimeout(done, 900))])', 1],
])('judges a stub whose helper returns %s', async (wait, count) => {
  const code = `import { ClientGrpcProxy } from '@nestjs/microservices'; import { firstValueFrom } from 'rxjs';
    const stub = new ClientGrpcProxy({ url: process.env.STOCK_URL }).getService('Stock');
    const answer = (reply) => ${wait};
    app.get('/left', () => answer(stub.count({})));`;
  expect(failures(await reviewOf(server('web', code)), '1.1')).toHaveLength(count);
});
