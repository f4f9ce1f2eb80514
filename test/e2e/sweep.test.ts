import { spawnSync } from 'node:child_process';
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

function sweep(base: string, build: string, list = 'acme/shop\t0123abc\r\n') {
  const corpus = scratch({ 'list.tsv': list, 'acme+shop/src/index.js': `export const load = (url) => fetch(url);` });
  const flags = [corpus, '--base', base, '--build', build, '--list', path.join(corpus, 'list.tsv')];
  return spawnSync(process.execPath, ['bench/run.mjs', 'bench/sweep/sweep.ts', ...flags], { cwd: CHECKOUT, encoding: 'utf8' });
}

it('prints only totals for two builds that agree', () => {
  const { status, stdout } = sweep(buildWith(), buildWith());
  expect(stdout).toMatch(/^repositories: 1\ninternal faults: 0 → 0\nblocking findings: 1 → 1, 0 lost and 0 gained\n[^]*ratio \d\.\d\d\n$/);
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
  expect(stdout).toContain('internal faults: 0 → 1');
  expect(status).toBe(1);
});

it('refuses a list with a repository that is not checked out', () => {
  const { status, stderr } = sweep(buildWith(), buildWith(), 'acme/shop\nacme/bank\n');
  expect(stderr).toContain('acme+bank does not exist');
  expect(status).toBe(2);
});
