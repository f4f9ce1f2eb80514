import { describe, expect, it } from 'vitest';
import { checkJson } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const PLAIN = 'plain';
const HIDES = 'may hide a timeout';
const REPEATS = 'is safe to repeat';
const dependencies = { express: '5.1.0', bullmq: '5.12.0', 'p-retry': '6.2.0', pg: '8.13.0', got: '14.4.0', rxjs: '7.8.0', axios: '1.7.0' };

const LOAD = 'export async function load() { return (await fetch(process.env.UP)).json(); }\n';
const APP = "import express from 'express';\nconst app = express();\n";

/** The finding of a.js. */
async function findingOf(source: string, caller = '') {
  const root = scratch({ 'package.json': JSON.stringify({ dependencies }), 'a.js': source, 'b.js': caller });
  const { findings } = await checkJson(root, '--rule', 'require-timeout');
  return findings.find(({ location }) => location.path === 'a.js');
}

async function editFor(caller: string) {
  const finding = await findingOf(LOAD, `import { load } from './a.js';\n${caller}`);
  expect(finding?.notes).toBeUndefined();
  return finding?.suggestion ? PLAIN : finding?.unsafeSuggestion?.reason;
}

describe('a timeout is a plain edit only if no handler can hide it', () => {
  const HELPERS = `
    import to from 'await-to-js';
    const send = (res, status, body) => res.status(status).json(body);
    function fail(error) { throw new Error('no rows', { cause: error }); }
    async function failLater(error) { throw error; }
    function failSometimes(error) { if (process.env.STRICT) throw error; }
    function again(error) { return again(error); }`;

  it.each([
    [PLAIN, 'throw error;'],
    [PLAIN, 'console.error(error); res.status(502).json({ message: error.message });'],
    [PLAIN, 'return res.sendStatus(error.status ?? 502);'],
    [PLAIN, 'res.statusCode = 502; res.end();'],
    [PLAIN, 'if (req.query.raw) throw error; else res.sendStatus(502);'],
    [PLAIN, 'return Response.json([], { status: 502 });'],
    [PLAIN, 'return Promise.reject(error);'],
    [PLAIN, 'send(res, 502, []);'],
    [PLAIN, 'fail(error);'],
    [PLAIN, 'await failLater(error);'],
    [PLAIN, 'res.statusCode = error.status ?? 502; res.end();'],
    [HIDES, ''],
    [HIDES, 'req.status = OrderStatus.Failed;'],
    [HIDES, 'console.error(error);'],
    [HIDES, 'res.json([]);'],
    [HIDES, 'res.status(200).json([]);'],
    [HIDES, 'res.status(req.query.raw ? 502 : 200).json([]);'],
    [HIDES, "res.json({ error: 'no rows' });"],
    [HIDES, 'if (req.query.raw) throw error;'],
    [HIDES, 'if (!req.query.raw) return res.json([]); throw error;'],
    [HIDES, 'return Response.json([], { headers: {} });'],
    [HIDES, 'send(res, 200, []);'],
    [HIDES, 'failSometimes(error);'],
    [HIDES, 'failLater(error);'],
    [HIDES, 'again(error);'],
  ])('%s: catch { %s }', async (expected, onError) => {
    const route = `app.get('/', async (req, res) => { try { res.json(await load()); } catch (error) { ${onError} } });`;
    expect(await editFor(`${APP}${HELPERS}\n${route}`)).toContain(expected);
  });

  it.each([
    [PLAIN, 'let rows = []; try { rows = await load(); } catch { res.sendStatus(502); return; } await save(rows);'],
    [HIDES, 'let rows = []; try { rows = await load(); } catch { res.sendStatus(502); } await save(rows);'],
    [PLAIN, 'const show = async () => { try { res.json(await load()); } catch { res.sendStatus(502); } }; await show();'],
    [HIDES, 'const read = async () => { try { return await load(); } catch { res.sendStatus(502); } }; await save(await read());'],
    [HIDES, 'const read = async () => { try { return await load(); } catch (error) { fail(error); } }; await read().catch(() => []);'],
    [PLAIN, 'load().then((rows) => res.json(rows)).catch(next);'],
    [PLAIN, 'load().then((rows) => res.json(rows), () => res.sendStatus(502));'],
    [HIDES, 'load().catch(() => res.sendStatus(502)).then(save).catch(next);'],
    [HIDES, 'await save(await load().catch(() => []));'],
    [HIDES, 'await save(await load().catch(console.warn));'],
    [HIDES, 'await save(await Promise.allSettled([load()]));'],
    [HIDES, 'const [, rows = []] = await to(load()); await save(rows);'],
    [HIDES, 'const read = async (callback) => { try { callback(await load()); } catch { callback([]); } }; await read(save);'],
    [PLAIN, "try { res.json(await load()); } catch { next(new Error('no rows')); }"],
    [HIDES, "try { res.json(await load()); } catch { next('route'); }"],
    [PLAIN, 'await save(await new Promise((resolve, reject) => { load().then(resolve, reject); }));'],
    [HIDES, 'await save(await new Promise((resolve) => { load().then(resolve, resolve); }));'],
    [HIDES, 'const read = async () => { let rows = []; try { rows = await load(); } finally { return rows; } }; await save(await read());'],
  ])('%s: %s', async (expected, body) => {
    expect(await editFor(`${APP}${HELPERS}\napp.get('/', async (req, res, next) => { ${body} });`)).toContain(expected);
  });

  it.each([
    [PLAIN, 'return { statusCode: 502 };'],
    [HIDES, "return { statusCode: 200, body: '[]' };"],
  ])('%s in a Lambda function: catch { %s }', async (expected, onError) => {
    const handler = `export async function handler() { try { return { body: JSON.stringify(await load()) }; } catch { ${onError} } }`;
    expect(await editFor(handler)).toContain(expected);
  });

  it.each([
    [PLAIN, '(error) => throwError(() => error)'],
    [HIDES, '() => of([])'],
  ])('%s: catchError(%s)', async (expected, handler) => {
    const rxjs = "import { catchError, firstValueFrom, from, of, throwError } from 'rxjs';";
    expect(await editFor(`${rxjs}\nexport const rows = () => firstValueFrom(from(load()).pipe(catchError(${handler})));`)).toContain(
      expected,
    );
  });

  it.each([
    [HIDES, 'api', 'api.interceptors.response.use(pass, () => ({ data: [] }));'],
    [HIDES, 'axios', 'axios.interceptors.response.use(pass, (error) => { console.error(error); });'],
    [HIDES, 'api', 'const quiet = (client) => client.interceptors.response.use(pass, () => ({})); [api].forEach(quiet);'],
    [PLAIN, 'api', 'api.interceptors.response.use(pass, (error) => Promise.reject(error));'],
    [PLAIN, 'api', 'api.interceptors.response.use(pass);'],
    [PLAIN, 'api', 'axios.interceptors.response.use(pass, () => ({ data: [] }));'],
  ])('%s: %s.get() with %s', async (expected, client, setUp) => {
    const finding = await findingOf(
      `import axios from 'axios';\n${APP}export const api = ${client === 'api' ? 'axios.create()' : 'axios'};
      app.get('/', async (req, res) => { res.json((await ${client}.get(process.env.UP)).data); });`,
      `import axios from 'axios';\nimport { api } from './a.js';\nconst pass = (reply) => reply;\n${setUp}`,
    );
    expect(finding?.suggestion ? PLAIN : finding?.unsafeSuggestion?.reason).toContain(expected);
  });

  it('names the handler, also behind a call that only has the name of the method', async () => {
    const reason = await editFor(`export class Rows { read() { return load(); } }
      export const direct = () => new Rows().read();
      export const orNone = (rows) => rows.read().catch(() => []);`);
    expect(reason).toContain(`The handler at b.js:4 ${HIDES}`);
  });
});

describe('a timeout is a plain edit only if no job or retry writes before the call', () => {
  const SET_UP = `import { Worker } from 'bullmq';\nimport pRetry from 'p-retry';\nimport pg from 'pg';\n${APP}
    const pool = new pg.Pool();
    const pay = () => pool.query('INSERT INTO payouts (amount) VALUES (1)');
    const payAndLoad = async () => { await pay(); return load(); };
    const loadAndPay = async () => { await load(); await pay(); };`;
  const job = (body: string) => `new Worker('payouts', async (job) => { ${body} }, { connection: { url: process.env.URL } });`;
  const route = (body: string) => `app.post('/', async (req, res) => { ${body} res.end(); });`;

  it.each([
    [REPEATS, job('await pay(); await load();')],
    [REPEATS, job('await payAndLoad();')],
    [REPEATS, job('await Promise.all([load(), pay()]);')],
    [REPEATS, job('await pay().then(() => load());')],
    [REPEATS, job('for (const id of job.data.ids) await loadAndPay(id);')],
    [REPEATS, job('await Promise.all(job.data.ids.map(loadAndPay));')],
    [REPEATS, job('await job.data.sink.flush(); await load();')],
    [PLAIN, job('await loadAndPay();')],
    [PLAIN, job("await pool.query('SELECT 1 FROM payouts'); console.log(job.id); await load();")],
    [PLAIN, job("if (job.name === 'pay') await pay(); else await load();")],
    [REPEATS, route('await pRetry(payAndLoad);')],
    [REPEATS, route('await pRetry(async () => { await pay(); await load(); });')],
    [PLAIN, route('await pay(); await pRetry(() => load());')],
    [PLAIN, route('await payAndLoad();')],
  ])('%s: %s', async (expected, use) => {
    expect(await editFor(`${SET_UP}\n${use}`)).toContain(expected);
  });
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
    const finding = await findingOf(`import got from 'got';\n${APP}app.get('/', async (req, res) => { ${body} });`);
    expect(JSON.stringify(ms === 30_000 ? finding?.suggestion : finding?.unsafeSuggestion)).toContain(String(ms));
  });
});
