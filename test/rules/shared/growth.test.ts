/** Code that only grows keeps its findings, and a limit that it reaches is named in a verdict. */
import { describe, expect, test } from 'vitest';
import { limits } from '../../../src/link/query/limits.ts';
import { runCase } from '../../support/run-case.ts';

const times = (count: number, line: (index: string) => string): string =>
  Array.from({ length: count }, (_, index) => line(String(index))).join('\n');

/** The rule's verdicts on one file. An unknown one is given as the limit that it names, if any. */
async function verdicts(rule: string, text: string, file = 'service.js'): Promise<readonly string[]> {
  const { judgements } = await runCase({ rule, files: new Map([[file, text]]), marks: [] });
  return judgements.map(({ verdict, reason = '' }) => /its limit \(([\w.]+)\)/.exec(reason)?.[1] ?? verdict);
}

describe('a class that gets its client in the constructor', () => {
  const service = (count: number): string => `import axios from 'axios';
    class Wallet { constructor(http) { this.http = http; } read() { return this.http.get('https://wallets.acme.dev'); } }
    ${times(count, (n) => `export const read${n} = () => new Wallet(axios).read();`)}`;

  test.each([
    [limits.values.constructions, 'breaks'],
    [limits.values.constructions + 1, 'values.constructions'],
  ])('with %i constructions: %s', async (count, verdict) => {
    expect(await verdicts('require-timeout', service(count))).toContain(verdict);
  });

  test('marks no code outside the class', async () => {
    const text = `class Refusal { constructor(reason) { this.reason = reason; } describe() { return this.reason.describe(); } }
      ${times(limits.values.constructions + 1, (n) => `export const refuse${n} = () => new Refusal(${n});`)}
      export const read = () => fetch(new Refusal().describe(), { signal: AbortSignal.timeout(1000) });`;
    expect(await verdicts('require-timeout', text)).toContain('holds');
  });

  test('with too many subclasses marks no code outside the class', async () => {
    const text = `import type { Knex } from 'knex';
      abstract class Report { constructor(protected db: Knex) {} rows() { return this.db.select().from('rows'); } }
      ${times(limits.values.constructions + 1, (n) => `export class Report${n} extends Report {}`)}
      const getJson = (url: string, signal: AbortSignal) => fetch(url, { signal });
      export const read = () => getJson('https://rates.acme.dev', AbortSignal.timeout(1000));`;
    expect(await verdicts('require-timeout', text, 'service.ts')).toContain('holds');
  });

  test('keeps the type of its field if one construction passes nothing', async () => {
    const text = `import axios from 'axios';
      class Api { read() { return axios.get('https://wallets.acme.dev'); } }
      class Wallet {
        private api: Api;
        constructor(options) { this.api = options.api; }
        async read() { for (;;) { try { return await this.api.read(); } catch {} } }
      }
      ${times(9, (n) => `export const open${n} = (options) => new Wallet({ ...options });`)}
      export const empty = () => new Wallet({});`;
    expect(await verdicts('require-retry-limit', text, 'service.ts')).toEqual(['breaks']);
  });
});

describe('a retried payout behind layers', () => {
  const service = (count: number, headers: string): string => `import axios from 'axios'; import pRetry from 'p-retry';
    ${times(count, (n) => `const layer${n} = (payout, key) => layer${String(Number(n) + 1)}(payout, key);`)}
    const layer${String(count)} = (payout, key) => axios.post('https://wallets.acme.dev/payouts', payout, { headers: ${headers} });
    export const settle = (amount, id) => pRetry(() => layer0({ amount }, id), { retries: 3 });`;
  const depths = Array.from({ length: limits.retries.certainEffectDepth + 2 }, (_, depth) => depth);

  test.each([4, 9])('is a finding behind %i', async (count) => {
    expect(await verdicts('require-idempotency-key', service(count, '{}'))).toEqual(['breaks']);
  });

  test('is unknown beyond the limit', async () => {
    const text = service(limits.retries.certainEffectDepth, '{}');
    expect(await verdicts('require-idempotency-key', text)).toEqual(['unknown']);
  });

  test.each(depths)('is no finding with a key behind %i', async (count) => {
    expect(await verdicts('require-idempotency-key', service(count, "{ 'Idempotency-Key': key }"))).not.toContain('breaks');
    const inPayload = service(count, '{}').replace('{ amount }', '{ amount, idempotencyKey: id }');
    expect(await verdicts('require-idempotency-key', inPayload)).not.toContain('breaks');
  });
});

describe('a retry with many branches', () => {
  const service = (head: string, lines: string): string => `export async function load(verbose, stats) {
    ${head} { try { return await fetch('https://stock.acme.dev'); } catch (error) { ${lines} } }
  }`;

  test.each([1, 8, 40])('is endless with %i conditional log lines', async (count) => {
    const lines = times(count, (n) => `if (verbose.part${n}) console.warn(error);`);
    expect(await verdicts('require-retry-limit', service('while (true)', lines))).toEqual(['breaks']);
  });

  test('names the limit once paths are merged', async () => {
    const lines = times(10, (n) => `if (verbose.part${n}) stats.part${n} = error;`);
    expect(await verdicts('require-retry-limit', service('for (let n = 0; n < 3; n++)', lines))).toEqual(['retryPaths.paths']);
  });

  test('still sees an item that is put back under a condition', async () => {
    const text = (count: number): string => `export async function drain(queue, verbose) {
      while (queue.length > 0) {
        const item = queue.shift();
        try { await fetch('https://stock.acme.dev', { method: 'PUT', body: item }); } catch (error) {
          ${times(count, (n) => `if (verbose.part${n}) console.warn(error);`)}
          if (error.name === 'TimeoutError') queue.unshift(item);
        }
      }
    }`;
    expect(await verdicts('require-backoff', text(0))).toEqual(['breaks']);
    expect(await verdicts('require-backoff', text(8))).toEqual(['breaks']);
  });
});

describe('a retry with more callers than are searched', () => {
  const service = (delay: string): string => `import { setTimeout as sleep } from 'node:timers/promises';
    async function read(name) {
      for (let n = 0; n < 4; n++) { try { return await fetch('https://meters.acme.dev/' + name); } catch { await sleep(${delay}); } }
    }
    ${times(limits.retryPaths.transitiveCallers + 1, (n) => `export function floor${n}() { return read('${n}'); }`)}`;

  test.each([
    ['1000', 'breaks'],
    ['Math.random() * 1000', 'retryPaths.transitiveCallers'],
  ])('and a delay of %s: %s', async (delay, verdict) => {
    expect(await verdicts('require-jitter', service(delay))).toEqual([verdict]);
  });
});

describe('a model that extends a mixin with many users', () => {
  const service = (base: string): string => `import { Model } from 'objection'; import { Row } from '@acme/rows';
    const Audited = (Base) => class extends Base {};
    const Named = (Base) => class extends Base {};
    ${times(limits.values.parameterCallers + 1, (n) => `export class Table${n} extends Named(Audited(Model)) {}`)}
    class Shelf extends ${base} { static tableName = 'shelves'; }
    export async function add(id, item, me) {
      const until = new Date(Date.now() + 20000).toISOString();
      const taken = await Shelf.query().patch({ lockedBy: me, lockedUntil: until }).where('id', id).where('lockedUntil', '<', new Date().toISOString());
      if (!taken) throw new Error('busy');
      const shelf = await Shelf.query().findById(id);
      await Shelf.query().patch({ items: [...shelf.items, item] }).where('id', id);
      await Shelf.query().patch({ lockedBy: null, lockedUntil: null }).where('id', id);
    }`;

  test.each([
    ['Audited(Model)', true],
    ['Named(Audited(Model))', true],
    ['Audited(Row)', false],
  ])('as %s has a finding: %s', async (base, breaks) => {
    expect((await verdicts('require-fencing', service(base))).includes('breaks')).toBe(breaks);
  });
});

test('a callback that passes itself on does not lead the search for a delay to its limit', async () => {
  const text = `async function walk(node) { return Promise.all(node.children.map(walk)); }
    export async function load(tree) {
      for (let n = 0; n < 3; n++) { try { return await fetch('https://stock.acme.dev'); } catch { await walk(tree); } }
    }`;
  expect(await verdicts('require-retry-limit', text)).toEqual(['holds']);
});

test('an optional dispatcher is not judged by the other path if that has a global one', async () => {
  const text = `import { Agent, ProxyAgent, setGlobalDispatcher } from 'undici';
    setGlobalDispatcher(new Agent({ headersTimeout: 4000, bodyTimeout: 4000 }));
    const { proxy } = globalThis.settings;
    export const read = () => fetch('https://pages.acme.dev', { dispatcher: proxy ? new ProxyAgent(proxy) : undefined });`;
  expect(await verdicts('require-timeout', text)).toEqual(['unknown']);
});

test.each([6, 40])('a request builder with %i setters keeps its finding', async (count) => {
  const text = `import axios from 'axios';
    export class Search {
      options = { baseURL: 'https://search.acme.dev' };
      ${times(count, (n) => `by${n}(value) { this.options = { ...this.options, key${n}: value }; return this; }`)}
      send() { return axios.get('/items', this.options); }
    }`;
  expect(await verdicts('require-timeout', text)).toEqual(['breaks']);
});

describe('a helper that may leave the timeout out', () => {
  test.each([
    ['const LIMIT = 5000;', 'holds'],
    ['const LIMIT = 0;', 'breaks'],
  ])('with %s: %s', async (limit, verdict) => {
    const text = `import axios from 'axios'; ${limit}
      function optionsFor(url) { if (LIMIT <= 0) return { url }; return { url, timeout: LIMIT }; }
      export const read = () => axios(optionsFor('https://wallets.acme.dev'));`;
    expect(await verdicts('require-timeout', text)).toEqual([verdict]);
  });

  test.each([
    ['this.timeout', 'unknown'],
    ['0', 'breaks'],
  ])('and is given %s: %s', async (given, verdict) => {
    const text = `function signalFor(ms) { if (!ms) return undefined; return AbortSignal.timeout(ms); }
      export class Api {
        timeout = 0;
        constructor(options) { Object.assign(this, options); }
        read() { return fetch('https://wallets.acme.dev', { signal: signalFor(${given}) }); }
      }`;
    expect(await verdicts('require-timeout', text)).toEqual([verdict]);
  });
});

test('a retry that a setting turns on keeps its finding', async () => {
  const text = `const settings = { retry: false }; Object.assign(settings, JSON.parse(process.env.SETTINGS));
    async function fetchWithRetry(url, options) {
      for (let attempt = 0; ; attempt++) { try { return await fetch(url, options); } catch (error) { if (attempt >= 3) throw error; } }
    }
    function request(path, init) { return settings.retry ? fetchWithRetry('https://pay.acme.dev' + path, init) : fetch(path, init); }
    export const createPayment = (body) => request('/payments', { method: 'POST', body });`;
  expect(await verdicts('require-idempotency-key', text)).toContain('breaks');
});

test('a retry whose route is its 31st caller is not taken for start-up code', async () => {
  const text = `import express from 'express';
    async function meter() {
      for (;;) { try { return await fetch('https://meters.acme.dev'); } catch { await new Promise((done) => setTimeout(done, 1000)); } }
    }
    await meter();
    ${times(30, (n) => `export function floor${n}() { return meter(); }`)}
    function total() { return meter(); }
    express().get('/total', async (req, res) => res.json(await total()));`;
  expect(await verdicts('require-retry-limit', text)).toEqual(['breaks']);
});

test('a class whose field has the type of the interface that it implements reaches no limit', async () => {
  const text = `type Id = string; interface Order { id: Id }
    class Row implements Order { id: Order['id']; }
    export const read = (order: Order) => fetch('https://orders.acme.dev/' + order.id.trim(), { signal: AbortSignal.timeout(1000) });`;
  expect(await verdicts('require-timeout', text, 'service.ts')).toEqual(['holds']);
});
