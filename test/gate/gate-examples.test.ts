/** One example of each thing that a gate does with a change. The tables and properties behind them run with `--all`. */
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { LIMITS } from '../../src/discover/limits.ts';
import { commitAll, fetching, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { CHARGE, declaration, HEAD, PROJECT, RULES } from '../support/several-writes.ts';

const SINCE: readonly string[] = ['--new-since', 'HEAD'];
const OLD: Readonly<Record<string, string>> = { 'package.json': '{}', 'old.js': fetching('old') };
const options = (text: string): string => `export const options = ${text};\n`;

it('shows an accepted retry again once a write is added to it', async () => {
  const visit = 'await prisma.visit.create({ data: { guest } });';
  const root = scratch({ ...PROJECT, 'src/admit.ts': HEAD + declaration('admit', 'loop', [visit]) });
  await fallacies(root, 'baseline', ...RULES);
  expect(await reported(root, ...RULES)).toEqual([]);
  write(root, 'src/admit.ts', HEAD + declaration('admit', 'loop', [visit, CHARGE]));
  const { code, stderr } = await fallacies(root, 'check', ...RULES);
  expect([code, stderr]).toEqual([1, expect.stringContaining('is shown again because a write was added to it')]);
});

it('takes a moved and renamed function for old, and a fault beside it for new', async () => {
  const root = commitAll(scratch(OLD));
  rmSync(path.join(root, 'old.js'));
  write(root, 'lib/moved.js', fetching('old').replace('load', 'read'));
  write(root, 'new.js', fetching('new'));
  expect(await reported(root, ...SINCE)).toEqual(['new.js:2']);
});

it('takes an extracted route handler for old at both gates, unless it now writes', async () => {
  const serving = (handler: string): string => `import express from 'express';\nexpress().get('/rates', ${handler}).listen(80);\n`;
  const handler = (init = ''): string => `async (req, res) => res.json(await fetch('https://rates.example/today'${init}))`;
  const root = commitAll(scratch({ 'package.json': '{}', 'a.js': serving(handler()) }));
  await fallacies(root, 'baseline');
  write(root, 'a.js', `import { rates } from './b.js';\n${serving('rates')}`);
  const gates = async () => [await reported(root), await reported(root, '--no-baseline', ...SINCE)];
  write(root, 'b.js', `export const rates = ${handler()};\n`);
  expect(await gates()).toEqual([[], []]);
  write(root, 'b.js', `export const rates = ${handler(", { method: 'POST' }")};\n`);
  expect(await gates()).toEqual([['b.js:1'], ['b.js:1']]);
});

it('takes no call for one of an extracted method because it has the same name', async () => {
  const slack = (methods: string): string => `export class Slack {\n${methods}\n}\n`;
  const request = "() {\n  return fetch('https://slack.example/post');\n}";
  const routes = (status: string): string =>
    `import { Slack } from './slack.js';\nexport const route = async (req, res) => res${status}.send(await new Slack().load());\n`;
  const root = commitAll(scratch({ 'package.json': '{}', 'slack.js': slack(`load${request}`), 'routes.js': routes('') }));
  await fallacies(root, 'baseline');
  write(root, 'slack.js', slack(`load() {\n  return this.send();\n}\nsend${request}`));
  write(root, 'routes.js', routes('.status(200)'));
  expect([await reported(root), await reported(root, '--no-baseline', ...SINCE)]).toEqual([[], []]);
});

it.each([
  ['is added', 'export const news = () => [];', []],
  [
    'went through a sound helper',
    "import { timed } from './timed.js';\nexport const news = () => timed('https://news.example');",
    ['http.js:1'],
  ],
])('judges an extracted function that gains a call which %s', async (_, earlier, shown) => {
  const root = commitAll(
    scratch({
      'package.json': '{}',
      'timed.js': 'export const timed = (url) => fetch(url, { signal: AbortSignal.timeout(900) });',
      'rates.js': "export const rates = () => fetch('https://rates.example');",
      'news.js': earlier,
    }),
  );
  write(root, 'http.js', 'export const getJson = (url) => fetch(url);');
  for (const name of ['rates', 'news'])
    write(root, `${name}.js`, `import { getJson } from './http.js';\nexport const ${name} = () => getJson('https://${name}.example');`);
  expect(await reported(root, ...SINCE)).toEqual(shown);
});

it('follows a call into a function that is named like the method of a library', async () => {
  const load = (get: string): string =>
    `import axios from 'axios';\nexport const load = async () => [await ${get}('https://rates.example'), await axios.get('https://tides.example', { timeout: 900 })];\n`;
  const root = scratch({ 'package.json': '{}', 'a.js': load('axios.get') });
  expect((await fallacies(root, 'baseline')).stdout).toContain('1 accepted');
  write(root, 'a.js', `import { get } from './b.js';\n${load('get')}`);
  write(root, 'b.js', "import axios from 'axios';\nexport const get = (url) => axios.get(url);\n");
  expect(await reported(root)).toEqual([]);
});

it('lets no write take the place of a read whose entry does not record its request', async () => {
  const load = (call: string): string => `export const load = async () => await ${call}('https://rates.example/today');\n`;
  const root = scratch({ 'package.json': '{}', 'a.js': load('fetch') });
  await fallacies(root, 'baseline');
  const stored = JSON.parse(readFileSync(path.join(root, 'fallacies-baseline.json'), 'utf8')) as unknown;
  const earlier = JSON.stringify(stored, (key, value: unknown) => (['sends', 'effect'].includes(key) ? undefined : value));
  write(root, 'fallacies-baseline.json', earlier);
  expect(await reported(root)).toEqual([]);
  write(root, 'a.js', `const send = (url) => fetch(url, { method: 'POST' });\n${load('send')}`);
  expect(await reported(root)).toEqual(['a.js:1']);
});

it('reports only the changed files under --changed', async () => {
  const root = commitAll(scratch(OLD));
  write(root, 'new.js', fetching('new'));
  expect(await reported(root, '--changed', 'HEAD')).toEqual(['new.js:2']);
});

it('gives the same report with the cache of the merge base as without', async () => {
  const [root, cache] = [commitAll(scratch(OLD)), ['--cache-location', scratch()]];
  await fallacies(root, 'check', ...cache);
  write(root, 'new.js', fetching('new'));
  const report = await checkJson(root, ...SINCE, ...cache);
  expect(report).toMatchObject({ findings: [{ location: { path: 'new.js' } }], summary: { preexisting: 1 } });
  expect(report).toEqual(await checkJson(root, ...SINCE, '--no-cache'));
});

it('counts a finding as old if the merge base could not decide it', async () => {
  const send = `import { Queue } from 'bullmq';
import { options } from './options.js';
const queue = new Queue('mail', { connection: options });
export const send = async (mail) => await queue.add('send', mail);\n`;
  const root = commitAll(scratch({ 'package.json': '{ "dependencies": { "bullmq": "^5.0.0" } }', 'send.js': send }));
  write(root, 'options.js', options('{}'));
  const { code, stderr } = await fallacies(root, 'check', ...SINCE);
  expect([code, stderr]).toEqual([0, expect.stringContaining('send.js:3 counts as old')]);
});

it('says why a finding on an unchanged line is new', async () => {
  const load = `import axios from 'axios';
import { options } from './options.js';
export const load = () => axios.get('https://a.example/items', options);\n`;
  const root = commitAll(scratch({ 'package.json': '{}', 'load.js': load, 'options.js': options('{ timeout: 3000 }') }));
  write(root, 'options.js', options('{}'));
  expect(await fallacies(root, 'check', ...SINCE)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('This line is unchanged.') as unknown,
  });
});

it('prints a command that accepts the failing file, after which the run passes', async () => {
  const root = scratch(OLD);
  await fallacies(root, 'baseline');
  write(root, 'new.js', fetching('new'));
  expect((await fallacies(root, 'check')).stdout).toContain('npx --no-install fallacies baseline new.js\n');
  await fallacies(root, 'baseline', 'new.js');
  expect((await fallacies(root, 'check')).code).toBe(0);
});

it('calls a run incomplete if it could not read a file', async () => {
  const root = scratch({ 'package.json': '{}', 'one.js': options('1'), 'large.js': ' '.repeat(LIMITS.fileSize + 1) });
  expect((await fallacies(root, 'check')).stdout).toMatch(/^Incomplete: 1 file was not checked in full/m);
});
