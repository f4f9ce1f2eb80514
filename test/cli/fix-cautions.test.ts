import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { cautionsOf, NONE } from '../support/edit-cautions.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CRASH = 'goes unhandled';
const CLEANUP = /would skip .* at \w\.js:\d/;
const RESPONSE = 'reads `error.response`';
const STORED = 'is kept for later';
const DEFAULT = /The handler at b\.js:\d turns a timeout into a fixed value/;
const CAUSE = 'reads `error.cause`';
const WRITE = 'can cancel a write';

const dependencies = {
  bull: '4.16.0',
  express: '4.21.0',
  got: '14.4.0',
  fastify: '5.1.0',
};
const service = (files: Record<string, string>) => scratch({ 'package.json': JSON.stringify({ dependencies }), ...files });

async function editOf(root: string, rule = 'require-timeout') {
  const findings = (await checkJson(root, '--rule', rule)).findings.filter(({ location }) => location.path === 'a.js');
  expect(findings).toHaveLength(1);
  return cautionsOf(findings[0]);
}

const LOAD = 'export async function load(url) { return (await fetch(url)).json(); }\n';
const editFor = (caller: string) => editOf(service({ 'a.js': LOAD, 'b.js': `import { load } from './a.js';\n${caller}` }));

const EXPRESS = "import express from 'express';\nconst app = express();\n";
const FASTIFY = "import fastify from 'fastify';\nconst app = fastify();\n";
const CAUGHT = 'try { await load(); } catch (error) { console.warn(error); }';

describe('an edit has a caution only if a caller shows a harm', () => {
  it.each([
    [NONE, `${FASTIFY}app.get('/', () => load());`],
    [NONE, `${EXPRESS}app.get('/', async () => { ${CAUGHT} });`],
    [NONE, 'async function main() { await load(); listen(); }\nmain().catch(console.error);'],
    [NONE, `export function start() { setInterval(async () => { ${CAUGHT} }, 9); }`],
    [NONE, 'export const steps = [load];\nexport const get = () => load();'],
    [NONE, 'const ping = () => pong().then(load);\nconst pong = () => ping();'],
    [CRASH, "import Queue from 'bull';\nnew Queue('mails').process(async (job, done) => done(null, await load()));"],
    [CRASH, `${EXPRESS}app.get('/', async () => { await load(); });`],
  ])('%s: %s', async (expected, caller) => {
    expect(await editFor(caller)).toMatch(expected);
  });

  it('follows an export that another file renames', async () => {
    const files = {
      'a.js': LOAD,
      'index.js': "export { load as refresh } from './a.js';",
      'b.js': "import { refresh } from './index.js';\nsetInterval(refresh, 9);",
    };
    expect(await editOf(service(files))).toMatch(CRASH);
  });

  const RATES = 'let loading;\nconst rates = () => (loading ??= load().finally(() => { loading = undefined; }));\n';
  const SERVICE = `class Rates { get() { this.pending ??= load().finally(() => { this.pending = undefined; }); return this.pending; } }
    const rates = () => new Rates().get();\n`;
  const BY_KEY = `const pending = new Map();
    function rates(key) { if (!pending.has(key)) pending.set(key, load().finally(() => pending.delete(key))); return pending.get(key); }\n`;

  it.each([RATES, SERVICE, BY_KEY])('follows a promise that is kept and cleared to its readers: %s', async (keeper) => {
    expect(await editFor(`${EXPRESS}${keeper}app.get('/', async () => { await rates(); });`)).toMatch(CRASH);
    expect(await editFor(`${FASTIFY}${keeper}app.get('/', async () => { await rates(); });`)).toBe(NONE);
  });

  it.each([
    'export const ready = load();',
    'export async function start(context) { context.ready = load(); await context.ready; context.ready = null; }',
    'const ready = load();\nexport async function get() { try { return await ready; } catch (error) { console.warn(error); } }',
  ])('keeps the edit out of the printed command if the readers may not catch in time: %s', async (keeper) => {
    const root = service({ 'a.js': LOAD, 'b.js': `import { load } from './a.js';\n${keeper}` });
    expect(await editOf(root)).toMatch(STORED);
    expect((await fallacies(root, 'check')).stdout.match(/fix --unsafe.*/g)).toEqual([expect.stringContaining('--dry-run')]);
  });
});

describe('a handler that puts a fixed value in place of the reply', () => {
  const FAIL = "function fail(error) { throw new Error('no rows', { cause: error }); }";

  it.each([
    [DEFAULT, 'try { return await load(); } catch { return []; }'],
    [DEFAULT, "let rating; try { rating = await load(); } catch { rating = 'harmless'; } await save(rating);"],
    [DEFAULT, 'await save(await load().catch(() => ({ total: 0 })));'],
    [NONE, 'try { return await load(); } catch (error) { console.warn(error); }'],
    [NONE, 'try { return await load(); } catch (error) { return error; }'],
    [NONE, 'try { return await load(); } catch (error) { ctx.isDone = true; throw error; }'],
    [NONE, 'try { return await load(); } catch (error) { fail(error); }'],
    [NONE, "try { return await load(); } catch { ctx.status = 502; ctx.body = 'no rows'; }"],
    [NONE, 'try { return await load(); } catch { return { statusCode: 502 }; }'],
    [DEFAULT, "try { return await load(); } catch { return { statusCode: 200, body: '[]' }; }"],
  ])('%s: %s', async (expected, body) => {
    expect(await editFor(`${FAIL}\nexport async function run(ctx, save) { ${body} }`)).toMatch(expected);
  });
});

describe('an edit has a caution if its error would skip cleanup, or a handler expects a response', () => {
  it.each([
    [CLEANUP, 'running = true; await load(); running = false;'],
    [CLEANUP, "state.phase = 'busy'; await load(); state.phase = 'idle';"],
    [NONE, 'if (running) return; running = true; await load();'],
    [NONE, 'state.cursor ??= 0; await load(); state.cursor = id;'],
    [NONE, 'state.page = 0; await load(); state.page += 1;'],
    [NONE, 'await load(); state.left -= id;'],
    [NONE, 'await load(); active.delete(id);'],
    [CLEANUP, 'state.active++; await load(); state.active--;'],
    [CLEANUP, 'active.add(id); await load(); active.delete(id);'],
    [CLEANUP, 'running = true; try { await load(); } catch { return; } running = false;'],
    [CLEANUP, 'try { running = true; await load(); running = false; } catch {}'],
    [CLEANUP, 'load().then(() => { running = false; }).catch(() => {});'],
    [CLEANUP, 'const client = await pool.connect(); await load(); client.release();'],
    [CLEANUP, 'const release = await pool.acquire(); await load(); release();'],
    [NONE, 'running = true; try { await load(); } finally { running = false; }'],
    [NONE, 'running = true; try { await load(); } catch {} running = false;'],
    [NONE, 'const client = await pool.connect(); try { await load(); } finally { client.release(); }'],
    [NONE, 'let done = true; await load(); done = false; return done;'],
    [NONE, 'state.last = await load();'],

    [RESPONSE, 'try { await load(); } catch (e) { return e.response.status; }'],
    [RESPONSE, 'try { await load(); } catch ({ response }) { return response.status; }'],
    [RESPONSE, 'try { await load(); } catch (e) { if (e.response.status === 404) return null; throw e; }'],
    [RESPONSE, 'try { await load(); } catch (e) { if (e.response) pool.log(); return e.response.status; }'],
    [RESPONSE, 'const report = (e) => e.response.data; load().catch((e) => report(e));'],
    [CAUSE, 'try { await load(); } catch (e) { throw new Error(e.cause.code); }'],
    [NONE, 'try { await load(); } catch (e) { throw new Error(e.cause?.code); }'],
    [NONE, 'try { await load(); } catch (e) { throw new Error(e.response?.status); }'],
    [NONE, 'try { await load(); } catch (e) { if (e.response) throw new Error(e.response.status); throw e; }'],
    [NONE, 'try { await load(); } catch (e) { if (!e.response) throw e; throw new Error(e.response.status); }'],
    [NONE, 'try { await load(); } catch (e) { throw new Error(e.response && e.response.status); }'],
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
    [NONE, 'return fetch(url);', ''],
    [NONE, 'return read(url);', READ],
    [STORED, 'rates ??= fetch(url).then((r) => r.text()); return rates;', ''],
    [STORED, 'rates ??= read(url); return rates;', READ],
    [WRITE, "await fetch(url, { method: 'POST' });", ''],
    [WRITE, 'await send(url);', SEND],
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

describe('a reply that is sent on as a download gets the duration of a download', () => {
  const READ = 'const reply = await fetch(process.env.UP);';
  it.each([
    [120_000, `${READ} res.attachment('rows.csv').send(await reply.text());`],
    [120_000, `${READ} res.set('Content-Disposition', \`attachment; filename=\${req.query.name}\`); res.send(await reply.text());`],
    [120_000, "const read = async () => (await fetch(process.env.UP)).text(); res.attachment('rows.csv').send(await read());"],
    [120_000, "res.send((await got(process.env.UP, { encoding: 'binary' })).body);"],
    [30_000, `${READ} res.send(await reply.text());`],
    [30_000, `${READ} res.attachment((await reply.json()).name).send('a,b');`],
  ])('%i ms: %s', async (ms, body) => {
    const source = `import got from 'got';\n${EXPRESS}app.get('/', async (req, res) => { ${body} });`;
    const [finding] = (await checkJson(service({ 'a.js': source }), '--rule', 'require-timeout')).findings;
    expect(finding?.unsafeSuggestion?.title).toContain(String(ms));
  });
});

it.each(['address', 'address.toString()', 'address.href', 'String(address)'])('sees a long job behind %s', async (argument) => {
  const source = `const address = new URL('/posters/generate', process.env.ART);\n${LOAD.replace('fetch(url)', `fetch(${argument})`)}`;
  expect(await editOf(service({ 'a.js': source }))).toContain('a long job');
});

it.each([
  ['may lack', undefined],
  ['may lack', '>=14'],
  [NONE, '>=20'],
])('%s: JavaScript with the types of Node 14, on Node %s', async (expected, node) => {
  const manifest = { engines: { node }, devDependencies: { '@types/node': '^14.18.0' } };
  expect(await editOf(service({ 'a.js': LOAD, 'package.json': JSON.stringify(manifest) }))).toContain(expected);
});

describe('a write inside a retry of the project', () => {
  const RETRIED = /sent again by the retry at b\.js:\d/;
  const SEND = 'export const send = (method) => fetch(`${process.env.CI}/pipeline`, { method });\n';
  const PAUSE = 'await new Promise((done) => setTimeout(done, Math.random() * 2 ** attempt));';
  const loop = (body: string) => `for (let attempt = 0; attempt < 3; attempt++) { ${body} ${PAUSE} }`;
  const HELPER = `async function insist(work) { ${loop('try { return await work(); } catch {}')} }`;

  it.each([
    [RETRIED, loop("try { return await send('POST'); } catch {}")],
    [RETRIED, "return insist(() => send('POST'));"],
    [RETRIED, "return pRetry(() => send('POST'), { retries: 2 });"],
    [NONE, "return insist(() => send('GET'));"],
    [NONE, "await insist(() => send('GET')); return send('POST');"],
    [NONE, loop("const reply = await send('POST'); if (reply.status !== 429) return reply;")],
  ])('%s: %s', async (expected, body) => {
    const caller = `import pRetry from 'p-retry';\nimport { send } from './a.js';\n${HELPER}\nexport async function run() { ${body} }`;
    expect(await editOf(service({ 'a.js': SEND, 'b.js': caller }))).toMatch(expected);
  });
});

describe('an edit on a guess', () => {
  it.each([
    [
      'add up to about 111 s before jitter, in place of 2 s',
      "import retry from 'p-retry';\nexport const run = (url) => retry(() => fetch(url, { signal: AbortSignal.timeout(300) }), { retries: 10, factor: 1, minTimeout: 200 });",
    ],
    ['a factor of 1,000', "import got from 'got';\nexport const run = (url) => got(url, { timeout: { request: 20 } });"],
  ])('needs --unsafe, and has a caution: %s', async (caution, source) => {
    const root = service({ 'a.js': source });
    await fallacies(root, 'fix', '--rule', 'require-backoff', '--rule', 'no-ineffective-timeout');
    expect(readFileSync(join(root, 'a.js'), 'utf8')).toBe(source);
    expect((await fallacies(root, 'fix', '--unsafe')).stdout).toContain(caution);
    expect(readFileSync(join(root, 'a.js'), 'utf8')).not.toBe(source);
  });
});
