import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { layOut } from '../support/lay-out.ts';
import { runCli } from '../support/run-cli.ts';

type Files = Readonly<Record<string, string>>;

const RETRY = "import pRetry from 'p-retry';";
const KEY = 'require-idempotency-key';
const timeout = { argument: 1, option: 'timeoutMs' };

function repository(files: Files, ...entries: readonly object[]): string {
  const clients = entries.map((entry) => ({ is: 'remote-call', ...entry }));
  const dependencies = { express: '^4.0.0', 'p-retry': '^6.2.0', '@acme/pay': '1.0.0', other: 'npm:@acme/aliased@1.0.0' };
  const root = layOut({ 'package.json': JSON.stringify({ dependencies }), 'fallacies.config.yaml': JSON.stringify({ clients }), ...files });
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  return root;
}

async function findingsIn(root: string, only?: string): Promise<readonly string[]> {
  const { findings, warnings } = await analyse({ root, contexts: ['server'], ...(only ? { rules: [only] } : { preset: 'all' }) });
  expect(warnings).toEqual([]);
  return findings.map(({ rule, location: { path, start } }) => `${path}:${start.line}${only ? '' : ` ${rule}`}`);
}

function check(cwd: string, ...flags: readonly string[]): ReturnType<typeof runCli> {
  return runCli(['check', ...flags], { cwd, analyse });
}

describe('a clients entry', () => {
  it.each([
    ['write', ['a.ts:1']],
    ['idempotent', []],
    [undefined, ['a.ts:1']],
  ])('with the effect %s', async (effect, expected) => {
    const text = `${RETRY} import { chargeCard } from '@acme/pay'; export const run = (customer) => pRetry(() => chargeCard({ customer }));`;
    expect(await findingsIn(repository({ 'a.ts': text }, { module: '@acme/pay', export: 'chargeCard', effect }), KEY)).toEqual(expected);
  });

  const REFUND =
    "giveBack(amount) { return fetch('https://pay.example.com/refunds', { method: 'POST', body: JSON.stringify({ amount }) }); }";
  it.each([
    ['till', `export class Till { balance() {} ${REFUND} }`, 'new Till().giveBack'],
    ['till', `export const Till = { balance() {}, ${REFUND} };`, 'Till.giveBack'],
    ['till', `class A { balance() {} ${REFUND} } export const Till = new A();`, 'Till.giveBack'],
    ['@acme/pay', "export { Till } from '@acme/pay';", "new Till({ apiKey: 'k' }).sendMessage"],
  ])('leaves the other methods of %s: %s', async (module, till, call) => {
    const from = module === 'till' ? './till' : module;
    const use = `${RETRY} import { Till } from '${from}'; export const run = (amount) => pRetry(() => ${call}({ amount }));`;
    const root = repository({ 'till.ts': till, 'a.ts': use }, { module, export: 'Till.balance', effect: 'read' });
    expect(await findingsIn(root, KEY)).toEqual(['a.ts:1']);
  });

  const CLASS = 'export class Depot { count(sku, options) { return bridge.invoke(sku, options); }';
  it.each([
    ['src/a', 'ask', 'export const ask = (sku, options) => bridge.invoke(sku, options); export async function run() {', 'ask', '}'],
    ['src/a', 'ask', 'export async function run() {', 'ask', '} export const ask = bridge.make();'],
    ['src/a', 'ask', 'function ask() {} async function run() {', 'ask', '} module.exports = { ask, run };'],
    ['src/a', 'default', 'export default function ask() {} export async function run() {', 'ask', '}'],
    ['src/a', 'Depot.count', `${CLASS} async run() {`, 'this.count', '} }'],
    ['src/a', 'Depot.count', `${CLASS} } export async function run() {`, 'new Depot().count', '}'],
    ['src/a', 'Depot.count', `${CLASS} } export async function run(depot: Depot) {`, 'depot.count', '}'],
    ['src/a', 'Depot.count', 'export class Depot extends Generated {} export async function run(depot: Depot) {', 'depot.count', '}'],
    ['src/a', 'depot.count', 'export const depot = { count() {}, async run() {', 'this.count', '} };'],
    ['src/b', 'Depot.count', "import { Depot } from './b'; export class Big extends Depot { async run() {", 'this.count', '} }'],
    [
      'src/b',
      'Depot.count',
      "import { Depot } from './b'; export class S { constructor(private d: Depot) {} async run() {",
      'this.d.count',
      '} }',
    ],
    [
      '@acme/pay',
      'Depot.count',
      "import { Depot } from '@acme/pay'; export class S { constructor(private d: Depot) {} async run() {",
      'this.d.count',
      '} }',
    ],
    ['ioredis', 'Redis.get', "import { Redis } from 'ioredis'; export async function run(redis: Redis) {", 'redis.get', '}'],
  ])('for %s %s applies after %s', async (module, name, before, callee, after) => {
    const text = [before, `await ${callee}('a');`, `await ${callee}('a', { timeoutMs: 900 });`, after].join('\n');
    const root = repository({ 'src/a.ts': text, 'src/b.ts': `${CLASS} }` }, { module, export: name, timeout });
    expect(await findingsIn(root, 'require-timeout')).toEqual(['src/a.ts:2']);
  });

  it('does not apply to another class with the same base', async () => {
    const text =
      'class Base { count() {} } export class A extends Base {} class B extends Base {}\nawait new A().count();\nawait new B().count();';
    expect(await findingsIn(repository({ 'a.ts': text }, { module: 'a', export: 'A.count', timeout }), 'require-timeout')).toEqual([
      'a.ts:2',
    ]);
  });

  it('has its option spelt as declared', async () => {
    const root = repository(
      { 'a.ts': "import { count } from '@acme/pay'; await count('a');" },
      { module: '@acme/pay', export: 'count', timeout },
    );
    expect((await check(root, '--no-cache', '--format', 'compact')).stdout).toContain('`timeoutMs: 5000` in argument 2');
  });
});

describe('the note on an entry that matches nothing', () => {
  const files = { 'src/a.ts': 'export const one = () => 1;', 'lib/b.ts': "import { pay } from 'other'; await pay();" };

  it.each([[[]], [['src/a.ts']], [['--rule', 'require-backoff']]])('is the same with %j', async (flags) => {
    const root = repository(
      files,
      { module: 'src/renamed', export: 'pay' },
      { module: 'src/a', export: 'on' },
      { module: 'src/a', export: 'one' },
      { module: '@acme/aliased', export: 'pay' },
    );
    const { stderr } = await check(root, '--no-cache', ...flags);
    expect(stderr.match(/"\w+" of "\S+"/g)).toEqual(['"pay" of "src/renamed"', '"on" of "src/a"']);
  });

  it.each(['src/c.ts', 'src/c.test.ts'])('follows edits of %s through the cache', async (path) => {
    const root = repository(files, { module: '@acme/pay', export: 'refund' });
    const cache = join(repository({}), 'cache');
    for (const name of ['charge', 'charge', 'refund', 'charge']) {
      writeFileSync(join(root, path), `import * as acme from '@acme/pay'; await acme.${name}();`);
      expect((await check(root, '--cache-location', cache)).stderr.includes('matches nothing')).toBe(name === 'charge');
    }
  });
});

describe('adopting the draft of explain', () => {
  const METHODS = ['chargeCard', 'refund', 'sendEmail', 'sendMessage', 'createOrder', 'getBalance', 'updateUser', 'publish', 'post'];
  const uses = (call: string): readonly string[] => [
    `await pRetry(async () => await ${call}({ card, amount }), { retries: 3 });`,
    `await pRetry(() => ${call}({ amount, idempotencyKey: crypto.randomUUID() }));`,
    `for (;;) { try { return await ${call}({ card, amount }); } catch {} }`,
    `try { await ${call}({ card }); } catch {}`,
    `await Promise.all((await db.user.findMany()).map((user) => ${call}({ user })));`,
    `await db.$transaction(async (tx) => { await tx.order.create({ data: { amount } }); await ${call}({ amount }); });`,
    `new Worker('jobs', async (job) => { await ${call}({ amount: job.data.amount }); await db.order.create({ data: {} }); });`,
    `await pRetry(() => ${call}(card, amount));`,
    `await pRetry(() => ${call}({ to: card, body: render(amount) }, { timeoutMs: 900 }));`,
    `cron.schedule('0 * * * *', async () => { await ${call}({ card, amount }); });`,
    `const result = await ${call}({ card }); return result.receipt();`,
  ];

  it.each([
    [`import { ${METHODS.join()} } from '@acme/pay';`, ''],
    ["import * as acme from '@acme/pay';", 'acme.'],
    ["import paymentsApi from '@acme/pay';", 'paymentsApi.'],
    ["const acme = require('@acme/pay');", 'acme.'],
    ["import { api } from '@acme/pay';", 'api.billing.'],
    ["import { PayClient } from '@acme/pay'; const client = new PayClient({ apiKey: 'k' });", 'client.'],
    ["import { createClient } from '@acme/pay'; const client = createClient({ baseUrl: url });", 'client.billing.'],
    ["import { connect } from '@acme/pay'; const client = await connect(url);", 'client.'],
    ["import { PayClient } from '@acme/pay'; const client: PayClient = container.get();", 'client.'],
  ])('loses no finding after %s', async (setUp, receiver) => {
    const head = `${RETRY} import cron from 'node-cron'; import { Worker } from 'bullmq'; import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();`;
    const fileOf = (method: string): string =>
      [head + setUp, ...uses(receiver + method).map((use, index) => `export async function run${index}(card, amount) { ${use} }`)].join(
        '\n',
      );
    const root = repository(Object.fromEntries(METHODS.map((method) => [`${method}.ts`, fileOf(method)])));
    const before = await findingsIn(root);
    expect(before).toContain(`chargeCard.ts:2 ${KEY}`);
    const { stdout } = await runCli(['explain', '@acme/pay'], { cwd: root, analyse });
    writeFileSync(join(root, 'fallacies.config.yaml'), stdout.split('\n\n').find((block) => block.startsWith('clients:')) ?? 'no draft');
    const after = await findingsIn(root);
    expect(before.filter((finding) => !after.includes(finding))).toEqual([]);
  });
});
