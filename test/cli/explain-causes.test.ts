import { describe, expect, it } from 'vitest';
import { QUESTION_OF_KIND } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CLIENTS = `import axios from 'axios'; import Redis from 'ioredis'; import knex from 'knex'; import { ship } from 'acme-freight';
export const partner = axios.create({ baseURL: process.env.PARTNER_URL });
export const redis = new Redis({ commandTimeout: 500 });
export const db = knex({ client: 'pg' });
export async function work() { await ship(); }
`;

async function explain(body: string, name = 'src/a.js'): Promise<string> {
  const root = scratch({
    '.git/': '',
    'package.json': '{"name":"service"}',
    'src/clients.js': CLIENTS,
    'src/a.js': `import { db, partner, redis, work } from './clients.js'; import retry from 'p-retry'; import cron from 'node-cron';\nexport async function run(input) { ${body} }\n`,
  });
  return (await fallacies(root, 'explain', name)).stdout;
}

describe('explain', () => {
  it('names the client at which a call is judged', async () => {
    const text = await explain("await partner.get('/routes');");
    expect(text).toContain('require-timeout  `partner.get` is judged at its client, src/clients.js:2');
    expect(text).not.toContain('"clients"');
  });

  it('lists a hotspot that has no verdict', async () => {
    const text = await explain(
      "await redis.zadd('price-changes', Date.now(), JSON.stringify(input)); return redis.zrange('price-changes', 0, -1);",
    );
    expect(text).toMatch(/^Hotspots.*\n {2}2:\d+ {2}clock-/m);
    expect(text).not.toContain('No rule found anything');
  });

  it('lists only the awaited calls that were not resolved', async () => {
    expect(await explain("input.log(); await redis.get('a'); await work(); await input.billing.settle();")).toMatch(
      /not resolved.*\n {2}2:\d+ {2}\S*billing.settle\n$/,
    );
  });

  it.each([
    ['no-remote-call-in-transaction', 'await db.transaction(async () => { await work(); });'],
    ['require-idempotency-key', "await retry(async () => { await partner.get('/a'); await work(); });"],
    ['require-idempotency-key', "for (let i = 0; i < 3; i++) { try { await work(); return await partner.get('/a'); } catch {} }"],
    ['no-cron-on-every-replica', "cron.schedule('* * * * *', work);"],
    [
      'require-fencing',
      "if (!(await redis.set('lock', 'a', 'PX', 5000, 'NX'))) return; try { await work(); } finally { await redis.del('lock'); }",
    ],
  ])('names the call behind an unknown verdict of %s: %s', async (rule, body) => {
    expect(await explain(body)).toMatch(new RegExp(`unknown  ${rule}  .*\`ship\` at src/clients.js:5`));
  });

  it.each(Object.keys(QUESTION_OF_KIND))('accepts the kind of place %s', async (kind) => {
    expect(await explain('', kind)).toMatch(new RegExp(`^${kind}: a kind of hotspot`, 'm'));
  });
});
