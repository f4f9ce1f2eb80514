import { readdirSync, readFileSync, rmSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { digest } from '../../src/cache/digest.ts';
import { StoredFacts } from '../../src/cache/stored-facts.ts';
import { extract } from '../../src/extract/index.ts';
import { commitAll, fetching, git } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';
import { check, checkBoth, write } from './cached-check.ts';

const FILES = {
  'package.json': '{ "name": "shop" }',
  'src/broken.ts': 'export const load = (;',
  'src/limits.ts': 'export const options = {};',
  'src/main.ts': "import { options } from './limits';\nawait fetch('https://billing.acme.dev/due', options);\n",
};
const SOURCES = ['src/broken.ts', 'src/limits.ts', 'src/main.ts'];
const EDITED = FILES['src/main.ts'] + fetching('added');

async function warmed(files: Readonly<Record<string, string>> = FILES): Promise<{ root: string; cache: string }> {
  const [root, cache] = [commitAll(scratch(files)), scratch()];
  await check(root, '--cache-location', cache);
  return { root, cache };
}

function entries(cache: string, folder = 'fallacies-facts'): string[] {
  const names = readdirSync(path.join(cache, folder)).filter((name) => name.endsWith('.gz'));
  return names.map((name) => path.join(cache, folder, name));
}

function forgetResults(cache: string): void {
  rmSync(path.join(cache, 'fallacies-results'), { recursive: true });
}

describe('stored facts', () => {
  it.each([['.'], ['src/main.ts'], ['--changed', 'main'], ['--staged'], ['--staged-only', '--new-since', 'HEAD'], ['--new-since', 'main']])(
    'leave only the edited file to parse: check %s',
    async (...flags) => {
      const { root, cache } = await warmed();
      write(root, 'src/main.ts', EDITED);
      git(root, 'add', '-A');
      const { parsed, loaded } = await checkBoth(root, cache, ...flags);
      expect(parsed).toEqual(['src/main.ts']);
      expect(loaded).toContain('src/limits.ts');
    },
  );

  it('serve a merge base with other settings and dependencies', async () => {
    const { root, cache } = await warmed();
    write(root, 'src/main.ts', EDITED);
    write(root, 'fallacies.config.json', '{ "preset": "all" }');
    write(root, 'package.json', '{ "name": "shop", "dependencies": { "express": "4" } }');
    const { parsed, loaded } = await checkBoth(root, cache, '--new-since', 'main');
    expect(parsed).toEqual(['src/main.ts']);
    expect(loaded).toContain('src/main.ts');
  });

  it('give the same warnings, and leave out a file that overflows the stack', async () => {
    const { root, cache } = await warmed({ ...FILES, 'src/deep.ts': `${'[\n'.repeat(20_000)}${']\n'.repeat(20_000)}` });
    forgetResults(cache);
    const { loaded, parsed, output } = await checkBoth(root, cache);
    expect([loaded, parsed]).toEqual([SOURCES, ['src/deep.ts']]);
    expect(output.stdout).toContain('Expression expected');
    expect(output.stdout).toContain('nested too deeply');
  });

  it('do not serve the same text in another language', async () => {
    const { root, cache } = await warmed({ ...FILES, 'src/cast.ts': 'export const size = <number>limit;' });
    git(root, 'mv', 'src/cast.ts', 'src/cast.tsx');
    expect((await checkBoth(root, cache)).parsed).toEqual(['src/cast.tsx']);
  });

  it('are rewritten in one entry after an edit', async () => {
    const { root, cache } = await warmed();
    const digests = (): string[] => entries(cache).map((file) => digest(readFileSync(file)));
    const before = digests();
    write(root, 'src/main.ts', EDITED);
    await check(root, '--cache-location', cache);
    expect(before.length).toBeGreaterThan(1);
    expect(digests()).toHaveLength(before.length);
    expect(digests().filter((one) => !before.includes(one))).toHaveLength(1);
  });

  it.each<[string, (bytes: Buffer, otherEntry: Buffer) => Uint8Array]>([
    ['empty', () => Buffer.alloc(0)],
    ['truncated', (bytes) => bytes.subarray(0, -20)],
    ['altered', (bytes) => bytes.map((byte, index) => (index === bytes.length - 40 ? byte ^ 1 : byte))],
    ['of another program', () => gzipSync('{}')],
    ['of another key', (_, otherEntry) => otherEntry],
  ])('are recomputed if their entries are %s', async (_, damage) => {
    const { root, cache } = await warmed();
    const otherEntry = readFileSync(entries(cache, 'fallacies-results')[0] ?? '');
    for (const file of entries(cache)) writeFileSync(file, damage(readFileSync(file), otherEntry));
    forgetResults(cache);
    expect((await checkBoth(root, cache)).parsed).toEqual(SOURCES);
    forgetResults(cache);
    expect((await checkBoth(root, cache)).loaded).toEqual(SOURCES);
  });

  it('are bounded in size and count, and evict no result', async () => {
    const name = (index: number): string => `fallacies-facts/${String(index).padStart(64, '0')}-${'0'.repeat(16)}.gz`;
    const cache = scratch(Object.fromEntries(Array.from({ length: 1010 }, (_, index) => [name(index), ''])));
    for (const file of entries(cache)) utimesSync(file, 1, 1);
    truncateSync(path.join(cache, name(0)), 200_000_000);
    const root = commitAll(scratch(FILES));
    await check(root, '--cache-location', cache);
    expect(entries(cache)).toHaveLength(1000);
    expect(entries(cache)).not.toContain(path.join(cache, name(0)));
    expect((await check(root, '--cache-location', cache)).reused).toBe('everything');
    expect((await check(root, '--cache-location', cache, '--preset', 'all')).loaded).toEqual(SOURCES);
  });
});

describe('an entry of facts', () => {
  const open = (cache: string): StoredFacts => new StoredFacts(cache, { readText: () => undefined }, (_, text) => digest(text));
  const add = (store: StoredFacts, text: string, padding = ''): StoredFacts => {
    store.set('a.ts', text, { ...extract({ text, language: 'ts' }), directives: [padding] });
    return store;
  };
  const kept = (cache: string, texts: readonly string[]): string[] => texts.filter((text) => open(cache).get('a.ts', text) !== undefined);

  it('keeps four texts of a file', () => {
    const cache = scratch();
    const texts = ['a', 'b', 'c', 'd', 'e'];
    for (const text of texts) add(open(cache), text).flush();
    expect(kept(cache, texts)).toEqual(['b', 'c', 'd', 'e']);
  });

  it('drops the oldest facts when it is full', () => {
    const cache = scratch();
    for (const text of ['a', 'b']) add(open(cache), text, 'x'.repeat(16_000_000)).flush();
    expect(kept(cache, ['a', 'b'])).toEqual(['b']);
    expect(statSync(entries(cache)[0] ?? '').size).toBeLessThan(5_000_000);
  });

  it('stays intact when two runs write it', () => {
    const cache = scratch();
    add(open(cache), 'a').flush();
    for (const run of [add(open(cache), 'b'), add(open(cache), 'c')]) run.flush();
    expect(kept(cache, ['a', 'b', 'c'])).toEqual(['a', 'c']);
  });
});
