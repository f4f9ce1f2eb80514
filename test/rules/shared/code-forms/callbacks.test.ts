import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { reported } from '../../../support/reported.ts';
import { scratch } from '../../../support/scratch.ts';

const PRELUDE = `import { HttpService } from '@nestjs/axios'; import { send } from '@acme/thing'; import axios from 'axios'; import Redis from 'ioredis';
  import knex from 'knex'; import pMap from 'p-map'; import { firstValueFrom, map } from 'rxjs';
  const redis = new Redis(), db = knex({ client: 'pg', connection: process.env.DB });
  async function pay(seller) { await axios.post('https://bank.acme.dev/payouts', { seller, amount: 5 }); }
  async function read(seller) { await axios.get('https://bank.acme.dev/sellers/' + seller); }
  const bounded = (task, ms) => task(AbortSignal.timeout(ms));`;

const retry = (body: string) => `for (let n = 0; n < 3; n++) { try { ${body}; return; } catch (error) { if (n === 2) throw error; } }`;
const lock = (body: string) =>
  `if (!(await redis.set('lock:a', 'me', 'PX', 9000, 'NX'))) return; try { ${body}; } finally { await redis.del('lock:a'); }`;
const source = (body: string) => `${PRELUDE} export async function handle(ids, http: HttpService) { ${body} }`;

async function verdictOf(rule: string, body: string) {
  const { judgements } = await analyse({ root: scratch({ 'src/index.ts': source(body) }), contexts: ['server'], rules: [rule] });
  return judgements.map(({ verdict }) => verdict).join();
}

describe.each([
  ['require-idempotency-key', retry],
  ['require-fencing', lock],
])('%s', (rule, around) => {
  it.each([
    'await Promise.all(ids.map((id) => WORK(id)))',
    'await Promise.all(ids.map(WORK))',
    'await Promise.all(Array.from(ids, WORK))',
    'const pending = ids.map(async (id) => { await WORK(id); }); await Promise.all(pending)',
    'const pending = []; for (const id of ids) pending.push(WORK(id)); await Promise.all(pending)',
    'const pending = WORK(ids); await read(1); await pending',
    'await pMap(ids, WORK)',
    'await bounded(WORK, 100)',
  ])('judges the work in %s', async (form) => {
    const verdicts = [];
    for (const work of ['pay', 'read', 'send'])
      verdicts.push(await verdictOf(rule, around(`await read(0); ${form.replace('WORK', work)}`)));
    expect(verdicts).toEqual(['breaks', 'holds', 'unknown']);
  });

  it.each(['ids.forEach(pay)', '[1, 2].forEach(pay)', 'send(ids)', 'setImmediate(pay)'])('does not pass after %s', async (call) => {
    expect(await verdictOf(rule, around(`${call}; await read(0)`))).toMatch(/^(breaks|unknown)$/);
  });
});

it.each(['', '.pipe(map((reply) => reply.data))'])('sees the retry of an awaited observable%s', async (operators) => {
  const request = `await firstValueFrom(http.post('https://bank.acme.dev/payouts', { amount: 5 })${operators})`;
  expect(await verdictOf('require-idempotency-key', retry(request))).toBe('breaks');
});

it.each(['bounded(task, 100)', 'bounded(() => task(), 100)'])('follows a retried callback through %s', async (call) => {
  const helper = `async function persist(task) { ${retry(`await ${call}`)} }`;
  expect(await reported('require-idempotency-key', source('await persist(() => pay(ids));') + helper)).toBe('finding');
  expect(await reported('require-idempotency-key', source('await persist(() => read(ids));') + helper)).not.toBe('finding');
});

it('finds the critical section between closures that acquire and release', async () => {
  const helpers = `async function bracket(enter, leave, inside) { if (!(await enter())) throw new Error('busy'); try { return await inside(); } finally { await leave(); } }
    async function locked(inside) { return await bracket(() => redis.set('lock:a', 'me', 'PX', 9000, 'NX'), () => redis.del('lock:a'), inside); }`;
  expect(await reported('require-fencing', source('await locked(() => pay(ids));') + helpers)).toBe('finding');
  expect(await reported('require-fencing', source('await locked(() => read(ids));') + helpers)).not.toBe('finding');
});

it.each([
  ['nothing', 'ids.reduce((sum, one) => sum.plus(one))'],
  ['nothing', 'ids.map((id) => send(id))'],
  ['nothing', "await Promise.all(send(ids).map((id) => trx('lines').insert({ id })))"],
  ['hotspot', 'await Promise.all(ids.map((id) => send(id)))'],
])('gives %s in a transaction for %s', async (result, total) => {
  const body = `await db.transaction(async (trx) => { const total = ${total}; await trx('bills').insert({ total }); });`;
  expect(await reported('no-remote-call-in-transaction', source(body))).toBe(result);
});
