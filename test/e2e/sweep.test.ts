import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { scratch } from '../support/scratch.ts';

const CHECKOUT = path.resolve(import.meta.dirname, '../..');

/** A checkout whose command line is the built one, with further flags. */
const buildWith = (...flags) =>
  scratch({
    'package.json': '{ "type": "module" }',
    'dist/cli.js': `process.argv.push(...${JSON.stringify(flags)}); await import('${pathToFileURL(path.join(CHECKOUT, 'dist/cli.js')).href}');`,
  });

function sweep(base: string, build: string, list = 'acme/shop\t0123abc\r\n', ...more: readonly string[]) {
  const corpus = scratch({ 'list.tsv': list, 'acme+shop/src/index.js': `export const load = (url) => fetch(url);` });
  const flags = [corpus, '--base', base, '--build', build, '--list', path.join(corpus, 'list.tsv'), ...more];
  return spawnSync(process.execPath, ['bench/run.mjs', 'bench/sweep/sweep.ts', ...flags], { cwd: CHECKOUT, encoding: 'utf8' });
}

it('prints only totals for two builds that agree', () => {
  const { status, stdout } = sweep(buildWith(), buildWith());
  expect(stdout).toMatch(
    /^repositories: 1\ninternal faults and other causes of incomplete runs: 0 → 0\nblocking findings: 1 → 1, 0 lost and 0 gained\n[^]*ratio \d\.\d\d\n$/,
  );
  expect(status).toBe(0);
});

it('names a blocking finding that is lost', () => {
  const { status, stdout } = sweep(buildWith(), buildWith('--rule', 'require-jitter'));
  expect(stdout).toMatch(/^acme\+shop\n {2}- src\/index\.js:1:30 require-timeout /);
  expect(stdout).toContain('1 → 0, 1 lost and 0 gained');
  expect(status).toBe(1);
});

it('counts a build that gives no report as a fault', () => {
  const { status, stdout } = sweep(buildWith(), buildWith('--no-such-flag'));
  expect(stdout).toContain('! check ended with 2');
  expect(stdout).toContain('internal faults and other causes of incomplete runs: 0 → 1');
  expect(status).toBe(1);
});

it('refuses a list with a repository that is not checked out', () => {
  const { status, stderr } = sweep(buildWith(), buildWith(), 'acme/shop\nacme/bank\n');
  expect(stderr).toContain('acme+bank does not exist');
  expect(status).toBe(2);
});

/** A checkout that reports nothing, and claims these CPU times in its runs, in seconds. */
const buildTaking = (seconds: readonly number[], files = {}) =>
  scratch({
    ...files,
    'package.json': '{ "type": "module" }',
    'dist/runs': '',
    'dist/cli.js': `import fs from 'node:fs';
      const runs = new URL('runs', import.meta.url);
      const usage = { ...process.resourceUsage(), systemCPUTime: 0, userCPUTime: ${JSON.stringify(seconds)}[fs.statSync(runs).size] * 1e6 };
      process.resourceUsage = () => usage;
      fs.appendFileSync(runs, '.');
      fs.writeFileSync(process.argv.at(-1), '{}');`,
  });
const runsOf = (build: string) => readFileSync(path.join(build, 'dist/runs'), 'utf8').length;

it('names a repository that is slower by more than 1.3 in two runs', () => {
  const { status, stdout } = sweep(buildTaking([10, 10]), buildTaking([14, 15]));
  expect(stdout).toMatch(/^acme\+shop\n {2}> slower by more than 1\.3: 10\.0 s → 14\.0 s, then 10\.0 s → 15\.0 s\n/);
  expect(stdout).toContain('\nslower by more than 1.3: 1\n');
  expect(status).toBe(1);
});

it.each([[[12.5]], [[20, 12.5]]])('does not name one that takes %j s against 10 s', (seconds) => {
  const build = buildTaking(seconds);
  const { status, stdout } = sweep(buildTaking([10, 10]), build);
  expect(stdout).toMatch(/^repositories: 1\n[^]*\nslower by more than 1\.3: 0\n/);
  expect([status, runsOf(build)]).toEqual([0, seconds.length]);
});

it.each([
  [10, 1],
  [20, 0],
])('runs the base again if a stored time suggests a slowdown, and believes its %i s', (again, status) => {
  const stored = { findings: [], hotspots: [], faults: [], cpuSeconds: 10 };
  const base = buildTaking([again], { 'dist/swept/acme+shop.json': JSON.stringify(stored) });
  expect(sweep(base, buildTaking([20, 20]), undefined, '--reuse').status).toBe(status);
  expect(runsOf(base)).toBe(1);
});
