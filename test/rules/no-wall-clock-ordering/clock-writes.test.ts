import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { inDirectory } from '../../support/run-case.ts';

const HEADER = `import express from 'express'; import Redis from 'ioredis'; import { Pool } from 'pg'; import { PrismaClient } from '@prisma/client';
const redis = new Redis(); const pool = new Pool(); const prisma = new PrismaClient(); const app = express(); app.listen(80);
const seconds = () => Math.floor(Date.now() / 1000); const tag = () => \`r\${Date.now()}\`;`;
const SWEEPER = `export const sweep = (redis, room) => redis.zRemRangeByScore(\`present:\${room}\`, 0, Date.now() - 30000);`;

/** The marks that the body of a route gets. */
function marksOf(body: string): Promise<readonly string[]> {
  const main = `${HEADER}\napp.post('/', async (req, res) => { const { id } = req.body; ${body} });`;
  return inDirectory(new Map(Object.entries({ 'package.json': '{}', 'src/main.ts': main, 'src/sweep.ts': SWEEPER })), async (root) => {
    const rules = ['no-wall-clock-ordering'];
    const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules, hotspots: true });
    return [...findings.map(() => 'finding'), ...hotspots.map(({ source }) => source)];
  });
}

describe('a clock reading that is written', () => {
  it.each([
    `await redis.zadd('waiting', Date.now(), id);`,
    `await redis.multi().zadd('waiting', 'NX', String(seconds()), id).exec();`,
    `await req.store.ZADD('waiting', [{ score: -Date.now(), value: id }]);`,
    `await req.store.zadd('waiting', { nx: true }, { score: new Date().getTime() / 1000, member: id });`,
    `const now = Date.now(); await req.store.zAdd('waiting', req.body.ids.map((value) => ({ score: now, value })));`,
    `async function join(at) { await redis.zadd('waiting', at, id); } await join(Date.now());`,
    `await redis.zadd('waiting', Date.now(), id); await redis.zremrangebyscore('hits', 0, Date.now() - 1000);`,
    `await redis.zadd('waiting', Date.now(), id); res.json([await redis.zcard('waiting'), await redis.zrank('waiting', id)]);`,
    `await redis.zadd('events', Date.now(), id);`,
    `await redis.publish('tariffs', JSON.stringify({ tariffVersion: tag() }));`,
    `await redis.hset('tariff', 'revision', new Date().toISOString());`,
    `await prisma.feed.update({ where: { id }, data: { lastSyncedAt: new Date() } }); res.json(req.feed.lastSyncedAt);`,
    `await pool.query('UPDATE feeds SET last_polled_at = $2 WHERE id = $1', [id, new Date()]); await pool.query('SELECT last_polled_at FROM feeds');`,
    `await redis.set('orders:watermark', new Date().toISOString());`,
    `const feed = await req.feeds.get(id); res.json(feed.lastSync); feed.lastSync = new Date(); await feed.save();`,
  ])('is asked about once in %s', async (body) => {
    expect(await marksOf(body)).toEqual(['clock-order']);
  });

  it.each([
    `await redis.zadd('due', Date.now() + 5000, id);`,
    `await redis.zadd('due', req.body.delay ? Date.now() + req.body.delay : Date.now(), id);`,
    `await redis.zadd('due', Date.now(), id); res.json(await redis.zrangebyscore('due', 0, Date.now()));`,
    `await redis.zadd('hits', Date.now(), id); res.json(await redis.zcount('hits', req.query.from, '+inf'));`,
    `await redis.zadd(\`present:\${req.body.room}\`, Date.now(), id);`,
    `await redis.zadd('points', req.body.points, JSON.stringify({ id, at: Date.now() }));`,
    `await prisma.member.update({ where: { id }, data: { lastReadAt: new Date(), readCursor: new Date(), syncedAt: new Date() } });`,
    `await prisma.user.update({ where: { id }, data: { passwordVersion: Date.now() } });`,
    `await prisma.feed.update({ where: { id }, data: { lastSyncedAt: new Date(Date.now() - 60000) } });`,
    `await prisma.feed.update({ where: { id }, data: { lastSyncedAt: new Date() } });`,
    `await pool.query('UPDATE feeds SET last_polled_at = $2 WHERE id = $1', [id, new Date()]);`,
    `new Map().set(id, { lastFetched: Date.now(), tariffVersion: Date.now() });`,
    `console.log(JSON.stringify({ tariffVersion: Date.now() }));`,
  ])('is not marked in %s', async (body) => {
    expect(await marksOf(body)).toEqual([]);
  });

  it('gets no hotspot beside its finding', async () => {
    const body = `const now = Date.now(); await prisma.page.update({ where: { id }, data: { version: now } });`;
    expect(await marksOf(body)).toEqual(['finding']);
  });
});
