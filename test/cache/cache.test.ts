import { readdirSync, readFileSync, rmSync, symlinkSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { cacheDirectory } from '../../src/cache/index.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';
import { check, checkBoth, write } from './cached-check.ts';

const FETCH = "export const load = () => fetch('https://billing.acme.dev/due');\n";
const FILES = {
  '.git/': '',
  'package.json': '{ "name": "shop", "dependencies": { "express": "^4.0.0", "axios": "^1.0.0" } }',
  'tsconfig.json': '{ "extends": "./absent.json" }',
  'src/client.ts': "import axios from 'axios';\nimport { timeout } from '../test/limits';\naxios.get('https://a.acme.dev', { timeout });\n",
  'src/load.ts': FETCH,
  'test/limits.ts': 'export const timeout = 5;\n',
  'test/load.test.ts': 'it("loads", () => {});\n',
};

async function warmed(files: Readonly<Record<string, string>> = FILES): Promise<{ root: string; cache: string; before: string }> {
  const [root, cache] = [scratch(files), scratch()];
  const { reused, output } = await check(root, '--cache-location', cache);
  expect([reused, output.code]).toEqual(['nothing', 1]);
  return { root, cache, before: output.stdout };
}

function entries(cache: string): string[] {
  const directory = path.join(cache, 'fallacies-results');
  return readdirSync(directory)
    .filter((name) => name.endsWith('.gz'))
    .map((name) => path.join(directory, name));
}

describe('a cached result', () => {
  it('serves every format, in another checkout too', async () => {
    const { cache } = await warmed();
    const other = scratch(FILES);
    for (const format of ['terminal', 'json', 'github']) {
      expect((await checkBoth(other, cache, '--format', format)).reused).toBe('everything');
    }
    // These two have a result of their own, without hotspots.
    expect((await checkBoth(other, cache, '--format', 'sarif')).reused).toBe('verdicts');
    expect((await checkBoth(other, cache, '--format', 'gitlab')).reused).toBe('everything');
  });

  it.each([
    ['src/new.ts', FETCH],
    ['src/load.ts', `// fallacies-ignore require-timeout -- bounded by the proxy\n${FETCH}`],
    ['test/limits.ts', 'export const timeout = 0;\n'],
    ['fallacies.config.json', '{ "rules": { "require-timeout": "off" } }'],
    ['tsconfig.json', '{}'],
    ['.git/info/exclude', 'load.ts'],
  ])('is recomputed when %s changes', async (file, text) => {
    const { root, cache, before } = await warmed();
    write(root, file, text);
    const { reused, output } = await checkBoth(root, cache);
    expect(reused).toBe('nothing');
    expect(output.stdout).not.toBe(before);
  });

  it('is recomputed when a template moves a Lambda layer', async () => {
    const template = (folder: string) =>
      `Resources:\n  Shared:\n    Type: AWS::Serverless::LayerVersion\n    Properties:\n      ContentUri: ${folder}/\n`;
    const { root, cache, before } = await warmed({
      ...FILES,
      'template.yaml': template('slow'),
      'slow/limits.js': 'export const timeout = 0;\n',
      'fast/limits.js': 'export const timeout = 5000;\n',
      'src/client.ts': FILES['src/client.ts'].replace('../test/limits', '/opt/limits.js'),
    });
    write(root, 'template.yaml', template('fast'));
    const { output } = await checkBoth(root, cache);
    expect([before, output.stdout].map((text) => text.includes('timeout disabled'))).toEqual([true, false]);
  });

  it.each([['--preset', 'all'], ['--context', 'test'], ['--rule', 'require-backoff'], ['src/load.ts']])(
    'does not serve %s',
    async (...flags) => {
      const { root, cache } = await warmed();
      expect((await checkBoth(root, cache, ...flags)).reused).toBe('nothing');
    },
  );

  it('keeps its verdicts when a test changes, and still knows their inputs', async () => {
    const { root, cache } = await warmed();
    write(root, 'test/load.test.ts', FETCH);
    expect((await checkBoth(root, cache)).reused).toBe('verdicts');
    expect((await checkBoth(root, cache)).reused).toBe('everything');
    write(root, 'tsconfig.json', '{}');
    expect((await checkBoth(root, cache)).reused).toBe('nothing');
  });

  it('is not stored when a file changes during the run', async () => {
    const [root, cache] = [scratch(FILES), scratch()];
    const onProgress = (): void => write(root, 'package.json', '{}');
    const { stderr } = await runCli(['check', '--cache-location', cache], {
      cwd: root,
      analyse: (options, stages) => analyse({ ...options, onProgress }, stages),
    });
    expect(stderr).toContain('results are not cached: files that the analysis reads changed during the run');
    expect(entries(cache)).toEqual([]);
  });

  it('is neither read nor written with --no-cache', async () => {
    const { root, cache } = await warmed();
    const before = entries(cache);
    expect((await check(root, '--cache-location', cache, '--no-cache')).reused).toBe('nothing');
    expect(entries(cache)).toEqual(before);
  });
});

describe('the cache directory', () => {
  it.each<[string, (bytes: Buffer) => Uint8Array]>([
    ['empty', () => Buffer.alloc(0)],
    ['truncated', (bytes) => bytes.subarray(0, -20)],
    ['altered', (bytes) => bytes.map((byte, index) => (index === 200 ? byte ^ 0xff : byte))],
  ])('recovers from %s entries', async (_, damage) => {
    const { root, cache } = await warmed();
    for (const file of entries(cache)) writeFileSync(file, damage(readFileSync(file)));
    expect((await checkBoth(root, cache)).reused).toBe('nothing');
    expect((await checkBoth(root, cache)).reused).toBe('everything');
  });

  it('is named in a warning if it is unusable', async () => {
    const { root, before } = await warmed();
    const { output } = await check(root, '--cache-location', 'package.json');
    expect([output.code, output.stdout]).toEqual([1, before]);
    expect(output.stderr).toMatch(/results are not cached: cannot write to .*package\.json/);
  });

  it('keeps the last four states of a repository', async () => {
    const { root, cache } = await warmed();
    const reused: string[] = [];
    for (const state of [1, 2, 3, 4, 5, 2, 1]) {
      write(root, 'src/load.ts', `${FETCH}// ${state}`);
      reused.push((await check(root, '--cache-location', cache)).reused);
    }
    expect(reused.slice(-2)).toEqual(['everything', 'nothing']);
  });

  it('is bounded in size and count, and loses no other file', async () => {
    const name = (index: number): string => `fallacies-results/${String(index).padStart(64, '0')}-${'0'.repeat(16)}.gz`;
    const cache = scratch(Object.fromEntries(Array.from({ length: 510 }, (_, index) => [name(index), ''])));
    for (const file of entries(cache)) utimesSync(file, 1, 1);
    truncateSync(path.join(cache, name(0)), 200_000_000);
    write(cache, 'fallacies-results/notes.txt', 'mine');
    const root = scratch(FILES);
    await check(root, '--cache-location', cache);
    expect(entries(cache)).toHaveLength(500);
    expect(entries(cache)).not.toContain(path.join(cache, name(0)));
    expect(readFileSync(path.join(cache, 'fallacies-results/notes.txt'), 'utf8')).toBe('mine');
    expect((await check(root, '--cache-location', cache)).reused).toBe('everything');
  });

  it('may lie inside the repository if the user names it', async () => {
    const root = scratch(FILES);
    await check(root, '--cache-location', 'tmp/results');
    expect((await checkBoth(root, 'tmp/results')).reused).toBe('everything');
  });

  it('never lies inside the checkout by default', () => {
    const [checkout, outside] = [scratch(FILES), scratch()];
    symlinkSync(path.join(checkout, 'test'), path.join(outside, 'link'));
    const chosen = (fallback: string): string | undefined =>
      cacheDirectory({ root: path.join(checkout, 'src'), cwd: checkout, env: {}, fallback });
    expect(chosen(outside)).toBe(outside);
    expect(chosen('.cache/fallacies')).toBeUndefined();
    expect(chosen(path.join(outside, 'link/fallacies'))).toBeUndefined();
    rmSync(path.join(checkout, '.git'), { recursive: true });
    expect(chosen('src/.cache')).toBeUndefined();
  });
});
