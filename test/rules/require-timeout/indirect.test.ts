/** Timeouts that depend on the version of Node, on the order of loading, or on code around the client. */
import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/api/index.ts';
import { checkBoth, write } from '../../cache/cached-check.ts';
import { scratch } from '../../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

async function judge(code: string, files: Files) {
  const root = scratch({ 'package.json': '{}', 'src/stock.js': code, ...files });
  const { judgements } = await analyse({ root, rules: ['require-timeout'] });
  return judgements.filter(({ location }) => location.path === 'src/stock.js');
}

const verdicts = async (code: string, files: Files = {}): Promise<string> =>
  (await judge(code, files)).map(({ verdict }) => verdict).join();

const manifest = (node?: string, undici?: string): Files => ({
  'package.json': JSON.stringify({ engines: { node }, dependencies: { undici } }),
});

describe('a timeout inside AbortSignal.any', () => {
  const any = 'AbortSignal.any([signal, AbortSignal.timeout(900)])';
  const inFunction = (body: string): string => `export async function stock(url, signal, ms, init) { ${body} }`;
  const code = inFunction(`return fetch(url, { signal: ${any} });`);
  const named = 'const limit = AbortSignal.timeout(900);';
  const request = 'fetch(url, { signal: AbortSignal.any([signal, limit]) })';

  it.each<[Files, string]>([
    [manifest('20'), 'breaks'],
    [manifest('^20.11.0'), 'breaks'],
    [manifest('>=20 <21'), 'breaks'],
    [manifest('22.13.0'), 'breaks'],
    [manifest('>=20'), 'unknown'],
    [manifest('22'), 'holds'],
    [manifest('>=24'), 'holds'],
    [manifest(), 'holds'],
    [{ ...manifest('>=18'), '.nvmrc': 'v20.11.1\r\n' }, 'breaks'],
    [{ ...manifest('>=18'), '.node-version': '24' }, 'holds'],
    [{ ...manifest('>=24'), '.nvmrc': '20' }, 'holds'],
    [{ '.nvmrc': 'lts/*' }, 'holds'],
    [{ ...manifest('20'), 'wrangler.toml': 'name = "stock"' }, 'holds'],
  ])('with %j: %s', async (files, expected) => {
    expect(await verdicts(code, files)).toBe(expected);
  });

  it.each([
    [`return fetch(url, { ...init, signal: ${any.replace('900', 'ms')} });`, 'breaks'],
    [`return fetch(url, { signal: signal ? ${any} : AbortSignal.timeout(900) });`, 'breaks'],
    [`${named} return ${request};`, 'breaks'],
    [`${named} try { await ${request}; } catch { return limit.aborted; }`, 'unknown'],
    [`${named} limit.addEventListener('abort', () => {}); return ${request};`, 'holds'],
    [`const c = new AbortController(); setTimeout(() => c.abort(), 900); const limit = c.signal; return ${request};`, 'holds'],
    [`return require('axios').get(url, { timeout: 900, signal: ${any} });`, 'holds'],
    [`const axios = require('axios'); axios.defaults.timeout = 900; return axios.get(url, { signal: ${any} });`, 'holds'],
  ])('on Node 20, %s: %s', async (body, expected) => {
    expect(await verdicts(inFunction(body), manifest('20'))).toBe(expected);
  });

  it.each([code, inFunction('const c = new AbortController(); return fetch(url, { signal: c.signal });')])(
    'is not advised for %s',
    async (text) => {
      const found = JSON.stringify(await judge(text, manifest('20')));
      expect(found).toContain('an `AbortController`');
      expect(found).not.toContain('AbortSignal.timeout(');
    },
  );

  it('follows a new or changed version file through the cache', async () => {
    const [root, cache] = [scratch({ 'package.json': '{}', 'src/stock.js': code }), scratch({})];
    expect((await checkBoth(root, cache)).output.code).toBe(0);
    write(root, '.nvmrc', '20');
    expect((await checkBoth(root, cache)).output.code).toBe(1);
    write(root, '.nvmrc', '24');
    expect((await checkBoth(root, cache)).output.code).toBe(0);
  });
});

describe('a dispatcher', () => {
  const undici = `import { Agent, request, setGlobalDispatcher } from 'undici';`;
  const agent = 'new Agent({ headersTimeout: 900, bodyTimeout: 900 })';
  const install = `${undici} setGlobalDispatcher(${agent});`;
  const call = 'export const stock = (url) => fetch(url);';
  const sdk = `import { Resend } from 'resend'; const mail = new Resend('key'); export const send = (to) => mail.emails.send({ to });`;
  const inFunction = { 'src/http.js': `${undici} export function install() { setGlobalDispatcher(${agent}); }` };

  it.each([
    ['26', '6.29.2', 'breaks', 'breaks', 'unknown'],
    ['>=26', '7.26.0', 'breaks', 'holds', 'holds'],
    ['26', '^7.27.0', 'holds', 'holds', 'holds'],
    ['26', '^7.16.0', 'unknown', 'holds', 'holds'],
    ['>=20', '^6.0.0', 'unknown', 'unknown', 'unknown'],
    ['24', '6.29.2', 'holds', 'holds', 'holds'],
    ['24', '8.14.1', 'holds', 'breaks', 'holds'],
    ['>=22', '8.14.1', 'holds', 'unknown', 'holds'],
    ['26', '8.14.1', 'holds', 'holds', 'holds'],
    [undefined, '6.29.2', 'holds', 'holds', 'holds'],
  ])('on Node %s with undici %s', async (node, version, global, option, own) => {
    const files = manifest(node, version);
    expect(await verdicts(install + call + sdk, files)).toBe(`${global},${global}`);
    expect(await verdicts(`${undici} export const stock = (url) => fetch(url, { dispatcher: ${agent} });`, files)).toBe(option);
    expect(await verdicts(`${install} export const stock = (url) => request(url);`, files)).toBe(own);
  });

  it.each<[Files, string]>([
    [{}, 'breaks'],
    [{ 'src/run.js': `import './http.js'; import './stock.js';` }, 'holds'],
    [{ 'src/run.js': `import './http.js';` }, 'unknown'],
    [{ 'src/instrumentation.js': `export async function register() { await import('./http.js'); }` }, 'holds'],
    [{ 'package.json': '{ "scripts": { "start": "node --import ./dist/http.js dist/stock.js" } }' }, 'holds'],
    [{ Dockerfile: 'FROM node\nENV NODE_OPTIONS="--require=./src/http.js"' }, 'holds'],
    [{ ...inFunction, 'src/main.js': `import { install } from './http.js'; import './stock.js'; install();` }, 'holds'],
    [{ ...inFunction, 'src/main.js': `import { install } from './http.js'; import './stock.js'; app.register(install);` }, 'unknown'],
    [{ ...inFunction, 'src/main.js': `import { install } from './http.js'; import './stock.js';` }, 'breaks'],
  ])('in a module of its own, with %j: %s', async (files, expected) => {
    expect(await verdicts(call + sdk, { 'src/http.js': install, ...files })).toBe(`${expected},${expected}`);
  });

  it.each([
    `export { setGlobalDispatcher as install } from 'undici';`,
    `import { setGlobalDispatcher } from 'undici'; export const install = setGlobalDispatcher;`,
    `const { setGlobalDispatcher: install } = require('undici'); module.exports = { install };`,
  ])('is installed under another name: %s', async (alias) => {
    const imports = `import { Agent } from 'undici'; import { install } from './http.js';`;
    expect(await verdicts(`${imports} install(${agent}); ${call}${sdk}`, { 'src/http.js': alias })).toBe('holds,holds');
    expect(await verdicts(imports + call + sdk, { 'src/http.js': alias })).toBe('breaks,breaks');
  });

  it('is no timeout for a library that does not use fetch, or if it sets none', async () => {
    expect(await verdicts(`${install} import axios from 'axios'; export const stock = (url) => axios.get(url);`)).toBe('breaks');
    expect(await verdicts(`${undici} setGlobalDispatcher(new Agent()); ${sdk}`)).toBe('breaks');
  });

  it('does not reach an SDK that is given node-fetch', async () => {
    const code = `${install} import { Ollama } from 'ollama'; export const models = new Ollama({ host: process.env.MODELS, fetch });`;
    expect(await verdicts(code)).toBe('holds');
    expect(await verdicts(`import fetch from 'node-fetch'; ${code}`)).toBe('breaks');
  });

  it('is unknown under an SDK that may bring its own', async () => {
    expect(await verdicts(`${install} import { Expo } from 'expo-server-sdk'; export const expo = new Expo();`)).toBe('unknown');
  });
});

describe('an axios default in another module', () => {
  const axios = `const axios = require('axios');`;
  const set = 'axios.defaults.timeout = 900;';
  const code = `${axios} export const api = axios.create(); export const stock = () => api.get('/');`;
  const defaults = { 'src/defaults.js': axios + set };
  const early = `import './defaults.js'; import './stock.js';`;
  const late = `import './stock.js'; import './defaults.js';`;

  it.each<[string, Files, string]>([
    [`${axios} ${set} import './stock.js';`, {}, 'breaks'],
    [`${axios} import './all.js'; ${set}`, { 'src/all.js': `export * from './stock.js'; import './all.js';` }, 'breaks'],
    [`${axios} require('./stock.js'); ${set}`, {}, 'breaks'],
    [`${axios} ${set} require('./stock.js');`, {}, 'holds'],
    [`${axios} ${set} await import('./stock.js');`, {}, 'holds'],
    [`${axios} const load = () => require('./stock.js'); ${set} load();`, {}, 'holds'],
    [`${axios} import './stock.js'; async function main() { ${set} } main();`, {}, 'breaks'],
    [
      `import { setUp } from './up.js'; import './stock.js'; setUp();`,
      { 'src/up.js': `${axios} export function setUp() { ${set} }` },
      'breaks',
    ],
    [early, defaults, 'holds'],
    [late, defaults, 'breaks'],
    [early, { ...defaults, 'src/worker.js': late }, 'unknown'],
    [`import { api } from './stock.js'; api.defaults.timeout = 900;`, {}, 'holds'],
  ])('%s %j: %s', async (main, files, expected) => {
    expect(await verdicts(code, { 'src/main.js': main, ...files })).toBe(expected);
  });

  it.each([
    ['ts', `import type { api } from './stock.js'; let client: typeof api;`, 'holds'],
    ['ts', `import { api } from './stock.js'; let client: typeof api;`, 'unknown'],
    ['ts', `import * as all from './stock.js'; export const show = (item: all.Item) => item;`, 'unknown'],
    ['ts', `import { Item, stock } from './stock.js'; export const show = (): Item => stock();`, 'breaks'],
    ['ts', `import { stock } from './stock.js'; export { stock };`, 'breaks'],
    ['ts', `import './stock.js';`, 'breaks'],
    ['js', `import { api } from './stock.js';`, 'breaks'],
  ])('in a %s file that starts with %s: %s', async (extension, start, expected) => {
    expect(await verdicts(code, { ...defaults, [`src/main.${extension}`]: start + early })).toBe(expected);
  });

  it('reaches a factory only if that is called later', async () => {
    const factory = `${axios} export const open = () => axios.create(); export const stock = () => open().get('/');`;
    const files = { ...defaults, 'src/main.js': late };
    expect(await verdicts(factory, files)).toBe('holds');
    expect(await verdicts(`${axios} const open = () => axios.create(); const api = open(); api.get('/');`, files)).toBe('breaks');
  });
});

describe('a fetch that a factory gives to an SDK', () => {
  const code = `import { createClient } from '@supabase/supabase-js'; import { send } from './send.js';
    const open = (options = {}) => createClient(process.env.DB_URL, 'key', { ...options, global: { ...options.global, fetch: send } });
    export const stock = async () => await open().from('stock').select();`;
  const timed = 'fetch(url, { ...init, signal: AbortSignal.timeout(ms) })';

  it.each([
    [`(url, init) => ${timed}`, 'holds'],
    [`((ms) => (url, init) => ${timed})(500)`, 'holds'],
    [`(url, init) => init.body ? fetch(url, init) : ${timed}`, 'unknown'],
    ['(url, init) => fetch(url, init)', 'breaks'],
    ['(url, init = {}) => { console.log(url); return fetch(url, { ...init }); }', 'breaks'],
    ['(url, init) => fetch(url, { ...init, dispatcher })', 'unknown'],
    ['fetch', 'breaks'],
  ])('%s: %s', async (send, expected) => {
    const found = (await verdicts(code, { 'src/send.js': `const ms = 900; export const send = ${send};` })).split(',');
    expect(new Set(found.filter((verdict) => verdict !== 'not-applicable'))).toEqual(new Set([expected]));
  });
});

const within = 'const within = (work) => Promise.race([work, new Promise((_, reject) => setTimeout(reject, 900))]);';

describe('a proxy around a client', () => {
  const result = 'result instanceof Promise ? within(result) : result';
  const code = `import Redis from 'ioredis'; ${within}
    const guard = (client) => new Proxy(client, {
      get(target, name) {
        const member = target[name];
        if (typeof member !== 'function') return member;
        return (...args) => { const result = member.apply(target, args); return ${result}; };
      },
    });
    const raw = new Redis();
    const redis = guard(raw);
    export const stock = (id) => redis.get(id);`;

  it.each([
    [result, result, 'holds'],
    [result, 'within(result)', 'holds'],
    [result, 'Promise.race([result, new Promise((_, reject) => setTimeout(reject, 900))])', 'holds'],
    ['result instanceof Promise', `result && typeof result.then === 'function'`, 'holds'],
    ['target[name]', 'Reflect.get(target, name)', 'holds'],
    ['member.apply(target, args)', 'target[name](...args)', 'holds'],
    ['result instanceof Promise', `name === 'set'`, 'unknown'],
    [`!== 'function'`, `!== 'function' || skipped.has(name)`, 'unknown'],
    [result, 'result', 'breaks'],
    [`return ${result}`, 'within(result); return result', 'breaks'],
    [result, 'result instanceof Promise ? result : within(result)', 'breaks'],
    ['(...args) => { const result =', 'async (...args) => { const result = await', 'breaks'],
    ['setTimeout(reject, 900)', '{}', 'breaks'],
    ['redis.get(id)', '[redis.get(id), raw.get(id)]', 'breaks'],
    ['redis.get(id)', 'redis.multi().get(id).exec()', 'breaks'],
    ['const redis = guard(raw);', 'let redis = raw; for (const layer of layers) redis = guard(redis);', 'breaks'],
    ['guard(raw)', 'process.env.GUARD ? guard(raw) : raw', 'breaks'],
  ])('with %s as %s: %s', async (from, to, expected) => {
    expect(await verdicts(code.replace(from, to))).toBe(expected);
  });
});

describe('a client that is an argument of each call', () => {
  const code = `import { authenticatedLndGrpc, getChannels, getPeers } from 'lightning'; ${within}
    const { lnd } = authenticatedLndGrpc({ socket: process.env.LND });
    export const channels = () => within(getChannels({ lnd }));`;

  it.each([
    ['', 'holds'],
    ['export const peers = () => getPeers({ lnd });', 'breaks'],
    ['const peers = (lnd) => getPeers({ lnd }); peers(lnd);', 'breaks'],
    ['export const peers = (node) => getPeers({ lnd: node.lnd });', 'breaks'],
    ['const other = authenticatedLndGrpc({}); const peers = (lnd) => getPeers({ lnd }); peers(other.lnd);', 'holds,breaks'],
  ])('beside "%s": %s', async (more, expected) => {
    expect(await verdicts(code + more)).toBe(expected);
  });
});
