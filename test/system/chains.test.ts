import { expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import type { Review } from '../../src/index.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';
import { failures, get, itemOf, retrying, reviewOf, route, server, type Files } from './support.ts';
import { modelOf } from '../support/system-model.ts';

const chainsOf = (review: Review) =>
  modelOf(review)
    .chains.map(({ services, inferred }) => services.join(' ') + (inferred ? '?' : ''))
    .sort();
const tableOf = ({ pageTables }: Review) => pageTables.find(({ id }) => id === 'chain');
const asks = (url: string, path = '/next', method = 'get') => route(path, get(url), method);
const typed = (name: string, code: string): Files => ({ ...server(name, "import './code.ts';"), [`${name}/code.ts`]: code });
const behind = {
  ...server('stock', route('/goods/level', get('http://pricing/about', 20_000)) + route('/recount', get('http://ledger/about', 40_000))),
  ...server('pricing'),
  ...server('ledger'),
};
const proxy = "import { createProxyMiddleware } from 'http-proxy-middleware';";
const web = server('web', asks('http://stock/goods/level'));

it.each([
  ['a literal path', asks('http://stock/goods/level')],
  ['a proxy', `${proxy}app.use('/goods', createProxyMiddleware({ target: 'http://stock', proxyTimeout: 1000 }));`],
  ['a proxy to a prefix', `${proxy}app.use('/api', createProxyMiddleware({ target: 'http://stock/goods', proxyTimeout: 1000 }));`],
  ['a query', asks('http://stock/goods/level${query(req)}')],
  ['a forwarded URL', asks('http://stock${req.originalUrl}', '/goods', 'use')],
  ['a wildcard', asks('http://stock${req.url}', '/goods/*', 'all')],
  ['a prefix', asks('http://stock/goods${req.path}', '/api', 'use')],
  ['one forwarded route', asks('http://stock${req.originalUrl}', '/goods/level')],
])('follows %s to its routes alone, and compares their timeouts', async (_, code) => {
  const review = await reviewOf({ ...behind, ...server('web', code) });
  expect(chainsOf(review)).toEqual(['stock ledger', 'web stock pricing']);
  expect(failures(review, '1.2')).toEqual(['GET /goods/level in stock can take 20 s, but the timeout in web is 1 s.']);
});

const mount = (path: string, options: string) => `app.use('${path}', createProxyMiddleware({ target: 'http://stock', ${options} }));`;

it.each([
  ['an earlier proxy takes the route', mount('/goods/level', 'proxyTimeout: 60000') + mount('/goods', 'proxyTimeout: 1000'), 0],
  ['a later proxy would take it', mount('/goods', 'proxyTimeout: 1000') + mount('/goods/level', 'proxyTimeout: 60000'), 1],
  ['an earlier proxy takes only writes', mount('/goods/level/*', '').replace('use', 'post') + mount('/goods', 'proxyTimeout: 1000'), 1],
  ['an earlier proxy takes reads', mount('/goods/level/*', '').replace('use', 'get') + mount('/goods', 'proxyTimeout: 1000'), 0],
  ['no rewrite is given', mount('/goods', 'proxyTimeout: 1000, pathRewrite: undefined'), 1],
  ['the path is rewritten', mount('/goods', "proxyTimeout: 1000, pathRewrite: { '^/': '/other/' }"), 0],
])("compares a proxy's timeout only with routes that it reaches: %s", async (_, code, count) => {
  expect(failures(await reviewOf({ ...behind, ...server('web', proxy + code) }), '1.2')).toHaveLength(count);
});

it.each([
  ['get', 'query.id', ['stock pricing', 'web stock']],
  ['all', 'url', ['web stock pricing']],
])('sends app.%s with a wildcard and req.%s to the routes that it reaches', async (method, part, chains) => {
  const stock = route('/items/:id', '1') + asks('http://pricing/about', '/items/catalog/export');
  const web = server('web', asks(`http://stock/items/\${req.${part}}`, '/catalog/*', method));
  expect(chainsOf(await reviewOf({ ...web, ...server('stock', stock), ...server('pricing') }))).toEqual(chains);
});

it.each([
  ['findOne', 'web stock pricing?', 0],
  ['findUser', 'web stock pricing', 1],
])('proves an RPC hop only if one handler has its name, beside %s', async (other, chain, late) => {
  const client = `import { ClientGrpcProxy } from '@nestjs/microservices'; import { firstValueFrom, timeout } from 'rxjs';
    const orders = new ClientGrpcProxy({ url: 'stock:3000' }).getService('Orders');${route('/a', 'firstValueFrom(orders.findOne({}).pipe(timeout(900)))')}`;
  const handlers = `import { Controller } from '@nestjs/common'; import { GrpcMethod } from '@nestjs/microservices';
    @Controller() export class Users { @GrpcMethod('Users') ${other}() { return 1; } }
    @Controller() export class Orders { @GrpcMethod('Orders') findOne() { return ${get('http://pricing/about', 9000)}; } }`;
  const review = await reviewOf({ ...server('web', client), ...typed('stock', handlers), ...server('pricing') });
  expect(chainsOf(review)).toContain(chain);
  expect(failures(review, '1.2')).toHaveLength(late);
});

it('takes the path from each caller of a wrapper', async () => {
  const code = `const ask = (path) => ${get('http://stock${path}')};\n${route('/a', "ask('/goods/level')")}${route('/b', "ask('/recount')")}`;
  const review = await reviewOf({ ...behind, ...server('web', code), ...server('till', asks('http://web/b')) });
  expect(chainsOf(review)).toEqual(['till web stock ledger', 'web stock pricing']);
});

it.each([
  ['another route', asks('http://pricing/about')],
  ['another method', asks('http://pricing/about', '/about', 'post')],
  ['a call that is not awaited', `app.get('/about', (req, res) => { void ${get('http://pricing/about')}; res.end(); });`],
  [
    'the same path in a router',
    `const sub = express.Router(); app.use('/mail', sub); ${asks('http://pricing/about', '/about').replace('app', 'sub')}`,
  ],
])('makes no chain of %s', async (_, code) => {
  const review = await reviewOf({ ...server('web', asks('http://stock/about')), ...server('stock', code), ...server('pricing') });
  expect(chainsOf(review)).toContain('web stock');
  expect(tableOf(review)).toBeUndefined();
});

const forward = 'const pass = (path, req) => fetch(`http://stock${path}`, { method: req.method });';

it.each([
  ['its path', route('/a', "pass('/goods', req)") + route('/b', "pass('/about', req)"), true],
  ['its method', route('/goods', "pass('/goods', req)") + route('/goods', "pass('/goods', req)", 'post'), true],
  [
    'a forwarded URL',
    `const on = (req) => fetch('http://stock' + req.originalUrl, { method: req.method });${route('/goods', 'on(req)', 'post')}${route('/other', 'on(req)')}`,
    true,
  ],
  ['an unknown path', asks('http://stock/${pick(req)}'), false],
])('counts a caller as waiting for a peer only if it knows the route: %s', async (_, code, waits) => {
  const stock = route('/goods', '1') + route('/other', '1') + asks('http://pricing/about', '/goods', 'post');
  const review = await reviewOf({ ...server('web', forward + code), ...server('stock', stock), ...server('pricing') });
  const row = review.pageDependencies.find(({ name }) => name === 'pricing');
  expect(row?.awaitedBy?.map(({ entryPoints }) => entryPoints.length)).toEqual(waits ? [1, 1] : [1]);
  expect(row?.awaitedByText).toBe(waits ? '1 entry point, reached from web' : undefined);
});

it('follows a request that comes back to a service, and lists each cycle once', async () => {
  const review = await reviewOf({
    ...server('web', asks('http://game/next') + asks('http://auth/next', '/token') + asks('http://users/about', '/user')),
    ...server('game', asks('http://web/token')),
    ...server('auth', asks('http://web/user')),
    ...server('users'),
  });
  expect(chainsOf(review)).toEqual(['web auth web', 'web game web', 'web game web auth web users']);
  expect(tableOf(review)?.rows).toHaveLength(5);
});

it.each([
  ['/groups', true],
  ['/other', false],
])('infers a cycle from an unknown path in %s: %s', async (path, loops) => {
  const review = await reviewOf({
    ...server('web', asks('http://group/${pick(req)}', path)),
    ...server('group', asks('http://web/about', '/groups')),
  });
  expect(chainsOf(review).includes('web group web?')).toBe(loops);
  expect(failures(review, '2.4')).toEqual([]);
});

it('names the breaker of a hop', async () => {
  const code = `import Breaker from 'opossum'; const guard = new Breaker(() => ${get('http://stock/goods/level')});`;
  const review = await reviewOf({ ...behind, ...server('web', code + route('/a', 'guard.fire()')) });
  expect(tableOf(review)?.rows.map(({ cells }) => cells.at(-1))).toEqual(['circuit breaker guard (opossum)', 'no breaker seen']);
});

it('infers a chain through middleware', async () => {
  const code = `app.use(async (req, res, next) => { await ${get('http://users/about')}; next(); });${route('/goods/level', '1')}`;
  expect(chainsOf(await reviewOf({ ...web, ...server('stock', code), ...server('users') }))).toContain('web stock users?');
});

it('marks a long inferred chain, which fails nothing', async () => {
  const names = ['web', 'stock', 'pricing', 'ledger', 'audit'];
  const files = names.map((name, at) =>
    server(name, at < 4 ? asks(`\${process.env.${String(names[at + 1]).toUpperCase()}_URL}/next`) : ''),
  );
  const review = await reviewOf(Object.fromEntries(files.flatMap((one) => Object.entries(one))));
  expect(tableOf(review)?.title).toBe(`Longest chain of calls inferred: ${names.join(' → ')}`);
  expect(['fail', 'pass']).not.toContain(itemOf(review, '2.4').verdict);
});

it.each([
  ['/next', 'fail'],
  ['/about', 'partial'],
])('judges services that call each other at %s: %s', async (path, verdict) => {
  const review = await reviewOf({ ...server('a', asks(`http://b${path}`)), ...server('b', asks(`http://a${path}`)) });
  expect(itemOf(review, '2.4').verdict).toBe(verdict);
});

it('ends where twelve services all call each other', async () => {
  const names = Array.from({ length: 12 }, (_, index) => `s${String(index)}`);
  const code = route('/next', `Promise.all([${names.map((name) => get(`http://${name}/next`)).join()}])`);
  const review = await reviewOf(Object.fromEntries(names.flatMap((name) => Object.entries(server(name, code)))));
  expect(modelOf(review).chains.filter(({ cycle }) => cycle)).toHaveLength(66);
});

it.each([
  ['/next', 'partial'],
  ['/about', 'pass'],
])('judges retries in two services, the first of %s: %s', async (path, verdict) => {
  const retries = (url: string) => retrying(get(url)) + route('/next', 'load()');
  const review = await reviewOf({ ...server('a', retries(`http://b${path}`)), ...server('b', retries('http://c/about')), ...server('c') });
  expect(itemOf(review, '3.6').verdict).toBe(verdict);
});

const nest = (members: string) => `import { Controller, Get } from '@nestjs/common'; import { firstValueFrom } from 'rxjs';
  import { ClientGrpc, ClientProxy, GrpcMethod, MessagePattern } from '@nestjs/microservices';
  @Controller() export class Main { constructor(private client: ClientProxy, private grpc: ClientGrpc) {} ${members} }`;
const handlers = (mark: (name: string) => string, separator = '') =>
  `${mark('level')} async level() { return await ${get('http://pricing/about')}; }${separator}
  ${mark('recount')} async recount() { return await ${get('http://ledger/about')}; }`;
const grpc = "import * as grpc from '@grpc/grpc-js'; const proto = grpc.loadPackageDefinition(definition);";

it.each([
  [
    'a NestJS pattern',
    nest("@Get('a') a() { return this.client.send({ cmd: 'stock.level' }, {}); }"),
    nest(handlers((name) => `@MessagePattern({ cmd: 'stock.${name}' })`)),
  ],
  [
    'a pattern given to a wrapper',
    nest("@Get('a') a() { return this.ask('stock.level'); } ask(name) { return firstValueFrom(this.client.send(name, {})); }"),
    nest(handlers((name) => `@MessagePattern('stock.${name}')`)),
  ],
  [
    'a gRPC method',
    `${grpc} const stub = new proto.Stock(address, grpc.credentials.createInsecure()); stub.Level({}, done);`,
    `${grpc} new grpc.Server().addService(proto.Stock.service, { ${handlers(() => '', ',')} });`,
  ],
  [
    'a NestJS gRPC stub',
    nest("onModuleInit() { this.stub = this.grpc.getService('Stock'); } @Get('a') a() { return this.stub.level({}); }"),
    nest(handlers(() => "@GrpcMethod('Stock')")),
  ],
  [
    'a NestJS gRPC stub, under a controller with a prefix,',
    nest("onModuleInit() { this.stub = this.grpc.getService('Stock'); } @Get('a') a() { return this.stub.level({}); }"),
    nest(handlers((name) => `@GrpcMethod('Stock', '${name}')`)).replace('@Controller()', "@Controller('stock')"),
  ],
])('follows %s to its handler', async (_, sender, receiver) => {
  const review = await reviewOf({ ...behind, ...typed('web', sender), ...typed('stock', receiver) });
  expect(chainsOf(review)).toEqual(['stock ledger', 'stock pricing', 'web stock pricing?']);
});

it.each(['md', 'html', 'summary'])('prints the safeguards of each hop as %s', async (format) => {
  const { stdout } = await runCli(['review', '--format', format], { cwd: scratch({ '.git/': '', ...behind, ...web }), analyse });
  expect(stdout).toMatch(/web → stock → pricing[^]*stock → pricing, in[^]*20 s[^]*no\s+breaker\s+seen/);
});

it('lists no part of a loop as a chain that ends', async () => {
  const ring = {
    ...server('web', asks('http://stock/next')),
    ...server('stock', asks('http://till/next')),
    ...server('till', asks('http://web/next')),
  };
  expect(modelOf(await reviewOf(ring)).chains.map(({ cycle }) => cycle)).toEqual([true]);
});

it('keeps a route with a backtick in one code span', async () => {
  const review = await reviewOf({ ...behind, ...server('web', asks('http://stock/goods/level', '/a`b')) });
  expect(tableOf(review)?.rows[0]?.cells[0]).toBe('web → stock, in `GET /a%60b`');
});
