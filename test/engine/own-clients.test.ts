import { rmSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { InputError } from '../../src/base/input-error.ts';
import { layOut } from '../support/lay-out.ts';

const USE = "import { getJson } from '@acme/http';\nawait getJson('/orders');\nawait getJson('/orders', { ms: 500 });\n";
const CLIENTS = JSON.stringify({ clients: [{ module: '@acme/http', export: 'getJson', is: 'remote-call', timeout: { option: 'ms' } }] });

let root = '';
afterEach(() => rmSync(root, { recursive: true, force: true }));

async function findingsIn(files: Readonly<Record<string, string>>): Promise<readonly string[]> {
  root = layOut(files);
  const { findings } = await analyse({ root, contexts: ['server'] });
  return findings.map(({ rule, location: { path, start } }) => `${path}:${String(start.line)} ${rule}`);
}

const told = ['use.ts:2 require-timeout'];

describe('a module in neither the catalog nor the settings', () => {
  it('gives no findings, even with familiar names and options', async () => {
    const guessable =
      "import axios2, { fetchWithRetry, Lock } from 'axios-like';\nawait axios2.get('/orders');\nawait fetchWithRetry('/orders', { retries: Infinity, timeout: 0 });\nawait new Lock().acquire('a');\nfor (;;) { try { await axios2.post('/a'); break; } catch {} }\n";
    expect((await findingsIn({ 'use.ts': guessable })).filter((finding) => !finding.includes(':5 '))).toEqual([]);
    expect(await findingsIn({ 'use.ts': USE })).toEqual([]);
  });
});

describe('clients declared in the settings', () => {
  it('are known in the files that the settings hold for, and in no others', async () => {
    expect(await findingsIn({ 'fallacies.config.json': CLIENTS, 'use.ts': USE })).toEqual(told);
    expect(await findingsIn({ 'a/fallacies.config.json': CLIENTS, 'a/use.ts': USE, 'b/use.ts': USE })).toEqual([
      'a/use.ts:2 require-timeout',
    ]);
  });

  it('are read from package.json and from YAML', async () => {
    expect(await findingsIn({ 'package.json': `{ "fallacies": ${CLIENTS} }`, 'use.ts': USE })).toEqual(told);
    expect(
      await findingsIn({
        'fallacies.config.yaml': 'clients:\n  - { module: "@acme/http", export: getJson, is: remote-call, timeout: { option: ms } }\n',
        'use.ts': USE,
      }),
    ).toEqual(told);
  });

  it.each([
    ['a namespace', "import * as http from '@acme/http';\nawait http.getJson('/orders');\n"],
    ['require', "const { getJson } = require('@acme/http');\nawait getJson('/orders');\n"],
    ['another name', "import { getJson as ask } from '@acme/http';\nawait ask('https://shop.acme.dev/orders');\n"],
  ])('are found by way of %s', async (_way, text) => {
    expect(await findingsIn({ 'fallacies.config.json': CLIENTS, 'use.ts': text })).toEqual(told);
  });

  it('are found through re-exports and override the function body', async () => {
    const own = JSON.stringify({
      clients: [{ module: 'clients/ask', export: 'ask', is: 'remote-call', timeout: { argument: 2, default: 2000 } }],
    });
    const files = {
      'clients/ask.ts': 'export const ask = (url: string, signal?: AbortSignal) => fetch(url, { signal });\n',
      'clients/index.ts': "export * from './ask';\n",
      'use.ts': "import { ask } from './clients';\nawait ask('https://shop.acme.dev/orders');\n",
    };
    expect(await findingsIn(files)).toEqual(told);
    expect(await findingsIn({ ...files, 'fallacies.config.json': own })).toEqual([]);
  });

  it('replace the catalog entry of the declared method alone', async () => {
    const quiet = JSON.stringify({
      clients: [{ module: 'axios', export: 'default.get', is: 'remote-call', timeout: { option: 'timeout', default: 3000 } }],
    });
    const text = "import axios from 'axios';\nawait axios.get('http://orders/');\nawait axios.post('http://orders/');\n";
    expect(await findingsIn({ 'use.ts': text })).toEqual(['use.ts:2 require-timeout', 'use.ts:3 require-timeout']);
    expect(await findingsIn({ 'fallacies.config.json': quiet, 'use.ts': text })).toEqual(['use.ts:3 require-timeout']);
  });

  it('that are wrong end the run, with the line', async () => {
    const wrong = [
      'clients:',
      '  - module: "@acme/http"',
      '    export: getJson',
      '    is: remotecall',
      '  - module: "@acme/http"',
      '    export: again',
      '    is: retry',
      '    timeout: { option: ms }',
    ].join('\n');
    await expect(findingsIn({ 'fallacies.config.yaml': wrong, 'use.ts': USE })).rejects.toThrow(
      new InputError(
        [
          'fallacies.config.yaml:4: clients[0].is must be one of remote-call, client, retry, lock, not "remotecall"; did you mean \'remote-call\'?',
          'fallacies.config.yaml:8: clients[1].timeout does not apply to a retry; the valid keys are runs, attempts, delay, jitter',
        ].join('\n'),
      ),
    );
  });
});

describe('an entry without an effect', () => {
  const retried = (imports: string, call: string) =>
    `import retry from 'p-retry';\n${imports}\nexport const pay = (order) => retry(() => ${call}, { retries: 3, randomize: true });\n`;
  const OWN = `export const settle = (order) =>
    fetch('https://bank.example/charges', { method: 'POST', body: JSON.stringify(order), signal: AbortSignal.timeout(5000) });`;
  const CHARGE = retried("import { charge } from '@acme/pay';", 'charge({ amount: order.amount })');

  it.each([
    ['a package', CHARGE, { module: '@acme/pay', export: 'charge', is: 'remote-call' }],
    [
      'a client',
      retried("import { connect } from '@acme/pay'; const till = connect();", 'till.charge({ amount: order.amount })'),
      { module: '@acme/pay', export: 'connect', is: 'client' },
    ],
    [
      'a function of the repository',
      retried("import { settle } from './bank.js';", 'settle(order)'),
      { module: 'bank', export: 'settle', is: 'remote-call' },
    ],
    [
      'a library of the catalog',
      retried("import axios from 'axios';", "axios.post('https://bank.example/charges', order, { timeout: 5000 })"),
      { module: 'axios', export: 'default.post', is: 'remote-call' },
    ],
  ])('keeps the retried payment of %s', async (_name, use, entry) => {
    const files = { 'use.js': use, 'bank.js': OWN };
    const without = await findingsIn(files);
    expect(without).toContain('use.js:3 require-idempotency-key');
    expect(await findingsIn({ ...files, 'fallacies.config.json': JSON.stringify({ clients: [entry] }) })).toEqual(without);
  });

  const inJob = (call: string) => `import { Queue, Worker } from 'bullmq';
    export const add = (order) => new Queue('pay', { defaultJobOptions: { attempts: 5 } }).add('pay', order);
    new Worker('pay', async ({ data: order }) => { await ${call}; });`;
  const underLock = (call: string) => `import Redlock from 'redlock';
    export async function pay(order) { const lock = await new Redlock([]).acquire([order.id], 30000); try { await ${call}; } finally { await lock.release(); } }`;

  it.each([
    ['require-idempotency-key', inJob('open().take(order)'), 'open', 'client'],
    ['require-idempotency-key', inJob('new Bank().take(order)'), 'Bank', 'client'],
    ['require-fencing', underLock('settle(order)'), 'settle', 'remote-call'],
  ])('keeps the finding of %s that the source of the repository gives: %#', async (rule, use, name, is) => {
    const files = {
      'use.js': `import { Bank, open, settle } from './bank.js';\n${use}`,
      'bank.js': `${OWN.replace('bank.example', 'api.stripe.com/v1')}
        export const open = () => ({ take: (order) => settle(order) });
        export class Bank { take(order) { return settle(order); } }`,
    };
    const clients = [{ module: 'bank', export: name, is }];
    expect((await findingsIn(files)).join()).toContain(rule);
    expect((await findingsIn({ ...files, 'fallacies.config.json': JSON.stringify({ clients }) })).join()).toContain(rule);
  });

  it('differs from one that calls the payment idempotent', async () => {
    const clients = [{ module: '@acme/pay', export: 'charge', is: 'remote-call', effect: 'idempotent' }];
    expect(await findingsIn({ 'use.js': CHARGE, 'fallacies.config.json': JSON.stringify({ clients }) })).toEqual([]);
  });
});
