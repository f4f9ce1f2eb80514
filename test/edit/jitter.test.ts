import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { Linter } from 'eslint';
import type { Log } from 'sarif';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import plugin from '../../src/eslint/index.ts';
import { checkJson } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const HELPERS = `const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const nap = (ms = 1000) => sleep(ms);
const backoff = (attempt) => sleep(100 * 2 ** attempt);
const delayFor = (error, attempt) => error.retryAfter ?? 100 * 2 ** attempt;
`;
const loop = (wait: string): string => `${HELPERS}
export async function load(url, options) {
  for (let attempt = 0; attempt < 5; attempt++) {
    try { return await fetch(url); } catch (error) { ${wait} }
  }
}`;
const TIMER = `${HELPERS}
export async function load(url, attempt = 0) {
  try { return await fetch(url); } catch { if (attempt < 5) setTimeout(() => load(url, attempt + 1), 100 * 2 ** attempt); }
}`;
const project = (code: string): string => scratch({ 'package.json': '{}', 'a.js': code });

async function fix(code: string): Promise<{ edited: string; stdout: string }> {
  const cwd = project(code);
  const { stdout } = await runCli(['fix', '--rule', 'require-jitter'], { cwd, analyse });
  return { edited: readFileSync(join(cwd, 'a.js'), 'utf8'), stdout };
}

/** Runs the code against a peer that always fails, and returns the durations of its timers. */
async function delaysOf(code: string, random: number, retryAfter?: number, warn: (text: unknown) => unknown = () => 0): Promise<number[]> {
  const delays: number[] = [];
  runInNewContext(`Math.random = () => ${random}; ${code.replace('export ', '')}; load('url');`, {
    console: { warn },
    fetch: () => Promise.reject(Object.assign(new Error('down'), { retryAfter })),
    setTimeout: (callback: () => void, ms: number) => {
      delays.push(ms);
      callback();
    },
  });
  await new Promise((resolve) => setImmediate(resolve));
  return delays;
}

describe('jitter for a hand-written delay', () => {
  it.each([
    ...[
      'await nap(500);',
      'await sleep(1000 - 10 + attempt * 100);',
      'await sleep(100 << attempt);',
      'await sleep(attempt > 1 ? 900 : 300);',
      'await sleep(// why (\n 101 * 1.5 ** attempt,\n);',
      'await sleep(1e8 * 2 ** attempt);',
      'const ms = Math.min(100 * 2 ** attempt, 400); await new Promise((done) => setTimeout(done, ms));',
    ].map((wait) => [wait, loop(wait)]),
    ['a timer that starts the next attempt', TIMER],
  ])('only lengthens %s', async (_, code) => {
    const { edited, stdout } = await fix(code);
    expect(stdout).toContain('Fixed 1 finding in 1 file. No findings left.');
    expect(edited).toContain(HELPERS);
    const before = await delaysOf(code, 0);
    expect(before).toHaveLength(5);
    expect(await delaysOf(edited, 0)).toEqual(before.map(Math.ceil));
    expect(await delaysOf(edited, 1)).toEqual(before.map((ms) => Math.min(Math.ceil(ms * 1.5), 2 ** 31 - 1)));
  });

  it.each([
    ['100 * 2 ** attempt', '3', false],
    ['options.base * 2 ** attempt', '3', false],
    ['attempt * 100', '3', false],
    ['100 * 2 ** attempt', '30', true],
    ['100 * 2 ** attempt', 'options.attempts', true],
  ])('caps %s over %s attempts only if a timer could overflow', async (delay, attempts, isCapped) => {
    const { edited } = await fix(loop(`await sleep(${delay});`).replace('attempt < 5', `attempt < ${attempts}`));
    expect(edited).toContain('Math.random()');
    expect(edited.includes('2 ** 31 - 1')).toBe(isCapped);
  });

  it.each([
    loop('const wait = 100 * 2 ** attempt; console.warn(`again in ${wait} ms`); await sleep(wait);'),
    loop('const wait = 500; console.warn({ wait }.wait); await new Promise((done) => setTimeout(done, wait));'),
    loop('const n = 1, wait = (attempt > n ? 900 : 300); const text = `${Math.round(wait)} ms`; console.warn(text); await sleep(wait);'),
    loop('const wait = [100, 200, 400, 800, 900][attempt]; const { warn } = console; warn(wait.toFixed()); await sleep(wait);'),
    loop('const wait = 100 << attempt; console.warn(wait); if (error.isBusy) await sleep(wait); else await sleep(wait);'),
    TIMER.replace(
      /setTimeout\(\(\) => load.*;/,
      '{ const wait = 100 * 2 ** attempt; console.warn(wait); setTimeout(() => load(url, attempt + 1), wait); }',
    ),
  ])('keeps the log true: %#', async (code) => {
    const { edited, stdout } = await fix(code);
    expect(stdout).toContain('Fixed 1 finding in 1 file. No findings left.');
    const logged: number[] = [];
    const waited = await delaysOf(edited, 1, undefined, (text) => logged.push(Number(/\d+/.exec(String(text))[0])));
    expect(waited).toEqual((await delaysOf(code, 0)).map((ms) => ms * 1.5));
    expect(logged).toEqual(waited);
  });

  it('drops `as const` from an initialiser that is no literal any more', async () => {
    const cwd = scratch({ 'package.json': '{}', 'a.ts': loop('const wait = 500 as const; console.warn(wait); await sleep(wait);') });
    await runCli(['fix', '--rule', 'require-jitter'], { cwd, analyse });
    expect(readFileSync(join(cwd, 'a.ts'), 'utf8')).toContain('const wait = Math.ceil(500 * (1 + Math.random() / 2));');
  });

  it.each([
    'const wait = 100 * 2 ** attempt; if (wait > 900) throw error; await sleep(wait);',
    'const wait = 100 * 2 ** attempt; console.warn(attempt); await sleep(wait);',
    'const wait = attempt * 1000; console.warn(`attempt ${attempt} of ${options.max}`); await sleep(wait);',
  ])('leaves the constant alone in %s', async (wait) => {
    expect((await fix(loop(wait))).edited).toContain(wait.replace('sleep(wait)', 'sleep(Math.ceil(wait * (1 + Math.random() / 2)))'));
  });

  it.each([
    loop('const wait = 100 * 2 ** attempt; console.warn(wait); if (wait > 900) throw error; await sleep(wait);'),
    loop('const wait = 100 * 2 ** attempt; console.warn(wait); options.last = wait; await sleep(wait);'),
    loop('const seconds = 2 ** attempt; console.warn(`again in ${seconds} s`); await sleep(seconds * 1000);'),
    loop('const seconds = 2 ** attempt, wait = 1000 * seconds; console.warn(`again in ${seconds} s`); await sleep(wait);'),
    loop('console.warn(`again in ${options.delay} ms`); await sleep(options.delay);'),
    loop('console.warn(`again in ${100 * 2 ** attempt} ms`); await sleep(100 * 2 ** attempt);'),
    loop('const { base: wait } = options; console.warn(wait); await sleep(wait);'),
    loop('const { wait = 500 } = options; console.warn(wait); await sleep(wait);'),
    `const WAIT = 700; ${loop('console.warn(WAIT); await sleep(WAIT);')}`,
    `const WAIT = 700; ${loop('const wait = WAIT; console.warn(wait); await sleep(wait);')}`,
    loop('console.warn(wait); await sleep(wait); wait *= 2;').replace('for (', 'let wait = 100; for ('),
  ])('makes no edit that would falsify a log: %#', async (code) => {
    expect(await fix(code)).toEqual({
      edited: code,
      stdout: expect.stringMatching(/^No file was changed. 1 finding left to fix by hand/) as string,
    });
  });

  it.each([
    loop('const wait = 100 * 2 ** attempt; await options.store.pexpire(url, wait + 1500); await sleep(wait);'),
    loop('await options.store.pexpire(url, options.delay * 2); await sleep(options.delay * 2);'),
    loop('const seconds = 2 ** attempt; await options.store.expire(url, seconds + 1); await sleep(seconds * 1000);'),
    loop('const wait = 100 * 2 ** attempt; await options.store.pexpire(url, wait + 1500); await sleep(Math.min(wait, 900));'),
    `const WAITS = [100, 200, 400]; ${loop('await sleep(WAITS[attempt]); options.total += WAITS[attempt];')}`,
    loop('const wait = 100 * 2 ** attempt; options.total += wait; await sleep(wait);'),
    loop('const wait = 100 * 2 ** attempt; await sleep(wait); waited += wait;').replace('for (', 'let waited = 0; for ('),
    loop('const wait = 100 * 2 ** attempt; if (Date.now() + wait > options.deadline) throw error; await sleep(wait);'),
  ])('makes no edit if other code relies on the delay: %#', async (code) => {
    expect((await fix(code)).edited).toBe(code);
  });

  it.each([
    loop('await sleep(wait); wait = Math.min(wait * 2, 900);').replace('for (', 'let wait = 100; for ('),
    `const WAIT = 700; export const rest = () => sleep(WAIT); ${loop('await sleep(WAIT);')}`,
  ])('edits a delay that only sets the next one, or that another pause shares: %#', async (code) => {
    expect((await fix(code)).edited).toContain('Math.random()');
  });

  it('edits the fallback, and not the branch for Retry-After', async () => {
    const { edited } = await fix(loop('if (error.retryAfter) await sleep(error.retryAfter * 1000); else await sleep(100 * 2 ** attempt);'));
    expect(await delaysOf(edited, 1, 2)).toEqual([2000, 2000, 2000, 2000, 2000]);
    expect(await delaysOf(edited, 1)).toEqual([150, 300, 600, 1200, 2400]);
  });

  it.each([
    'await sleep(error.retryAfter ?? 100 * 2 ** attempt);',
    'await sleep(delayFor(error, attempt));',
    'await sleep(Math.min(100 * 2 ** attempt, options.deadline - Date.now()));',
    'await backoff(attempt);',
    'await nap(options.delay);',
  ])('has no edit for %s', async (wait) => {
    expect((await fix(loop(wait))).stdout).toMatch(/^No file was changed. 1 finding left to fix by hand/);
  });

  it('gives the same edit in JSON, SARIF and ESLint', async () => {
    const code = loop('await sleep(500);');
    const [cwd, start, text] = [project(code), code.indexOf('500'), 'Math.ceil(500 * (1 + Math.random() / 2))'];
    const check = async (format: string): Promise<unknown> =>
      JSON.parse((await runCli(['check', '--rule', 'require-jitter', '--format', format], { cwd, analyse })).stdout) as unknown;
    expect(await check('json')).toMatchObject({ findings: [{ suggestion: { replacements: [{ start, end: start + 3, text }] } }] });
    expect(((await check('sarif')) as Log).runs[0]?.results?.[0]?.fixes?.[0]?.artifactChanges[0]?.replacements).toEqual([
      { deletedRegion: { charOffset: start, charLength: 3 }, insertedContent: { text } },
    ]);
    const config: Linter.Config = { plugins: { fallacies: plugin }, rules: { 'fallacies/require-jitter': 'error' } };
    const [message] = new Linter({ cwd }).verify(code, config, join(cwd, 'a.js'));
    expect(message?.suggestions?.[0]?.fix).toEqual({ range: [start, start + 3], text });
  });
});

it.each([
  ['3000', '3000', 2],
  ['3000', '3000 * (1 + Math.random())', 2],
  ['60_000', '3000', 1],
  ['0', '3000', 1],
])('fixes one finding for a wait of %s after a drop and %s after a failure', async (dropped, failed, jittered) => {
  const { edited, stdout } = await fix(`import amqp from 'amqplib';
    export async function connect() {
      try { const link = await amqp.connect(process.env.BROKER); link.on('close', () => setTimeout(connect, ${dropped})); }
      catch { setTimeout(connect, ${failed}); }
    }`);
  expect(edited.match(/Math\.random/g)).toHaveLength(jittered);
  expect(stdout).toContain('Fixed 1 finding in 1 file. No findings left.');
  expect(stdout).not.toContain('timeout');
});

it.each([
  ['4.0.3', 'retry: 4', 1],
  ['4.0.3', "jitter: 'equal'", 0],
  ['4.0.3', "jitter: 'none'", 1],
  ['4.0.3', "jitter: 'equal', backoffType: 'static'", 1],
  ['3.2.1', "jitter: 'equal'", 1],
])('advises the option of retry-axios %s until it works: %s', async (version, options, count) => {
  const root = scratch({
    'package.json': JSON.stringify({ dependencies: { axios: '1.7.0', 'retry-axios': version } }),
    'a.js': `import axios from 'axios'; import * as rax from 'retry-axios';
      export const api = axios.create(); api.defaults.raxConfig = { ${options} }; rax.attach(api);`,
  });
  const { findings } = await checkJson(root, '--rule', 'require-jitter');
  expect(findings.filter(({ message }) => message.includes('`raxConfig`'))).toHaveLength(count);
});
