import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as parser from '@typescript-eslint/parser';
import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import plugin from '../../src/eslint/index.ts';
import { write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const load = (name: string, page: string): string =>
  `export async function ${name}() {\n  return fetch('https://rates.acme.dev/${page}');\n}\n`;
const RATES = `export const base = 1;\n${load('loadRates', 'today')}`;
const MAIN = "import express from 'express';\nimport { base } from './rates';\nexpress().get('/', () => base).listen(80);\n";
const steps = Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`src/steps/step${at}.ts`, `export const step = ${at};\n`]));
const service = (files: Files = {}): string =>
  scratch({
    ...steps,
    'package.json': JSON.stringify({
      name: 'parcels',
      private: true,
      scripts: { start: 'tsx src/main.ts' },
      dependencies: { express: '5' },
    }),
    'src/main.ts': MAIN,
    'src/rates.ts': RATES,
    ...files,
  });
const reviewOf = async (root: string): Promise<Review> =>
  JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;

/** What the report says of the one fault. */
async function outcome(files: Files): Promise<string> {
  const { findings, hotspots = [] } = await checkJson(service(files), '--rule', 'require-timeout', '--show', 'hotspots');
  const users = hotspots.map(({ question }) => /used only by ([^.]+)/.exec(question)?.[1]);
  return [...findings.map(({ unused }) => (unused ? 'nothing' : 'the server')), ...users].join();
}

describe('a fault in code that nothing uses', () => {
  it('stays accepted when it gets its first caller, although it is then high', async () => {
    const root = service();
    await fallacies(root, 'baseline');
    write(root, 'src/main.ts', `${MAIN.replace('base }', 'base, loadRates }')}await loadRates();\n`);
    expect((await checkJson(root, '--no-baseline')).findings).toMatchObject([{ severity: 'high' }]);
    expect((await checkJson(root)).findings).toEqual([]);
  });

  it('fails the run as a medium finding, which says that a framework may call it', async () => {
    const root = service();
    const report = await checkJson(root, '--show', 'hotspots');
    expect(report).toMatchObject({ findings: [{ severity: 'medium', unused: true, tags: ['unused'] }], hotspots: [] });
    expect(report.findings[0]?.message).toMatch(/No use of this code was found, but a framework or plug-in may call it\.$/);
    expect(violations('findings', report)).toEqual([]);
    expect((await fallacies(root, 'check')).code).toBe(1);
    expect((await fallacies(service({ 'src/rates.ts': 'export const base = 1;' }), 'check')).code).toBe(0);
  });

  it('keeps its fingerprint and gets its own severity once it is called', async () => {
    const [before] = (await checkJson(service())).findings;
    const [after] = (await checkJson(service({ 'src/main.ts': MAIN.replaceAll('base', 'loadRates') }))).findings;
    expect(after).toMatchObject({ fingerprint: before?.fingerprint, severity: 'high' });
    expect(after?.unused).toBeUndefined();
  });

  const PAYS = `import Stripe from 'stripe';
const stripe = new Stripe('key', { timeout: 9000 });
export async function chargeTwice() {
  for (let attempt = 0; attempt < 3; attempt++) {
    try { return await stripe.charges.create({ amount: 1 }); } catch { await new Promise((done) => setTimeout(done, 100)); }
  }
}`;
  const live = [1, 2, 3, 4].map((at) => `app.get('/${at}', () => fetch('https://fees.acme.dev/${at}'));`).join('\n');
  const mixed = { 'src/main.ts': `${MAIN}const app = express();\n${live}`, 'src/pays.ts': PAYS };

  it('ranks last and stays out of "Fix first", even if money is at stake', async () => {
    const root = service(mixed);
    const { findings } = await checkJson(root);
    const ranked = findings.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
    expect(ranked.slice(0, 4).map(({ location }) => location.path)).toEqual(Array(4).fill('src/main.ts'));
    expect(ranked.slice(4)).toContainEqual(expect.objectContaining({ stakes: 'money', severity: 'medium', unused: true }));
    await fallacies(root, 'check', '--summary-file', 'summary.md');
    const first = readFileSync(path.join(root, 'summary.md'), 'utf8')
      .match(/^\d\. .*/gm)
      ?.join();
    expect(first).toContain('src/main.ts');
    expect(first).not.toMatch(/pays\.ts|rates\.ts/);
  });

  it('is a problem of the review that comes last, and stays out of "Start here"', async () => {
    const review = await reviewOf(service(mixed));
    expect(violations('review', review)).toEqual([]);
    expect(new Set(review.pageAgenda.map(({ at }) => at.path))).toEqual(new Set(['src/main.ts']));
    expect(review.openWork.at(-1)).toMatchObject({ unused: true, at: { path: 'src/pays.ts' } });
    expect(review.systemRisks.filter(({ unused, firstPage }) => unused && firstPage)).toEqual([]);
    expect(review.systemRisks.find(({ rule }) => rule === 'require-timeout')?.at.path).toBe('src/main.ts');
  });

  /** Its fix is short enough to leave room for the note in ESLint's message. */
  const WITH_AXIOS = `import axios from 'axios';\n${RATES.replace('fetch', 'axios.get')}`;

  it('reads the same in ESLint, saved or not', () => {
    const root = service({ 'src/rates.ts': WITH_AXIOS });
    const config = [{ files: ['**/*.ts'], languageOptions: { parser } }, plugin.configs.check].flat();
    for (const text of [WITH_AXIOS, `\n${WITH_AXIOS}`]) {
      const messages = new Linter({ cwd: root }).verify(text, config, path.join(root, 'src/rates.ts'));
      expect(messages.map(({ severity, message }) => [severity, message.includes('No use of this code')])).toEqual([[2, true]]);
    }
  });

  it('is not called unused in an unsaved text that calls it', () => {
    const root = service({ 'src/rates.ts': WITH_AXIOS });
    const config = [{ files: ['**/*.ts'], languageOptions: { parser } }, plugin.configs.check].flat();
    const messages = new Linter({ cwd: root }).verify(`${WITH_AXIOS}await loadRates();`, config, path.join(root, 'src/rates.ts'));
    expect(messages.map(({ message }) => message.includes('No use of this code'))).toEqual([false]);
  });

  it('is an ordinary finding in a folder of examples that do not import each other', async () => {
    const { findings } = await checkJson(scratch({ ...steps, 'src/rates.ts': RATES }));
    expect(findings.map(({ severity, unused }) => [severity, unused])).toEqual([['high', undefined]]);
  });
});

describe('a method that no code calls by name', () => {
  const NEST = "import { Injectable, Module } from '@nestjs/common';\n";

  it.each([
    ['the server', `${NEST}@Module({})`, 'configure', ''],
    ['nothing', `${NEST}@Module({})`, 'reload', ''],
    ['nothing', `${NEST}@Injectable()`, 'configure', ''],
    ['the server', '', 'toJSON', ''],
    ['nothing', '', 'toRow', ''],
    ['the server', '', 'reload', "export const can = (rates) => typeof rates.reload === 'function';\ncan(new base());"],
    ['nothing', '', 'reload', 'export type Reload = typeof base.prototype.reload;'],
  ])('is used by %s: %j %s %j', async (user, before, name, after) => {
    const rates = `${before}\nexport class base {\n  ${name}() { return fetch('https://rates.acme.dev'); }\n}\n${after}\n`;
    expect(await outcome({ 'src/rates.ts': rates })).toBe(user);
  });
});

describe('the user of code that no server code uses', () => {
  const calling = (name: string, from = '../src/rates'): string => `import { ${name} } from '${from}';\n${name}();\n`;
  const method = { 'src/rates.ts': `export class base {\n  reload() { return fetch('https://rates.acme.dev'); }\n}\n` };
  const folder = {
    'src/rates.ts': "export { unit as base } from './fees';",
    'src/fees/index.ts': `${load('loadFees', 'fees')}export const unit = 1;`,
  };
  const own = { 'src/rates.ts': 'export const base = 1;', 'src/fees.ts': `${load('loadFees', 'fees')}export const unit = 1;` };

  it.each<[string, string, Files]>([
    ['tests', 'a test calls it', { 'test/rates.test.ts': calling('loadRates') }],
    ['tests', 'a test renames it', { 'test/rates.test.ts': "import { loadRates as load } from '../src/rates';\nload();" }],
    [
      'tests',
      'a test imports it from an index',
      { 'src/all.ts': "export * from './rates';", 'test/a.test.ts': calling('loadRates', '../src/all') },
    ],
    [
      'tests',
      'a test calls its caller',
      { 'src/rates.ts': `${RATES}export const refresh = () => loadRates();`, 'test/a.test.ts': calling('refresh') },
    ],
    ['tests', 'a test calls the method', { ...method, 'test/a.test.ts': "import { app } from '../src/main';\napp.rates.reload();" }],
    ['tests', 'only a test imports its file', { ...own, 'test/a.test.ts': calling('loadFees', '../src/fees') }],
    ['browser code', 'a page calls it', { 'src/page.tsx': `'use client';\n${calling('loadRates', './rates')}` }],
    ['browser code', 'a component calls it without an import', { 'src/Rates.vue': '<script setup>\nawait loadRates();\n</script>' }],
    [
      'browser code',
      'the browser part of a route calls it',
      { 'src/rates.ts': `${RATES}export function clientLoader() { return loadRates(); }` },
    ],
    ['scripts or tools', 'a script calls it', { 'scripts/backfill.ts': calling('loadRates') }],
    [
      'code that never runs in production',
      'only a branch for development calls it',
      { 'src/rates.ts': `${RATES}if (process.env.NODE_ENV === 'development') loadRates();` },
    ],
    ['tests and scripts or tools', 'both call it', { 'scripts/backfill.ts': calling('loadRates'), 'test/a.test.ts': calling('loadRates') }],
    [
      'scripts or tools',
      'a migration command loads its compiled form',
      {
        'src/rates.ts': 'export const base = 1;',
        'src/orm.config.ts': "import { DataSource } from 'typeorm';\nexport default new DataSource({ type: 'postgres' });",
        'package.json': '{ "private": true, "scripts": { "migrate": "typeorm migration:run -d ./dist/src/orm.config.js" } }',
      },
    ],
    ['tests', 'a test beside it imports the folder', { ...folder, 'src/fees/fees.test.ts': calling('loadFees', '.') }],
    [
      'tests',
      'a test loads it by its path',
      { 'test/a.test.ts': "const { loadRates } = jest.requireActual('../src/rates');\nloadRates();" },
    ],
    [
      'tests',
      'a test gets it from a helper',
      { 'test/kit.ts': "export * from '../src/rates';", 'test/a.test.ts': calling('loadRates', './kit') },
    ],
    ['browser code', 'a template names it', { 'src/Rates.vue': '<template><button @click="loadRates" /></template>' }],
    ['nothing', 'the title of a test has its name', { 'test/a.test.ts': `${calling('base')}it('should loadRates soon', () => {});` }],
    ['nothing', 'a page calls a method of that name', { ...method, 'src/page.tsx': "'use client';\nwindow.location.reload();" }],
    ['nothing', 'a test imports another export', { 'test/a.test.ts': calling('base') }],
    ['nothing', 'a test imports another export of its unused file', { ...own, 'test/a.test.ts': calling('unit', '../src/fees') }],
    ['nothing', 'a test has a function of that name', { 'test/a.test.ts': "function loadRates() {}\nit('loadRates', () => loadRates());" }],
    ['nothing', 'a test names it in a comment', { 'test/a.test.ts': `${calling('base')}// loadRates();` }],
    ['nothing', 'a page has a function of that name', { 'src/page.tsx': "'use client';\nconst { loadRates } = useStore();\nloadRates();" }],
    [
      'nothing',
      'unused functions call each other',
      { 'src/rates.ts': `${RATES}export function a() { b(); loadRates(); }\nexport function b() { a(); }` },
    ],
  ])('is %s if %s', async (expected, _name, files) => {
    expect(await outcome(files)).toBe(expected);
  });

  const inBrowser = {
    'src/rates.ts': 'export const base = 1;',
    'lib/drafts.ts': `export class Drafts {\n  reload() { return fetch('https://rates.acme.dev'); }\n}\n`,
    'lib/page.ts': "import { Drafts } from './drafts';\nwindow.addEventListener('load', () => { document.title = String(new Drafts()); });",
    'old/state.ts': "import { Drafts } from '../lib/drafts';\nexport default function fresh() { return new Drafts(); }",
  };
  const leftover = inBrowser['old/state.ts'];

  it.each<[string, string, Files]>([
    ['browser code', 'only a leftover file imports it too', {}],
    ['nothing', 'the server imports that file', { 'src/rates.ts': "export { default as base } from '../old/state';" }],
    ['nothing', 'that file starts a timer', { 'old/state.ts': `${leftover}\nsetInterval(fresh, 1000);` }],
    ['nothing', 'that file exports a handler', { 'old/state.ts': `${leftover}\nexport const handler = fresh;` }],
    ['nothing', 'a manifest names that file', { 'fly.toml': '[processes]\nold = "tsx old/state.ts"' }],
    [
      'nothing',
      'the browser does not load it after all',
      { 'lib/page.ts': "window.addEventListener('load', () => { document.title = ''; });" },
    ],
  ])('is %s for an uncalled method of a browser class, if %s', async (expected, _name, files) => {
    expect(await outcome({ ...inBrowser, ...files })).toBe(expected);
  });

  it('excuses the fault, and the terminal names the file, also with a baseline', async () => {
    const root = service({ 'test/rates.test.ts': calling('loadRates') });
    await fallacies(root, 'baseline');
    const { code, stdout } = await fallacies(root, 'check');
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^Not counted: 1 fault in .{1,80}$/m)]);
  });
});

describe('what 0.15.0 stored for a hotspot in unused code', () => {
  const answer = (id: string, said: string, line: number, digest: string): string =>
    `  ${id}:\n    answer: ${said}\n    why: Read at the meeting.\n    by: bo\n    on: 2026-01-04\n    places:\n      - at: src/rates.ts:${line}\n        digest: ${digest}\n`;
  const stored = {
    'src/rates.ts': RATES + load('loadFees', 'fees'),
    'design-review.yml': [
      'version: 1\nhotspots:\n',
      answer(
        '5fbec3f50fa8317841bb1a3a920b64fa',
        'yes',
        3,
        '2:e2d3fb3745f71cfd.1b7e1a.ca8e.3ff1.0ee825.9af709.3a209ed6fb08.903a664f3ddcb435..21.1.1.0.12.0.15.0.4f53.549fcf21.0b5d32.549fcf.549fcf.235660.85eead7ededecd2e.5.1.1.',
      ),
      answer(
        'b031834c5f3617fe8db2a8a9d16c050a',
        'no',
        6,
        '2:33a7b02facfd00c8.d5824b.0b73.87aa.b0428c.9af709.9ed6903afb08.3a20664f42033ddc..21.1.1.0.12.0.15.0.4f53.fef19a57.96ace5.fef19a.fef19a.235660.85eead7ededecd2e.5.1.1.',
      ),
    ].join(''),
  };
  const problemLines = ({ pageProblems }: Review) => pageProblems.flatMap(({ places }) => places.map(({ at }) => at.line));

  it('holds for the finding: a yes dismisses it, and a no stays a risk', async () => {
    const review = await reviewOf(service(stored));
    expect(problemLines(review)).toEqual([6]);
    expect(review.reviewerRisks).toMatchObject([{ at: { line: 6 } }]);
  });

  it('dismisses nothing once the code is called', async () => {
    const review = await reviewOf(service({ ...stored, 'src/main.ts': MAIN.replaceAll('base', 'loadRates') }));
    expect(problemLines(review)).toEqual([3, 6]);
  });
});
