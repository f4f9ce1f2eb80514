import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import plugin from '../../src/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const dependencies = { axios: '1.7.0', ioredis: '5.4.1', knex: '3.3.0', pg: '8.13.0', sequelize: '6.37.0' };
const AXIOS = "import axios from 'axios';\n";
const POOL = "import { Pool } from 'pg';\nexport const pool = new Pool({ host: 'db' });\n";
const REDIS = "import Redis from 'ioredis';\nconst client = new Redis();\nexport const f = () => client.get('a');\n";
const PLAIN = 'export const load = (url) => fetch(url).then((reply) => reply.json());\n';
const UPLOAD = "export const send = (url, chunk) => fetch(url, { method: 'POST', body: new FormData(chunk) });\n";
const POST = "axios.post('https://vms.internal/assignVM', { size, uid })";
const KEYED = "axios.post('https://vms.internal/assignVM', { size }, { headers: { 'Idempotency-Key': key } })";
const PUT = "axios.put('https://vms.internal/vm', { size })";
const REFUND = "axios.post('https://wallet.internal/refunds', { uid }, { timeout: 5000 })";
const KEYLESS = 'check its outcome before you retry';
const PRINTED = ['PgBouncer', 'bulk statement', 'long poll', 'sent again', 'blocks on it'];

const inFunction = (body: string): string => `${AXIOS}export async function f(size, uid, key, all) { ${body} }`;

function service(files: Record<string, string>, manifest: object = {}): string {
  return scratch({ 'package.json': JSON.stringify({ dependencies, ...manifest }), ...files });
}

const read = (root: string, name: string): string => readFileSync(join(root, name), 'utf8');

describe('the preconditions of an edit', () => {
  it.each([
    ['PgBouncer', `${POOL}export const f = async () => (await pool.connect()).query('BEGIN');`],
    ['PgBouncer', `${POOL}export const f = (unresolved) => unresolved.run('BEGIN');`],
    ['PgBouncer', `${POOL}import { Store } from 'some-orm';\nexport const store = new Store({ pool });`],
    ['PgBouncer', "import knex from 'knex';\nexport const db = knex({ client: 'pg', connection: { host: 'db' } });"],
    ['bulk statement', `${POOL}export const f = () => pool.query('REFRESH MATERIALIZED VIEW totals');`],
    ['upload', UPLOAD],
    ['upload', "export const f = (url, chunk) => fetch(url, { method: 'POST', body: chunk });"],
    ['upload', "export const f = (url, body) => fetch(url, { method: 'PUT', body });"],
    ['upload', "export const f = (url: string, body: Buffer) => fetch(url, { method: 'POST', body, timeout: 3000 });"],
    ['upload', `${AXIOS}const api = axios.create();\nexport const f = () => [api.get('/a'), api.post('/b', new FormData())];`],
    ['upload', "const post = (url, body) => fetch(url, { method: 'POST', body });\nexport const f = (url, file) => post(url, file);"],
    ['download', 'export const f = async (url) => (await fetch(url)).arrayBuffer();'],
    ['download', 'export const f = (url) => fetch(url).then((response) => response.blob());'],
    ['stream', `${AXIOS}export const f = (url) => axios.get(url, { responseType: 'stream' });`],
    ['stream', 'export const f = async (url) => (await fetch(url)).body;'],
    ['long poll', 'export const f = (base) => fetch(`${base}/next?timeout=30`);'],
    ['job', "export const f = (job) => fetch(job.endpoint, { method: 'POST' });"],
    ['job', "export class Runner { f(url) { return fetch(url, { method: 'POST' }); } }"],
    ['job', `${AXIOS}export const f = (url, prompt) => axios.post(url, { prompt });`],
    [KEYLESS, inFunction(`while (all.waiting) { try { await ${POST}; } catch (error) { console.warn(error); } }`)],
    [KEYLESS, `import again from 'p-retry';\n${inFunction(`await again(() => ${POST});`)}`],
    [KEYLESS, `import again from 'axios-retry';\n${inFunction(`await ${POST};`)}\nagain(axios, { retryCondition: () => true });`],
    [
      'sent again',
      `import again from 'axios-retry';\n${inFunction(`await ${POST};`)}\nagain(axios, { retryCondition: () => true, shouldResetTimeout: true });`,
    ],
    [KEYLESS, inFunction(`for (;;) { const key = crypto.randomUUID(); try { return await ${KEYED}; } catch {} }`)],
    [KEYLESS, inFunction(`const response = await ${POST}; return response.data.server.id;`)],
    [KEYLESS, inFunction(`const go = () => ${POST}; return go().then(({ data }) => data.vm_id);`)],
    [KEYLESS, inFunction("const { id } = await (await fetch('https://vms.internal/vms', { method: 'POST' })).json(); return id;")],
    [KEYLESS, inFunction(`return (await ${POST}).data.valid;`)],
    [KEYLESS, inFunction(`try { await ${POST}; } catch { await ${REFUND}; }`)],
    [KEYLESS, inFunction("await axios.post('https://bank.internal/shipments', { orderId: uid });")],
    [KEYLESS, inFunction(`await ${KEYED.replace('key', 'crypto.randomUUID()')};`)],
    [KEYLESS, inFunction("await axios.post('https://vms.internal/graphql', { query: 'mutation { pay }' });")],
    [KEYLESS, `${AXIOS}export const updateBalance = (size, uid) => ${POST};`],
    [KEYLESS, 'export const f = (url, method) => fetch(url, { method });'],
    [KEYLESS, `${AXIOS}const api = axios.create();\nexport const f = () => [api.get('/a'), api.post('/shipments', {})];`],
    [KEYLESS, `${AXIOS}const pay = (http) => http.post('/shipments', {});\nexport const f = () => pay(axios.create());`],
    [KEYLESS, "import { IncomingWebhook } from '@slack/webhook';\nexport const f = (text) => new IncomingWebhook('u').send({ text });"],
    [KEYLESS, inFunction(`try { await ${KEYED}; } catch { await ${REFUND}; }`)],
    [KEYLESS, inFunction(`await ${PUT};`)],
    [KEYLESS, inFunction(`return (await ${KEYED}).data.id;`)],
    [KEYLESS, inFunction("return (await axios.post('https://vms.internal/search', { size })).data.id;")],
    [KEYLESS, `${AXIOS}const api = axios.create();\nexport const f = () => [api.get('/a'), api.delete('/b')];`],
    ['blocks on it', `${REDIS}import { consume } from 'some-queue';\nconsume({ client });`],
  ])('warns of %s: %s', async (word, source) => {
    const { findings } = await checkJson(service({ 'a.ts': source }, { fallacies: { suggestedTimeout: 5000 } }));
    const finding = findings.find(({ rule }) => rule.endsWith('timeout'));
    expect(finding?.unsafeSuggestion?.reason).toContain(word);
    if (PRINTED.includes(word)) expect(finding?.message).toContain(word);
    else expect(finding?.notes).toBeUndefined();
    expect(finding?.suggestion).toBeUndefined();
  });

  it.each([
    [
      'dialectOptions: { query_timeout',
      "import { Sequelize } from 'sequelize';\nconst db = new Sequelize({ dialect: 'postgres' });\nexport const f = () => db.query('SELECT 1');",
    ],
    ['signal', 'export const f = async (base, job) => (await fetch(`${base}/jobs/${job.id}`)).json();'],
    ['timeout', inFunction(`try { await axios.get('https://vms.internal/vm'); } catch (error) { await ${REFUND}; throw error; }`)],
    ['timeout', inFunction("await axios.post('https://vms.internal/graphql', { query: '{ vms }' });")],
    [
      'timeout',
      inFunction(
        "for (let i = 0; i < 3; i++) { try { return (await axios.get('https://vms.internal/vm')).data.id; } catch (error) { throw error; } }",
      ),
    ],
    ['commandTimeout', REDIS],
  ])('writes %s: %s', async (option, source) => {
    const {
      findings: [finding],
    } = await checkJson(service({ 'a.ts': source }), '--rule', 'require-timeout');
    expect(finding?.suggestion?.title).toContain(`Write ${option}`);
    expect(finding?.message).not.toContain('statement_timeout');
    expect(finding?.tags?.filter((tag) => tag !== 'transaction') ?? []).toEqual([]);
  });

  it.each([
    [/^(?!.*healthy upload)/, "import { S3Client as Store } from '@aws-sdk/client-s3';\nexport const s3 = new Store({});"],
    [/Behind PgBouncer/, "import { createPool } from 'slonik';\nexport default createPool('', { statementTimeout: 'DISABLE_TIMEOUT' });"],
  ])('apply to advice without an edit, %s: %s', async (pattern, source) => {
    const {
      findings: [finding],
    } = await checkJson(service({ 'a.ts': source }), '--rule', 'require-timeout');
    expect(finding?.message).toMatch(pattern);
  });

  it.each([
    { engines: { node: '14.x' } },
    { engines: { node: '17.2.x' } },
    { devDependencies: { '@types/node': '18.0.0' } },
    { devDependencies: { '@types/node': '^14.0.0' } },
  ])('minds %j', async (manifest) => {
    expect((await fallacies(service({ 'a.ts': PLAIN }, manifest), 'fix')).stdout).toContain('may lack `AbortSignal.timeout`');
  });

  it('minds no types in a JavaScript file on a new Node', async () => {
    const root = service({ 'a.js': PLAIN }, { engines: { node: '>=20' }, devDependencies: { '@types/node': '18.0.0' } });
    expect((await fallacies(root, 'fix')).stdout).toMatch(/^fixed/m);
  });

  it.each([
    [
      'have not shown this edit to be safe',
      "import { Cluster } from 'ioredis';\nexport const f = () => new Cluster([{ host: 'a' }]).get('a');",
    ],
    ['could not be followed', "import Redis from 'ioredis';\nexport const redis = new Redis();"],
    ['requests could not be followed', `${AXIOS}export const api = axios.create();`],
  ])('mark only the edit, with the words: %s', async (words, source) => {
    const { findings } = await checkJson(service({ 'a.ts': source }), '--rule', 'require-timeout');
    expect(findings[0]?.unsafeSuggestion?.reason).toContain(words);
    expect(findings[0]?.message).not.toContain(words);
  });

  it("keep pg's edit, which cuts a burst, from plain fix, and explain says so", async () => {
    const root = service({ 'a.ts': `${POOL}export const f = () => pool.query('SELECT 1');` });
    expect((await fallacies(root, 'fix')).stdout).toMatch(/skipped +a\.ts.*have not shown this edit to be safe/);
    expect((await fallacies(root, 'explain', 'a.ts:2')).stdout).toMatch(/The edit needs --unsafe: .*have not shown this edit to be safe/);
  });

  it('reach ESLint messages and suggestions', () => {
    const cwd = service({ 'a.js': UPLOAD, 'b.js': POOL });
    const config: Linter.Config = { plugins: { fallacies: plugin }, rules: { 'fallacies/require-timeout': 2 } };
    const [problem] = new Linter({ cwd }).verify(UPLOAD, config, join(cwd, 'a.js'));
    expect(problem?.message).not.toContain('A timeout can cut a healthy upload');
    expect(problem?.suggestions?.[0]?.desc).toMatch(/ Unsafe: see `fallacies explain --finding a\.js:\d+`\.$/);
    const [exported] = new Linter({ cwd }).verify(POOL, config, join(cwd, 'b.js'));
    expect(exported?.suggestions?.[0]?.desc).toMatch(/^Write query_timeout.*Unsafe: see /);
  });
});

describe('fallacies fix', () => {
  it('lists an unsafe edit, and applies it only with --unsafe', async () => {
    const root = service({ 'a.js': UPLOAD });
    const { code, stdout } = await fallacies(root, 'fix');
    expect(stdout).toMatch(/skipped +a\.js.*needs --unsafe: .*A timeout can cut a healthy upload/);
    expect([code, read(root, 'a.js')]).toEqual([1, UPLOAD]);
    expect((await fallacies(root, 'fix', '--unsafe')).stdout).toMatch(/fixed +a\.js.*Unsafe: /);
    expect(read(root, 'a.js')).toContain('AbortSignal.timeout');
  });

  it.each([
    "import Web3 from 'web3';\nexport const f = () => new Web3('https://rpc.internal', { timeout: 5000 }).eth.getBlockNumber();",
    "import needle from 'needle';\nexport const f = (url) => needle('post', url, { response_timeout: 5000 });",
    "import { ofetch } from 'ofetch';\nexport const f = (url) => ofetch.native(url, { method: 'POST', timeout: 5000 });",
  ])('leaves a finding where the library ignores the option: %s', async (source) => {
    const { code, stdout } = await fallacies(service({ 'a.js': source }, { dependencies: { web3: '1.10.4' } }), 'fix');
    expect(stdout).toMatch(/No file was changed\. \d findings? left/);
    expect(code).toBe(1);
  });

  it.each([
    ['1 place could not be decided', "import { signal } from 'some-config';\nexport const f = (url) => fetch(url, { signal });"],
    ['1 file could not be fully analysed', 'export const f = (;'],
  ])('does not claim that no finding is left when %s', async (words, source) => {
    const { stdout } = await fallacies(service({ 'a.js': source }), 'fix', '--rule', 'require-timeout');
    expect(stdout).toContain(`Nothing left to fix, but ${words}`);
  });

  it('counts the files outside the current directory, which `fix .` leaves alone', async () => {
    const root = service({ '.git/HEAD': '', 'api/a.js': PLAIN, 'api-two/a.js': PLAIN });
    const { stdout } = await fallacies(join(root, 'api'), 'fix', '--dry-run');
    expect(stdout).toContain(`Root: ${root}\nThe edits include 1 file outside the current directory.`);
    expect((await fallacies(join(root, 'api'), 'fix', '.')).stdout).not.toContain('outside');
    expect([read(root, 'api/a.js') === PLAIN, read(root, 'api-two/a.js')]).toEqual([false, PLAIN]);
  });

  it('skips only the edit that the installed types reject', async () => {
    const root = service({
      'tsconfig.json': '{ "compilerOptions": { "lib": ["es5"], "module": "commonjs" } }',
      'node_modules/axios/index.d.ts': 'declare function axios(config: { url: string; timeout?: number }): void;\nexport default axios;',
      'node_modules/@types/node/index.d.ts': 'declare function fetch(url: string, init?: object): any;\ndeclare const AbortSignal: Date;',
      'a.ts': `${AXIOS}${PLAIN}export const other = (url: string) => axios({ url });\nexport const old: string = 1;\n`,
    });
    expect((await fallacies(root, 'fix', '--unsafe')).stdout).toMatch(/skipped +a\.ts:2.*would add a type error \(TS2339\)/);
    expect(read(root, 'a.ts')).toContain(`${PLAIN}export const other = (url: string) => axios({ url, timeout: 30000 });`);
  });

  it('counts the findings that cannot fail the run apart, as its verdict does', async () => {
    const manual = "import { S3 } from '@aws-sdk/client-s3';\nexport const s3 = new S3({});\n";
    const insecure = "import https from 'node:https';\nexport const agent = new https.Agent({ rejectUnauthorized: false });\n";
    const files = {
      'a.js': UPLOAD,
      'b.js': manual,
      'fallacies.config.json': '{ "rules": { "require-timeout": { "maxSeverity": "low" } } }',
    };
    expect((await fallacies(service(files), 'fix')).stdout).toMatch(/changed\. 2 findings left, which cannot fail the run\.\nPassed/);
    expect((await fallacies(service({ ...files, 'c.js': insecure }), 'fix')).stdout).toMatch(
      /changed\. 1 finding left to fix by hand: .* 2 other findings left, which cannot fail the run\.\nFailed: 1 finding /,
    );
  });

  it('verifies an edit beside a call whose wrappers are too many to follow', async () => {
    const requests = Array.from({ length: 9 }, (_, at) => `await fetch('https://a.acme.dev/${at}', init);`).join('\n');
    const root = service({
      'many.js': `async function all(init) {\n${requests}\n}\nexport const many = (init) => all(init);\n`,
      'a.js': `import { many } from './many.js';\n${PLAIN}export const run = () => many({ signal: AbortSignal.timeout(900) });\n`,
    });
    expect((await fallacies(root, 'fix', '--unsafe')).stdout).toMatch(/^fixed +a\.js:2:/m);
    expect((await fallacies(root, 'check', '--show', 'unknown')).stdout).toMatch(/a\.js:3:\d+ +unknown +require-timeout .*forwardedCalls/);
  });

  it('prints positions in the files on disk, and counts unsafe edits apart', async () => {
    const grows = "export const first = (url) => fetch(url, {\n  method: 'GET',\n}).then((reply) => reply.json());\n";
    const manual = "import { S3 } from '@aws-sdk/client-s3';\nexport const s3 = new S3({});\n";
    const root = service({ 'a.js': grows + PLAIN + UPLOAD, 'b.js': manual });
    expect((await fallacies(root, 'fix', '--dry-run')).stdout).toMatch(/fixable +a\.js:4:30 .* Would write signal.*\nskipped +a\.js:5:37 /);
    const { stdout } = await fallacies(root, 'fix');
    expect(stdout).toMatch(/fixed +a\.js:5:30 .* Wrote signal.*\nskipped +a\.js:6:37 /);
    expect(stdout).toContain('1 finding left with an edit that needs --unsafe. 1 finding left to fix by hand');
  });

  it.each([
    [true, PLAIN, { axios: '1.7.0' }],
    [true, AXIOS + PLAIN, {}],
    [false, PLAIN, { other: '1.0.0' }],
  ])('says whether packages were missing from the type check (%s)', async (isPartial, source, declared) => {
    const root = service({ 'tsconfig.json': '{}', 'node_modules/other/package.json': '{}', 'a.ts': source }, { dependencies: declared });
    expect((await fallacies(root, 'fix')).stdout.includes('Types were only partly checked in 1 file')).toBe(isPartial);
  });

  it('says when it cannot check types', async () => {
    expect((await fallacies(service({ 'a.ts': PLAIN }), 'fix')).stdout).toContain('Types were not checked in 1 file');
  });
});
