/** The duration of timeout advice is chosen as a number, whatever names, paths and settings its sentence holds. */
import { describe, expect, it } from 'vitest';
import { printClause } from '../../../rules/shared/advice/print-timeout.ts';
import { catalog, clauseOf } from '../../../src/catalog/index.ts';
import { checkJson, fallacies } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

const dependencies = { express: '^5.0.0', axios: '^1.7.0', undici: '^7.27.0', algoliasearch: '^5.0.0', '@acme/rpc': '^1.0.0' };
const service = (imports, handler, files = {}, settings = {}) =>
  scratch({
    '.git/': '',
    'package.json': JSON.stringify({ type: 'module', dependencies }),
    'fallacies.config.json': JSON.stringify(settings),
    'src/index.ts': `import express from 'express'; ${imports}
      express().get('/', async (request, response) => {\n${handler}\nresponse.end(); }).listen(3000);`,
    ...files,
  });
const fixesIn = async (root) => (await checkJson(root)).findings.filter(({ rule }) => rule.includes('timeout')).map(({ fix }) => fix);

describe("the catalog's advice", () => {
  const texts = (value) => {
    if (typeof value !== 'object' || value === null) return [];
    return Object.entries(value).flatMap(([key, inner]) => (['fix', 'streamed'].includes(key) ? [inner] : texts(inner)));
  };
  const all = catalog.flatMap(({ id, deadlines }) => texts(deadlines).map((fix) => ({ id, fix, ...clauseOf({ fix }) })));

  it('prints back as it was written', () => {
    expect(all.length).toBeGreaterThan(250);
    expect(all.map(({ template, ms }) => printClause(template, { ms }))).toEqual(all.map(({ fix }) => fix));
  });

  it("has no second duration but a server's margin, except in these entries", () => {
    const others = all.filter(({ template }) => /\{m?s\+(?!1000\})/.test(template));
    expect([...new Set(others.map(({ id }) => id))]).toMatchInlineSnapshot(`
      [
        "algoliasearch",
        "weaviate-client",
      ]
    `);
  });
});

it.each(['getWatchedSeconds', 'getWatchedMinutes'])('advises milliseconds for a wrapper named %s', async (name) => {
  const root = service(
    `import { ${name} } from './video';`,
    `await ${name}('https://video.example.com/1', { timeout: 4000 });\nawait ${name}('https://video.example.com/2');`,
    { 'src/video.ts': `import axios from 'axios'; export const ${name} = (url: string, config?: object) => axios.get(url, config);` },
  );
  expect(await fixesIn(root)).toEqual([expect.stringContaining('`timeout: 30000`')]);
});

it('takes no number in a path for the duration', async () => {
  const root = service(
    "import { Agent } from 'undici'; import { load } from './2024-01/http';",
    `await load('https://shop.example.com/1', { dispatcher: new Agent({ headersTimeout: 3000, bodyTimeout: 3000 }) });
     await load('https://shop.example.com/2');`,
    {
      'src/2024-01/http.ts':
        'export function load(url: string, options: { dispatcher?: any } = {}) {\nreturn fetch(url, { dispatcher: options.dispatcher } as any); }',
    },
  );
  expect(await fixesIn(root)).toEqual([expect.stringMatching(/^At src\/2024-01\/http\.ts:2, .*timeout\(30000\)/)]);
});

it('prints a suggestedTimeout below a second as the edit writes it', async () => {
  const calls = "await axios.get('https://a.example.com/1');\nawait axios({ url: 'https://b.example.com/1' });";
  const root = service("import axios from 'axios';", calls, {}, { suggestedTimeout: 800 });
  const durationsOf = async (...argv) => new Set((await fallacies(root, ...argv)).stdout.match(/timeout: \d+/g));
  expect(await durationsOf('check')).toEqual(new Set(['timeout: 800']));
  expect(await durationsOf('fix', '--unsafe', '--dry-run')).toEqual(new Set(['timeout: 800']));
});

it('warns of no limit that a timeout below a second cannot reach', async () => {
  const root = scratch({
    '.git/': '',
    'package.json': '{}',
    'fallacies.config.json': '{"suggestedTimeout":999}',
    'serverless.yml': 'service: shop\nprovider: { name: aws, timeout: 4 }\nfunctions:\n  rates: { handler: rates.handler }\n',
    'rates.ts': 'export const handler = async () => (await fetch(`${process.env.RATES_URL}/rates`)).json();',
  });
  const [{ message }] = (await checkJson(root)).findings;
  expect(message).toContain('timeout(999)');
  expect(message).not.toContain('ends first');
});

it.each([
  ['timeout', 's', '`timeout: 20`'],
  ['timeoutMilliSeconds', 'ms', '`timeoutMilliSeconds: 20000`'],
])('gives suggestedTimeout to the option %s of a client of the settings, in its unit', async (option, unit, advice) => {
  const clients = [{ module: '@acme/rpc', export: 'call', is: 'remote-call', timeout: { argument: 1, option, unit } }];
  const root = service("import { call } from '@acme/rpc';", "await call('stock', {});", {}, { suggestedTimeout: 20_000, clients });
  expect(await fixesIn(root)).toEqual([expect.stringContaining(advice)]);
  for (const argv of [
    ['check', '--long'],
    ['explain', '@acme/rpc'],
    ['explain', 'src/index.ts'],
    ['review', '--format', 'json'],
  ]) {
    expect((await fallacies(root, ...argv)).stdout).not.toMatch(/\{m?s\}/);
  }
});

it("moves Algolia's three durations together", async () => {
  const client = `import { algoliasearch } from 'algoliasearch';
    const search = algoliasearch('app', 'key', { timeouts: { connect: 0, read: 0, write: 0 } });`;
  const root = service(client, "await search.saveObject({ indexName: 'items', body: {} });", {}, { suggestedTimeout: 20_000 });
  expect((await fixesIn(root))[0]).toContain('connect: 20000, read: 21000, write: 24000');
});

it('gives a capped time the formula of its cap', async () => {
  const helpers = `import axios from 'axios';
    const http = axios.create({ timeout: 60_000 });
    const within = (work, ms) => Promise.race([work, new Promise((_, reject) => setTimeout(() => reject(new Error('late')), ms))]);
    async function once(path) { return (await within(http.get(process.env.NODE_URL + path), 5000)).data; }
    async function read(path, attempt = 0) {
      try { return await once(path); } catch (error) { if (attempt < 3) return read(path, attempt + 1); throw error; }
    }`;
  const { findings } = await checkJson(service(helpers, "await within(read('/peers'), 2000);"));
  expect(findings.find(({ rule, messageId }) => rule === 'no-timeout-inversion' && messageId === 'retry').message).toMatch(
    /can take 20 s.*4 × 5 s/,
  );
});
