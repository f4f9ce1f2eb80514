import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const PLAIN = 'plain';
const START_UP = 'at start-up';
const BACKGROUND = 'outside a request';
const UNSEEN = 'callers could not be followed';
const UNCAUGHT = 'not known to catch';
const CRASH = 'goes unhandled';
const CLEANUP = /would (?:skip|leave) .* at \w\.js:\d/;
const RESPONSE = 'reads `error.response`';
const STORED = 'The promise is stored';
const HIDES = 'may hide a timeout';
const WRITE = 'can cancel a write';

const dependencies = {
  '@grpc/grpc-js': '1.12.0',
  '@hapi/hapi': '21.3.0',
  '@nestjs/common': '11.0.0',
  '@nestjs/schedule': '5.0.0',
  bull: '4.16.0',
  bullmq: '5.12.0',
  express: '4.21.0',
  fastify: '5.1.0',
};
const service = (files: Record<string, string>) => scratch({ 'package.json': JSON.stringify({ dependencies }), ...files });

async function editOf(root: string, rule = 'require-timeout') {
  const findings = (await checkJson(root, '--rule', rule)).findings.filter(({ location }) => location.path === 'a.js');
  expect(findings).toHaveLength(1);
  return findings[0]?.suggestion ? PLAIN : findings[0]?.unsafeSuggestion?.reason;
}

const LOAD = 'export async function load(url) { return (await fetch(url)).json(); }\n';
const editFor = (caller: string, name = 'b.js') => editOf(service({ 'a.js': LOAD, [name]: `import { load } from './a.js';\n${caller}` }));

const EXPRESS = "import express from 'express';\nconst app = express();\n";
const FASTIFY = "import fastify from 'fastify';\nconst app = fastify();\n";
const GRPC = "import grpc from '@grpc/grpc-js';\nconst server = new grpc.Server();\n";
const NEST = "import { Controller, Get } from '@nestjs/common';\nimport { Cron } from '@nestjs/schedule';\n";
const CAUGHT = 'try { await load(); } catch (error) { console.warn(error); }';

describe('an edit that adds an error is plain only if every caller leads to a request, a job or an unused export', () => {
  it.each([
    [UNCAUGHT, `${EXPRESS}app.get('/', async () => { ${CAUGHT} });`],
    [
      UNCAUGHT,
      `${EXPRESS}const guard = (fn) => async (req) => { try { await fn(req); } catch {} };\nconst show = guard(load);\napp.get('/', show);`,
    ],
    [PLAIN, `${FASTIFY}app.get('/', () => load());`],
    [PLAIN, `${FASTIFY}app.route({ method: 'GET', url: '/', handler: load });`],
    [PLAIN, "import { Worker } from 'bullmq';\nnew Worker('mails', () => load(), { connection: { url: process.env.URL } });"],
    [UNCAUGHT, `${GRPC}server.addService({}, { async get() { ${CAUGHT} } });`],
    [PLAIN, 'export class Prices { get() { return load(); } }'],
    [PLAIN, 'const get = () => load();\nmodule.exports = { get };'],
    [PLAIN, 'const twice = async (fn) => { await fn(); await fn(); };\nexport const get = () => twice(load);\nawait twice(() => {});'],
    [PLAIN, 'export async function all() { let next; do { next = await load(next); } while (next); }'],
    [PLAIN, 'export async function all(next) { while (next) next = await load(next); }'],

    [START_UP, 'async function main() { await load(); listen(); }\nmain().catch(console.error);'],
    [START_UP, 'async function main() { try { await load(); } catch { process.exitCode = 1; } }\nmain();'],
    [START_UP, `${FASTIFY}app.get('/', () => load());\nload().catch(() => {});`],
    [START_UP, `export class A { async onModuleInit() { ${CAUGHT} } }`],
    [START_UP, 'export class A { constructor() { load().catch(() => {}); } }'],

    [BACKGROUND, 'async function run() { while (true) await load(); }\nrun().catch(console.error);'],
    [BACKGROUND, `export async function run(signal) { while (!signal.aborted) { ${CAUGHT} } }`],
    [BACKGROUND, 'export async function run(messages) { for await (const message of messages) await load(message); }'],
    [BACKGROUND, 'export async function again() { await load(); await again(); }'],
    [BACKGROUND, 'export async function again() { try { await load(); setTimeout(again, 9); } catch {} }'],
    [BACKGROUND, `export function start() { setInterval(async () => { ${CAUGHT} }, 9); }`],
    [BACKGROUND, 'const every = (fn) => setInterval(() => fn().catch(() => {}), 9);\nexport function start() { every(load); }'],
    [BACKGROUND, 'const forever = async (fn) => { for (;;) await fn(); };\nexport const start = () => forever(load);'],
    [BACKGROUND, `${FASTIFY}const get = async () => { ${CAUGHT} };\napp.get('/', get);\nsetInterval(get, 9);`],

    [UNSEEN, `${FASTIFY}app.addHook('onReady', async () => { ${CAUGHT} });`],
    [UNSEEN, "import Hapi from '@hapi/hapi';\nHapi.server().ext('onPreStart', () => load());"],
    [UNSEEN, 'export default { async execute() { await load(); } };'],
    [UNSEEN, 'export const steps = [load];\nexport const get = () => load();'],
    [UNSEEN, 'export class A { start() { this.tick = load; } get() { return load(); } }'],
    [UNSEEN, "import { register } from 'container';\nexport class A { refresh() { return load(); } }\nregister(A);"],
    [UNSEEN, 'const ping = () => pong().then(load);\nconst pong = () => ping();'],

    [UNCAUGHT, `${GRPC}server.addService({}, { async get(call, done) { done(null, await load()); } });`],
    [
      /goes unhandled|could not be followed/,
      `${EXPRESS}const routes = [{ path: '/', handler: load }];\nfor (const r of routes) app.get(r.path, r.handler);`,
    ],
    [CRASH, "import Queue from 'bull';\nnew Queue('mails').process(async (job, done) => done(null, await load()));"],
    [UNCAUGHT, `${EXPRESS}const get = () => load().catch(() => null);\napp.get('/', async (req, res) => res.send((await get()).id));`],
    [CRASH, `${EXPRESS}app.get('/', async () => { await load(); });`],
  ])('%s: %s', async (expected, caller) => {
    expect(await editFor(caller)).toMatch(expected);
  });

  it.each([
    [PLAIN, "@Get('/')", 'await load();'],
    [HIDES, "@Get('/')", CAUGHT],
    [BACKGROUND, "@Cron('* * * * *')", CAUGHT],
  ])('%s for a method under %s: %s', async (expected, decorator, body) => {
    expect(await editFor(`${NEST}@Controller() export class A { ${decorator} async run() { ${body} } }`, 'b.ts')).toMatch(expected);
  });

  it('follows an unresolved call that has the name of a method', async () => {
    const source = `export class A { sync() { return load(); } }\nexport const get = () => new A().sync();
      export const start = (services) => setInterval(() => services.a.sync().catch(() => {}), 9);`;
    expect(await editFor(source)).toMatch(BACKGROUND);
  });

  it('follows an export that another file renames', async () => {
    const files = {
      'a.js': LOAD,
      'index.js': "export { load as refresh } from './a.js';",
      'b.js': "import { refresh } from './index.js';\nsetInterval(refresh, 9);",
    };
    expect(await editOf(service(files))).toMatch(CRASH);
  });

  it('follows a fallback value into a promise that is stored', async () => {
    const source = `let ready;\nconst settings = () => load().catch(() => null);
      async function start() { const found = await settings(); return found; }
      export const get = () => (ready ??= start());`;
    expect(await editFor(source)).toMatch(STORED);
  });

  it('takes no export for unused if its module is used as a whole', async () => {
    const files = { 'a.js': LOAD, 'b.js': "import * as jobs from './a.js';\nfor (const job of Object.values(jobs)) setInterval(job, 9);" };
    expect(await editOf(service(files))).toMatch(UNSEEN);
  });
});

describe('an edit needs --unsafe if its error would skip cleanup, or a handler expects a response', () => {
  it.each([
    [CLEANUP, 'running = true; await load(); running = false;'],
    [CLEANUP, 'if (running) return; running = true; await load();'],
    [CLEANUP, 'state.active++; await load(); state.active--;'],
    [CLEANUP, 'active.add(id); await load(); active.delete(id);'],
    [CLEANUP, 'running = true; try { await load(); } catch { return; } running = false;'],
    [CLEANUP, 'try { running = true; await load(); running = false; } catch {}'],
    [CLEANUP, 'load().then(() => { running = false; }).catch(() => {});'],
    [CLEANUP, 'const client = await pool.connect(); await load(); client.release();'],
    [CLEANUP, 'const release = await pool.acquire(); await load(); release();'],
    [PLAIN, 'running = true; try { await load(); } finally { running = false; }'],
    [HIDES, 'running = true; try { await load(); } catch {} running = false;'],
    [PLAIN, 'const client = await pool.connect(); try { await load(); } finally { client.release(); }'],
    [PLAIN, 'let done = true; await load(); done = false; return done;'],
    [PLAIN, 'state.last = await load();'],

    [RESPONSE, 'try { await load(); } catch (e) { return e.response.status; }'],
    [RESPONSE, 'try { await load(); } catch ({ response }) { return response.status; }'],
    [RESPONSE, 'try { await load(); } catch (e) { if (e.response.status === 404) return null; throw e; }'],
    [RESPONSE, 'try { await load(); } catch (e) { if (e.response) pool.log(); return e.response.status; }'],
    [RESPONSE, 'const report = (e) => e.response.data; load().catch((e) => report(e));'],
    [PLAIN, 'try { await load(); } catch (e) { throw new Error(e.response?.status); }'],
    [PLAIN, 'try { await load(); } catch (e) { if (e.response) throw new Error(e.response.status); throw e; }'],
    [PLAIN, 'try { await load(); } catch (e) { if (!e.response) throw e; throw new Error(e.response.status); }'],
    [PLAIN, 'try { await load(); } catch (e) { throw new Error(e.response && e.response.status); }'],
  ])('%s: %s', async (expected, body) => {
    const caller = `let running = false;\nconst state = {}, active = new Set();\nexport async function run(id, pool) { ${body} }`;
    expect(await editFor(caller)).toMatch(expected);
  });
});

describe("passing on a caller's signal", () => {
  const FIRST = 'await fetch(url, { signal });';
  const SEND = "const send = (url, signal) => fetch(url, { method: 'PUT', signal });";
  const READ = 'const read = (url, signal) => fetch(url, { signal });';

  it.each([
    [PLAIN, 'return fetch(url);', ''],
    [PLAIN, 'return read(url);', READ],
    [STORED, 'rates ??= fetch(url).then((r) => r.text()); return rates;', ''],
    [STORED, 'rates ??= read(url); return rates;', READ],
    [WRITE, "await fetch(url, { method: 'POST' });", ''],
    [WRITE, 'await send(url);', SEND],
    [START_UP, 'await fetch(url);', 'run().catch(() => {});'],
  ])('%s: %s %s', async (expected, body, rest) => {
    const source = `let rates;\nexport async function run(url, signal) { ${FIRST} ${body} }\n${rest}`;
    expect(await editOf(service({ 'a.js': source }), 'propagate-deadline')).toMatch(expected);
  });
});

/** The first response outlasts any timeout: the server fires the signals, so no clock is involved. The program must log `done`. */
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
  process.env.UP = 'http://127.0.0.1:' + server.address().port;
  const { run } = await import('./a.mjs');
  for (let i = 0; i < 2; i++) await run?.(AbortSignal.timeout(2000)).catch(() => {});
`;

it.each([
  "async function again() { while (true) { await fetch(process.env.UP); console.log('done'); process.exit(); } }\nagain().catch(() => {});",
  "async function main() { await fetch(process.env.UP); console.log('done'); }\nmain().catch(() => {});",
  "let busy;\nexport async function run() { if (busy) return; busy = true; await fetch(process.env.UP); console.log('done'); busy = false; }",
  "let rates;\nexport async function run(signal) { rates ??= fetch(process.env.UP).then(() => console.log('done')); return rates; }",
])('one slow response leaves no lasting failure after plain fix, and does after --unsafe: %s', async (source) => {
  const cwd = service({ 'a.mjs': source });
  const output = () => spawnSync(process.execPath, ['--input-type=module', '-e', DRIVER], { cwd, encoding: 'utf8' }).stdout;
  await fallacies(cwd, 'fix');
  expect([readFileSync(join(cwd, 'a.mjs'), 'utf8'), output()]).toEqual([source, expect.stringContaining('done')]);
  await fallacies(cwd, 'fix', '--unsafe');
  expect(output()).toBe('');
});
