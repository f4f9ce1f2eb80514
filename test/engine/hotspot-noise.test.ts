import { describe, expect, it } from 'vitest';
import { groupHotspots } from '../../checklist/index.ts';
import { analyse } from '../../src/api/index.ts';
import type { Analysis } from '../../src/index.ts';
import { scratch } from '../support/scratch.ts';

const REDIS = "import Redis from 'ioredis'; const redis = new Redis({ commandTimeout: 900 });";
const PG = "import { Pool } from 'pg'; const pool = new Pool({ query_timeout: 900 });";
const PRISMA = `import { PrismaClient } from '@prisma/client';
const prisma = new PrismaClient({ datasourceUrl: 'postgres://db/shop?socket_timeout=5' });`;
const TIMED = 'signal: AbortSignal.timeout(900)';
const OLDEST_FIRST = 'sort((a, b) => a.updatedAt - b.updatedAt)';
const NEWEST_FIRST = 'sort((a, b) => b.updatedAt - a.updatedAt)';

const inFunction = (body: string, imports = ''): string => `${imports} export async function run(store, id, rows, other) { ${body} }`;
const fanOut = (list: string): string => `await Promise.all(${list}.map((one) => fetch(one.url, { ${TIMED} })));`;
const post = (path: string, headers = ''): string =>
  `fetch('https://bank.example${path}', { method: 'POST', headers: { ${headers} }, body: JSON.stringify({ amount: 5 }), ${TIMED} })`;

function analysed(code: string, path = 'src/main.ts'): Promise<Analysis> {
  return analyse({ root: scratch({ 'package.json': '{}', [path]: code }), hotspots: true });
}

async function sourcesIn(code: string, path?: string): Promise<readonly string[]> {
  const { hotspots = [] } = await analysed(code, path);
  return hotspots.map(({ source }) => source);
}

/** By source: a name, code that raises no question, and a replacement that raises one. */
const CASES: Readonly<Record<string, readonly (readonly [string, string, string, string])[]>> = {
  'lock-write': [
    ['a cleared claim', inFunction('await store.update({ id }, { lockedBy: null, lockedAt: null });'), 'By: null', 'By: id'],
    [
      'a claim cleared by its owner',
      inFunction('await prisma.job.update({ where: { lockedBy: id }, data: { lockedBy: null } });', PRISMA),
      'null',
      'other',
    ],
    ['an unset claim', inFunction('await store.update({ id }, { $unset: { claimedBy: 1 } });'), '$unset', '$set'],
    ['null outside the filter', inFunction('await store.update({ lockedBy: null }, { where: { id } });'), 'where: { id }', 'owner: id'],
    ['a claim cleared in SQL', inFunction("await pool.query('UPDATE jobs SET locked_by = NULL WHERE id = $1', [id]);", PG), 'NULL', '$1'],
    ['a team leader', inFunction('await store.create({ teamLeader: id });'), 'teamLeader', 'clusterLeader'],
    [
      'a row lock option',
      inFunction('await store.update({ id }, { transaction: other, lock: other.LOCK.UPDATE });'),
      '{ id }',
      '{ lockedBy: id }',
    ],
    ['a description', inFunction("await store.create({ description: 'door lock' });"), 'description', 'key'],
  ],
  'clock-order': [
    ['a listing, unlike a pick', inFunction(`return rows.${NEWEST_FIRST}.slice(0, 9);`), '.slice(0, 9)', '[0]'],
    ['a listing, unlike a merge', inFunction(`return [...rows].${OLDEST_FIRST};`), '...rows', '...rows, ...other'],
    ['a feed, unlike two logs', inFunction(`return [...store.posts, ...other.posts].${NEWEST_FIRST};`), 'posts', 'log'],
    ['a listing, unlike events', inFunction(`return store.posts.${OLDEST_FIRST};`), 'posts', 'events'],
    [
      'a listing, unlike work in order',
      inFunction(`for (const row of rows.${OLDEST_FIRST}) console.log(row);`),
      'console.log',
      'await other',
    ],
    [
      'an audit trail',
      `export const add = (db, body) => db.auditLog.create({ data: { body, at: Date.now() } });
      export const all = (db) => db.auditLog.findMany({ orderBy: { at: 'asc' } });`,
      'auditLog',
      'outbox',
    ],
  ],
  'clock-key': [['a placeholder', inFunction('return { taskId: `mock-${Date.now()}` };'), 'mock', 'sync']],
  'unknown-fanout': [
    ['one delivery', inFunction(fanOut('other.Records')), 'Records', 'links'],
    ['a setting', inFunction(fanOut('store.config.peers')), 'config', 'state'],
    [
      'a limited query',
      inFunction(`const due = await prisma.hook.findMany({ take: id }); ${fanOut('[...due]')}`, PRISMA),
      '...due',
      '...due, ...other()',
    ],
  ],
  'transaction-await': [
    [
      'a wrapped result',
      inFunction(
        'await prisma.$transaction(async (unit) => { await unit.stay.create({ data: {} }); return ok(id); });',
        `${PRISMA} import { ok } from 'kit';`,
      ),
      'ok',
      'announce',
    ],
  ],
  'expiring-lock': [
    [
      'a cache fill',
      inFunction(
        'return getOrSet(id, async () => await other.compute());',
        `${REDIS} async function getOrSet(key, work) {
          if (!(await redis.set('lock:' + key, '1', 'PX', 9000, 'NX'))) return;
          try { return await work(); } finally { await redis.del('lock:' + key); }
        }`,
      ),
      'getOrSet',
      'exclusively',
    ],
  ],
  'keyless-payment': [
    ['an HTTP payment with a key', inFunction(`await ${post('/payouts', "'Idempotency-Key': id")};`), 'Idempotency-Key', 'Authorization'],
    ['a key that is reused', inFunction(`await ${post('/payouts', "'Idempotency-Key': id")};`), ': id', ': crypto.randomUUID()'],
    ['a search for payments', inFunction(`await ${post('/payments/search')};`), '/search', ''],
    ['a read of payments', inFunction(`await fetch('https://bank.example/payments', { method: 'GET', ${TIMED} });`), 'GET', 'POST'],
  ],
  'retried-post': [
    [
      'a webhook with an id',
      inFunction(`await pRetry(() => ${post('/in', "'X-Webhook-ID': id")});`, "import pRetry from 'p-retry';"),
      'X-Webhook-ID',
      'X-Team',
    ],
  ],
};

describe.each(Object.entries(CASES))('%s', (source, cases) => {
  it.each(cases)('is not raised for %s', async (_name, code, from, to) => {
    expect(await sourcesIn(code)).toEqual([]);
    expect(await sourcesIn(code.replaceAll(from, to))).toEqual([source]);
  });
});

describe('a question that is left out', () => {
  it.each([
    ['no-unbounded-fanout', fanOut('other.Records')],
    ['no-wall-clock-ordering', `return rows.${NEWEST_FIRST};`],
  ])('leaves %s unknown', async (id, body) => {
    const { judgements } = await analysed(inFunction(body));
    expect(judgements.filter(({ rule }) => rule === id).map(({ verdict }) => verdict)).toEqual(['unknown']);
  });

  it('does not pass its fingerprint on to identical code', async () => {
    const code = (pick: string): string => inFunction(`return [rows.${NEWEST_FIRST}${pick}, other.${NEWEST_FIRST}[0]];`);
    const { hotspots: both = [] } = await analysed(code('[0]'));
    const { hotspots: second = [] } = await analysed(code(''));
    expect(second.map(({ fingerprint }) => fingerprint)).toEqual([both[1]?.fingerprint]);
  });

  it('in a development script is still asked in a service', async () => {
    expect(await sourcesIn(inFunction(fanOut('rows')), 'src/debug_inbound.ts')).toEqual([]);
    expect(await sourcesIn(inFunction(fanOut('rows')), 'src/test-run.service.ts')).toEqual(['unknown-fanout']);
  });
});

describe('a lock helper', () => {
  const helper = `${REDIS}
    export async function acquireLock(key) { return (await redis.set(key, 'locked', 'PX', 10000, 'NX')) === 'OK'; }
    export async function releaseLock(key) { await redis.del(key); }`;
  const caller = "if (await acquireLock(id)) { try { await redis.get('a'); } finally { await releaseLock(id); } }";

  it.each([
    ['without callers', helper, 'unknown', ['expiring-lock']],
    ['with a caller that only reads', inFunction(caller, helper), 'holds', []],
  ])('%s', async (_name, code, expected, sources) => {
    const { judgements, hotspots = [] } = await analysed(code);
    expect(judgements.filter(({ rule }) => rule === 'require-fencing').map(({ verdict }) => verdict)).toEqual([expected]);
    expect(hotspots.filter(({ rule }) => rule === 'require-fencing').map(({ source }) => source)).toEqual(sources);
  });

  it('that is unresolved stays a hotspot', async () => {
    const body = 'await store.acquireLock(id); try { await other(); } finally { await store.releaseLock(id); }';
    expect(await sourcesIn(inFunction(body))).toEqual(['lock-write']);
  });
});

it('groups the hotspots of one cause at their highest stakes', async () => {
  const { hotspots = [] } = await analysed(inFunction(['rows', 'rows', 'other'].map(fanOut).join('\n')));
  const groups = groupHotspots(hotspots.map((one, index) => (index === 1 ? { ...one, stakes: 'money' as const } : one)));
  expect(groups.map((group) => group.hotspots.map(({ location }) => location.start.line))).toEqual([[2, 1], [3]]);
  expect(groups[0]?.stakes).toBe('money');
});
