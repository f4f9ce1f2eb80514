import { describe, expect, it } from 'vitest';
import { APP, messages } from '../../support/rules/messages.ts';

const IMPORTS = `${APP} import { createClient } from 'redis'; import Redis from 'ioredis'; import { Pool } from 'pg'; import { Queue } from 'bullmq';`;
const countOf = async (rule: string, code: string) => (await messages(rule, `${IMPORTS} ${code}`, { redis: '5.10.0' })).length;

describe('a chained listener', () => {
  const counting = (made: string) => `const made = ${made};
    app.post('/', async () => { const seen = Number(await made.get('visits')); await made.set('visits', seen + 1); });`;

  it.each([
    ["createClient().on('error', console.error)", 1],
    ["await createClient().on('error', console.error).once('ready', console.log).connect()", 1],
    ["new Redis().addListener('error', console.error)", 1],
    ["((client) => client.on('error', console.error))(new Redis())", 1],
    ["createClient().emit('error', console.error)", 0],
    ["await createClient().once('ready')", 0],
    ["({ on: () => new Map() }).on('error', createClient())", 0],
  ])('in %s leaves %i lost update', async (made, count) => {
    expect(await countOf('no-lost-update', counting(made))).toBe(count);
  });

  it.each([
    ['new Pool()', "query('DELETE FROM carts')"],
    ["new Queue('mail')", "add('welcome', {})"],
  ])('keeps the remote calls of %s', async (made, call) => {
    const code = `const made = ${made}.on('error', console.error); app.post('/', async () => { try { await made.${call}; } catch {} });`;
    expect(await countOf('no-swallowed-remote-error', code)).toBe(1);
  });

  it.each([
    ["await made.get('a');", 1],
    ["clients.set('a', made);", 0],
    ["await made.subscribe('a');", 0],
  ])('does not hide how long a client lives: %s', async (use, count) => {
    const code = `const clients = new Map(); app.get('/', async () => { const made = new Redis().on('error', console.error); ${use} });`;
    expect(await countOf('no-per-call-resilience', code)).toBe(count);
  });
});
