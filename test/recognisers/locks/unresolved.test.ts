import { describe, expect, it } from 'vitest';
import { imports, lockIn, locksIn } from './support.ts';

const WORK = "await pool.query('UPDATE stock SET sold = sold + 1');";
const NAMES = 'kv, locks, coordinator, wallet, workerPool, Lock';
const inFunction = (body: string, parameters = ''): string => `export async function sell(id, ttl, ${parameters}) { ${body} }`;
const guarded = (take: string, release: string): string => {
  return `const key = 'lock:' + id; const held = await ${take}; if (!held) return; try { ${WORK} } finally { await ${release}; }`;
};

describe.each([
  ['a parameter', '', NAMES],
  ['declared', `declare const ${NAMES};`, ''],
  ['global', '', ''],
  ['from an unknown package', `import { ${NAMES} } from '@acme/infra';`, ''],
])('a receiver that is %s', (_name, head, parameters) => {
  const file = (body: string): string => `${imports}${head}\n${inFunction(body, parameters)}`;

  it.each([
    ["kv.set(key, id, 'NX', 'EX', 30)", 'kv.del(key)'],
    ['kv.set(key, id, { nx: true, ex: 30 })', 'kv.del(key)'],
    ['kv.putIfAbsent(key, id, { ttlMs: 3000 })', 'kv.delete(key)'],
    ["kv.sendCommand(['SET', key, id, 'NX', 'PX', '3000'])", "kv.sendCommand(['DEL', key])"],
    ["kv.call('SET', key, id, 'NX', 'PX', ttl)", "kv.call('DEL', key)"],
    [`kv.eval("return redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2])", 1, key, id, ttl)`, 'kv.del(key)'],
    ['locks.acquire(id, 5000)', 'locks.release(id)'],
    ['coordinator.acquire(id, { ttl })', 'held.release()'],
    ['coordinator.acquireLease(id, 30)', 'held.revoke()'],
    ['coordinator.lock(id).ttl(10).acquire()', 'held.release()'],
    ['new Lock(id, { ttl }).acquire()', 'held.release()'],
  ])('takes a lock with %s', (take, release) => {
    expect(lockIn(file(guarded(take, release)))).toMatchObject({
      ttl: { kind: 'finite' },
      release: { kind: 'finally' },
      section: { effects: [{ callee: 'pool.query' }] },
    });
  });

  it.each(['locks.using([id], 5000', 'coordinator.withLease(id, { ttl }'])('runs a section with %s', (call) => {
    expect(lockIn(file(`await ${call}, async () => { ${WORK} });`)).section.effects).toHaveLength(1);
  });

  it.each(['locks.acquire(id)', 'locks.acquire(id, { timeout: 500 })', 'wallet.lock(id, 500)', 'workerPool.acquire(id, { ttl })'])(
    'proves no lock with %s',
    (take) => {
      expect(locksIn(file(guarded(take, 'held.release()'))).locks).toEqual([]);
    },
  );

  it.each(["kv.set(key, id, 'NX', 'PX', Number.MAX_SAFE_INTEGER)", 'locks.acquire(key, { ttl: Infinity })'])(
    'never expires with %s',
    (take) => {
      expect(lockIn(file(guarded(take, 'kv.del(key)'))).ttl.kind).toBe('none');
    },
  );
});

describe('a key that is never released', () => {
  it('is no throttle if a lock library takes it before stock moves', () => {
    const take = 'handles.set(id, await redlock.acquire([id], 5000));';
    expect(lockIn(imports + inFunction(take + WORK)).section.open).toBeUndefined();
    expect(lockIn(imports + inFunction(take)).section.open).toBe(true);
  });

  it.each([
    "if (!await redis.set('lock:stock', '1', 'NX', 'EX', 30)) return;",
    "if (!await redis.set('stock', workerId, 'NX', 'EX', 30)) return;",
    "if (!await redis.set('stock', '1', 'NX', 'EX', 30)) return;",
  ])('has an open section after %s', (take) => {
    expect(lockIn(imports + inFunction(take + WORK))).toMatchObject({ purpose: 'mutual-exclusion', section: { open: true } });
  });

  it.each(["await redlock.acquire(['digest:daily'], 5000);", "if (!await redis.set('reminder:today', '1', 'NX', 'EX', 30)) return;"])(
    'is a cooldown in %s',
    (take) => {
      expect(lockIn(imports + inFunction(take + WORK)).purpose).toBe('cooldown');
    },
  );
});

describe('a pass needs evidence', () => {
  it('finds no TTL in unresolved options', () => {
    expect(lockIn(imports + inFunction(guarded('kv.set(key, id, { ...options, NX: true })', 'kv.del(key)'))).ttl.kind).toBe('unknown');
  });

  it('finds no owner check in a script that compares nothing', () => {
    const release = `redis.eval("if redis.call('get', KEYS[1]) then redis.call('del', KEYS[1]) end", 1, key)`;
    const { releases } = locksIn(imports + inFunction(guarded("redis.set(key, id, 'NX', 'EX', 30)", release)));
    expect(releases).toMatchObject([{ owner: { kind: 'unchecked' } }]);
  });

  it.each([
    ['renewLeases', true],
    ['flushMetrics', false],
  ])('takes a timer of %s for a renewal: %s', (name, renews) => {
    const body = guarded("db('locks').insert({ id, expiresAt: ttl })", "db('locks').where({ id }).delete()");
    expect(lockIn(`${imports}setInterval(() => ${name}(), 1000);${inFunction(body)}`).extends).toBe(renews);
  });
});
