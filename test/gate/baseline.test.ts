import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { BaselineEntry } from '../../src/gate/index.ts';
import { fetching, SUPPRESSED, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const FILE = 'fallacies-baseline.json';
const TWO_FILES = { 'b.ts': fetching('b'), 'a.ts': fetching('a') };

const stored = (root: string): string => readFileSync(path.join(root, FILE), 'utf8');
const entries = (root: string): BaselineEntry[] => (JSON.parse(stored(root)) as { findings: BaselineEntry[] }).findings;
const storedPaths = (root: string): string[] => entries(root).map((entry) => entry.path);

async function baselined(files: Readonly<Record<string, string>> = TWO_FILES): Promise<string> {
  const root = scratch({ '.git/': '', ...files });
  expect((await fallacies(root, 'baseline')).code).toBe(0);
  return root;
}

describe('fallacies baseline', () => {
  it('writes the open findings to the root, sorted', async () => {
    const root = scratch({ '.git/': '', ...TWO_FILES, 'src/c.ts': SUPPRESSED });
    const { findings } = await checkJson(root);
    expect((await fallacies(path.join(root, 'src'), 'baseline')).stdout).toBe(`${FILE}: 2 accepted (2 added, 0 removed)\n`);
    expect(entries(root)).toMatchObject(
      ['a.ts', 'b.ts'].map((file, index) => ({
        path: file,
        rule: 'require-timeout',
        fingerprint: findings[index]?.fingerprint,
        key: findings[index]?.baselineKey,
      })),
    );
    expect(readdirSync(root).sort()).toEqual(['.git', 'a.ts', 'b.ts', FILE, 'src']);
  });

  it('accepts a renamed file without accepting anything else', async () => {
    const root = await baselined();
    renameSync(path.join(root, 'a.ts'), path.join(root, 'c.ts'));
    write(root, 'd.ts', fetching('d'));
    await fallacies(root, 'baseline', 'c.ts');
    expect(storedPaths(root)).toEqual(['b.ts', 'c.ts']);
  });
});

describe('check with a baseline', () => {
  it('passes and counts what it leaves out, while the review and --no-baseline show all', async () => {
    const root = await baselined();
    expect(await fallacies(root, 'check')).toMatchObject({ code: 0, stderr: '' });
    const report = await checkJson(root);
    expect(report).toMatchObject({ findings: [], summary: { baselined: 2 } });
    expect(violations('findings', report)).toEqual([]);
    expect(await reported(root, '--no-baseline')).toEqual(['a.ts:2', 'b.ts:2']);
    expect((await fallacies(root, 'review', '--format', 'json')).stdout).toContain(entries(root)[0]?.fingerprint);
  });

  it('fails on a new finding and leaves the file alone', async () => {
    const root = await baselined();
    const before = stored(root);
    write(root, 'a.ts', fetching('new', 'a'));
    expect((await fallacies(root, 'check')).code).toBe(1);
    expect(await reported(root)).toEqual(['a.ts:2']);
    expect(stored(root)).toBe(before);
  });

  it.each([
    ['line breaks and trailing commas', `{ method: 'GET' }`, `\r\n{\r\n  method: 'GET',\r\n},\r\n`],
    ['quotes', String.raw`{ 'headers': { a: 'it\'s' } }`, `{ headers: { a: "it's" } }`],
    ['parentheses and semicolons', '{ body: ids.map(id => { return id }) }', '{ body: ids.map((id) => { return id; }) }'],
    ['numbers', '{ body: [.50, 0XAB] }', '{ body: [0.5, 0xab] }'],
    ['comments', '{ body: 1 }', `{ // it's one\n body: /* only */ 1 }`],
  ])('survives moved lines and other %s', async (_, before, after) => {
    const source = (options: string): string => `export const load = (ids) => fetch('https://api.example', ${options});\n`;
    const root = await baselined({ 'a.ts': source(before) });
    const text = stored(root);
    write(root, 'a.ts', `\n\n${source(after)}`);
    expect(await checkJson(root)).toMatchObject({ findings: [], summary: { baselined: 1 }, notes: [] });
    await fallacies(root, 'baseline');
    expect(stored(root)).toBe(text);
  });

  it('shows all identical findings when their number grows, until they are accepted', async () => {
    const root = await baselined({ 'a.ts': fetching('same', 'same', 'other') });
    write(root, 'a.ts', fetching('same', 'same', 'other', 'same'));
    await fallacies(root, 'baseline', '--prune');
    expect(entries(root)).toHaveLength(3);
    expect(await reported(root)).toEqual(['a.ts:2', 'a.ts:3', 'a.ts:5']);
    expect((await fallacies(root, 'check')).stderr).toContain('more identical require-timeout findings');
    await fallacies(root, 'baseline');
    expect(await reported(root)).toEqual([]);
  });

  it('does not count an identical finding that is suppressed', async () => {
    const root = await baselined({ 'a.ts': fetching('same') });
    write(root, 'a.ts', fetching('same', 'same').replace(';', '; // eslint-disable-line fallacies/require-timeout'));
    expect(await reported(root)).toEqual([]);
  });

  it('counts an entry once that a merge has left twice', async () => {
    const root = await baselined({ 'a.ts': fetching('same') });
    write(root, FILE, JSON.stringify({ version: 1, findings: [...entries(root), ...entries(root)] }));
    write(root, 'a.ts', fetching('same', 'same'));
    expect(await reported(root)).toHaveLength(2);
  });

  it.each(['utf8', 'utf16le'] as const)('reads it in %s with a BOM and CRLF, though git ignores it', async (encoding) => {
    const root = await baselined({ ...TWO_FILES, '.gitignore': '*.json\n' });
    write(root, FILE, Buffer.from(`\uFEFF${stored(root).replaceAll('\n', '\r\n')}`, encoding));
    expect(await reported(root)).toEqual([]);
  });
});

describe('--prune', () => {
  it('removes what is fixed or deleted, and adds nothing', async () => {
    const root = await baselined({ 'a.ts': fetching('same', 'same'), 'b.ts': fetching('b') });
    write(root, 'a.ts', fetching('same'));
    write(root, 'c.ts', fetching('new'));
    rmSync(path.join(root, 'b.ts'));
    expect((await fallacies(root, 'check')).stderr).toContain('2 entries match no finding; if you only renamed or moved that code');
    expect((await fallacies(root, 'baseline', '--prune')).stdout).toBe(`${FILE}: 1 accepted (0 added, 2 removed); 1 new, not added\n`);
    expect(await reported(root)).toEqual(['c.ts:2']);
  });

  it.each(['a.ts', '--rule=require-jitter', '--context=test'])('keeps what a run with %s does not judge', async (argument) => {
    const root = await baselined();
    expect((await fallacies(root, 'baseline', '--prune', argument)).code).toBe(0);
    expect(storedPaths(root)).toEqual(['a.ts', 'b.ts']);
  });

  it('keeps the entries of a file with a syntax error', async () => {
    const root = await baselined();
    write(root, 'a.ts', `/*${fetching('a')}`);
    expect((await fallacies(root, 'baseline', '--prune')).stderr).toContain('syntax error');
    expect(storedPaths(root)).toEqual(['a.ts', 'b.ts']);
  });

  it('needs a baseline', async () => {
    const { code, stderr } = await fallacies(scratch({ '.git/': '' }), 'baseline', '--prune');
    expect([code, stderr]).toEqual([2, expect.stringContaining(`there is no ${FILE} to prune`)]);
  });
});

describe('a corrupt baseline', () => {
  it.each([
    ['', '1: expected an object'],
    ['{\n"version": 1,\n"findings": [', '3: '],
    ['{\n<<<<<<< HEAD\n"version": 1\n=======\n>>>>>>> main\n}', '2: Merge conflict marker'],
    ['{\n"version": 2 }', '2: version 2 is not supported'],
    ['{ "version": 1,\n"findings": {} }', '2: "findings" must be an array'],
    ['{ "version": 1, "findings": [\n{ "path": "a.ts", "rule": "r" }] }', '2: findings[0] needs a "fingerprint"'],
  ])('%j is an error with its line, and is not overwritten', async (text, message) => {
    const root = scratch({ '.git/': '', ...TWO_FILES, [FILE]: text });
    for (const command of ['check', 'baseline']) {
      const { code, stderr } = await fallacies(root, command);
      expect([code, stderr]).toEqual([2, expect.stringContaining(`${FILE}:${message}`)]);
    }
    expect(stored(root)).toBe(text);
  });

  it.each(['link', 'directory'])('is an error when it is a %s', async (kind) => {
    const root = scratch({ '.git/': '' });
    if (kind === 'link') symlinkSync(path.join(await baselined(), FILE), path.join(root, FILE));
    else mkdirSync(path.join(root, FILE));
    expect((await fallacies(root, 'baseline')).stderr).toContain('must be a regular file');
  });
});
