import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import plugin from '../../src/eslint/index.ts';
import { commitAll, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const FILE = 'fallacies-baseline.json';
const frozen = (name: string): string => readFileSync(path.join(import.meta.dirname, '../../fixtures/compatibility/pay', name), 'utf8');
const stored = (root: string): string => readFileSync(path.join(root, FILE), 'utf8');

const PAY = frozen('pay.js');
const RENAMED = PAY.replace('charge(', 'collect(');
const withField = (code: string): string => code.replace('id: order.id', '$&, note: order.note');
const FIXED = PAY.replace('method', 'signal: AbortSignal.timeout(5000), method');
const OTHER_PEER = PAY.replace('billing', 'stock');

/** A repository whose baseline accepts the finding of pay.js. */
const repository = (files: Files, baseline = 'baseline-traits.json'): string =>
  scratch({ '.git/': '', [FILE]: frozen(baseline), ...files });

function linted(root: string, files: Files, config: Linter.Config): readonly string[] {
  return Object.entries(files).flatMap(([file, text]) =>
    new Linter({ cwd: root })
      .verify(text, [{ files: ['**/*.ts'] }, config], path.join(root, file))
      .filter(({ ruleId }) => ruleId === 'fallacies/require-timeout')
      .map(({ line }) => `${file}:${line}`),
  );
}

async function since(earlier: string, files: Files): Promise<readonly unknown[]> {
  const root = scratch({ '.git/': '', 'before.json': earlier, ...files });
  const { changes } = JSON.parse((await fallacies(root, 'review', '--since', 'before.json', '--format', 'json')).stdout) as Review;
  return [changes?.new, changes?.fixed].map((list) => list?.filter(({ rule }) => rule === 'require-timeout').length);
}

describe('a baseline in check and ESLint', () => {
  it.each<[string, Files, string[]]>([
    ['another extension', { 'pay.ts': PAY }, []],
    ['a renamed function', { 'pay.js': RENAMED }, []],
    ['one more field', { 'pay.js': withField(PAY) }, []],
    ['all three', { 'src/pay.ts': withField(RENAMED) }, []],
    ['a renamed and edited file', { 'src/billing.js': withField(PAY) }, []],
    ['a copied file', { 'a.js': PAY, 'pay.js': withField(PAY) }, ['a.js:2']],
    ['a copied function', { 'pay.js': RENAMED + withField(PAY) }, ['pay.js:2']],
    ['another peer', { 'pay.js': OTHER_PEER }, []],
    ['another peer in a renamed function', { 'pay.js': RENAMED.replace('billing', 'stock') }, ['pay.js:2']],
    ['another peer in a moved file', { 'pay.ts': OTHER_PEER }, ['pay.ts:2']],
    ['a fix and the same mistake elsewhere', { 'a.js': PAY, 'pay.js': FIXED + RENAMED }, ['a.js:2', 'pay.js:5']],
  ])('after %s', async (_, files, expected) => {
    const root = repository(files);
    expect(await reported(root)).toEqual(expected);
    expect(linted(root, files, plugin.configs.recommended)).toEqual(expected);
  });

  it('accepts one copy of a moved file, also in a partial run', async () => {
    const files = { 'a.js': PAY, 'pay.ts': PAY };
    const root = repository(files);
    expect(await reported(root, 'a.js')).toEqual(['a.js:2']);
    expect(await reported(root, 'pay.ts')).toEqual([]);
    expect(linted(root, files, plugin.configs.recommended)).toEqual(['a.js:2']);
  });

  it('takes the changed file for the copy with --changed', async () => {
    const root = commitAll(repository({ 'z.js': PAY }));
    write(root, 'a.js', PAY);
    expect(await reported(root, '--changed', 'main')).toEqual(['a.js:2']);
  });

  it('tells peers apart in a renamed function, however their address is written', async () => {
    const calls = [
      'fetch(`${process.env.PEER_URL}/items`, { body: 1 })',
      'fetch(urls.PEER + id, { body: 1 })',
      'fetch(urls.of("PEER"), { body: 1 })',
      'fetch(new URL("/items", urls.PEER), { body: 1 })',
      'axios({ url: urls.PEER, data: { body: 1 } })',
      'axios.post("/items", { body: 1 }, { baseURL: "https://me:hunter2@PEER.example" })',
    ];
    const body = calls.map((call) => `await ${call};`).join('\n');
    const code = `import axios from 'axios';\nconst urls = { billing: process.env.A, stock: process.env.B, of: (x) => 'https://' + x };
      export async function load(id) {\n${body}\n}`;
    const root = scratch({ '.git/': '', 'a.js': code.replaceAll('PEER', 'billing') });
    await fallacies(root, 'baseline', '--rule', 'require-timeout');
    expect(stored(root)).not.toMatch(/hunter2|billing|load/);
    const renamed = code.replace('load', 'read');
    write(root, 'a.js', renamed.replaceAll('PEER', 'billing').replaceAll('body: 1', '$&, cache: "no-store"'));
    expect(await reported(root, '--rule', 'require-timeout')).toEqual([]);
    write(root, 'a.js', renamed.replaceAll('PEER', 'stock'));
    expect(await reported(root, '--rule', 'require-timeout')).toHaveLength(calls.length);
  });

  it('follows the renaming of a function that the finding calls', async () => {
    const order = `import { PrismaClient } from '@prisma/client';\nimport { charge } from './pay.js';\nconst db = new PrismaClient();
      export const place = (data) => db.$transaction(async (tx) => { await tx.order.create({ data }); await charge(data); });`;
    const root = scratch({ '.git/': '', 'pay.js': PAY, 'order.js': order });
    await fallacies(root, 'baseline');
    write(root, 'order.js', order.replaceAll('charge', 'collect'));
    write(root, 'pay.js', RENAMED);
    expect(await reported(root)).toEqual([]);
    write(root, 'pay.js', RENAMED.replace('billing', 'stock'));
    // The transaction now waits for another payment, too.
    expect(await reported(root)).toEqual(['order.js:4', 'pay.js:2']);
  });

  it('refuses damaged traits', async () => {
    const root = repository({ [FILE]: frozen('baseline-traits.json').replace('"scope"', '"other"') });
    expect((await fallacies(root, 'check')).stderr).toContain('in its "traits"');
  });
});

describe('the site of a finding', () => {
  const RULE = '--rule=require-timeout';
  const FIX = ', { signal: AbortSignal.timeout(5000) }';
  const IGNORE = '// fallacies-ignore-line require-timeout -- the sidecar ends it';
  const TOP = `import express from 'express'; import { settings, STOCK_URL } from './settings.js'; const app = express();`;
  const source = (lines: string[]) => ({
    'a.js': [TOP, ...lines].join('\n'),
    'settings.js': 'export const { STOCK_URL, BANK_URL } = process.env; export const settings = { STOCK_URL, BANK_URL };',
  });
  const block = (host: string, more = '') => `{ const url = 'https://${host}.acme.dev/today'; await fetch(url${more}); }`;
  const route = (name: string, host = name, more = '') => `app.get('/${name}', async () => ${block(host, more)});`;
  const inOne = (...lines: string[]) => ['export async function load() {', ...lines, '}'];
  const call = (url: string, more = '') => `await fetch(\`${url}\`${more});`;
  const edit = (from: string, to: string): [string[], string[]] => [inOne(call(from)), inOne(call(to))];
  const [V1, V2, ENV] = ['https://a.acme.dev/v1/today', 'https://a.acme.dev/v2/today', '${process.env.STOCK_URL}/levels'];
  const many = Array.from({ length: 40 }, (_, index) => route(`r${index}`, `r${index}`, FIX));

  async function accepted(lines: string[]) {
    const root = scratch(source(lines));
    commitAll(root);
    await fallacies(root, 'baseline', RULE);
    return root;
  }

  it.each<[string, string[], string[], number[]]>([
    ['the next API version', ...edit(V1, V2), []],
    ['a setting from another object', ...edit(ENV, '${settings.STOCK_URL}/levels'), []],
    ['an imported setting', ...edit(ENV, '${STOCK_URL}/levels'), []],
    ['another setting', ...edit(ENV, '${settings.BANK_URL}/levels'), []],
    ['another host', ...edit(V1, V2.replace('//a', '//b')), []],
    ['another path', ...edit(V1, V2.replace('today', 'history')), []],
    ['another host in a route', [route('a')], [route('a', 'b')], []],
    ['the next API version beside a sound call', inOne(call(V1), call(ENV, FIX)), inOne(call(V2), call(ENV, FIX)), []],
    ['a fix and a call to another host', inOne(call(V1)), inOne(call(V1, FIX), call(ENV)), [4]],
    ['a fix that cannot be seen, and a call to another host', inOne(call(V1)), inOne(call(V1, ', globalThis.init'), call(ENV)), [4]],
    ['an ignore comment and a call to another host', inOne(call(V1)), inOne(`${call(V1)} ${IGNORE}`, call(ENV)), [4]],
    ['the next version beside the old', inOne(call(V1)), inOne(call(V2), call(V1)), [3]],
    ['the next version beside a fix', inOne(call(V1)), inOne(call(V2), call(V1, FIX)), [3]],
    ['another version beside a fix that moved on', inOne(call(V1)), inOne(call(V2.replace('v2', 'v3')), call(V2, FIX)), [3]],
    ['a fix and a new route', [route('a')], [route('a', 'a', FIX), route('b')], [3]],
    ['a fix and a new route to the same host', [route('a')], [route('a', 'a', FIX), route('b', 'a')], [3]],
    ['a fix and a new method', [route('a')], [route('a', 'a', FIX), route('a').replace('get', 'put')], [3]],
    ['one fix of many and a new route', [...many, route('a')], [route('b'), ...many, route('a', 'a', FIX)], [2]],
    ['a fix and a new block', inOne(block('a')), inOne(block('a', FIX), block('b')), [4]],
    ['a new route above', [route('a')], [route('b', 'a'), route('a')], [2]],
    ['an option and a new route', [route('a')], [route('a', 'a', ', { cache: "reload" }'), route('b')], [3]],
    ['a renamed route beside a fix', [route('a'), route('b')], [route('a', 'a', FIX), route('c', 'b')], []],
    ['a copy at one site', inOne(block('a'), block('b')), inOne(block('a'), block('a'), block('b')), [3, 4]],
  ])('is judged alike by every gate after %s', async (_, before, after, lines) => {
    const root = await accepted(before);
    const files = source(after);
    const expected = lines.map((line) => `a.js:${line}`);
    write(root, 'a.js', files['a.js']);
    expect(await reported(root, RULE)).toEqual(expected);
    expect(await reported(root, RULE, '--no-baseline', '--new-since', 'HEAD')).toEqual(expected);
    expect(linted(root, files, plugin.configs.recommended)).toEqual(expected);
    await fallacies(root, 'baseline', '--prune', RULE);
    expect(await reported(root, RULE)).toEqual(expected);
    await fallacies(root, 'baseline', RULE);
    expect(await reported(root, RULE)).toEqual([]);
  });

  it.each<[string, string, string, number]>([
    ['a setting from another object', ENV, '${settings.STOCK_URL}/levels', 0],
    ['another setting', ENV, '${settings.BANK_URL}/levels', 1],
    ['the base URL of another peer', '${settings.stock.BASE_URL}/levels', '${settings.bank.BASE_URL}/levels', 1],
    ['a host like a version', 'https://v1/today', 'https://v2/today', 1],
    ['a host like a setting', 'https://a.ACME/today', 'https://b.ACME/today', 1],
  ])('is known to a baseline only by its address, outside any function or route: %s', async (_, from, to, added) => {
    const root = await accepted([call(from)]);
    write(root, 'a.js', source([call(to)])['a.js']);
    expect(await reported(root, RULE)).toHaveLength(added);
  });

  it('is kept outside any function by its text, if that is reformatted and its constant is edited', async () => {
    const root = await accepted([block('a')]);
    write(root, 'a.js', source([block('b', ',')])['a.js']);
    expect([await reported(root, RULE, '--no-baseline'), await reported(root, RULE)]).toEqual([['a.js:2'], []]);
  });

  it('follows a call that names no peer into a renamed file, but not into another function there', async () => {
    const code = 'export const load = async (url) => await fetch(url);';
    const root = await accepted([code]);
    rmSync(path.join(root, 'a.js'));
    write(root, 'b.js', `${code.replace('load', 'send')}\n${code}`);
    expect(await reported(root, RULE)).toEqual(['b.js:1']);
  });

  it('tells a fixed route from a new one in review --since', async () => {
    const { stdout } = await fallacies(await accepted([route('a')]), 'review', '--format', 'json');
    expect(await since(stdout, source([route('a', 'a', FIX), route('b')]))).toEqual([1, 1]);
  });

  it('is stored as the schemas describe', async () => {
    const root = await accepted([route('a', 'a', FIX), route('b'), ...inOne(call(V1))]);
    const report = await checkJson(root, RULE, '--no-baseline');
    const review: unknown = JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout);
    expect(report.findings.flatMap(({ traits }) => Object.keys(traits ?? {}))).toEqual(
      expect.arrayContaining(['route', 'loose', 'clearedSites']),
    );
    expect([violations('findings', report), violations('review', review), violations('baseline', JSON.parse(stored(root)))].flat()).toEqual(
      [],
    );
    expect(stored(root)).not.toMatch(/cleared|nonePasses/);
  });

  it('plays no part for an entry without a route', async () => {
    const root = await accepted([route('a'), ...inOne(call(V1))]);
    write(root, FILE, stored(root).replace(/,\s*"(?:route|loose)": "\w+"/g, ''));
    write(root, 'a.js', source([route('a', 'a', FIX), route('b'), ...inOne(call(V2))])['a.js']);
    expect(await reported(root, RULE)).toEqual([]);
  });
});

describe('the entry of a moved file', () => {
  it('survives runs that do not see the file, is updated by one that does, and goes with the file', async () => {
    const root = repository({ 'pay.ts': PAY, 'other.js': 'export {};' });
    expect((await checkJson(root, 'other.js')).notes.join()).not.toContain('--prune');
    for (const argument of ['other.js', '--rule=require-jitter', '--context=test']) await fallacies(root, 'baseline', '--prune', argument);
    expect(stored(root)).toBe(frozen('baseline-traits.json'));
    expect((await fallacies(root, 'baseline', '--prune')).stdout).toContain('1 accepted (0 added, 0 removed, 1 updated)');
    expect(stored(root)).toContain('pay.ts');
    rmSync(path.join(root, 'pay.ts'));
    expect((await fallacies(root, 'baseline', '--prune', 'other.js')).stdout).toContain('0 accepted');
  });
});

describe('an entry without traits', () => {
  it.each<Files>([{ 'pay.ts': PAY }, { 'pay.js': RENAMED }, { 'pay.js': withField(PAY) }])('accepts no other code (%#)', async (files) => {
    expect(await reported(repository(files, 'baseline.json'))).toHaveLength(1);
  });

  it('gets them from baseline, but not from --prune', async () => {
    const root = repository({ 'pay.js': PAY }, 'baseline.json');
    await fallacies(root, 'baseline', '--prune');
    expect(stored(root)).toBe(frozen('baseline.json'));
    await fallacies(root, 'baseline');
    expect(JSON.parse(stored(root))).toMatchObject(JSON.parse(frozen('baseline-traits.json')) as object);
  });
});

describe('review --since', () => {
  it('pairs findings as the baseline does', async () => {
    const { stdout } = await fallacies(repository({ 'pay.js': PAY }), 'review', '--format', 'json');
    expect(await since(stdout, { 'pay.ts': `\n${withField(RENAMED)}` })).toEqual([0, 0]);
    // A payment to another peer is another finding.
    expect(await since(stdout, { 'pay.js': OTHER_PEER })).toEqual([1, 1]);
  });

  it('pairs a report without traits by position', async () => {
    expect(await since(frozen('review.json'), { 'pay.ts': PAY })).toEqual([0, 0]);
    expect(await since(frozen('review.json'), { 'pay.js': withField(RENAMED) })).toEqual([0, 0]);
  });
});
