import { describe, expect, it } from 'vitest';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const SINCE = ['--new-since', 'HEAD'];
const REST = 'export const port = 80;\n';
const CALL = "fetch('https://rates.example/today')";
const FAULTY = `export async function rates() { return await ${CALL}; }\n`;
const FIXED = FAULTY.replace("')", "', { signal: AbortSignal.timeout(900) })");

function edited(before: string, after: Files): string {
  const root = commitAll(scratch({ 'a.ts': before }));
  for (const [file, text] of Object.entries(after)) write(root, file, text);
  git(root, 'add', '-A');
  return root;
}

describe('check --new-since, in each mode', () => {
  const modes = [[], ['--staged'], ['--staged-only'], ['b.ts']];

  it.each([
    ['a move', REST, FAULTY, []],
    ['a move into a class', REST, `export class Bank { async today() { return await ${CALL}; } }`, []],
    ['a move that leaves a delegate', "import * as b from './b';\nexport const rates = () => b.rates();", FAULTY, []],
    ['a move with edits', REST, FAULTY.replace('rates()', 'today()').replace("')", "', { method: 'GET' })"), []],
    ['a move to another peer', REST, FAULTY.replace('rates.example', 'other.example'), ['b.ts:1']],
    ['a move and a copy', REST, FAULTY + FAULTY.replace('rates()', 'again()'), ['b.ts:2']],
    ['a move, and a renamed copy above it', REST, FAULTY.replace('rates()', 'again()') + FAULTY, ['b.ts:1']],
    ['a copy of what was fixed and readdressed', FIXED.replace('today', 'now'), FAULTY, ['b.ts:1']],
    ['a copy', FAULTY, FAULTY, ['b.ts:1']],
    ['a copy of what was fixed', FIXED, FAULTY, ['b.ts:1']],
    ['a copy of what was fixed and renamed', FIXED.replace('rates()', 'today()'), FAULTY, ['b.ts:1']],
    ['a copy of what was fixed by a helper', FAULTY.replace('fetch', 'bounded'), FAULTY, ['b.ts:1']],
  ])('judges %s', async (_name, a, b, expected) => {
    const root = edited(REST + FAULTY, { 'a.ts': a, 'b.ts': b });
    for (const flags of modes) expect(await reported(root, ...SINCE, ...flags), flags.join()).toEqual(expected);
  });

  it('lists a copied hotspot, but not a moved one', async () => {
    const code =
      "import pRetry from 'p-retry';\nexport const run = (body) => pRetry(() => fetch('https://x.example/things', { method: 'POST', body }));\n";
    const copied = edited(REST + code, { 'a.ts': code, 'b.ts': code });
    const moved = edited(REST + code, { 'a.ts': REST, 'b.ts': code });
    for (const flags of modes) {
      const count = async (root: string) => (await checkJson(root, ...SINCE, '--preset', 'all', ...flags)).summary.hotspots;
      expect(await count(copied), flags.join()).toBeGreaterThan(0);
      expect(await count(moved), flags.join()).toBe(0);
    }
  });
});

describe('check --new-since', () => {
  const client = (options: string): string =>
    `import Redis from 'ioredis';\nconst settings = { tls: { tls: {} }, base: { db: 1 } };\nconst redis = new Redis(${options});\nexport const read = async () => await redis.get('k');\n`;

  it.each([
    ["{ host: 'cache' }", "{ host: 'cache', ...settings.tls }", 0],
    ["{ host: 'cache', ...settings.base }", "{ host: 'cache', ...settings.tls }", 0],
    ["'redis://cache'", "'redis://cache', settings.tls", 0],
    ['settings.base', '{ ...settings.base, keepAlive: 1 }', 0],
    ["{ host: 'cache', port: 1 }", "{ host: 'other', port: 1 }", 0],
  ])('compares the client options %s and %s', async (before, after, count) => {
    const root = edited(client(before), { 'a.ts': client(after) });
    expect(await reported(root)).toHaveLength(1);
    expect(await reported(root, ...SINCE)).toHaveLength(count);
  });

  it('follows code that imports its address after the move', async () => {
    const base = "export const BASE = 'https://rates.example';\n";
    const code = 'export const rates = async () => await fetch(`${BASE}/today`);';
    const root = edited(base + code, { 'a.ts': base, 'b.ts': `import { BASE } from './a';\n${code}` });
    expect((await checkJson(root, ...SINCE)).summary.preexisting).toBe(1);
  });

  it('follows a call whose client moves behind a getter, but no added call', async () => {
    const create = "axios.create({ baseURL: 'https://rates.example' })";
    const calls = (name: string, client: string, ...paths: readonly string[]): string =>
      `import { ${name} } from './client';\nexport async function rates() {\n${paths.map((one) => `await ${client}.get('${one}');\n`).join('')}}\n`;
    const root = commitAll(
      scratch({ 'client.ts': `import axios from 'axios';\nexport const api = ${create};`, 'a.ts': calls('api', 'api', '/today') }),
    );
    write(root, 'client.ts', `import axios from 'axios';\nconst api = ${create};\nexport const getApi = () => api;`);
    write(root, 'a.ts', calls('getApi', 'getApi()', '/added', '/today'));
    expect(await reported(root, ...SINCE)).toEqual(['a.ts:3']);
  });
});

it('keeps the entry of code that has moved out of the paths that baseline prunes', async () => {
  const root = scratch({ 'a.ts': REST + FAULTY });
  await fallacies(root, 'baseline');
  write(root, 'a.ts', REST);
  write(root, 'b.ts', FAULTY);
  expect(await reported(root)).toEqual([]);
  await fallacies(root, 'baseline', '--prune', 'a.ts');
  expect(await reported(root)).toEqual([]);
});

describe('a baseline, when the file of an entry remains', () => {
  const STRIPE =
    "import retry from 'async-retry'; import Stripe from 'stripe';\nconst stripe = new Stripe(process.env.KEY, { timeout: 900, maxNetworkRetries: 0 });\n";
  const charging = (name: string, amount: string): string =>
    `${STRIPE}export const ${name} = (o) => retry(() => stripe.charges.create({ amount: ${amount} }), { retries: 3, randomize: true });\n`;
  const redis = (name: string, options: string): string =>
    `import Redis from 'ioredis';\nexport const ${name} = new Redis(${options});\nexport const read = async (key) => await ${name}.get(key);\n`;
  const user = (name: string, options: string): string =>
    `export async function ${name}(id) { return await fetch(\`\${process.env.API_URL}/users/\${id}\`${options}); }\n`;
  const insecure = (peer: string): string => `import https from 'node:https'; import axios from 'axios';
const agent = new https.Agent({ rejectUnauthorized: false });
export const load = async () => await axios.get('https://${peer}.example', { httpsAgent: agent, timeout: 900 });\n`;
  const based = (base: string): string =>
    `import axios from 'axios';\n${base}\nconst api = axios.create({ baseURL: BASE });\nexport const load = async () => await api.get('/a');\n`;
  const GENERIC = 'export async function handler(url) { return await fetch(url); }\n';
  const BOUNDED = "{ host: 'cache', commandTimeout: 900 }";

  it.each([
    ['another retried charge', charging('chargeOrder', 'o.total'), REST, charging('renew', 'o.price')],
    ['an equal charge in another function', charging('chargeOrder', 'o.total'), REST, charging('renew', 'o.total')],
    ['a client beside a fixed one', redis('cache', ''), redis('cache', BOUNDED), redis('sessions', '')],
    ['a client that the fixed one imports', redis('cache', ''), `import './b';\n${redis('cache', BOUNDED)}`, redis('sessions', '')],
    ['another client of the same server', redis('cache', 'process.env.REDIS_URL'), REST, redis('limiter', 'process.env.REDIS_URL')],
    ['another request to the same address', user('getUser', ''), REST, user('removeUser', ", { method: 'DELETE' }")],
    ['an equal option for another peer', insecure('legacy'), REST, insecure('bank')],
    ['an equal client for another peer', based("const BASE = 'https://a.example';"), REST, based("import { BASE } from './bank';")],
    [
      'a copy in a file that the fixed one imports',
      FAULTY,
      `import { json } from './b';\n${FAULTY.replace(CALL, "json('/today')")}`,
      FAULTY,
    ],
    ['an equal call that names no peer', GENERIC, REST, GENERIC],
  ])('does not accept %s', async (_name, before, a, b) => {
    const root = scratch({ 'a.ts': before, 'bank.ts': "export const BASE = 'https://bank.example';\n" });
    expect((await fallacies(root, 'baseline')).stdout).toContain('1 accepted');
    write(root, 'a.ts', a);
    write(root, 'b.ts', b);
    expect(await reported(root)).toEqual([expect.stringMatching(/^b\.ts:/)]);
  });

  it.each([
    ['a request through a client with a base URL', "await api.get('/today');", ['b.ts:1']],
    ['nothing else', '', []],
    ['a request to another path', "await api.get('/yesterday');", []],
    ['a request whose path has no slash', "await api.get('today');", ['b.ts:1']],
    ['a look-up in a cache', "if (cache.get('rates')) return;", []],
    ['a look-up whose key is the path', "if (cache.get('today')) return;", ['b.ts:1']],
  ])('judges a move that leaves a forwarding function with %s', async (_name, rest, expected) => {
    const request = "import axios from 'axios'; export async function rates() { return await axios.get('https://rates.example/today'); }";
    const root = scratch({ 'a.ts': request });
    await fallacies(root, 'baseline');
    write(root, 'b.ts', request);
    write(
      root,
      'a.ts',
      `import axios from 'axios'; import * as b from './b';
const cache = new Map(), api = axios.create({ baseURL: 'https://rates.example', timeout: 900 });
export async function rates() { ${rest} return await b.rates(); }`,
    );
    expect(await reported(root)).toEqual(expected);
  });

  it.each([
    ['a client that is called', 'rates', "api('/today')", ['b.ts:1']],
    ['options', 'rates', "api.request({ url: '/today' })", ['b.ts:1']],
    ['a wrapper', 'rates', "getJson('/today')", ['b.ts:1']],
    ['an address from a setting', 'rates', 'api.get(`${process.env.RATES_URL}/today`)', ['b.ts:1']],
    ['a client, under a new name', 'getRates', "api.get('/today')", ['b.ts:1']],
    ['no request for that path, under another name', 'history', "api.get('/yesterday')", []],
  ])('judges the old function in a new file, if its own file has %s', async (_name, name, call, expected) => {
    const root = scratch({ 'a.ts': FAULTY });
    await fallacies(root, 'baseline');
    write(root, 'b.ts', FAULTY);
    write(
      root,
      'a.ts',
      `import axios from 'axios';
const api = axios.create({ baseURL: 'https://rates.example', timeout: 900 }), getJson = (path) => api.get(path);
export async function ${name}() { return await ${call}; }`,
    );
    expect(await reported(root)).toEqual(expected);
  });

  it.each([
    ['forwards under another name', "import { rates as moved } from './lib/b'; export const rates = () => moved();", []],
    ['forwards through an index file', "import { rates as moved } from './lib'; export const rates = () => moved();", []],
    ['has a route with another path', "import { rates } from './lib/b'; app.get('/rates', rates);", []],
    ['has a route with the same path', "import { rates } from './lib/b'; app.get('/today', rates);", ['lib/b.ts:1']],
  ])('judges a move out of a file that %s', async (_name, rest, expected) => {
    const root = scratch({ 'a.ts': FAULTY, 'lib/index.ts': "export * from './b';" });
    await fallacies(root, 'baseline');
    write(root, 'lib/b.ts', FAULTY);
    write(root, 'a.ts', rest);
    expect(await reported(root)).toEqual(expected);
  });

  it('accepts no copy of moved code in a partial run, until it gets an entry of its own', async () => {
    const root = scratch({ 'a.ts': REST + FAULTY });
    await fallacies(root, 'baseline');
    write(root, 'a.ts', REST);
    write(root, 'b.ts', FAULTY);
    commitAll(root);
    expect(await reported(root, 'b.ts')).toEqual([]);
    write(root, 'c.ts', FAULTY);
    git(root, 'add', '-A');
    for (const flags of [[], ['c.ts'], ['a.ts', 'c.ts'], ['--staged'], ['--staged-only']])
      expect(await reported(root, ...flags), flags.join()).toEqual(['c.ts:1']);
    await fallacies(root, 'baseline', 'c.ts');
    expect(await reported(root)).toEqual([]);
  });
});

// The rule on certificates has no site that passes, so only the calls of the old function show what was lost.
describe.each(['get', 'download'])('a new helper `%s` that checks no certificate', (helper) => {
  const IMPORTS = "import https from 'node:https'; import axios from 'axios';\n";
  const UNCHECKED = '{ timeout: 900, httpsAgent: new https.Agent({ rejectUnauthorized: false }) }';
  const loading = (call: string) => `export const load = () => ${call};\n`;
  const through = (peer: string) => `import { ${helper} } from './helper';\n${loading(`${helper}('https://${peer}.example')`)}`;

  it.each([
    ['is old if it serves only the faulty call', {}, 0],
    ['is new if it takes in a call that checked them', { 'bank.ts': through('bank') }, 1],
  ])('%s', async (_name, more, code) => {
    const root = commitAll(
      scratch({
        'legacy.ts': IMPORTS + loading(`axios.get('https://legacy.example', ${UNCHECKED})`),
        'bank.ts': IMPORTS + loading("axios.get('https://bank.example', { timeout: 900 })"),
      }),
    );
    const added = `${IMPORTS}export function ${helper}(url) {\n  return axios.get(url, ${UNCHECKED});\n}\n`;
    for (const [file, text] of Object.entries({ 'helper.ts': added, 'legacy.ts': through('legacy'), ...more })) write(root, file, text);
    expect(await fallacies(root, 'check', ...SINCE)).toMatchObject({ code });
  });
});
