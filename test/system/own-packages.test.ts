import { describe, expect, it } from 'vitest';
import { analyse, type Review } from '../../src/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { itemOf, reviewOf, type Files } from './support.ts';

const PACKAGE = '@acme/common';

function using(names: string, code: string, from = PACKAGE): Files {
  return {
    'package.json': JSON.stringify({ name: 'loans', scripts: { start: 'node src/main.ts' }, dependencies: { [from]: '1.0.0' } }),
    'src/main.ts': `import ${names} from '${from}';\n${code}`,
  };
}

const kindsIn = ({ blindSpots }: Review): string =>
  blindSpots
    .flatMap(({ kind }) => /^unknown (\w+) package$/.exec(kind)?.[1] ?? [])
    .sort()
    .join();
const reassuring = (review: Review, ids: string): string[] =>
  ids.split(' ').filter((id) => ['pass', 'n/a'].includes(itemOf(review, id).verdict));
const explain = (files: Files, name = PACKAGE) => fallacies(scratch({ '.git/': '', ...files }), 'explain', name);

describe('an uncatalogued package', () => {
  it.each([
    ['queue', '{ Announcer }', 'await new Announcer().sendMessage({});'],
    ['queue', '{ Listener }', 'export class Created extends Listener { onMessage(data) {} }'],
    ['queue', '{ Subscribe }', "export class Orders { @Subscribe('orders') handle(order) {} }"],
    ['queue', '{ start }', 'start(async (one) => { one.ack(); });'],
    ['queue', '{ open }', "const run = async (out) => { await out.publish('a', 1); }; await run(open());"],
    ['queue', 'type { Events }', 'export class A { constructor(private out: Events) {} async run() { await this.out.publish({}); } }'],
    ['queue', '{ out }', 'await Promise.all([out.publish(1), out.publish(2)]);'],
    ['store', '{ run }', "await run('SELECT id FROM loans');"],
    ['store', '{ Base }', 'class Loans extends Base {} await new Loans().findById(1);'],
    ['store', '* as acme', "await acme.cache.get('a');"],
    ['lock', '{ acquire }', "await acquire('a', { ttl: 5 });"],
    ['retry', '{ Retryable }', 'export class A { @Retryable run() {} }'],
    ['retry', '{ again }', 'await again(() => 1, { tries: 3 });'],
    ['client', '{ getJson }', 'await getJson(`${process.env.STOCK}/levels`);'],
    ['lock,queue,store', '{ db, bus, withLock }', "await withLock('a', async () => { await db.save(1); await bus.send(1); });"],
    ['', '{ createLogger }', "createLogger({ topic: 'a' }).info('retry', { attempts: 3, queue: 'a' });"],
    ['', '{ validate, isRetryable, QueueError }', 'await validate({}); if (isRetryable(1)) throw new QueueError();'],
    ['', '{ Emitter, changes }', "await new Emitter().publish('a', 1); changes.subscribe((value) => value);"],
    ['', '{ Mutex }', 'const m = new Mutex(); await m.lock(); await m.acquire(); await m.runExclusive(() => 1);'],
    [
      '',
      '{ Cache, MemoryStore }',
      "const c = new Cache(); c.set('a', 1); export const f = () => c.get('a'); await new MemoryStore().get('a');",
    ],
    ['', '{ Queue }', 'const q = new Queue(); q.enqueue(1); q.dequeue();'],
    ['', '{ createApp }', "const app = createApp(); app.get('/a', () => 1); await app.listen(80);"],
    ['', '{ first }', 'let at = first(); while (at) at = at.next();'],
  ])('looks like [%s] with %s', async (kinds, names, code) => {
    expect(kindsIn(await reviewOf(using(names, code)))).toBe(kinds);
  });

  it.each([
    ['prom-client', 'await new thing.Registry().metrics();'],
    ['postgres-date', 'export const date = (text) => thing(text);'],
    ['lru-cache', "await new thing().get('a');"],
    ['rxjs', 'await thing.retry(3).subscribe((message) => message);'],
  ])('is no blind spot if it is the utility %s', async (name, code) => {
    expect(kindsIn(await reviewOf(using('thing', code, name)))).toBe('');
  });

  it.each([
    ['@acme/query', 1],
    ['@tanstack/react-query', 0],
  ])('with the QueryClient of %s has %i hotspots', async (name, count) => {
    const root = scratch(using('{ QueryClient }', 'new QueryClient();', name));
    expect((await analyse({ root, hotspots: true })).hotspots).toHaveLength(count);
  });

  it('is followed through other files', async () => {
    const files = {
      ...using('{}', "import { out } from './all'; await out().publish({});"),
      'src/all.ts': "export * from './all'; export * from './out';",
      'src/out.js': `const one = require('${PACKAGE}').open(); module.exports = { out: () => one };`,
    };
    expect(kindsIn(await reviewOf(files))).toBe('queue');
  });

  it.each([
    ['await acme.publish({});', '1.1 3.1 3.2 3.3 3.4 3.5 3.6 3.7 3.8 3.9'],
    ['await acme.upsert({});', '1.1 2.3 2.6 3.9 6.5'],
    ["await acme.post('/a');", '1.1 1.2 2.1 2.3 9.4'],
    ["await acme.withLock('a', () => 1);", '2.6 7.1 7.2 7.3 7.4'],
    ['await acme.retry(() => 1);', '3.1 3.2 3.3 3.7'],
  ])('with %s blocks %s', async (code, ids) => {
    expect(reassuring(await reviewOf(using('acme', code)), `${ids} 10.3`)).toEqual(['10.3']);
  });
});

describe('explain PACKAGE', () => {
  const WORK = "() => fetch('https://stock.acme.dev', { signal: AbortSignal.timeout(900) })";

  async function declared(files: Files): Promise<Files> {
    const entry = (await explain(files)).stdout.split('\n\n').find((block) => block.startsWith('clients:'));
    return { ...files, 'fallacies.config.yaml': entry ?? 'no entry' };
  }

  it.each([
    ['{ getJson }', "await getJson('/a', { timeoutMs: 900 });", 'require-timeout holds', ''],
    ['{ api }', "const res = await api.get('/a'); await res.json();", 'require-timeout breaks', ''],
    ['acme', "await acme.get('/a');", 'require-timeout breaks', ''],
    ['{ LedgerClient }', 'await new LedgerClient({ timeoutSeconds: 2 }).balance();', 'require-timeout holds', ''],
    [
      '{ HttpClient }',
      "class A extends HttpClient { constructor() { super({}); } } await new A().get('/a');",
      'require-timeout breaks',
      '',
    ],
    ['{ HttpClient }', "await new HttpClient({ retries: 3 }).get('/a');", 'require-timeout breaks', 'retry'],
    ['{ again }', `await again(${WORK}, { tries: 3 });`, 'require-retry-limit holds', ''],
    ['{ RetryPolicy }', `await new RetryPolicy().run(${WORK});`, 'require-retry-limit breaks', ''],
    ['{ createLocker }', `await createLocker().withLock('a', 5000, ${WORK});`, 'require-lock-ttl holds', ''],
    ['{ acquire }', "const lock = await acquire('a', { ttlMs: 5000 }); await lock.release();", 'require-lock-ttl holds', ''],
    ['{ Announcer }', 'await new Announcer({}).sendMessage({});', 'require-timeout breaks', 'queue'],
    ['{ connect }', 'const db = await connect({ timeout: 900 }); await db.upsert({});', 'require-timeout holds', 'store'],
  ])('drafts an entry that has %s judged: %s', async (names, code, judged, remaining) => {
    const files = await declared(using(names, code));
    const { judgements } = await analyse({ root: scratch(files), preset: 'all' });
    expect(judgements.map(({ rule, verdict }) => `${rule} ${verdict}`)).toContain(judged);
    expect(kindsIn(await reviewOf(files))).toBe(remaining);
  });

  it('lifts only what the entry describes', async () => {
    const files = await declared(using('{ open }', 'const all = open({ timeout: 900 }); await all.upsert({}); await all.publish({});'));
    expect(reassuring(await reviewOf(files), '1.1 2.6 3.1 3.8 3.9 6.5')).toEqual(['1.1']);
    expect((await explain(files)).stdout).toMatch(/needs no new "clients" entry.*remain a blind spot/s);
  });

  it.each([
    ['another export', 'other', 'lock'],
    ['another kind', 'withLock', 'remote-call'],
  ])('keeps the blind spot if the settings describe %s', async (_, name, is) => {
    const settings = JSON.stringify({ clients: [{ module: PACKAGE, export: name, is }] });
    const files = { ...using('{ withLock }', "await withLock('a', () => 1);"), 'fallacies.config.yaml': settings };
    expect(kindsIn(await reviewOf(files))).toBe('lock');
  });

  it('drafts nothing for a utility, and rejects a package that is not used', async () => {
    const files = using('{ pad }', "pad('a');");
    expect((await explain(files)).stdout).toContain('It has no call that');
    expect(await explain(files, '@acme/other')).toMatchObject({ code: 2, stdout: '' });
  });
});

describe('clients that are created elsewhere', () => {
  it.each([
    ['AxiosInstance', 'axios', 'stock', 'carrier', "get('/a')", 2],
    ['Pool', 'pg', 'ordersDb', 'reportsDb', "query('SELECT a FROM b')", 2],
    ['Pool', 'pg', 'db', 'tx', "query('SELECT a FROM b')", 1],
  ])('are each mentioned once: %s of %s as %s and %s', async (type, from, one, other, call, count) => {
    const code = [one, other, one].map((name, index) => `export const f${index} = (${name}: ${type}) => ${name}.${call};`).join('\n');
    const { hotspots, sites } = itemOf(await reviewOf(using(`type { ${type} }`, code, from)), '1.1');
    expect([hotspots?.length, sites.unknown]).toEqual([count, count]);
  });
});
