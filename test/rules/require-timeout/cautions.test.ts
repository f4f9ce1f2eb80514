import { describe, expect, it } from 'vitest';
import { isPrinted, preconditionNotes, type Precondition } from '../../../src/catalog/index.ts';
import { checkJson, fallacies } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

const dependencies = { axios: '1.7.0', express: '4.21.0', got: '14.4.0', ioredis: '5.4.1', pg: '8.13.0', request: '2.88.2' };
const service = (code: string, settings = {}) =>
  scratch({ 'package.json': JSON.stringify({ dependencies, fallacies: settings }), 'a.js': code });
const findingsIn = async (code: string) => (await checkJson(service(code), '--rule', 'require-timeout')).findings;
const findingIn = async (code: string) => (await findingsIn(code))[0] ?? expect.unreachable();

const run = (body: string) => `export async function run(url, other) { ${body} }`;
const LOAD = 'let kept; const load = () => fetch(process.env.STOCK).then((reply) => reply.json());';
const API = "import axios from 'axios'; const api = axios.create();";
const APP = "import express from 'express'; const app = express();";
const REDIS = "import Redis from 'ioredis'; const redis = new Redis();";
const GOT = "import got from 'got';";
const KNEX = "import knex from 'knex'; const db = knex({ client: 'mysql2', connection: { host: 'db' } });";
const onApi = (body: string) => ({ shown: `${API}\n${run(body)}` });
const onLoad = (body: string) => ({ shown: `${LOAD}\n${run(body)}` });

/** The other code is on line 2. `advice`: the note is about the advice itself. `reworded`: the finding has a message of its own. */
const CAUTIONS: Record<Precondition, { shown: string } | 'advice' | 'reworded'> = {
  'no-pooler': 'advice',
  'no-transaction': 'advice',
  'no-idle-connection': 'advice',
  'no-circuit-breaker': 'advice',
  'small-payloads': 'advice',
  'one-step': 'advice',
  'timeout-signal': 'advice',
  'no-cancelled-write': 'advice',
  'no-blocking-command': 'reworded',
  'no-keyless-payment': onApi("await api.post('/charges', { amount: 1 });"),
  'no-resent-write': {
    shown: `${GOT} const api = got.extend({ retry: { limit: 2, methods: ['POST'] } });\n${run("await api.post('parcels');")}`,
  },
  'no-forced-resend': {
    shown: `import { Etcd3 } from 'etcd3'; const etcd = new Etcd3();\n${run("await etcd.if(url, 'Version', '==', 1).then(other).commit();")}`,
  },
  'no-upload': onApi("await api.post('/parcels', new FormData());"),
  'no-download': { shown: `const get = (url) => fetch(url);\n${run('return (await get(url)).blob();')}` },
  'no-stream': onApi("await api.get('/a', { responseType: 'stream' });"),
  'no-bare-pipe': 'advice',
  'no-long-poll': onApi("await api.get('/next?wait=30');"),
  'no-remote-job': onApi("await api.post('/run');"),
  'no-long-statement': {
    shown: `import { Pool } from 'pg'; const pool = new Pool({ host: 'db' });\n${run("await pool.query('REFRESH MATERIALIZED VIEW a');")}`,
  },
  'no-shared-client': { shown: `${REDIS} import { use } from 'some-queue'; ${run("await redis.get('a');")}\nuse(redis);` },
  'handled-error': onLoad('void load();'),
  'catching-handler': { shown: `${APP} ${LOAD}\napp.get('/', async () => { await load(); });` },
  'heard-error': { shown: `import http from 'node:http';\n${run('http.get(url, {}, other);')}` },
  'no-exit': onLoad('await load().catch(() => process.exit(1));'),
  'no-kept-promise': { shown: `${LOAD} ${run('const pending = load();\nkept = pending;')}` },
  'no-skipped-cleanup': { shown: `${LOAD} ${run('await load();\nother.release();')}` },
  'mistaken-unit': 'advice',
  'no-retried-write': {
    shown: `import retry from 'p-retry'; const send = () => fetch('https://depot.io/parcels', { method: 'POST' });\n${run('await retry(send);')}`,
  },
  'no-body-fallback': { shown: run('const reply = await fetch(url);\nreturn reply.json().catch(() => ({}));') },
  'guarded-response': { shown: `${LOAD} ${run('try { await load(); } catch (error) {\nreturn error.response.status; }')}` },
  'no-fallback': onLoad('return load().catch(() => []);'),
};

describe('every caution', () => {
  const all = Object.entries(CAUTIONS).map(([unmet, example]) => ({ ...preconditionNotes[unmet as Precondition], example }));
  const examples = all.flatMap(({ example, ...note }) => (typeof example === 'string' ? [] : { ...note, ...example }));

  it('names an action', () => {
    const action =
      /(?:, so|[,;]) (?:add|allow|catch|check|clear|end|give|handle|look|make|read|rethrow|run|set|test|turn|undo|upgrade|wait|wrap) /;
    expect(all.filter(({ text }) => !action.test(text))).toEqual([]);
  });

  it.each(examples.filter(isPrinted))('about other code names its place: $tag', async ({ tag, shown }) => {
    const { tags = [], notes = [], suggestion } = await findingIn(shown);
    expect(tags).toContain(tag);
    expect(notes[tags.indexOf(tag)]).toMatch(/^[^{]*\ba\.js:2\b[^{]*$/);
    expect(suggestion).toBeUndefined();
  });

  it.each(examples.filter((one) => !isPrinted(one)))('that is not printed is the reason of its edit: $tag', async ({ text, shown }) => {
    const [finding] = (await checkJson(service(shown, { suggestedTimeout: 5000 }), '--rule', 'require-timeout')).findings;
    const words = text.replace(/^.*?, so |^.*?\. /, '').replace(/\{.*/, '');
    expect(finding?.unsafeSuggestion?.reason).toContain(words);
    expect(finding?.message).not.toContain(words);
  });
});

it.each([
  [[], "export const pollOrder = () => fetch('https://depot.io/parcels', { method: 'POST' });"],
  [['long poll'], run("await fetch('https://depot.io/parcels?wait=30', { method: 'POST' });")],
  [
    ['payment'],
    `import axios from 'axios'; const api = axios.create({ baseURL: 'https://api.stripe.com' }); ${run("await api.post('/v1/subscriptions');")}`,
  ],
  [
    [],
    `import axios from 'axios'; const api = axios.create({ baseURL: 'https://api.stripe.com' }); ${run("await api.get('/v1/subscriptions');")}`,
  ],
  [['payment'], run("await fetch('https://bank.io/payouts', { method: 'POST', headers: { 'Idempotency-Key': url } });")],
  [['payment'], "export const upload = () => fetch('https://bank.io/charges', { method: 'POST' });"],
  [[], `${API} ${run("try { await api.put('/a'); } catch { await other.handle(); } await api.post('/parcels');")}`],
  [['resent write'], `import request from 'requestretry'; ${run('await request.post({ url });')}`],
  [[], `import request from 'requestretry'; ${run('await request.post({ url, maxAttempts: 1 });')}`],
  [[], `import request from 'requestretry'; ${run('await request.get({ url });')}`],
  [['resent write'], `import agent from 'superagent'; ${run('await agent.post(url).retry(2);')}`],
  [[], `${GOT} ${run('await got.post(url);')}`],
  [[], `import { ofetch } from 'ofetch'; ${run("await ofetch(url, { method: 'POST' });")}`],
  [[], `import retrying from 'fetch-retry'; const send = retrying(fetch); ${run("await send(url, { method: 'POST' });")}`],
  [[], `import { Worker } from 'bullmq'; ${LOAD} export const worker = new Worker('stock', async () => { await load(); });`],
  [['resent write'], `import { ofetch } from 'ofetch'; ${run("await ofetch(url, { method: 'POST', retry: 2 });")}`],
  [[], `${API} ${run("await api.post('/pings'); return (await api.post('/parcels')).data.id;")}`],
  [[], `${API} export const getParcel = async () => (await api.post('/parcels')).data.id;`],
  [['unhandled error'], `${KNEX} ${run("const rows = db('a').select(); rows.then(other);")}`],
  [[], `${KNEX} ${run("const rows = db('a').select(); await other(); await rows;")}`],
])('cautions of %j: %s', async (tags, code) => {
  expect((await findingIn(code)).tags ?? []).toEqual(tags);
});

it.each([
  ['before the `await`', false, 'const reply = await fetch(url); await other(); return reply.json();'],
  [
    'a fixed value',
    false,
    'try { return { rate: await fetch(url) }; } catch (error) { return { rate: null, problem: String(error.message) }; }',
  ],
  ['a fixed value', false, 'return fetch(url).then((reply) => [null, reply]).catch((error) => { return [error, null]; });'],
  ['a fixed value', true, 'try { return { rates: await fetch(url) }; } catch (error) { return { rates: [], error }; }'],
  ['a fixed value', true, 'try { return { rate: await fetch(url) }; } catch (error) { other(error); return { rate: null }; }'],
  ['a fixed value', true, 'try { return await fetch(url); } catch (error) { if (other()) return { error }; return []; }'],
  ['Nothing catches', false, 'try { await other.forEach(async (row) => { await fetch(row); }); } catch (error) { throw error; }'],
  ['Nothing catches', true, 'try { other.forEach(async (row) => { await fetch(row); }); } catch (error) { throw error; }'],
  ['Nothing catches', false, 'other.loads.push(fetch(url));'],
  ['Nothing catches', true, 'const loads = []; loads.push(fetch(url));'],
  ['The fallback', true, 'const reply = await fetch(url); try { return await reply.json(); } catch { return {}; }'],
  ['The fallback', false, "const reply = await fetch(url); if (!reply.ok) other(await reply.text().catch(() => ''));"],
  ['The fallback', false, 'return (await fetch(url)).json().catch((error) => { throw error; });'],
  ['is kept', false, 'const guard = (fn) => { return trace(async () => await fn()); }; kept = guard(() => fetch(url));'],
  ['is kept', true, 'const get = async () => trace(() => fetch(url)); return (kept ??= get());'],
])('gives "%s" as a reason (%s): %s', async (words, isGiven, body) => {
  const { unsafeSuggestion } = await findingIn(`import { trace } from 'some-tracer'; let kept; ${run(body)}`);
  expect(unsafeSuggestion?.reason.includes(words) ?? false).toBe(isGiven);
});

it.each([
  ['process.env.PATH_OF_RENEWAL', false],
  ["'/parcels'", true],
])('is sure of the duration for a shared helper that posts to %s: %s', async (path, isSure) => {
  const helper = 'const send = (path, method) => fetch(`https://depot.io${path}`, { method });';
  const { fix } = await findingIn(`${helper} ${run(`await send('/a', 'GET'); await send(${path}, 'POST');`)}`);
  expect(fix).toContain('30000');
  expect(fix?.includes('Raise the timeout')).toBe(!isSure);
});

it.each([
  [['expiredSignal'], "app.get('/', () => fetch(url, options));"],
  [['expiredSignal'], "const load = () => fetch(url, { ...options }); app.get('/', () => load());"],
  [[], "app.get('/', () => fetch(url, { ...options, signal: AbortSignal.timeout(5000) }));"],
  [[], "app.get('/', () => { options.signal = AbortSignal.timeout(5000); return fetch(url, options); });"],
  [[], 'const load = () => fetch(url, options); await load();'],
])("reports %j for a module's signal in %s", async (ids, use) => {
  const findings = await findingsIn(`${APP} const url = process.env.STOCK, options = { signal: AbortSignal.timeout(5000) }; ${use}`);
  expect(findings.map(({ messageId }) => messageId)).toEqual(ids);
});

it('keeps findings with one fix together, although their cautions name different places', async () => {
  const routes = Array.from({ length: 3 }, (_, n) => `app.get('/${n}', async () => { await fetch('https://depot.io/${n}'); });`);
  const root = service([APP, ...routes, 'app.listen(80);'].join('\n'));
  const { stdout } = await fallacies(root, 'check', '--rule', 'require-timeout');
  expect(stdout.match(/^ {2}fix /gm)).toHaveLength(1);
  expect(stdout).toMatch(/handler\s+at\s+a\.js:2,\s+3,\s+4/);
  const review: unknown = JSON.parse((await fallacies(root, 'review', '--json')).stdout);
  expect(review).toHaveProperty('systemRisks', expect.arrayContaining([expect.objectContaining({ id: 'no-timeout', count: 3 })]));
});

it.each([
  `import { CheckoutAPI, Client } from '@adyen/api-library'; const api = new CheckoutAPI(new Client({ apiKey: process.env.KEY }));
  ${run('await api.PaymentsApi.payments({ amount: other.amount, reference: url });')}`,
  `import { Client, OrdersController } from '@paypal/paypal-server-sdk'; const api = new OrdersController(new Client({ environment: 'Sandbox' }));
  ${run('await api.captureOrder({ id: url });')}`,
])('knows a payment behind an API object: %s', async (code) => {
  const { tags, fix, unsafeSuggestion } = await findingIn(code);
  expect(tags).toContain('payment');
  expect(fix).toContain('120000');
  expect(unsafeSuggestion).toBeUndefined();
});

it.each([
  ['undici', "import { Agent, fetch } from 'undici';", 'fetch(url, { dispatcher: options.agent || new Agent({ connect: { cert } }) })'],
  ['undici, as the argument', "import { fetch } from 'undici';", 'fetch(url, { dispatcher: options })'],
  ['node-fetch', "import fetch from 'node-fetch';", 'fetch(url, { agent: options.proxy })'],
  ['node:https', "import https from 'node:https';", "https.get(url, { agent: options.proxy }).on('error', () => {})"],
])('never advises to pass a duration where a wrapper expects an agent: %s', async (_name, imports, request) => {
  const findings = await findingsIn(
    `${imports} const open = (url, options = {}) => ${request};\n${run('await open(url, {}); await open(other);')}`,
  );
  expect(findings).not.toEqual([]);
  for (const { fix } of findings) expect(fix).not.toMatch(/argument of `open`/);
});
