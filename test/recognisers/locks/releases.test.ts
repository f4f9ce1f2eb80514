import { describe, expect, it } from 'vitest';
import { imports, lockIn, locksIn } from './support.ts';

const script = `const RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";`;
const owners = (text: string, others: Readonly<Record<string, string>> = {}) =>
  locksIn(`${imports}${script}\n${text}`, others).releases.map(({ owner }) => (owner.kind === 'unchecked' ? owner.why : owner.kind));
const releaseOf = (text: string, purpose?: string) =>
  (purpose === undefined
    ? lockIn(`${imports}${script}\n${text}`)
    : locksIn(`${imports}${script}\n${text}`).locks.find((one) => one.purpose === purpose)
  )?.release.kind;

describe('the owner check of a release', () => {
  it.each([
    [
      'a delete that bypasses the library',
      `export const f = async (id: string) => { await redlock.acquire([id], 1000); try { await pool.query('SELECT 1'); } finally { await redis.del(id); } };`,
      ['plain-delete'],
    ],
    [
      'a script over lists of keys',
      `export const f = async (id: string, me: string) => { if (!(await redis.set(id, me, 'PX', 1000, 'NX'))) return; await redis.eval(RELEASE, [id], [me]); };`,
      ['checked'],
    ],
    [
      'a delete by a field named like the key parameter of the acquisition',
      `class JobLock { constructor(private id: string) {} lock() { return this.take(this.id); } take(id: string) { return redis.set(\`lock:\${id}\`, 'me', 'PX', 1000, 'NX'); } free() { return redis.del(\`lock:\${this.id}\`); } }`,
      ['plain-delete'],
    ],
    [
      'a delete with the same key prefix and another field',
      `class JobLock { constructor(private id: string, private other: string) {} lock() { return this.take(this.id); } take(id: string) { return redis.set(\`lock:\${id}\`, 'me', 'PX', 1000, 'NX'); } free() { return redis.del(\`lock:\${this.other}\`); } }`,
      ['plain-delete'],
    ],
    [
      'a delete with the same key template',
      `class JobLock { take(id: string) { return redis.set(\`lock:\${id}\`, 'me', 'PX', 1000, 'NX'); } free(id: string) { return redis.del(\`lock:\${id}\`); } }`,
      ['plain-delete'],
    ],
  ])('is classified for %s', (_name, text, expected) => {
    expect(owners(text)).toEqual(expected);
  });

  it('does not apply to a cache that deletes its own entry', () => {
    expect(
      owners(
        `export class Cache { add(key: string) { return redis.set(key, '1', 'EX', 60, 'NX'); } remove(key: string) { return redis.del(key); } }`,
      ),
    ).toEqual([]);
  });

  it('does not apply to an unrelated function with a key of the same name', () => {
    const text = (name: string) =>
      `const lockChannel = (name: string) => ({ acquire: (me: string) => redis.set(name, me, 'EX', 60, 'NX'), release: (me: string) => redis.eval(RELEASE, 1, name, me) }); const ${name} = (name: string) => ({ remove: () => redis.del(name) });`;
    expect(owners(text('valueChannel'))).toEqual(['checked']);
    expect(owners(text('lockRemover'))).toEqual(['checked', 'plain-delete']);
  });

  it.each(['`delivered:${id}`', 'sentKey(id)', "'webhook:processed:' + id"])('does not apply to the done marker %s', (key) => {
    const text = (name: string) =>
      `const sentKey = (id: string) => 'n' + id; class Takes { take(id: string) { return redis.set(${name}, 'me', 'PX', 1000, 'NX'); } free(id: string) { return redis.del(${name}); } }`;
    expect(owners(text(key))).toEqual([]);
    expect(owners(text('`lock:delivered:${id}`'))).toEqual(['plain-delete']);
  });

  const own = (owner: string, release = 'await redis.eval(RELEASE, 1, this.key, this.owner);') => ({
    'lock.ts': `import Redis from 'ioredis'; const redis = new Redis({}); ${script}
      export class Lock { constructor(private key: string, private owner: string) {}
        async acquire() { return redis.set(this.key, this.owner, 'PX', 1000, 'NX'); }
        async release() { ${release} } }
      export const make = (key: string) => new Lock(key, ${owner});`,
  });
  const use = `import { make } from './lock'; export const f = async (id: string) => { const lock = make(id); if (!(await lock.acquire())) return; try { await pool.query('SELECT 1'); } finally { await lock.release(); } };`;

  it('depends on the arguments that create the lock', () => {
    expect(owners(use, own('crypto.randomUUID()'))).toEqual(['checked']);
    expect(owners(use, own("'service'"))).toEqual(['constant-owner']);
  });

  it('is reported once, at the unchecked delete', () => {
    expect(owners(use, own("'service'", 'await redis.del(this.key);'))).toEqual([]);
  });

  const scripted = (release: string) => `
    redis.defineCommand('take', { numberOfKeys: 1, lua: "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'EX', ARGV[2])" });
    redis.defineCommand('give', { numberOfKeys: 1, lua: "${release}" });
    export const f = async (id: string, me: string) => { if (!(await redis.take(id, me, 60))) return; try { await pool.query('SELECT 1'); } finally { await redis.give(id, me); } };`;

  it('is read from the script of a custom command', () => {
    expect(owners(scripted("if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end"))).toEqual(['checked']);
    expect(owners(scripted("return redis.call('DEL', KEYS[1])"))).toEqual(['plain-delete']);
  });

  it('does not apply to a script that sets a marker', () => {
    expect(owners(scripted("return redis.call('DEL', KEYS[1])").replaceAll('(id, me', '(`idempotency:${id}`, me'))).toEqual([]);
  });

  it('is not atomic with an early return before the delete', () => {
    const text = (test: string) => `class Locks { take(key: string, me: string) { return redis.set(key, me, 'PX', 1000, 'NX'); }
      async free(key: string, me: string) { const held = await redis.get(key); if (${test}) return; await redis.del(key); } }`;
    expect(owners(text('!held || held !== me'))).toEqual(['read-then-delete']);
    expect(owners(text('!held'))).toEqual(['plain-delete']);
  });

  it('is not atomic with a read of all owners before the delete', () => {
    const text = `class Locks { take(key: string, owner: string) { return redis.set(key, owner, 'PX', 1000, 'NX'); }
      async freeAll(keys: string[], owner: string) { const held = await redis.mget(keys); keys.forEach((key, n) => { const current = held[n]; if (current === owner) redis.del(key); }); } }`;
    expect(owners(text)).toEqual(['read-then-delete']);
  });
});

describe('a database row used as a lock', () => {
  const take = (fields = '_id: id, owner: me') =>
    `const locks = new MongoClient('mongodb://m').db('app').collection('locks'); export const f = async (id: string, me: string) => { await locks.insertOne({ ${fields} }); try { await pool.query('SELECT 1'); } finally { await locks.deleteOne(GIVE); } };`;
  const sql = (insert: string, give = 'DELETE FROM job_locks WHERE name = $1 AND owner = $2') =>
    `export const f = async (id: string, me: string) => { await pool.query(\`${insert}\`, [id, me]); try { await redis.get(id); } finally { await pool.query('${give}', [id, me]); } };`;
  const ttl = (text: string) => lockIn(`${imports}${text}`).ttl;

  it('has an owner check only if the delete filters by owner', () => {
    const expiring = `${take()} export const prepare = () => locks.createIndex({ createdAt: 1 }, { expireAfterSeconds: 60 });`;
    expect(owners(expiring.replace('GIVE', '{ _id: id, owner: me }'))).toEqual(['checked']);
    expect(owners(expiring.replace('GIVE', '{ _id: id }'))).toEqual(['plain-delete']);
  });

  it('expires if something removes it when it is old', () => {
    expect(ttl(take().replace('GIVE', '{ _id: id }'))).toEqual({ kind: 'none' });
    const storesExpiry = take('_id: id, expiresAt: new Date(Date.now() + 1000)').replace('GIVE', '{ _id: id }');
    expect(ttl(storesExpiry)).toMatchObject({ kind: 'unknown' });
    expect(ttl(`${storesExpiry} export const sweep = () => locks.deleteMany({ expiresAt: { $lt: new Date() } });`)).toEqual({
      kind: 'finite',
      ms: 1000,
    });
    expect(
      ttl(
        `${take().replace('GIVE', '{ _id: id }')} export const prepare = () => locks.createIndex({ createdAt: 1 }, { expireAfterSeconds: 60 });`,
      ),
    ).toEqual({ kind: 'finite' });
  });

  it('does not expire if its expiry may be null', () => {
    const sweep = "export const sweep = () => pool.query('DELETE FROM job_locks WHERE expires_at < now()');";
    expect(ttl(sql('INSERT INTO job_locks (name, owner, expires_at) VALUES ($1, $2, now())') + sweep)).toEqual({ kind: 'finite' });
    expect(ttl(sql('INSERT INTO job_locks (name, expires_at) VALUES ($1, NULL)'))).toEqual({ kind: 'none' });
    const asked = `export const f = async (id: string, ms?: number) => { const until = ms ? \`now() + interval '\${ms} ms'\` : 'NULL'; await pool.query(\`INSERT INTO job_locks (name, expires_at) VALUES ($1, \${until})\`, [id]); await pool.query('DELETE FROM job_locks WHERE name = $1', [id]); };`;
    expect(ttl(asked)).toMatchObject({ kind: 'none', why: 'its expiry defaults to NULL' });
  });

  it('may be checked and then deleted if nothing takes it over', () => {
    const give = (
      insert: string,
    ) => `export class RowLock { async take(id: string, me: string) { await pool.query(\`${insert}\`, [id, me]); }
      async give(id: string, me: string) { const { rows } = await pool.query('SELECT owner_id FROM job_locks WHERE id = $1', [id]); if (rows[0].owner_id !== me) return; await pool.query('DELETE FROM job_locks WHERE id = $1', [id]); } }`;
    expect(owners(give('INSERT INTO job_locks (id, owner_id) VALUES ($1, $2)'))).toEqual([]);
    expect(
      owners(
        give(
          'INSERT INTO job_locks (id, owner_id, expires_at) VALUES ($1, $2, now()) ON CONFLICT (id) DO UPDATE SET owner_id = $2 WHERE job_locks.expires_at < now()',
        ),
      ),
    ).toEqual(['read-then-delete']);
  });

  it('is not recognised if the row is never deleted or the table is not a lock table', () => {
    expect(locksIn(`${imports}export const order = (model: string) => prisma.doorLock.create({ data: { model } });`).locks).toEqual([]);
    expect(
      locksIn(
        `${imports}export const f = async (id: string) => { await prisma.block.create({ data: { id } }); await prisma.block.delete({ where: { id } }); };`,
      ).locks,
    ).toEqual([]);
  });
});

describe('release paths', () => {
  it.each([
    [
      'a dedicated connection that is closed',
      `import { Client } from 'pg'; export const f = async () => { const client = new Client(); try { await client.query('SELECT pg_advisory_lock(1)'); await redis.get('x'); } finally { await client.end(); } };`,
      'finally',
    ],
    [
      'a pooled connection that is destroyed',
      `export const f = async () => { const client = await pool.connect(); try { await client.query('SELECT pg_advisory_lock(1)'); await redis.get('x'); } finally { client.release(true); } };`,
      'finally',
    ],
    [
      'a connection that returns to the pool',
      `export const f = async () => { const client = await pool.connect(); try { await client.query('SELECT pg_advisory_lock(1)'); await redis.get('x'); } finally { client.release(); } };`,
      'never',
    ],
    [
      'a returned closure',
      `export const f = async (id: string) => { const lock = await redlock.acquire([id], 1000); return { id, done: () => lock.release() }; };`,
      'unknown',
    ],
    [
      'an expiring key that is deleted only in catch',
      `export const f = async (id: string) => { if (!(await redis.set(id, '1', 'EX', 60, 'NX'))) return; try { await pool.query('SELECT 1'); } catch { await redis.del(id); } };`,
      'never',
    ],
    [
      'a lock that is released only in catch',
      `export const f = async (id: string) => { const lock = await redlock.acquire([id], 1000); try { await pool.query('SELECT 1'); } catch { await lock.release(); } };`,
      'some-paths',
    ],
    [
      'an acquisition inside Promise.race',
      `export const f = async (id: string, late: Promise<never>) => { const lock = await Promise.race([redlock.acquire([id], 1000), late]); try { await pool.query('SELECT 1'); } finally { await lock.release(); } };`,
      'some-paths',
    ],
    [
      'a release in the finally block of a callback',
      `export const f = async (id: string, me: string) => { const taken = await redis.set(id, me, 'PX', 1000, 'NX'); if (!taken) return; await wrap(async () => { try { await pool.query('SELECT 1'); } finally { await redis.eval(RELEASE, 1, id, me); } }); }; const wrap = async (work: () => Promise<void>) => { await work(); };`,
      'finally',
    ],
    [
      'an early return before the callback that releases',
      `export const f = async (id: string, me: string, off: boolean) => { const taken = await redis.set(id, me, 'PX', 1000, 'NX'); if (!taken) return; if (off) return; await wrap(async () => { try { await pool.query('SELECT 1'); } finally { await redis.eval(RELEASE, 1, id, me); } }); }; const wrap = async (work: () => Promise<void>) => { await work(); };`,
      'some-paths',
    ],
    [
      'an early exit after a failed acquisition',
      `export const f = async (id: string, me: string, old?: string) => { const taken = await redis.set(id, me, 'PX', 1000, 'NX'); if (!taken) { if (old) return old; throw new Error('busy'); } try { await pool.query('SELECT 1'); } finally { await redis.eval(RELEASE, 1, id, me); } };`,
      'finally',
    ],
    [
      'early exits after both a failed and a successful acquisition',
      `export const f = async (id: string, me: string, old?: string) => { const taken = await redis.set(id, me, 'PX', 1000, 'NX'); if (!taken) { if (old) return old; throw new Error('busy'); } if (old) return old; try { await pool.query('SELECT 1'); } finally { await redis.eval(RELEASE, 1, id, me); } };`,
      'some-paths',
    ],
    [
      'an await using declaration',
      `export const f = async (id: string) => { await using lock = await redlock.acquire([id], 1000); await pool.query('SELECT 1'); };`,
      'using',
    ],
  ])('are classified for %s', (_name, text, expected) => {
    expect(releaseOf(text)).toBe(expected);
  });

  it.each([
    [
      'the branch where acquisition failed',
      `const taken = await redis.set(id, me, 'PX', 1000, 'NX'); if (!taken) { return skip('busy'); } await work();`,
    ],
    ['a log call', `if (!(await redis.set(id, me, 'PX', 1000, 'NX'))) return; console.info('taken'); await work();`],
    ['a call that catches its own errors', `if (!(await redis.set(id, me, 'PX', 1000, 'NX'))) return; await seen(); await work();`],
  ])('locates the leak at the call that may throw, skipping %s', (_name, body) => {
    const helpers = `const skip = (why: string) => why; const work = () => pool.query('SELECT 1'); const seen = async () => { try { await pool.query('SELECT 2'); return true; } catch { return false; } };`;
    const text = `${helpers} export const f = async (id: string, me: string) => { ${body} await redis.eval(RELEASE, 1, id, me); console.info('done'); };`;
    const { release } = locksIn(`${imports}${text}`).locks[0] ?? {};
    expect(release).toMatchObject({ kind: 'some-paths', leak: { start: { offset: (imports + text).lastIndexOf('work()') } } });
  });

  it('finds no leak if nothing precedes the release', () => {
    expect(
      releaseOf(
        `export const f = async (id: string, me: string) => { if (!(await redis.set(id, me, 'PX', 1000, 'NX'))) return; await redis.eval(RELEASE, 1, id, me); await pool.query('SELECT 1'); };`,
      ),
    ).toBe('every-path');
  });

  it('leaks the other locks if one of several is refused', () => {
    const text = (
      around: string,
    ) => `export class Locks { async acquire(keys: string[], me: string) { ${around.replace('TAKE', `await Promise.all(keys.map(async (key) => { if (!(await redis.set(key, me, 'PX', 1000, 'NX'))) throw new Error(key); }));`)} }
      async release(keys: string[], me: string) { await Promise.all(keys.map((key) => redis.eval(RELEASE, 1, key, me))); } }`;
    expect(releaseOf(text('TAKE'))).toBe('some-paths');
    expect(releaseOf(text('try { TAKE } catch (error) { await this.release(keys, me); throw error; }'))).not.toBe('some-paths');
  });

  it('are reported at the wrapper that runs the section', () => {
    const helper = (
      body: string,
    ) => `export const withLock = async <T>(id: string, work: () => Promise<T>): Promise<T> => { const lock = await redlock.acquire([id], 1000); ${body} };
      export const run = (id: string) => withLock(id, () => pool.query('SELECT 1'));`;
    expect(releaseOf(helper('try { return await work(); } finally { await lock.release(); }'))).toBe('callback');
    expect(releaseOf(helper('const result = await work(); await lock.release(); return result;'), 'for-callers')).toBe('some-paths');
  });
});

describe('columns that lock a row', () => {
  const jobs = `const rows = new MongoClient('mongodb://m').db('app').collection('jobs');`;
  const take = `export const take = (id: string) => rows.findOneAndUpdate({ _id: id, lockedAt: null }, { $set: { lockedAt: new Date() } });`;
  const give = (filter: string, update: string) => `export const give = (id: string, me: string) => rows.updateOne(${filter}, ${update});`;

  it.each([
    [
      'setting them to null by id is an unchecked release',
      `${take}${give('{ _id: id }', '{ $set: { lockedAt: null } }')}`,
      ['plain-delete'],
    ],
    ['$unset by id is an unchecked release', `${take}${give('{ _id: id }', '{ $unset: { lockedAt: true } }')}`, ['plain-delete']],
    [
      'clearing them by id and owner is a checked release',
      `${take}${give('{ _id: id, lockedBy: me }', '{ $set: { lockedAt: null } }')}`,
      ['checked'],
    ],
    ['setting them is not a release', take, []],
    [
      'clearing a column that is set unconditionally is not a release',
      `export const lock = (id: string) => rows.updateOne({ _id: id }, { $set: { lockedAt: new Date() } });${give('{ _id: id }', '{ $set: { lockedAt: null } }')}`,
      [],
    ],
  ])('%s', (_name, text, expected) => {
    expect(owners(`${jobs}${text}`)).toEqual(expected);
  });

  it('SQL that clears them is a release only if the acquisition tests them for NULL', () => {
    const lock = (condition: string) =>
      `export const take = (id: string) => pool.query(\`UPDATE jobs SET locked_at = now() WHERE id = (SELECT id FROM jobs WHERE id = $1 AND ${condition} FOR UPDATE SKIP LOCKED)\`, [id]);`;
    const free = (more: string) =>
      `export const free = (id: string, me: string) => pool.query('UPDATE jobs SET locked_at = NULL WHERE id = $1${more}', [id, me]);`;
    expect(owners(`${lock('locked_at IS NULL')}${free('')}`)).toEqual(['plain-delete']);
    expect(owners(`${lock('locked_at IS NULL')}${free(' AND locked_by = $2')}`)).toEqual(['checked']);
    expect(owners(`${lock('run_at < now()')}${free('')}`)).toEqual([]);
  });
});

describe('a lock', () => {
  it('counts once if its acquisition is retried in a loop', () => {
    const text = `export const f = async (id: string) => { let lock = await redlock.acquire([id], 1000); for (let n = 0; !lock; n++) lock = await redlock.acquire([id], 1000); try { await pool.query('SELECT 1'); } finally { await lock.release(); } };`;
    expect(locksIn(`${imports}${text}`).locks).toHaveLength(1);
  });

  it('passes to the caller even if it is released when there is no work', () => {
    expect(
      releaseOf(
        `export const f = async (id: string) => { const lock = await redlock.acquire([id], 1000); if (await redis.get(id)) { await lock.release(); return null; } return lock; };`,
      ),
    ).toBe('unknown');
  });

  it('is not acquired by a function that only creates an acquiring closure', () => {
    const text = `export const make = (options: { logger: { info: (text: string) => void } }) => async (id: string) => { const lock = await redlock.acquire([id], 1000); options.logger.info(id); await lock.release(); };
      export const use = () => make({ logger: console });`;
    expect(locksIn(`${imports}${text}`).locks.map(({ what }) => what)).toEqual(['redlock.acquire']);
  });

  it("that ends with its transaction is not the caller's", () => {
    const text = `const save = (id: string) => db.transaction(async (trx) => { await trx.raw('SELECT pg_advisory_xact_lock(?)', [id]); });
      export const use = async (id: string) => { await save(id); await db('t').insert({ id }); };`;
    expect(locksIn(`${imports}${text}`).locks).toMatchObject([{ what: 'trx.raw', section: { effects: [] } }]);
  });
});

describe('a store wrapper around the Redis client', () => {
  const store = `import Redis from 'ioredis';
    export class Store { constructor(private client: Redis) {}
      set(key: string, value: string, ttlMs: number) { return this.client.set(key, value, 'PX', ttlMs, 'NX'); }
      delete(key: string) { return this.client.del(key); } }`;
  const locking = (name: string) => `import { Store } from './store';
    export class ${name} { constructor(private store: Store) {}
      async acquire(key: string, ttlMs: number) { await this.store.set(key, '1', ttlMs); return { key }; }
      async release(lock: { key: string }) { await this.store.delete(lock.key); } }`;

  it('its delete is an unchecked release only when a lock class calls it', () => {
    expect(owners(locking('Locking'), { 'store.ts': store })).toEqual(['plain-delete']);
    expect(owners(locking('Entries'), { 'store.ts': store })).toEqual([]);
  });
});

describe('a script that extends a lock', () => {
  it('is not counted as a release', () => {
    const text = `const EXTEND = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('expire', KEYS[1], ARGV[2]) end return 0";
      export class Lease { constructor(private key: string, private value: string) {}
        acquire() { return redis.set(this.key, this.value, 'EX', 60, 'NX'); }
        extend() { return redis.eval(EXTEND, 1, this.key, this.value, '60'); }
        release() { return redis.eval(RELEASE, 1, this.key, this.value); } }`;
    expect(owners(text)).toEqual(['checked']);
  });
});

describe('a lock service', () => {
  const service = `
    const attempt = async <T>(promise: Promise<T>): Promise<[unknown, T | null]> => { try { return [null, await promise]; } catch (error) { return [error, null]; } };
    const span = async <T>(name: string, work: () => Promise<T>): Promise<T> => work();
    export class Locker {
      async lock<T>(id: string, routine: () => Promise<T>) { return span('lock', async () => { const [error, result] = await attempt(this.#run(id, routine)); if (error) throw error; return result; }); }
      async #run<T>(id: string, routine: () => Promise<T>): Promise<T> {
        let lock: { release: () => Promise<unknown> } | undefined;
        for (let n = 0; n < 3 && !lock; n++) { const [error, taken] = await attempt(span('take', async () => redlock.acquire([id], 1000))); if (!error && taken) { lock = taken; break; } if (n === 2) throw new Error('too late'); }
        if (!lock) throw new Error(id);
        try { return await routine(); } finally { await attempt(span('give', async () => lock.release())); }
      } }
    export class Orders { constructor(private readonly locker: Locker) {} settle(id: string) { return this.locker.lock(id, () => pool.query('INSERT INTO t (id) VALUES ($1)', [id])); } }
    export class Shop { constructor(private readonly orders: Orders) {} close(id: string) { return this.orders.settle(id); } }`;

  it('is judged only at the caller that supplies the section', () => {
    const { locks } = locksIn(`${imports}${service}`);
    expect(locks.map(({ what, release, section }) => [what, release.kind, section.effects.length])).toEqual([
      ['this.locker.lock', 'callback', 1],
    ]);
  });
});
