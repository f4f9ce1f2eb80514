import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

const PRELUDE = `
  import Redis from 'ioredis';
  import Redlock from 'redlock';
  import axios from 'axios';
  import { Pool } from 'pg';
  import { PrismaClient } from '@prisma/client';
  import { S3Client, PutObjectCommand } from '@aws-sdk/client-s3';
  import AWS from 'aws-sdk';
  const s3v2 = new AWS.S3();
  import { imported } from '@acme/storage';
  import mongoose from 'mongoose';
  const Receipt = mongoose.model('Receipt', new mongoose.Schema({ number: { type: String, unique: true } }));
  declare const declared: any;
  const redis = new Redis(), redlock = new Redlock([redis]), pool = new Pool(), prisma = new PrismaClient(), s3 = new S3Client({});
  const put = (key, value) => redis.set(key, value);
  const note = (id) => pool.query('INSERT INTO seen (id) VALUES ($1)', [id]);
  const count = (id) => pool.query('UPDATE cards SET stock = stock + 1 WHERE id = $1', [id]);
  function annotate(id, text) { pool.query('UPDATE docs SET note = $2 WHERE id = $1', [id, text], () => {}); }
  const claim = (id) => pool.query('INSERT INTO seen (id) VALUES ($1) ON CONFLICT DO NOTHING', [id]);
  async function isFirst(id) {
    try { await pool.query('INSERT INTO seen (id) VALUES ($1)', [id]); return true; }
    catch (error) { if (error.code === '23505') return false; throw error; }
  }`;

/** The severity of the finding, the source of the hotspot, or else the verdict. */
async function outcome(body: string) {
  const text = `${PRELUDE}\nexport const run = async (id, value, passed) => {
    const lock = await redlock.acquire([id], 5000);
    try { ${body} } finally { await lock.release(); }
  };`;
  const root = scratch({ 'src/app.ts': text });
  const { findings, hotspots = [], judgements } = await analyse({ root, contexts: ['server'], rules: ['require-fencing'], hotspots: true });
  const reported = [...findings.map(({ severity }) => severity), ...hotspots.map(({ source }) => source)];
  return (reported.length > 0 ? reported : judgements.map(({ verdict }) => verdict)).join();
}

describe('a write under an expiring lock', () => {
  it.each([
    ['medium', `await pool.query('UPDATE docs SET body = $1 WHERE id = $2', [value, id])`],
    [
      'medium',
      `await pool.query('INSERT INTO docs (id, body) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET body = excluded.body', [id, value])`,
    ],
    ['medium', `await s3.send(new PutObjectCommand({ Bucket: 'b', Key: id, Body: value }))`],
    ['medium', `await axios.put('https://docs.acme.dev/' + id, value)`],
    ['medium', `await fetch('https://docs.acme.dev/' + id, { method: 'PUT', body: value })`],
    ['medium', `await prisma.user.update({ where: { id }, data: { enabled: true } })`],
    [
      'high',
      `const doc = await prisma.doc.findUnique({ where: { id } }); await prisma.doc.update({ where: { id }, data: { n: doc.n + 1 } })`,
    ],
    ['high', `await put('cache:' + id, value); await put(id, Number(await redis.get(id)) + 1)`],
    ['high', `await setStock(id, (await getStock(id)) - 1)`],
    ['high', `await note(id)`],
    ['critical', `await pool.query('UPDATE accounts SET balance = balance - $1 WHERE id = $2', [value, id])`],
    ['medium', `await pool.query('UPDATE docs SET body = $1 WHERE id = $2 AND version = $3', [value, id, passed])`],
    ['holds', `await s3.send(new PutObjectCommand({ Bucket: 'b', Key: id, Body: value, IfMatch: passed }))`],
    ['holds', `await s3v2.putObject({ Bucket: 'b', Key: id, Body: value, IfNoneMatch: '*' }, () => {})`],
    ['expiring-lock', `await s3v2.putObject({ Bucket: 'b', Key: id, Body: value, IfMatch: passed }, () => {})`],
    ['holds', `await axios.put('https://docs.acme.dev/' + id, value, { headers: { 'X-Fencing-Token': passed } })`],
    ['holds', `await redis.set(id, await pool.query('SELECT * FROM docs'), 'EX', 60)`],
    ['holds', `await pool.query('DELETE FROM docs WHERE id = $1', [id])`],
    ['holds', `await pool.query('UPDATE docs SET archived = true, updated_at = now() WHERE id = $1', [id])`],
    ['holds', `await prisma.doc.upsert({ where: { id }, create: { id, value }, update: {} })`],
    ['unknown', `const token = await redis.incr('n'); await imported.append(id, value, token)`],
    ['unknown', `await prisma.doc.update({ where: { id, version: passed }, data: { body: await render(id), version: passed + 1 } })`],
    ['expiring-lock', `await imported.write(id, value, { fencingToken: Date.now() })`],
    ['expiring-lock', `passed.throwIfAborted(); await note(id)`],
    ['expiring-lock', `await redis.set(id, value)`],
    ['expiring-lock', `await prisma.doc.updateMany({ where: passed, data: { value } })`],
    ['expiring-lock,lock-write', `await prisma.jobLock.update({ where: { id }, data: { held: false } })`],
    ['expiring-lock', `annotate(id, value)`],
    ['expiring-lock', `await prisma.order.update({ where: { id }, data: { pending: false } })`],
    ['expiring-lock', `await doWork(id); await doMore(id)`],
    ['expiring-lock', `await Promise.all([load().sync(id)])`],
  ])('%s: %s', async (expected, body) => {
    expect(await outcome(body)).toBe(expected);
  });

  it.each(['passed', 'declared', 'globalStore', 'imported'])('is judged alike on the unresolved receiver %s', async (store) => {
    expect(await outcome(`await ${store}.save(id, value)`)).toBe('medium');
    expect(await outcome(`await ${store}.writeFile(id, (await ${store}.readFile(id)) + value)`)).toBe('high');
    expect(await outcome(`await ${store}.save(id, value, value.version)`)).toBe('expiring-lock');
    expect(await outcome(`await ${store}.updateOrder(id, value)`)).toBe('expiring-lock');
    expect(await outcome(`await ${store}.find(id)`)).toBe('expiring-lock');
  });
});

describe('a rejected duplicate', () => {
  const insert = (clause = '') => `await pool.query('INSERT INTO seen (id) VALUES ($1) ${clause}', [id])`;

  it.each([
    ['high', `try { ${insert()} } catch (error) { if (error.code !== '23505') throw error; }`],
    ['holds', `try { ${insert()} } catch (error) { if (error.code === '23505') return; throw error; }`],
    ['high', insert('ON CONFLICT DO NOTHING')],
    ['holds', `if ((${insert('ON CONFLICT DO NOTHING')}).rowCount === 0) return`],
    ['holds', 'await new Receipt({ number: id }).save()'],
    ['expiring-lock', 'await new Receipt(value).save()'],
    ['high', 'await claim(id)'],
    ['holds', 'if ((await claim(id)).rowCount === 0) return'],
    ['high', `console.log(await redis.sadd('members', id))`],
    ['high', 'await isFirst(id)'],
    ['holds', 'if (!(await isFirst(id))) return'],
  ])('guards a later write only if it stops the holder. %s: %s', async (expected, first) => {
    expect(await outcome(`${first}; await count(id);`)).toBe(expected);
  });
});

it('asks about a lock whose Consul session can expire', async () => {
  const root = scratch({
    'src/app.js': `const consul = new (require('consul'))();
      exports.run = async (session) => {
        if (await consul.kv.set({ key: 'jobs/sync', value: 'me', acquire: session })) await syncAll();
      };`,
  });
  const { hotspots } = await analyse({ root, contexts: ['server'], rules: ['require-fencing'], hotspots: true });
  expect(hotspots).toMatchObject([{ source: 'expiring-lock' }]);
});

it('asks nothing about a lock helper whose user fences its write', async () => {
  const root = scratch({
    'src/app.ts': `${PRELUDE}
      const take = (id, owner) => redis.set('lock:' + id, owner, 'PX', 5000, 'NX');
      export async function run(id, version) {
        if ((await take(id, crypto.randomUUID())) !== 'OK') return;
        try { await pool.query('UPDATE docs SET version = version + 1 WHERE version = $1', [version]); }
        finally { await redis.del('lock:' + id); }
      }`,
  });
  const { hotspots, judgements } = await analyse({ root, contexts: ['server'], rules: ['require-fencing'], hotspots: true });
  expect(judgements.map(({ verdict }) => verdict)).toEqual(['holds']);
  expect(hotspots).toEqual([]);
});
