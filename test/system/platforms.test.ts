import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { failures, get, itemOf, reviewOf, server, type Files } from './support.ts';
import { modelOf } from '../support/system-model.ts';

function worker(name: string, config: string, code: string): Files {
  return {
    [`${name}/package.json`]: JSON.stringify({ name }),
    [`${name}/wrangler.toml`]: `name = "${name}"\nmain = "src/index.ts"\n${config}`,
    [`${name}/src/index.ts`]: code,
  };
}

const onFetch = (body: string): string => `export default { async fetch(request, env) { ${body}; return new Response(); } };`;
const onQueue = 'export default { async queue(batch) { for (const message of batch.messages) console.log(message.body); } };';
const d1 = '[[d1_databases]]\nbinding = "DB"\ndatabase_name = "shop"\n';
const producer = '[[queues.producers]]\nbinding = "JOBS"\nqueue = "jobs"\n';

function edges({ serviceDependencies }: Review): string[] {
  return serviceDependencies.map(({ service, peer, calls, inferred }) => `${service} > ${peer}${inferred ? '?' : ''}: ${calls}`);
}

function entryNames({ services }: Review): string[] {
  return services.flatMap(({ entryPoints }) => entryPoints.map(({ by, name }) => `${by} ${name}`)).sort();
}

describe('Cloudflare Workers', () => {
  it.each([
    ['insert into notes values (1)', 'partial'],
    ['select 1 from notes', 'n/a'],
  ])('sends after %s', async (sql, verdict) => {
    const review = await reviewOf(worker('api', d1 + producer, onFetch(`await env.DB.prepare('${sql}').run(); await env.JOBS.send(1)`)));
    expect(review.services).toMatchObject([{ name: 'api', kind: 'function', platform: 'workers' }]);
    expect(edges(review)).toEqual(['api > Cloudflare D1 (shop): 1', 'api > Cloudflare Queues: 1']);
    expect(itemOf(review, '3.9').verdict).toBe(verdict);
    expect(itemOf(review, '1.1').verdict).toBe('partial');
  });

  it('follows a binding through parameters, objects, results and fields, and no further', async () => {
    const review = await reviewOf(
      worker(
        'api',
        'kv_namespaces = [{ binding = "SESSIONS" }]',
        `
      class Store { constructor(private kv) {} load(key) { return this.kv.get(key); } }
      const required = (value) => value;
      const save = ({ kv }) => kv.put('a', 'b');
      ${onFetch(`await new Store(required(env.SESSIONS)).load('a'); await save({ kv: env.SESSIONS });
        required(new Map()).get('a'); request.cookies.SESSIONS.get('a')`)}`,
      ),
    );
    expect(edges(review)).toEqual(['api > Cloudflare KV (SESSIONS): 2']);
    expect(review.serviceDependencies[0]?.failsWith).toEqual([{ service: 'api', entryPoints: [0] }]);
  });

  it('gives the queries of an ORM to its D1 database', async () => {
    const code = `import { drizzle } from 'drizzle-orm/d1';\n${onFetch('await drizzle(env.DB).select().from(users)')}`;
    expect(edges(await reviewOf(worker('api', d1, code)))).toEqual(['api > Cloudflare D1 (shop): 1']);
  });

  it('joins Workers by service bindings and Durable Objects', async () => {
    const config = `services = [{ binding = "LOGIN", service = "auth-production" }, { binding = "GEO", service = "geo" }]
      durable_objects.bindings = [{ name = "ROOMS", class_name = "Room", script_name = "rooms" }, { name = "OWN", class_name = "Tally" }]`;
    const review = await reviewOf({
      ...worker('api', config, onFetch("await env.LOGIN.verify(); await env.ROOMS.get(env.ROOMS.idFromName('a')).join()")),
      ...worker('auth', '[env.production]', onFetch('')),
      ...worker('rooms', '', "import { DurableObject } from 'cloudflare:workers';\nexport class Room extends DurableObject { join() {} }"),
    });
    expect(edges(review)).toEqual([
      'api > Cloudflare Worker (geo): 0',
      'api > Durable Object (Tally): 0',
      'api > auth: 1',
      'api > rooms: 1',
    ]);
    expect(entryNames(review)).toContain('request Room.join');
  });

  it.each([
    ['', ['Cloudflare Queues deletes a failing jobs message after 3 retries, with no dead-letter queue.']],
    ['dead_letter_queue = "failed"', []],
  ])('joins a queue to its consumer with settings "%s"', async (settings, expected) => {
    const review = await reviewOf({
      ...worker('api', producer, onFetch('await env.JOBS.send(1)')),
      ...worker('mailer', `[[queues.consumers]]\nqueue = "jobs"\n${settings}`, onQueue),
    });
    expect(modelOf(review).topics).toMatchObject([
      { name: 'jobs', broker: 'Cloudflare Queues', publishers: ['api'], consumers: ['mailer'] },
    ]);
    expect(failures(review, '3.8')).toEqual(expected);
    expect(entryNames(review)).toHaveLength(2);
  });

  it('judges production, which inherits crons but no bindings', async () => {
    const review = await reviewOf({
      'package.json': '{}',
      'index.js': 'export default { async scheduled(event, env) { await fetch(env.RATES_URL); } };',
      'wrangler.jsonc': `{ // rates
        "name": "rates", "main": "index.js", "triggers": { "crons": ["0 * * * *"] }, "kv_namespaces": [{ "binding": "LOCAL" }],
        "env": { "production": { "vars": { "RATES_URL": "https://u:hunter2@rates.acme.dev", "TOKEN": "hunter2" },
          "ai": { "binding": "AI" }, } } }`,
    });
    expect(edges(review)).toEqual(['rates > Cloudflare Workers AI: 0', 'rates > rates.acme.dev: 1']);
    expect(review.serviceDependencies[0]?.at).toMatchObject([{ path: 'wrangler.jsonc', line: 4 }]);
    expect(review.services[0]?.variant).toEqual({ judged: 'wrangler.jsonc (env.production)', others: ['wrangler.jsonc'] });
    expect(entryNames(review)).toEqual(['cron scheduled (0 * * * *)']);
    expect(JSON.stringify(review)).not.toContain('hunter2');
  });

  it('finds Pages Functions and the bindings that only their types declare', async () => {
    const review = await reviewOf({
      'site/functions/files/[id].ts': `type Env = { FILES: R2Bucket; ROOMS: DurableObjectNamespace };
        export const onRequestGet = async ({ env }) => { await env.FILES.get('a'); return env.ROOMS.getByName('a').fetch('/'); };`,
      ...worker('rooms', '[[migrations]]\nnew_classes = ["Room"]', 'export class Room {}'),
    });
    expect(edges(review)).toEqual(['site > Cloudflare R2 (FILES): 1', 'site > rooms?: 1']);
    expect(entryNames(review)).toEqual(['request GET /files/[id]']);
  });

  it('takes no other Queue type or environment variable for a binding', async () => {
    const review = await reviewOf({
      ...worker('edge', d1, onFetch('')),
      ...server('api', "import './jobs.ts';"),
      'api/jobs.ts': "import { Queue } from './queue';\nexport const add = (env: { JOBS: Queue }) => env.JOBS.send(env.DB);",
    });
    expect(edges(review)).toEqual(['edge > Cloudflare D1 (shop): 0']);
  });
});

describe('Vercel', () => {
  const project = (code = ''): Files => ({
    'package.json': '{ "name": "shop" }',
    'vercel.json': JSON.stringify({
      functions: { 'api/**/*.ts': { maxDuration: 5 } },
      crons: [{ path: '/api/sync', schedule: '0 5 * * *' }],
    }),
    'api/sync.ts': `${code}\nexport default async function handler(req, res) { await ${get('https://rates.acme.dev', 8000)}; res.end(); }`,
    'api/_shared.ts': 'export default function helper() {}',
  });

  it('compares a function with its maxDuration, which the code can override', async () => {
    const review = await reviewOf(project());
    expect(review.services).toMatchObject([{ name: 'shop', kind: 'function', platform: 'vercel' }]);
    expect(entryNames(review)).toEqual(['cron /api/sync (0 5 * * *)']);
    expect(failures(review, '1.2')).toEqual([expect.stringContaining('the maxDuration of the function is 5 s')]);
    expect(failures(await reviewOf(project('export const maxDuration = 60;')), '1.2')).toEqual([]);
  });

  it('still judges the shutdown of a project that is also a container', async () => {
    const review = await reviewOf({ ...server('shop'), 'shop/vercel.json': '{}', 'shop/api/index.js': "import '../main.js';" });
    expect(review.services.map(({ name, kind, platform }) => [name, kind, platform])).toEqual([['shop', 'server', undefined]]);
  });

  it('limits a Next.js route in a route group', async () => {
    const review = await reviewOf({
      'package.json': '{ "name": "shop", "dependencies": { "next": "15.0.0" } }',
      'vercel.json': '{ "functions": { "app/(shop)/cart/[id]/route.ts": { "maxDuration": 5 } } }',
      'app/(shop)/cart/[id]/route.ts': `export async function GET() { return await ${get('https://rates.acme.dev', 8000)}; }`,
    });
    expect(failures(review, '1.2')).toHaveLength(1);
  });
});

describe('Procfile and Fly.io', () => {
  const draining = "process.on('SIGTERM', () => server.close());\n";
  const allFailures = (review: Review): string =>
    review.guidelines
      .flatMap(({ items }) => items)
      .flatMap(({ id }) => failures(review, id))
      .join('\n');

  it('makes a service of each long-running process, and asks nothing of Kubernetes', async () => {
    const review = await reviewOf({
      ...server('shop', draining),
      'shop/jobs.js': 'setInterval(() => {}, 1000);',
      'shop/migrate.js': '',
      'shop/Procfile': '# processes\nrelease: node migrate.js\nweb: node main.js\r\nclock: node jobs.js\n',
    });
    expect(review.services).toMatchObject([{ name: 'clock', platform: 'procfile', declaredAt: [{ line: 4 }] }, { name: 'shop' }]);
    expect(allFailures(review)).not.toMatch(/disruption|preStop|readiness|replica|memory/);
  });

  it.each([
    ['', true],
    ['kill_signal = "SIGTERM"', false],
  ])('stops a Fly.io app that has "%s"', async (setting, isUndecided) => {
    const review = await reviewOf({
      ...server('web', `${draining}app.get('/a', () => ${get('http://acme-stock.internal:3000/about')});`),
      ...server('stock', draining),
      'stock/fly.toml': `app = "acme-stock"\n${setting}\n[http_service]\nmin_machines_running = 2
        [[http_service.checks]]\npath = "/about"\n[[vm]]\nmemory = "1gb"`,
    });
    expect(review.services[0]).toMatchObject({ name: 'stock', platform: 'fly', replicas: 2 });
    expect(edges(review)).toEqual(['web > stock: 1']);
    expect(JSON.stringify(review).includes('Set kill_signal to SIGTERM')).toBe(isUndecided);
    expect(allFailures(review)).not.toContain('SIGINT');
    expect(allFailures(review)).toContain('calls /about, which always reports success');
    expect(allFailures(review)).not.toMatch(/disruption|preStop|replica|memory|TLS/);
  });

  it.each([
    { 'stock/fly.json': '{ "app": "stock", "http_service": { "min_machines_running": 3 } }' },
    { 'stock/fly.production.yaml': 'app: stock\nhttp_service:\n  min_machines_running: 3' },
    {
      'stock/fly.toml': 'app = "stock"\n[http_service]\nmin_machines_running = 3',
      'stock/fly.json': '{ "app": "stock", "http_service": { "min_machines_running": 2 } }',
      'stock/fly-regions.json': '["ams"]',
      '.github/workflows/fly.yml': 'on: push',
    },
  ])('reads the configuration of a Fly.io app in format %$', async (files) => {
    const review = await reviewOf({ ...server('stock'), ...files });
    expect(review.services).toMatchObject([{ name: 'stock', platform: 'fly', replicas: 3 }]);
    expect(review.blindSpots).toEqual([]);
    expect(allFailures(review)).toContain('No SIGINT handler was seen in stock');
  });
});

it.each([
  ['wrangler.toml', 'name = "a"\n\nmain = hunter2\n', 3],
  ['wrangler.toml', 'name = "a"\nmain = "main.js"\n[[d1_databases]]\n', 3],
  ['wrangler.jsonc', '{\n"name": hunter2 }', 2],
  ['vercel.json', '[]', 1],
  ['vercel.json', '['.repeat(100_000), 1],
  ['fly.toml', '', 1],
  ['fly.yaml', '- hunter2', 1],
  ['fly.json', '{\n"app": hunter2 }', 2],
  ['cloudflare.config.ts', 'throw new Error("hunter2");', 1],
  ['fly.toml', 'app = "a"\napp = "hunter2"\n', 2],
  ['Procfile', 'web: node main.js\nworker node hunter2\n', 2],
  ['Procfile', 'web: node main.js\nworker: node missing.js hunter2\n', 2],
])('names the line of a broken %s', async (file, text, line) => {
  const review = await reviewOf({ ...server('api'), [`api/${file}`]: text });
  expect(review.blindSpots).toContainEqual(expect.objectContaining({ path: `api/${file}`, line }));
  expect(JSON.stringify(review)).not.toContain('hunter2');
});

it.each([
  ['account_id = "a"', false],
  ['[ai]\nbinding = "AI"', true],
])('a site with %j is a function: %s', async (config, expected) => {
  const { services } = await reviewOf({
    'package.json': '{ "name": "site", "dependencies": { "next": "14.0.0" } }',
    'next.config.js': 'module.exports = {};',
    'pages/index.js': 'export default () => null;',
    'wrangler.toml': config,
  });
  expect(services.some(({ kind }) => kind === 'function')).toBe(expected);
});
