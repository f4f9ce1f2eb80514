/** The page shows no guess as a fact. fixtures/rows has the plain forms, and most tests here change one of them into a look-alike. */
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { readCases } from '../support/cases.ts';
import { placesOf } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { get, itemOf, reviewOf, route, server, type Files } from '../system/support.ts';

const cases = new Map(
  readCases(path.resolve(import.meta.dirname, '../../fixtures'), ['rows']).map(({ name, files }) => [
    path.basename(name),
    Object.fromEntries(files),
  ]),
);

/** A case with each of these texts replaced. */
function changed(name: string, ...edits: readonly (readonly [string, string])[]): Files {
  return edits.reduce(
    (files, [from, to]) => {
      expect(Object.values(files).join()).toContain(from);
      return Object.fromEntries(Object.entries(files).map(([file, text]) => [file, text.replace(from, () => to)]));
    },
    cases.get(name) ?? {},
  );
}

const pageOf = async (files: Files, format = 'md') =>
  (await fallacies(scratch({ '.git/': '', ...files }), 'review', '--format', format)).stdout;
const rowsOf = ({ pageDependencies }: Review) => Object.fromEntries(pageDependencies.map((row) => [row.name, row]));
const chainOf = ({ pageTables }: Review) => pageTables.find(({ id }) => id === 'chain');

it.each([...cases])('%s', async (_, { 'page.json': patterns, ...files }) => {
  const { has, lacks } = JSON.parse(patterns) as Record<string, string[]>;
  const page = await pageOf(files);
  for (const pattern of has) expect(page).toMatch(new RegExp(pattern));
  for (const pattern of lacks) expect(page).not.toMatch(new RegExp(pattern));
});

describe('a request with an unknown path', () => {
  it('makes neither its route nor its service wait for what lies behind', async () => {
    const rows = rowsOf(await reviewOf(changed('guessed-route-makes-a-chain')));
    expect(rows['captcha.example.com'].awaitedBy).toEqual([{ service: 'core', entryPoints: [1] }]);
    expect(rows['captcha.example.com'].awaitedByText).toBeUndefined();
    expect(rows['weather.example.com'].awaitedByText).toBe('1 entry point, reached from site (inferred)');
  });

  it('may reach any route from a mount', async () => {
    const review = await reviewOf(changed('guessed-route-makes-a-chain', ["app.get('/overview'", "app.use('/overview'"]));
    expect(rowsOf(review)['captcha.example.com'].awaitedByText).toBe('1 entry point, reached from office (inferred)');
  });
});

it.each([
  ["app.get('/*', async (req, res) => res.json(await fetch('http://core' + (await pathOf(req)))));", undefined],
  ["app.get('/*', async (req, res) => res.json(await fetch('http://core' + req.url)));", 'seen'],
  ["app.use(async (req, res) => res.json(await fetch('http://core' + req.url)));", 'inferred'],
  ["app.use(async (req, res) => res.json(await fetch('http://core' + (await pathOf(req)))));", undefined],
  [
    `import http from 'node:http'; import proxies from 'http-proxy'; const proxy = proxies.createProxyServer({});
    http.createServer((req, res) => proxy.web(req, res, { target: 'http://core' })).listen(80);`,
    'inferred',
  ],
])('leads a chain through %s only if it passes the path on', async (code, how) => {
  const review = await reviewOf({ ...server('site', code), ...server('core', route('/login', get('https://id.io/a'))) });
  expect(chainOf(review)?.title).toBe(how && `Longest chain of calls ${how}: site → core → id.io`);
});

it('counts no middleware among the routes that wait', async () => {
  const check = `app.use(async (req, res, next) => { await ${get('https://id.io/me')}; next(); });`;
  const row = rowsOf(await reviewOf(server('web', check + route('/a', get('https://id.io/a')))))['id.io'];
  expect(row.awaitedByText).toBe('at least 1 entry point');
});

describe('a chain of three services', () => {
  const files = {
    ...server('gate', route('/a', get('http://web/b'))),
    ...server('web', route('/b', get('http://stock/c')) + route('/other', get('http://stock/c'))),
    ...server('till', route('/d', get('http://stock/about'))),
    ...server('stock', route('/c', "fetch('https://rates.io/all')")),
  };

  it("counts the calling service's entry points, and names the services above it", async () => {
    const row = rowsOf(await reviewOf(files))['rates.io'];
    expect(row.awaitedByText).toBe('1 entry point, reached from web and gate');
    expect(row.users).toMatchObject([{ service: 'stock', entryPoints: [1] }]);
    expect(row.awaitedBy?.map(({ service }) => service)).toEqual(['gate', 'stock', 'web']);
  });

  it('lists only those entry points, and shows a missing timeout of the chain in red', async () => {
    const html = await pageOf(files, 'html');
    expect(html).toMatch(/reached from web and gate<\/summary><ul[^>]*><li>stock: GET \/c<\/li><\/ul>/);
    expect(html.match(/<td[^>]*><strong class="cross">[^<]*/g)).toEqual([expect.stringContaining('no timeout')]);
  });
});

describe('proxies from a table', () => {
  const each = [
    ['for (const mount of mounts) {', 'mounts.forEach((mount) => {'],
    ['}\napp.listen', '});\napp.listen'],
  ] as const;
  const destructured = [
    ['const mount of', 'const { path, target } of'],
    ['mount.path', 'path'],
    ['target: mount.target', 'target'],
  ] as const;

  it.each([
    ['for…of', []],
    ['forEach', each],
    ['a destructured row', destructured],
    ['a variable that the row names', [['target: mount.target', 'target: process.env[mount.variable] || mount.target']]],
    ['a default', [["'http://loans:3000'", "process.env.LOANS ?? 'http://loans:3000'"]]],
  ] as const)('keep all their targets with %s', async (_, edits) => {
    const review = await reviewOf(changed('proxies-from-a-table', ...edits));
    expect(Object.keys(rowsOf(review)).sort()).toEqual(['loans', 'people', 'shelves']);
    expect(chainOf(review)?.title).toContain('edge → loans → shelves');
    expect(chainOf(review)?.rows[0].cells[0]).not.toContain('/people');
  });

  const rows = "[{ path: '/users', target: 'http://users:3000' }, { path: '/orders', target: 'http://orders:3000' }, { path: '/own' }]";
  const gateway = (loop: string, ofOrders: string) => ({
    ...server('gate', `import { createProxyMiddleware as proxy } from 'http-proxy-middleware'; const rows = ${rows}; ${loop}`),
    ...server('users', route('/users/me', '1')),
    ...server('orders', route('/orders/all', '1') + ofOrders),
  });

  it.each([
    'for (const row of rows) if (row.target) app.use(row.path, proxy({ target: row.target }));',
    'rows.forEach((row) => { if (row.target) app.use(row.path, proxy({ target: row.target })); });',
    'const make = (target) => proxy({ target }); for (const row of rows) if (row.target) app.use(row.path, make(row.target));',
  ])('send each path only to the target of its row: %s', async (loop) => {
    const review = await reviewOf(gateway(loop, route('/users/:id/orders', get('http://gate/users/me'))));
    expect(Object.keys(rowsOf(review)).sort()).toEqual(['gate', 'orders', 'users']);
    expect(review.services[0].entryPoints.map(({ name }) => name)).toEqual(expect.arrayContaining(['app.use /users', 'app.use /orders']));
    expect(chainOf(review)?.title).toBe('Longest chain of calls seen: orders → gate → users');
    expect(itemOf(review, '2.4').verdict).toBe('partial');
  });

  it('still make a cycle if the target of a row calls the gateway', async () => {
    const loop = 'for (const row of rows) if (row.target) app.use(row.path, proxy({ target: row.target }));';
    const review = await reviewOf(gateway(loop, route('/orders/mine', get('http://gate/users/me'))));
    expect(itemOf(review, '2.4').verdict).toBe('fail');
  });

  it('call no target of the table that they are not given', async () => {
    const review = await reviewOf(changed('proxies-from-a-table', ['target: mount.target', "target: 'http://people:3000'"]));
    expect(review.serviceDependencies.filter((row) => row.service === 'edge' && !row.inferred).map(({ peer }) => peer)).toEqual(['people']);
  });
});

describe('a breaker', () => {
  it.each([
    ['an action without a name', 'protect(getJson)', 'new CircuitBreaker((url) => fetch(url))'],
    ['an action that calls a helper', 'protect(getJson)', 'new CircuitBreaker((url) => getJson(url))'],
  ])('stands on the row of the URL that is fired into %s', async (_, from, to) => {
    expect(rowsOf(await reviewOf(changed('breaker-on-the-wrong-row', [from, to])))['seats.example.com'].breaker).toContain('seatsBreaker');
  });

  it('does not cover a direct call of its action', async () => {
    const direct = ['app.listen', `${route('/map', "getJson('https://maps.example.com/a')")}app.listen`] as const;
    const rows = rowsOf(await reviewOf(changed('breaker-on-the-wrong-row', direct)));
    expect(rows['maps.example.com'].breaker).toBeUndefined();
    expect(rows['seats.example.com'].breaker).toBe('circuit breaker seatsBreaker (opossum) on 1 of 2 calls');
  });

  const imports = "import CircuitBreaker from 'opossum';";

  it.each([
    ["function load(base, id) { return new CircuitBreaker((one) => fetch(base + '/u/' + one)).fire(id); }", "load('HOST', req.query.id)"],
    [
      'function client(base) { const b = new CircuitBreaker((to) => fetch(base + to)); return (to) => b.fire(to); }',
      "client('HOST')('/u')",
    ],
  ])('keeps the hosts that the function around it gets: %s', async (code, call) => {
    const routes = ['a', 'b'].map((name) => route(`/${name}`, call.replace('HOST', `https://${name}.io`)));
    expect(Object.keys(rowsOf(await reviewOf(server('web', imports + code + routes.join('')))))).toEqual(['a.io', 'b.io']);
  });

  it.each([
    [9000, 'timeout set, value unknown'],
    [1000, '1 s (per call)'],
  ])('shows no time of another breaker on the same action (%i ms)', async (ms, text) => {
    const code = `${imports} async function load(url) { return fetch(url); }
      const a = new CircuitBreaker(load, { timeout: 1000 }); const b = new CircuitBreaker(load, { timeout: ${ms} });`;
    const review = await reviewOf(server('web', code + route('/a', "a.fire('https://a.io/x')") + route('/b', "b.fire('https://b.io/x')")));
    expect(rowsOf(review)['a.io'].timeout).toBe(text);
  });

  it('is described in plain words', async () => {
    const files = changed('breaker-on-the-wrong-row', ['seatsBreaker', 'circuitBreaker'], ['seatsBreaker', 'circuitBreaker']);
    expect(rowsOf(await reviewOf(files))['seats.example.com']).toMatchObject({
      breaker: 'circuit breaker (opossum) on 1 of 2 calls',
      timeout: '2 s (the request), inside another timeout of unknown length; 2 s (per call)',
    });
  });
});

describe('retries', () => {
  it('are not claimed for a method that the library sends once', async () => {
    const review = await reviewOf(changed('library-retry-denied', ["tides('today')", "tides.post('today')"]));
    expect(rowsOf(review)['tides.example.com'].retries).toBe('no retry seen');
  });

  it.each([
    ['', "tides.stream('a')", false],
    ['', "got.stream('https://tides.io/a')", false],
    ["method: 'POST'", "tides('a')", false],
    ["method: 'POST'", "tides.get('a')", true],
    ["method: 'POST'", "tides('a', { method: 'GET' })", true],
  ])('of got follow the client (%s) and the call %s', async (option, call, isRetried) => {
    const code = `import got from 'got'; const tides = got.extend({ prefixUrl: 'https://tides.io', ${option} });`;
    const review = await reviewOf(server('web', code + route('/a', call), { got: '14.4.0' }));
    expect(rowsOf(review)['tides.io'].retries.startsWith('its library retries')).toBe(isRetried);
  });

  it.each([
    ['verifyIdToken', 'its library retries (4 attempts, backoff, no jitter)'],
    ['request', 'no retry seen'],
  ])("of Google's %s are read at the call", async (method, retries) => {
    const code = `import { OAuth2Client } from 'google-auth-library'; const google = new OAuth2Client();${route('/a', `google.${method}({})`)}`;
    const review = await reviewOf(server('web', code, { 'google-auth-library': '10.0.0' }));
    expect(review.pageDependencies.map((row) => row.retries)).toEqual([retries]);
  });

  it('whose calls were not traced, unlike reconnecting, may repeat a call in their file', async () => {
    const loop = "import { run } from 'steps'; import pRetry from 'p-retry'; pRetry(() => run(), { retries: Infinity });\napp.listen";
    const review = await reviewOf(changed('reconnect-is-no-retry', ['app.listen', loop]));
    expect(rowsOf(review)['fares.example.com'].retries).toContain('see guideline 3');
  });

  it('of several lengths are given as a range', async () => {
    const clients = [1, 3, 20, null].map(
      (limit, index) => `const r${index} = new Redis({ maxRetriesPerRequest: ${limit} });${route(`/${index}`, `r${index}.get('a')`)}`,
    );
    const review = await reviewOf(server('web', `import Redis from 'ioredis';${clients.join('')}`, { ioredis: '5.4.0' }));
    expect(rowsOf(review).Redis.retries).toContain('(2 to 21 attempts, no limit on some calls, ');
  });
});

const TOKEN_REQUEST = "github.request('POST /app/installations/{installation_id}/access_tokens', { installation_id: id })";

it.each([
  ['github.rest.apps.createInstallationAccessToken({ installation_id: id })', false],
  ["fetch(`https://api.github.com/app/installations/${id}/access_tokens`, { method: 'POST' })", false],
  ["fetch('https://id.example.com/oauth/access_token', { method: 'POST', body: new URLSearchParams({ grant_type: 'x' }) })", false],
  ["github.request('POST /repos/{owner}/{repo}/keys', { key: id })", true],
])('takes %s for a step of half-done work: %s', async (request, isStep) => {
  const review = await reviewOf(changed('token-request-is-no-step', [TOKEN_REQUEST, request]));
  expect(placesOf(review).some(({ kind, text }) => kind === 'separate-writes' && text.includes('/visit'))).toBe(isStep);
});

describe('the list of dependencies', () => {
  it('has no row for an unfamiliar class that gets no credentials', async () => {
    const credentials = 'clientId: process.env.FORUM_ID, clientSecret: process.env.FORUM_SECRET, refreshToken: token';
    const review = await reviewOf(changed('unfamiliar-client-has-no-row', [credentials, 'columns: 2']));
    expect(Object.keys(rowsOf(review))).toEqual(['news.example.com']);
  });

  it.each([
    ['seed.js', '', false],
    ['seed.js', "import './seed.js';", true],
    ['billing.js', '', true],
  ])('leaves out only a seed script that no service loads (%s, %s)', async (file, load, isListed) => {
    const files = {
      ...server('web', load + route('/a', get('https://rates.io/all'))),
      [`web/${file}`]: `import { createClient } from 'ledgerly'; const books = createClient({ url: process.env.LEDGER_URL });
        export async function fill() { await ${get('https://faker.io/people')}; await books.query('SELECT id FROM people'); }`,
    };
    const review = await reviewOf(files);
    expect(Object.keys(rowsOf(review)).sort()).toEqual(isListed ? ['faker.io', 'ledgerly', 'rates.io'] : ['rates.io']);
    expect(review.serviceDependencies.map(({ peer }) => peer)).toContain('faker.io');
    const page = await pageOf(files);
    expect(page.includes('| faker.io ')).toBe(isListed);
    expect(page.includes('(["faker.io"])')).toBe(load !== '');
    expect(page.includes('**Not followed:** calls through `ledgerly`')).toBe(isListed);
  });
});

it.each([
  ['docker-compose.dev.yml', "import './main.js';", ['web']],
  ['docker-compose.prod.yml', "import './main.js';", ['second', 'web']],
  ['docker-compose.dev.yml', "import express from 'express'; express().get('/b', (req, res) => res.end()).listen(1);", ['second', 'web']],
  [
    'docker-compose.dev.yml',
    "import './main.js'; import express from 'express'; express().get('/b', (req, res) => res.end()).listen(1);",
    ['second', 'web'],
  ],
  ['docker-compose.dev.yml', "import './main.js'; await fetch('https://erp.io/sync');", ['second', 'web']],
])('counts a service of %s that runs %s', async (file, code, names) => {
  const review = await reviewOf({
    ...server('web', route('/a', get('https://rates.io/all'))),
    'web/second.js': code,
    'docker-compose.yml': 'services:\n  web:\n    build: ./web\n',
    [file]: 'services:\n  second:\n    build: ./web\n    command: node second.js\n',
  });
  expect(review.services.map(({ name }) => name)).toEqual(names);
});
