import { describe, expect, it } from 'vitest';
import { checkJson } from '../../../support/real-cli.ts';
import { scratch } from '../../../support/scratch.ts';
import { reviewOf, type Files } from '../../../system/support.ts';

const wrangler = {
  'wrangler.toml': `name = "shop"\nmain = "main.ts"\nd1_databases = [{ binding = "DB" }]
kv_namespaces = [{ binding = "KV" }, { binding = "ARCHIVE" }, { binding = "CACHE" }]`,
};

const check = (files: Files) => checkJson(scratch({ '.git/': '', 'package.json': '{}', ...files }), '--preset', 'all');
const findings = async (files: Files) => (await check(files)).findings.map(({ rule, messageId }) => `${rule} ${messageId}`).sort();
const count = (from: string, to = from) => `await ${to}.put('n', String(Number(await ${from}.get('n')) + 1), { expirationTtl: 60 });`;
const route = (body: string) => `import { Hono } from 'hono'; import Stripe from 'stripe'; import pRetry from 'p-retry';
  import { Queue } from 'bullmq'; const queue = new Queue('paid', { connection: { commandTimeout: 1000 } }); declare const stripe: Stripe;
  const app = new Hono();
  app.post('/orders', async (c) => { const { DB, KV } = c.env; const id = c.req.param('id'); ${body}; return c.json({}); });
  export default app;`;

describe('a binding', () => {
  const onContext = `export async function onRequest(context) { ${count('context.env.KV')} }`;

  it.each<[string, string, Files]>([
    ['a global type', `export async function add(kv: KVNamespace) { ${count('kv')} }`, {}],
    [
      'an imported type',
      `import type { KVNamespace as N } from '@cloudflare/workers-types'; export async function add(kv: N) { ${count('kv')} }`,
      {},
    ],
    [
      'a copy of its type',
      `interface KVNamespace { get(key: string): unknown } export async function add(kv: KVNamespace) { ${count('kv')} }`,
      {},
    ],
    [
      'a type argument',
      `import type { Env } from './env'; export const onRequest: PagesFunction<Env> = async ({ env }) => { ${count('env.KV')} };`,
      { 'env.ts': 'export interface Env { KV: KVNamespace }' },
    ],
    ['wrangler.toml', onContext, wrangler],
    ['an environment', onContext, { 'wrangler.jsonc': '{ "env": { "prod": { "kv_namespaces": [{ "binding": "KV" }] } } }' }],
    ['the imported env', `import { env } from 'cloudflare:workers'; export async function add() { ${count('env.KV')} }`, wrangler],
    ['a global', `export async function add() { ${count('KV')} }`, wrangler],
  ])('is known by %s', async (_, code, files) => {
    expect(await findings({ ...files, 'main.ts': code })).toEqual(['no-lost-update kv']);
  });

  it('is not taken from another Worker', async () => {
    expect(await findings({ 'other/wrangler.toml': wrangler['wrangler.toml'], 'main.ts': onContext })).toEqual([]);
  });

  it('gives a warning if its configuration is broken', async () => {
    const { warnings } = await check({ 'wrangler.toml': 'name = "a"\nkv = [}', 'main.ts': onContext });
    expect(warnings).toMatchObject([{ path: 'wrangler.toml', line: 2 }]);
  });

  it('is one peer on the map', async () => {
    const code = `${route(count('KV'))} export const load = (kv: KVNamespace) => kv.get('a');`;
    const { serviceDependencies } = await reviewOf({ ...wrangler, 'package.json': '{}', 'main.ts': code });
    expect(serviceDependencies.filter(({ calls }) => calls > 0).map(({ peer }) => peer)).toEqual(['Cloudflare KV (KV)']);
  });
});

describe('calls on KV and D1', () => {
  const read = `const n = await DB.prepare('SELECT n FROM meters WHERE id = ?').bind(id).first('n');`;
  const update = `DB.prepare('UPDATE meters SET n = ?2 WHERE id = ?1').bind(id, n + 1)`;
  const insert = `DB.prepare('INSERT INTO payments (buyer) VALUES (?)').bind(id)`;
  const verify = `const event = await stripe.webhooks.constructEventAsync(await c.req.text(), id, c.env.SECRET);`;

  it.each([
    [count('KV', 'c.env.ARCHIVE'), []],
    [count('c.env.CACHE'), []],
    [`${read} await ${update}.run()`, ['no-lost-update d1']],
    [`${read} await DB.batch([${update}])`, ['no-lost-update d1']],
    [`${read} await ${update.replace('(id,', '(0,')}.run()`, []],
    [`await DB.prepare('UPDATE meters SET n = n + 1 WHERE id = ?').bind(id).run()`, []],
    [`await DB.prepare('SELECT * FROM orders').all()`, ['no-unbounded-read unlimited']],
    [`await DB.prepare('SELECT * FROM orders LIMIT 9').all(); await DB.prepare('SELECT * FROM orders').first()`, []],
    [`await DB.prepare('SELECT * FROM orders WHERE id = ?').bind(id).all()`, []],
    [`await ${insert}.run(); await queue.add('paid', { id })`, ['no-dual-write d1']],
    [`await pRetry(() => ${insert}.run(), { randomize: true })`, ['require-idempotency-key none']],
    [`await pRetry(() => ${insert.replace('buyer', 'id')}.run(), { randomize: true })`, []],
    [
      `${verify} await DB.prepare('UPDATE accounts SET balance = balance + ?').bind(event.data.amount).run()`,
      ['require-idempotency-key movesValue'],
    ],
    [`${verify} await DB.batch([DB.prepare('INSERT INTO events (id) VALUES (?)').bind(event.id), ${insert}])`, []],
    [
      `if (await KV.get('lock')) return; await KV.put('lock', '1', { expirationTtl: 60 });
      try { await ${insert}.run(); } finally { await KV.delete('lock'); }`,
      ['require-fencing kv', 'require-lock-owner-check kv'],
    ],
  ])('%s gives %j', async (body, expected) => {
    expect(await findings({ ...wrangler, 'main.ts': route(body) })).toEqual(expected);
  });
});
