import { chmodSync, mkdirSync, readdirSync, symlinkSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Io } from '../../src/cli/io.ts';
import { run } from '../../src/cli/run.ts';
import { scratch } from '../support/scratch.ts';

const FILES = { '.git/': '', 'api/package.json': '{}', 'api/a.ts': 'export {};', 'cache/': '' };
const FOLDER = 'fallacies-compiled';

/** The directories that a successful check gives to Node. */
async function enabledBy(argv: readonly string[], given: Partial<Io>): Promise<readonly string[]> {
  const enabled: string[] = [];
  const output = { isTerminal: false, write: () => Promise.resolve() };
  const io: Io = {
    cwd: scratch(FILES),
    env: {},
    stdout: output,
    stderr: output,
    readStdin: () => Promise.resolve(''),
    today: () => '2026-03-01',
    enableCompileCache: (directory) => enabled.push(directory),
    ...given,
  };
  expect(await run(['check', ...argv], io)).toBe(0);
  return enabled;
}

describe('the compile cache', () => {
  it('is in the default or the named cache directory, and shared between repositories', async () => {
    const cacheDirectory = scratch();
    const enabled = await enabledBy([], { cacheDirectory });
    expect(enabled.map((directory) => path.dirname(directory))).toEqual([path.join(cacheDirectory, FOLDER)]);
    expect(await enabledBy(['--cache-location', cacheDirectory], { cacheDirectory: scratch() })).toEqual(enabled);
  });

  it.each([
    [['--no-cache'], {}],
    [[], { FALLACIES_CACHE: '0' }],
    [[], { NODE_DISABLE_COMPILE_CACHE: '1' }],
    [[], { NODE_COMPILE_CACHE: 'elsewhere' }],
  ])('is not created with %j %j', async (argv, env) => {
    const cacheDirectory = scratch();
    expect(await enabledBy(argv, { cacheDirectory, env })).toEqual([]);
    expect(readdirSync(cacheDirectory)).not.toContain(FOLDER);
  });

  it('is never inside the checkout under review', async () => {
    const checkout = scratch(FILES);
    const inside = path.join(checkout, 'cache');
    const link = path.join(scratch(), 'link');
    symlinkSync(inside, link, 'junction');
    expect(await enabledBy(['--cache-location', '../cache'], { cwd: path.join(checkout, 'api') })).toEqual([]);
    expect(await enabledBy(['--cache-location', link], { cwd: checkout })).toEqual([]);
    expect(await enabledBy([checkout], { cacheDirectory: inside })).toEqual([]);
    expect(await enabledBy(['--stdin-filename', path.join(checkout, 'api/a.ts')], { cacheDirectory: inside })).toEqual([]);
  });

  it.runIf(process.platform !== 'win32')('is not used if other users can write to it', async () => {
    const cacheDirectory = scratch({ [`${FOLDER}/`]: '' });
    chmodSync(path.join(cacheDirectory, FOLDER), 0o777);
    expect(await enabledBy([], { cacheDirectory })).toEqual([]);
  });

  it('does not fail a run if it cannot be created', async () => {
    expect(await enabledBy([], { cacheDirectory: scratch({ [FOLDER]: 'a file' }) })).toEqual([]);
  });

  it('keeps the eight installations that were used last, and anything else in the folder', async () => {
    const cacheDirectory = scratch();
    const parent = path.join(cacheDirectory, FOLDER);
    const installations = Array.from({ length: 10 }, (_, index) => String(index).repeat(64));
    for (const [time, name] of ['notes', ...installations].entries()) {
      mkdirSync(path.join(parent, name), { recursive: true, mode: 0o700 });
      utimesSync(path.join(parent, name), time, time);
    }
    const [own = ''] = await enabledBy([], { cacheDirectory });
    expect(readdirSync(parent).sort()).toEqual([...installations.slice(3), path.basename(own), 'notes'].sort());
  });
});
