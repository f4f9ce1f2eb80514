import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { cautionsOf, NONE } from '../support/edit-cautions.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CRASH = 'goes unhandled';
const NO_LISTENER = "no `'error'` listener";
const EXIT = 'through `process.exit`';
const STORED = 'is kept for later';
const FALLBACK = 'a fixed value';
const NO_REPLY = 'reads the reply';

const service = (files: Record<string, string>, more: object = {}) =>
  scratch({ 'package.json': JSON.stringify({ dependencies: { request: '2.88.2', ioredis: '5.4.1', ...more } }), ...files });

/** Calls `run` twice against a loopback server. The first response outlasts any timeout: the server fires the signals, so no clock is involved. */
const DRIVER = `
  import { createServer } from 'node:http';
  const timeouts = [];
  AbortSignal.timeout = () => timeouts[timeouts.push(new AbortController()) - 1].signal;
  let requests = 0;
  const server = createServer((request, response) => {
    if (requests++ === 0) for (const timeout of timeouts) timeout.abort(new DOMException('slow', 'TimeoutError'));
    response.setHeader('connection', 'close').end('{}');
  }).unref();
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = 'http://127.0.0.1:' + server.address().port;
  globalThis.answered = new Promise((resolve) => server.once('request', () => setImmediate(resolve)));
  const { run } = await import('./a.mjs');
  await run(url).catch(() => {});
  await answered;
  if ((await run(url)) === null) process.exit(1);
`;

const survives = (cwd: string) => spawnSync(process.execPath, ['--input-type=module', '-e', DRIVER], { cwd }).status === 0;

const LOAD = 'const load = async (url) => (await fetch(url)).json();';
const HTTP = "import http from 'node:http';";

const USES = [
  [NONE, 'return load(url);'],
  [NONE, 'try { await load(url); } catch (error) { console.warn(error instanceof Error ? error.message : error); }'],
  [NONE, 'load(url).catch(console.warn);'],
  [NONE, 'load(url).then(() => {}, () => {});'],
  [NONE, 'await Promise.all([url].map((one) => load(one)));'],
  [NONE, 'const all = []; all.push(load(url)); await Promise.allSettled(all);'],
  [NONE, 'kept ??= await load(url); return kept;'],
  [CRASH, 'void load(url);'],
  [CRASH, 'try { load(url); } catch {}'],
  [CRASH, 'load(url).then(() => {}).finally(() => {});'],
  [CRASH, 'load(url).catch((error) => { throw error; });'],
  [CRASH, 'load(url).catch((error) => Promise.reject(error));'],
  [EXIT, 'await load(url).catch(() => process.exit(1));'],
  [CRASH, 'const p = load(url); p.then(() => {}); await p;'],
  [CRASH, 'const p = load(url); await answered; await p;'],
  [CRASH, '[url].forEach(async (one) => { await load(one); });'],
  [CRASH, 'setImmediate(load, url);'],
  [CRASH, '(async () => { try { return load(url); } catch {} })();'],
  [CRASH, 'await new Promise(async (resolve) => resolve(await load(url)));'],
  [CRASH, 'load(url).then(() => { kept = false; });'],
  [CRASH, '(async () => { kept = true; await load(url); kept = false; })();'],
  [NONE, 'kept ??= load(url).finally(() => { kept = undefined; }); return kept;'],
  [NONE, 'kept ??= load(url).catch((error) => { kept = undefined; throw error; }); return kept;'],
  [STORED, 'kept ??= load(url); return kept;'],
  [FALLBACK, 'kept ??= load(url).catch(() => null); return kept;'],
  [STORED, 'if (!cache.has(url)) cache.set(url, load(url)); return cache.get(url);'],
  [STORED, 'return (cache[url] ||= load(url));'],
  [STORED, 'const memo = (make) => (kept ??= make()); return memo(() => load(url));'],
  [CRASH, 'load(url).catch((error) => { if (!(error instanceof TypeError)) throw error; });'],
  [CRASH, "load(url).catch((error) => { if (error.code !== 'ECONNRESET') throw error; });"],
] as const;

const programOf = (request: string, use: string) =>
  `${request}\nlet kept;\nconst cache = new Map();\nexport async function run(url) { ${use} }\n`;

async function expectEdit(root: string, expected: string) {
  const [finding] = (await checkJson(root, '--rule', 'require-timeout')).findings;
  expect(cautionsOf(finding)).toContain(expected);
  expect(finding?.message.includes(expected)).toBe([CRASH, NO_REPLY, NO_LISTENER].includes(expected));
}

describe('one slow response, then a healthy one', () => {
  it.each([
    ...USES.map(([expected, use]) => [expected, use, LOAD] as const),
    [NO_LISTENER, 'await new Promise((resolve) => { http.get(url, {}, (r) => resolve(r.resume())); });', HTTP],
  ] as const)('the edit has a caution exactly if the program does not survive it (%s): %s', async (expected, use, request) => {
    const source = programOf(request, use);
    const root = service({ 'a.mjs': source });
    expect(survives(root)).toBe(true);
    await expectEdit(root, expected);
    await fallacies(root, 'fix', '--rule', 'require-timeout', '--unsafe');
    expect(survives(root)).toBe(expected === NONE);
  });
});

describe('the edit and the caution of a missing timeout', () => {
  it.each([
    [NO_LISTENER, "request.get(url).on('data', () => {}).on('end', use);"],
    [NO_LISTENER, 'await request.get(url);'],
    [NONE, 'request.get({ url }, (err, res, body) => use(JSON.parse(body)));'],
    [NO_REPLY, 'request.get({ url }, (err, res) => use(res.body));'],
    [NONE, 'request.get({ url }, (err, res) => use(res?.body));'],
    [NONE, 'request.get({ url }, (err, res) => { if (res) use(res.body); });'],
    [NONE, 'request.get({ url }, (err, res) => { if (err) return use(err); use(res.body); });'],
    [NONE, "request.get(url).on('error', () => {});"],
    [NONE, "await new Promise((resolve, reject) => { request.get(url).on('error', reject).on('end', resolve); });"],
  ])('with request: %s for %s', async (expected, use) => {
    await expectEdit(service({ 'a.js': programOf("import request from 'request';", use) }), expected);
  });

  const APP = "import express from 'express';\nconst app = express();\n";
  it.each([
    [CRASH, `${APP}app.get('/', load);`, { express: '4.21.0' }],
    [NONE, `${APP}app.get('/', load);`, { express: '5.1.0' }],
    [NONE, `${APP}app.get('/', load);`, { express: '4.21.0', 'express-async-errors': '3.1.1' }],
    [CRASH, 'await load();', {}],
    [CRASH, 'export class A { async onModuleInit() { await load(); } }', {}],
    [CRASH, 'export class A { tick() { return load(); } start() { setInterval(this.tick.bind(this), 9); } }', {}],
    [STORED, 'export class A { ready = load(); }', {}],
    [STORED, "import { memoize } from 'lodash';\nexport const get = memoize(load);", {}],
  ])('with a caller in another file: %s for %s %j', async (expected, caller, dependencies) => {
    await expectEdit(service({ 'a.js': `export ${LOAD}`, 'b.js': `import { load } from './a.js';\n${caller}` }, dependencies), expected);
  });

  it('is given on a client if one of its calls has no handler', async () => {
    const source = programOf("import Redis from 'ioredis';\nconst redis = new Redis();", "await redis.get('a'); redis.del('a');");
    await expectEdit(service({ 'a.js': source }), CRASH);
  });

  it.each([
    'every(load);',
    'export const make = () => () => load();',
    'export class A { refresh() { return load(); } }\nevery().refresh();',
  ])('is none if the caller is unresolved: %s', async (use) => {
    const root = service({ 'a.js': `import { every } from 'some-scheduler';\n${LOAD}\n${use}` });
    const [finding] = (await checkJson(root, '--rule', 'require-timeout')).findings;
    expect(cautionsOf(finding)).toBe(NONE);
    expect(finding?.notes).toBeUndefined();
  });
});

it.each([
  [undefined, 'return fetch(`${url}/download`);'],
  ['120000', 'return fetch(`${url}/next?timeout=30`);'],
  ['120000', "return fetch(`${url}/run`, { method: 'POST' });"],
])('fix --unsafe writes %s for a long call, or the configured duration: %s', async (ms, use) => {
  const written = async (settings: object) => {
    const root = scratch({ 'package.json': JSON.stringify({ fallacies: settings }), 'a.js': programOf('', use) });
    await fallacies(root, 'fix', '--unsafe');
    return /AbortSignal\.timeout\((\d+)\)/.exec(readFileSync(join(root, 'a.js'), 'utf8'))?.[1];
  };
  expect([await written({}), await written({ suggestedTimeout: 90_000 })]).toEqual([ms, '90000']);
});
