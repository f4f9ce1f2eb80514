import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

async function messages(files: Files, rule = 'require-timeout'): Promise<readonly string[]> {
  const { findings } = await analyse({ root: scratch(files), contexts: ['server'], rules: [rule] });
  return findings.map(({ message }) => message);
}

describe('advice for a Redis factory', () => {
  const factory = `import Redis from 'ioredis';
    function open(options) { return new Redis({ lazyConnect: true, ...options }); }
    function forward(options) { return open(options); }`;

  it.each([
    ['open({}), open({ maxRetriesPerRequest: null })', true],
    ['forward({}), forward({ maxRetriesPerRequest: null })', true],
    ['open({ commandTimeout: 900 }), open({ maxRetriesPerRequest: null })', true],
    ['open({}), open({ maxRetriesPerRequest: 2 })', false],
  ])('called as %s warns of workers: %s', async (calls, warns) => {
    const found = await messages({ 'redis.ts': `${factory}\nregister(${calls});` });
    expect(found.at(-1)?.includes('workers block')).toBe(warns);
  });
});

it('does not advise passing a point in time as a duration', async () => {
  const source = 'export async function load(url: string, deadline: number) { return fetch(url); }';
  expect(await messages({ 'load.ts': source }, 'propagate-deadline')).toEqual([expect.stringContaining('the time left until `deadline`')]);
});

it('does not take the advice in a saved report for a setting', async () => {
  const source = "import config from 'config'; import Redis from 'ioredis'; await new Redis(config.get('redis')).get('a');";
  const report = JSON.stringify({ findings: [{ message: 'Use commandTimeout: 5000', fingerprint: 'a'.repeat(32) }] });
  expect(await messages({ 'cache.ts': source, 'report.json': report })).toHaveLength(1);
});

it('sees an unbounded use of a client in a function with many callers', async () => {
  const source = `import axios, { type AxiosInstance } from 'axios';
    const api = axios.create();
    await api.get('/a', { timeout: 900 });
    function load(client: AxiosInstance) { return client.get('/b'); }
    ${'await load(api);'.repeat(20)}`;
  expect(await messages({ 'api.ts': source })).toEqual([expect.stringContaining('axios.create')]);
});

describe('unused code in a large repository', () => {
  const filler = Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`src/parts/${String(at)}.ts`, "import './0';"]));
  const rates = "export async function loadRates() { return fetch('https://rates.acme.dev'); }\n";
  const count = async (manifest: object, files: Files): Promise<number> => {
    const fields = { name: 'shop', dependencies: { undici: '7' }, ...manifest };
    const found = await messages({ ...filler, 'package.json': JSON.stringify(fields), ...files });
    return found.filter((message) => !message.includes('No use of this code')).length;
  };

  it.each([
    ['every(5, loadRates);', 'every(\n  5,\n  loadRates,\n)', 1],
    ['(async () => { await loadRates(); })();', ';(async () => {\n  await loadRates()\n})()', 1],
    ['export function wrap(handler) {}', 'export function wrap(\n  handler,\n) {}', 0],
  ])('is the same for %j and %j', async (compact, wrapped, expected) => {
    for (const text of [compact, wrapped]) expect(await count({ private: true }, { 'src/rates.ts': rates + text })).toBe(expected);
  });

  it.each(['fallacies-baseline.json', 'accepted.json'])('does not take a path in the baseline %s for a use', async (name) => {
    const findings = [{ path: 'legacy/rates.ts', rule: 'require-timeout', fingerprint: 'a'.repeat(32) }];
    expect(await count({ private: true }, { 'src/rates.ts': rates, [name]: JSON.stringify({ version: 1, findings }) })).toBe(0);
  });

  it('excludes what the entry of a publishable package re-exports', async () => {
    const files = { 'src/rates.ts': rates, 'src/index.ts': "export * from './rates';" };
    expect(await count({ main: 'dist/index.js' }, files)).toBe(1);
    expect(await count({ main: 'dist/index.js', private: true }, files)).toBe(0);
  });

  it('excludes a subpath export that the package also imports', async () => {
    const files = { 'src/rates.ts': `${rates}export const base = 1;`, 'src/index.ts': "import { base } from './rates';" };
    expect(await count({ exports: { './*': { import: './dist/esm/*.js' } } }, files)).toBe(1);
    expect(await count({ exports: './dist/index.js' }, files)).toBe(0);
  });
});
