import { execFile, execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { cliFile, runDist } from '../support/dist-cli.ts';
import { scratch } from '../support/scratch.ts';

const FILES = { 'package.json': '{}', 'src/load.js': "export const load = () => fetch('https://billing.acme.dev/due');\n" };

const node = (argv: readonly string[], cwd: string, env: NodeJS.ProcessEnv): Promise<{ stdout: string; stderr: string }> =>
  promisify(execFile)(process.execPath, argv, { cwd, env: { ...process.env, ...env } });

it('concurrent runs leave a cache that answers without the engine or the compiler', async () => {
  const cwd = scratch(FILES);
  const env = { FALLACIES_CACHE_LOCATION: scratch() };
  const argv = ['check', '--fail-on', 'never'];
  const [first, second] = await Promise.all([node([cliFile, ...argv], cwd, env), node([cliFile, ...argv], cwd, env)]);
  expect(first.stdout).toContain('require-timeout');
  expect(second.stdout).toBe(first.stdout);

  const { stdout, stderr: loaded } = runDist(argv, { cwd, env: { ...env, NODE_DEBUG: 'esm,module' } });
  expect(stdout).toBe(first.stdout);
  expect(loaded).toContain('chunks/run-check-');
  expect(loaded.match(/chunks\/engine-|typescript\.js/g)).toBeNull();
});

it('configs.recommended reuses the analysis of an earlier process', async () => {
  const plugin = new URL('../../dist/eslint.js', import.meta.url).href;
  const config = `import plugin from '${plugin}';\nexport default [plugin.configs.recommended, { rules: { 'fallacies/require-timeout': 'warn' } }];`;
  const cwd = scratch({ ...FILES, 'eslint.config.mjs': config });
  const cache = scratch();
  const eslint = path.resolve(import.meta.dirname, '../../node_modules/eslint/bin/eslint.js');
  const lint = async (): Promise<{ stdout: string; entries: string[] }> => {
    const { stdout } = await node([eslint, 'src'], cwd, { FALLACIES_CACHE_LOCATION: cache });
    return { stdout, entries: readdirSync(path.join(cache, 'fallacies-results')).filter((name) => name.endsWith('.gz')) };
  };
  const first = await lint();
  expect(first.stdout).toContain('require-timeout');
  expect(first.entries).not.toEqual([]);
  // A miss would add entries.
  expect(await lint()).toEqual(first);
});

it('a review that the shell redirects into the repository leaves a cache that answers without the engine', () => {
  const cwd = scratch({ ...FILES, '.git/': '' });
  const env = { FALLACIES_CACHE_LOCATION: scratch() };
  execFileSync('sh', ['-c', '"$0" "$1" review > review.md', process.execPath, cliFile], { cwd, env: { ...process.env, ...env } });
  const { stdout, stderr: loaded } = runDist(['answer', '--list'], { cwd, env: { ...env, NODE_DEBUG: 'esm' } });
  expect(stdout).toContain('no-timeout');
  expect(loaded).toContain('chunks/reviewer-');
  expect(loaded).not.toContain('chunks/fresh-evidence-');
});

describe('compiled code', () => {
  const OFF = { FALLACIES_CACHE: '', FALLACIES_CACHE_LOCATION: '', NODE_COMPILE_CACHE: '', NODE_DEBUG_NATIVE: 'COMPILE_CACHE' };
  const codeIn = (folder: string) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /fallacies-code./.test(name));
  const check = (cwd: string, home: string, flags: readonly string[] = [], env = {}) =>
    node([cliFile, 'check', '--fail-on', 'never', ...flags], cwd, { ...OFF, HOME: home, XDG_CACHE_HOME: home, ...env });

  it("is kept in the user's cache, and the next run takes the compiler from there", async () => {
    const home = scratch();
    const first = await check(scratch(FILES), home);
    const second = await check(scratch({ ...FILES, 'notes.js': '' }), home);
    expect(first.stderr).not.toContain('typescript.js was accepted');
    expect(second.stderr).toContain('typescript.js was accepted');
  });

  it.each([
    ['--no-cache', ['--no-cache'], {}],
    ['--cache-location', ['--cache-location', 'kept'], {}],
    ['FALLACIES_CACHE=0', [], { FALLACIES_CACHE: '0' }],
    ['FALLACIES_CACHE_LOCATION', [], { FALLACIES_CACHE_LOCATION: 'kept' }],
  ])('is not kept under %s', async (_name, flags, env) => {
    const [cwd, home] = [scratch(FILES), scratch()];
    expect((await check(cwd, home, flags, env)).stderr).not.toContain('[compile cache]');
    expect([...codeIn(home), ...codeIn(cwd)]).toEqual([]);
  });

  it('is not kept in the analysed checkout, wherever the command starts', async () => {
    const root = scratch({ ...FILES, '.git/': '', 'home/': '' });
    await check(scratch(), path.join(root, 'home'), [root]);
    expect(codeIn(root)).toEqual([]);
  });

  it.each([
    ['that others can write', (folder: string) => chmodSync(mkdirSync(folder, { recursive: true }) ?? folder, 0o770)],
    ['that others can replace', (folder: string) => chmodSync(path.dirname(folder), 0o777)],
    ['that is a link', (folder: string) => symlinkSync(scratch(), folder)],
  ])('is neither read from nor kept in a folder %s', async (_name, prepare) => {
    const home = scratch({ 'fallacies/': '' });
    prepare(path.join(home, 'fallacies/fallacies-code'));
    const { stdout, stderr } = await check(scratch(FILES), home);
    expect(stdout).toContain('require-timeout');
    expect(stderr).not.toContain('[compile cache]');
  });
});
