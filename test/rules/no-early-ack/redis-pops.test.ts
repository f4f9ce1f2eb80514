import { describe, expect, it } from 'vitest';
import { outcome } from '../../support/rules/crash-outcome.ts';

describe('a pop from Redis', () => {
  it.each([
    ["await work(await redis.rpop('jobs'));", 'hotspot'],
    ["const [, body] = await redis.blpop('mail', 0); await work(JSON.parse(body));", 'hotspot'],
    ["const next = async () => JSON.parse(await redis.lpop('jobs')); await work((await next()).id);", 'hotspot'],
    ["for (const job of await redis.lpop('jobs', 10)) await handle(job);", 'hotspot'],
    ["const job = await redis.lmove('jobs', 'jobs:1', 'RIGHT', 'LEFT'); await work(job); await redis.lrem('jobs:1', 1, job);", ''],
    ["for (const job of await redis.lrange('jobs', 0, -1)) { await redis.lrem('jobs', 1, job); await work(job); }", 'hotspot'],
    ["const [job] = await redis.zrangebyscore('jobs', 0, 9); if (await redis.zrem('jobs', job)) await work(job);", 'hotspot'],
    ["const job = await redis.lindex('jobs', 0); await work(job); await redis.lrem('jobs', 1, job); await handle(job);", ''],
    ["await redis.zrem('jobs', handle.id); await work(handle.id);", ''],
    ["await work(await redis.lindex('jobs', 0)); await redis.lpop('jobs');", ''],
    ["await work(await redis.spop('spare-numbers'));", ''],
    ["console.log(await redis.rpop('jobs'));", ''],
  ])('%s', async (code, expected) => {
    expect(await outcome('no-early-ack', `export async function tick(handle) { ${code} }`)).toBe(expected);
  });
});
