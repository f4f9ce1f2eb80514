import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-fencing/index.ts';
import { judgeOne } from '../../support/facts.ts';
import { imports, locksIn } from './support.ts';

const INSERT = "await pool.query('INSERT INTO reports (name) VALUES ($1)', [id]);";
const SET_NX = "if (!(await redis.set(key, '1', 'PX', ttl, 'NX'))) return false;";
const judge = (code: string) => judgeOne(rule, { locks: locksIn(imports + code).locks });
const underLock = (options: string, work = INSERT, acquire = SET_NX): string => `
  async function acquireLock(key, { ttl = 5000 }) { ${acquire} return true; }
  async function releaseLock(key) { await redis.del(key); }
  export async function run(id) {
    if (!(await acquireLock('lock:' + id, ${options}))) return;
    try { ${work} } finally { await releaseLock('lock:' + id); }
  }`;

describe('the severity of an unfenced write', () => {
  it.each([
    ['{}', 'high'],
    ['{ ttl: 299_999 }', 'high'],
    ['{ ttl: 300_000 }', 'low'],
    ["{ ttl: '300000' }", 'low'],
    ['{ ttl: Number(process.env.TTL ?? 600_000) }', 'low'],
    ['{ ttl: id ? 600_000 : 900_000 }', 'low'],
    ['{ ttl: id ? 600_000 : 9000 }', 'high'],
    ['{ ttl: id.ttl ?? 600_000 }', 'high'],
  ])('with the options %s is %s', (options, severity) => {
    expect(judge(underLock(options))).toMatchObject({ severity });
  });

  it('is medium under a renewed lease', () => {
    expect(judge(`export const run = (id) => redlock.using([id], 5000, async () => { ${INSERT} });`)).toMatchObject({ severity: 'medium' });
  });

  it('stays high for a balance', () => {
    const work = `const { rows } = await pool.query('SELECT balance FROM wallets WHERE id = $1', [id]);
      await pool.query('UPDATE wallets SET balance = $2 WHERE id = $1', [id, rows[0].balance + 1]);`;
    expect(judge(underLock('{ ttl: 600_000 }', work))).toMatchObject({ severity: 'high' });
  });

  it('stays high if the lock is checked and then set', () => {
    const acquire = "if (await redis.get(key)) return false; await redis.set(key, '1', 'PX', ttl);";
    expect(judge(underLock('{ ttl: 600_000 }', INSERT, acquire))).toMatchObject({ severity: 'high' });
  });
});

describe.each(['await', ''])('a lock service without a TTL argument, called with "%s"', (wait) => {
  const append = (service: string, options = ''): string => `export async function append(name, line) {
    const lock = ${wait} ${service}.acquireLock(name);
    if (!lock) throw new Error('busy');
    try {
      const text = ${wait} storage.readFile(name);
      ${wait} storage.writeFile(name, updateText(text, line), ${options});
    } finally { ${wait} lock.release(); }
  }`;

  it('needs a fencing token', () => {
    expect(judge(append('lockService'))).toMatchObject({ verdict: 'breaks', severity: 'high' });
    expect(judge(append('lockService', 'lock.token')).verdict).not.toBe('breaks');
  });

  it('is not presumed of a mutex', () => {
    expect(locksIn(append('mutex')).locks).toEqual([]);
  });
});
