import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../../support/scratch.ts';

type Answer = 'finding' | 'hotspot' | 'nothing';

function check(rule: string, source: string, others: Record<string, string> = {}) {
  return analyse({ root: scratch({ 'a.ts': source, ...others }), rules: [rule], hotspots: true });
}

function answers(rule: string, cases: readonly (readonly [Answer, string])[], wrap = (code: string) => code): void {
  it.each(cases)('gives %s for %s', async (expected, code) => {
    const { findings, hotspots = [] } = await check(rule, wrap(code));
    expect(findings.length > 0 ? 'finding' : hotspots.length > 0 ? 'hotspot' : 'nothing').toBe(expected);
  });
}

const inFunction = (body: string): string => `export async function run(id, key) { ${body} }`;

describe('a module that is not imported', () => {
  const get = inFunction(`return axios.get('https://rates.example.com');`);
  answers('require-timeout', [
    ['finding', get],
    ['finding', inFunction('return axios.get(`${id}/rates`);')],
    ['hotspot', inFunction('return axios.get(`/rates/${id}`);')],
    ['finding', `declare const axios: any; ${get}`],
    ['finding', get.replace('axios', 'got')],
    ['finding', get.replace('axios', 'superagent')],
    ['finding', get.replace('axios', 'https')],
    ['nothing', `axios.defaults.timeout = 2000; ${get}`],
    ['nothing', inFunction('return axios.get(id, { timeout: 2000 });')],
    ['hotspot', inFunction(`return axios.get('/rates');`)],
    ['hotspot', get.replace('(id,', '(axios,')],
    ['hotspot', `axios = configured(); ${get}`],
    ['hotspot', `import type { AxiosInstance } from 'axios'; declare const axios: AxiosInstance; ${get}`],
  ]);

  it.each([`require('axios').create({ timeout: 2000 })`, 'configured()'])('respects a global set to %s', async (client) => {
    expect((await check('require-timeout', get, { 'boot.ts': `globalThis.axios = ${client};` })).findings).toEqual([]);
  });
});

describe('an unresolved retry', () => {
  const post = `() => axios.post('https://shop.example.com/orders', { count: 1 })`;
  const loop = (call: string): string =>
    `for (let attempt = 0; attempt < 3; attempt++) { try { return await ${call}; } catch { await sleep(100); } }`;
  answers(
    'require-idempotency-key',
    [
      ['finding', `await retry(${post}, { retries: 1 });`],
      ['finding', `await withRetry(${post}, 3, 100);`],
      ['finding', `await require('./missing').retry({ maxAttempts: 3, delayMs: 100 }, ${post});`],
      ['hotspot', `await retry(${post});`],
      ['hotspot', `await retry(${post}, { retries: 3, shouldRetry: isRefused });`],
      ['hotspot', `await retry(${post}, { retries: 3, ...policy });`],
      ['hotspot', `await retry(${post.replace('()', '(bail)')}, { retries: 3 });`],
      ['nothing', `await retry(${post}, { retries: 0 });`],
      ['nothing', `await retry(${post}, { attempts: 1 });`],
      ['nothing', `const retry = (work) => work(); await retry(${post}, { retries: 3 });`],
      ['nothing', `await retry(${post.replace('})', `}, { headers: { 'Idempotency-Key': key } })`)}, { retries: 3 });`],
      ['finding', loop('stripe.charges.create({ amount: 5 })')],
      ['nothing', loop('stripe.charges.create({ amount: 5 }, { idempotencyKey: key })')],
      ['finding', loop(`axios.post('/charges', { amount: 5 })`)],
      ['hotspot', loop('placeOrder(id)')],
      ['hotspot', loop('id.transfer(from, to, 5)')],
      ['nothing', loop('id.transfer(from, to, 5, { idempotencyKey: key })')],
      ['hotspot', loop(`client.post('/orders', id)`)],
      ['nothing', loop('placeOrder(id, { idempotencyKey: key })')],
      ['nothing', 'for (const order of id) await placeOrder(order);'],
    ],
    inFunction,
  );
  answers(
    'require-jitter',
    [
      ['hotspot', `await retry(${post}, { retries: 3, delay: 1000 });`],
      ['nothing', `await retry(${post}, { retries: 3, delay: 1000, jitter: true });`],
    ],
    inFunction,
  );

  it.each(['require-backoff', 'require-jitter', 'require-retry-limit'])('leaves %s unknown', async (rule) => {
    const { judgements } = await check(rule, inFunction(`await retry(${post}, { retries: 3 });`));
    expect(judgements.map(({ verdict }) => verdict)).toEqual(['unknown']);
  });
});

describe('a key in a Headers instance', () => {
  const send = `fetch('https://shop.example.com/orders', { method: 'POST', headers, body: JSON.stringify({ count: id.count }) })`;
  const loop = (before = ''): string =>
    `for (let attempt = 0; attempt < 3; attempt++) { try { ${before} return await ${send}; } catch { await sleep(100); } }`;
  const set = `headers.set('Idempotency-Key', crypto.randomUUID());`;

  it.each([
    ['holds', set + loop()],
    ['holds', set.replace('set', 'append') + loop()],
    ['holds', `${set} await retry(() => ${send}, { retries: 3 });`],
    ['holds', loop(`headers.set('Idempotency-Key', key);`)],
    ['breaks', loop(set)],
    ['breaks', `await retry(() => { ${set} return ${send}; }, { retries: 3 });`],
    ['breaks', `headers.set('Idempotency-Key', 'order'); ${loop()}`],
    ['unknown', loop(`headers.append('Idempotency-Key', key);`)],
    ['unknown', loop(`if (!headers.has('Idempotency-Key')) ${set}`)],
    ['unknown', `if (id) ${set + loop()}`],
    ['unknown', `${set} headers.delete('Idempotency-Key'); ${loop()}`],
    ['unknown', loop() + set],
  ])('%s for %s', async (expected, body) => {
    const { judgements } = await check('require-idempotency-key', inFunction(`const headers = new Headers(); ${body}`));
    expect(judgements.map(({ verdict }) => verdict)).toEqual([expected]);
  });

  it.each([
    ['holds', ''],
    ['breaks', `init['Idempotency-Key'] = crypto.randomUUID();`],
    ['unknown', `if (attempt > 0) init['Idempotency-Key'] = crypto.randomUUID();`],
  ])('%s if it is copied from an object after "%s"', async (expected, change) => {
    const attempts = loop(`${change} const headers = new Headers(init);`);
    const { judgements } = await check('require-idempotency-key', inFunction(`const init = { 'Idempotency-Key': key }; ${attempts}`));
    expect(judgements.map(({ verdict }) => verdict)).toEqual([expected]);
  });
});

describe('a request builder that is not awaited', () => {
  it.each([
    ['call', '.end((error, response) => done(error, response.body))'],
    ['call', `.set('Accept', 'text/csv').end(done)`],
    ['call', `.set('Accept', 'text/csv').then((response) => done(response))`],
    ['letGo', '.end()'],
    ['letGo', '.end((error) => console.error(error))'],
  ])('gets the message %s for %s', async (expected, chain) => {
    const source = `import superagent from 'superagent'; export function load(url, done) { superagent.get(url)${chain}; }`;
    const { findings } = await check('require-timeout', source);
    expect(findings).toMatchObject([{ messageId: expected, severity: expected === 'call' ? 'high' : 'medium' }]);
  });
});

describe('order from the clock', () => {
  const sort = (name: string, list: string, field: string): string =>
    `export const ${name} = (${list}) => ${list}.sort((a, b) => a.${field} - b.${field});`;
  answers('no-wall-clock-ordering', [
    ['finding', inFunction('return { type: key, sequence: Date.now() };')],
    ['finding', inFunction('events.push({ id, seq: Date.now() });')],
    ['finding', inFunction('await db.sheet.update({ where: { id }, data: { editSequence: Date.now() } });')],
    ['finding', 'export const createEvent = (id) => ({ id, sequence: Date.now() });'],
    ['finding', 'export const stamp = (event) => ({ ...event, sequence: Date.now() });'],
    ['finding', 'export function stamp(event) { event.sequence = Date.now(); }'],
    ['nothing', inFunction('console.log({ type: key, sequence: Date.now() });')],
    ['hotspot', inFunction('return { title: key, sequence: Date.now() };')],
    ['nothing', inFunction('return { type: key, displaySequence: Date.now() };')],
    ['nothing', inFunction('return { type: key, sequence: id + 1, sentAt: Date.now() };')],
    ['nothing', 'export class Counter { constructor() { this.sequenceNumber = Date.now(); } }'],
    ['hotspot', sort('orderEvents', 'events', 'timestamp')],
    ['hotspot', sort('orderEvents', 'events', 'createdAt')],
    ['hotspot', sort('orderEvents', 'events', 'time')],
    ['hotspot', 'export const compareEvents = (a, b) => a.timestamp - b.timestamp;'],
    ['hotspot', inFunction('const events = [...id, ...key]; return events.sort((a, b) => a.createdAt - b.createdAt);')],
    ['hotspot', inFunction('return [{ node: id, ts: Date.now() }, key].sort((a, b) => a.ts - b.ts);')],
    ['nothing', sort('orderEvents', 'events', 'sequence')],
    ['nothing', sort('orderEvents', 'events', 'logicalTime')],
    ['nothing', sort('listPosts', 'posts', 'updatedAt')],
  ]);
});

describe('a lock', () => {
  const lock = `if (!(await redis.set('lock:' + id, key, 'PX', 5000, 'NX'))) return;`;
  const token = `const token = await redis.incr('fence:' + id);`;
  const write = `await db.query('UPDATE prices SET price = 5 WHERE id = $1', [id]);`;
  answers(
    'require-fencing',
    [
      ['finding', lock + token + write],
      ['finding', `${lock} const n = await nextFencingToken(id); ${write}`],
      ['finding', `const { fencingToken } = await acquireLock('price', 5000); ${write}`],
      ['nothing', `${lock + token} await db.query('UPDATE prices SET price = 5, fence = $2 WHERE id = $1 AND fence < $2', [id, token]);`],
      ['hotspot', lock + write],
      ['hotspot', `${lock} const token = await signIn(); ${write}`],
      ['nothing', `${lock + token} await storePrice(id, token);`],
      ['hotspot', `await acquireLock(id); ${write} await releaseLock(id);`],
      ['hotspot', `await acquireLock(id); ${write}`],
      ['hotspot', `await lock.acquire(); ${write} await lock.release();`],
      ['nothing', `await lock.acquire(); ${write} lock.release();`],
    ],
    inFunction,
  );

  it('is not blamed for the write under it', async () => {
    const body = `${lock} try { await storage.write(id, 5); } finally { await redis.del('lock:' + id); }`;
    const { findings } = await check('require-fencing', `import Redis from 'ioredis'; const redis = new Redis(); ${inFunction(body)}`);
    expect(findings.map(({ rankReason }) => rankReason)).toEqual(['storage.write can run after the lock is lost']);
  });
});
