import { describe, expect, it } from 'vitest';
import type { Review } from '../../../checklist/index.ts';
import { fallacies } from '../../support/real-cli.ts';
import { violations } from '../../support/schemas.ts';
import { scratch } from '../../support/scratch.ts';

const PACKAGES = { express: '^5.0.0', '@prisma/client': '^6.1.0', redis: '^4.6.0', ioredis: '^5.4.0', pg: '^8.11.0', bullmq: '^5.0.0' };
const EXPRESS_4 = { express: '^4.21.0' };
const HEAD = `import express from 'express'; import { PrismaClient } from '@prisma/client';
const db = new PrismaClient(); const app = express(); app.listen(3000);
async function move(id, client = db) { await client.book.updateMany({ where: { id }, data: { shelf: 1 } }); }
`;
const route = (body: string) => `app.post('/merge', async (req, res) => {\n${body}\nres.end(); });\n`;
const manifest = (packages = {}, name = 'shop') =>
  JSON.stringify({ name, scripts: { start: 'node src/app.ts' }, dependencies: { ...PACKAGES, ...packages } });
const service = (source: string, packages = {}, files = {}) =>
  scratch({ 'package.json': manifest(packages), 'src/app.ts': HEAD + source, ...files });

async function placesIn(root: string, kind: string) {
  const review = JSON.parse((await fallacies(root, 'review', '--format', 'json', '--no-cache')).stdout) as Review;
  expect(violations('review', review)).toEqual([]);
  expect(review.looked.warnings.filter(({ internal }) => internal)).toEqual([]);
  expect(review.inventory?.map((row) => row.kind)).not.toContain(kind);
  return (review.pageQuestions ?? []).flatMap(({ places }) => places).filter((place) => place.kind === kind);
}
const listed = async (kind: string, ...args: Parameters<typeof service>) =>
  (await placesIn(service(...args), kind)).map(({ text }) => text);

describe('unawaited work', () => {
  it.each([
    ['move(1);', '`move`, which writes `book`; no catch seen.'],
    ['req.body.ids.forEach(async (id) => { await move(id); });', '`move` in `forEach`, which writes `book`; no catch seen.'],
    ['setTimeout(async () => { await move(1); }, 100);', '`move` in `setTimeout`, which writes `book`; no catch seen.'],
  ])('lists %s', async (body, end) => {
    expect(await listed('unawaited-work', route(body))).toEqual([`\`POST /merge\` does not wait for ${end}`]);
  });

  it.each([
    'await move(1);',
    'const moved = move(1); await moved;',
    'await Promise.all(req.body.ids.map((id) => move(id)));',
    'move(1).then(() => res.json({}));',
    'db.book.findMany().catch(console.error);',
  ])('does not list %s', async (body) => {
    expect(await listed('unawaited-work', route(body))).toEqual([]);
  });

  it('leaves a publish to its finding', async () => {
    const root = service(`import { Queue } from 'bullmq'; const queue = new Queue('books');\n${route("queue.add('move', req.body);")}`);
    expect((await fallacies(root, 'check', '--preset', 'all')).stdout).toContain('no-floating-publish');
    expect(await placesIn(root, 'unawaited-work')).toEqual([]);
  });
});

describe('what ends the process', () => {
  const REDIS = "import { createClient } from 'redis'; export const cache = createClient(); await cache.connect();\n";
  const IOREDIS = "import Redis from 'ioredis'; const cache = new Redis();\n";
  const SURVIVES = "process.on('uncaughtException', (error) => console.error(error));";
  const THROWS = "cache.on('error', (cause) => { throw cause; });";

  it.each([
    [REDIS, 'No `error` listener was seen on this `redis` client'],
    ["import pg from 'pg'; const pool = new pg.Pool();", 'on this `pg` client'],
    [`${REDIS}process.on('uncaughtException', () => { process.exit(1); });`, 'No `error` listener'],
    [`${REDIS}process.on('unhandledRejection', console.error);`, 'No `error` listener'],
    ['async function poll() { while (true) { try { await move(1); } catch { process.exit(1); } } } poll();', '`poll` can call'],
    [IOREDIS + THROWS, '`cache.on` throws'],
    [route('if (req.body.stop) process.exit(1);'), '`POST /merge` can call `process.exit`'],
  ])('lists %s', async (source, words) => {
    expect(await listed('process-ends', source)).toEqual([expect.stringContaining(words)]);
  });

  it.each([
    IOREDIS,
    REDIS + SURVIVES,
    IOREDIS + THROWS + SURVIVES,
    `${REDIS}cache.on('error', console.error);`,
    `${REDIS}import watch from 'watcher'; watch(cache);`,
    "import { createClient } from 'redis'; await createClient().on('error', console.error).connect();",
    "process.on('SIGTERM', () => process.exit(0));",
    route('if (req.body.stop) process.exit(0);'),
    'async function wait() { while (true) { try { await move(1); break; } catch { process.exit(1); } } } wait();',
    "import pg from 'pg'; import { run } from 'graphile-worker'; await run({ pgPool: new pg.Pool() });",
    route('await move(1);'),
  ])('does not list %s', async (source) => {
    expect(await listed('process-ends', source)).toEqual([]);
  });

  it('sees a listener in another file', async () => {
    const files = { 'src/watch.ts': "import { cache } from './app.ts'; cache.on('error', console.error);" };
    expect(await listed('process-ends', `import './watch.ts';${REDIS}`, {}, files)).toEqual([]);
  });

  it('gives each application one row for its handlers, unless its own process listens', async () => {
    const source = HEAD + route('await move(1);') + route('await move(2);');
    const root = scratch({
      'package.json': '{ "private": true, "workspaces": ["apps/*"] }',
      'apps/shop/package.json': manifest(EXPRESS_4),
      'apps/shop/src/app.ts': source,
      'apps/admin/package.json': manifest(EXPRESS_4, 'admin'),
      'apps/admin/src/app.ts': `${source}process.on('unhandledRejection', console.error);`,
    });
    expect(await placesIn(root, 'process-ends')).toMatchObject([{ at: { path: 'apps/shop/src/app.ts', line: 5 }, also: [{ line: 8 }] }]);
  });

  it.each([
    [route('try { await move(1); } catch { res.status(500); }'), {}],
    [route('await move(1).catch(console.error);'), {}],
    [route('await move(1);'), { 'express-async-errors': '^3.0.0' }],
    ["const safe = (fn) => (req, res, next) => fn(req, res).catch(next); app.get('/', safe(async () => { await move(1); }));", {}],
  ])('does not list the caught rejection of %s %o', async (source, packages) => {
    expect(await listed('process-ends', source, { ...EXPRESS_4, ...packages })).toEqual([]);
  });
});

describe('open transactions', () => {
  const inside = (body: string) => route(`await db.$transaction(async (tx) => {\n${body}\n});`);
  const WRITE = 'await tx.invite.create({ data: req.body });\n';
  const SEND = "await fetch(process.env.MAIL_URL, { method: 'POST' });";

  it.each([
    [`${WRITE}await db.shelf.count();`, '`db.shelf.count`, which queries `shelf` outside that transaction.'],
    [`await tx.$executeRaw\`SELECT pg_advisory_xact_lock(1)\`;\n${SEND}`, '`fetch`, which calls another service.'],
  ])('lists %s', async (body, end) => {
    expect(await listed('open-transaction', inside(body))).toEqual([`In a transaction, \`POST /merge\` waits for ${end}`]);
  });

  it.each([
    ['a query that is given the transaction', 'await move(1, tx);'],
    ['a finding again', SEND],
    ['separate writes again', 'await db.shelf.create({ data: req.body });'],
  ])('does not list %s', async (_name, body) => {
    expect(await listed('open-transaction', inside(WRITE + body))).toEqual([]);
  });

  it('shows a wait for unresolved code', async () => {
    const source = `import { bus } from 'event-bus';\n${inside(`${WRITE}await bus.emit('invited');`)}`;
    expect(await listed('transaction-await', source)).toEqual([expect.stringContaining('`bus.emit` is awaited in a transaction')]);
  });
});
