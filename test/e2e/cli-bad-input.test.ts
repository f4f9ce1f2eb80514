import { chmodSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { runDist } from '../support/dist-cli.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const good = { '.git/': '', 'src/good.ts': "export const load = () => fetch('https://api.example/x');\n" };

/** What the check says beside the finding in the good file. */
async function warningsOf(cwd: string): Promise<string> {
  const { code, stdout, stderr } = await fallacies(cwd, 'check');
  expect(stdout).toMatch(/src\/good\.ts[^]*require-timeout/);
  expect(code).toBe(/\.ts:\d+:\d+: syntax error/.test(stderr) ? 2 : 1);
  return stderr;
}

/** Whatever lies beside it, the good file is judged. */
describe('bad input ends in a clear message, with the rest of the work done', () => {
  it.each([
    ['a syntax error', { 'src/bad.ts': 'export const x = {;\n' }, /src\/bad\.ts:1:\d+: syntax error/],
    ['a binary file called .ts', { 'src/bad.ts': 'a\0b\0' }, /src\/bad\.ts: left out: it is a binary file/],
    ['a broken package.json', { 'package.json': '{ "name": ' }, /package\.json/],
    [
      'a broken tsconfig',
      { 'tsconfig.json': '{ "compilerOptions": { "paths": ', 'src/alias.ts': "import { x } from '@/x.js';\nx();\n" },
      /tsconfig\.json/,
    ],
    [
      'cyclic imports',
      { 'src/a.ts': "export * from './b.js';\n", 'src/b.ts': "export * from './a.js';\nimport { x } from './a.js';\nx();\n" },
      /^$/,
    ],
  ])('%s', async (_, files, message) => {
    const root = scratch({ ...good, ...files });
    expect(await warningsOf(root)).toMatch(message);
    expect((await fallacies(root, 'review', '--format', 'json')).code).toBe(0);
  });

  it('a line of 10 MB, and deep nesting', () => {
    const root = scratch({
      ...good,
      'src/line.ts': `export const x = "${'y'.repeat(10_000_000)}";`,
      'src/deep.ts': `export const x = ${'[\n'.repeat(20_000)}${']\n'.repeat(20_000)};`,
    });
    const { code, stdout, stderr } = runDist(['check'], { cwd: root });
    expect([code, stdout]).toEqual([2, expect.stringMatching(/src\/good\.ts[^]*require-timeout/)]);
    expect(stderr).not.toContain('internal error');
  });

  it('invalid UTF-8', async () => {
    const root = scratch(good);
    writeFileSync(path.join(root, 'src/bad.ts'), Buffer.from([0x2f, 0x2f, 0xff, 0xfe, 0xfd, 0x0a]));
    expect(await warningsOf(root)).toContain('invalid UTF-8');
  });

  it('a file without read permission', async () => {
    const root = scratch({ ...good, 'src/secret.ts': 'x' });
    chmodSync(path.join(root, 'src/secret.ts'), 0o000);
    // Root may read it all the same.
    const refused = process.getuid?.() !== 0;
    expect((await warningsOf(root)).includes('src/secret.ts')).toBe(refused);
    expect((await fallacies(root, 'check', '--strict-input')).code).toBe(refused ? 2 : 1);
  });

  it('a symlink cycle and a symlink out of the repository add no findings', async () => {
    const root = scratch(good);
    symlinkSync('.', path.join(root, 'src/again'));
    symlinkSync(scratch({ 'secret.ts': "fetch('https://a.example');\n" }), path.join(root, 'src/out'));
    expect(await fallacies(root, 'check', '--quiet')).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^[^\n]*src\/good\.ts[^\n]*\n$/) as string,
    });
  });

  it('a binary file exits with 2 under --strict-input', () => {
    expect(runDist(['check', '--strict-input'], { cwd: scratch({ ...good, 'src/bad.ts': 'a\0b' }) }).code).toBe(2);
  });

  it('control characters in a file name are escaped in every format', async () => {
    const root = scratch({ '.git/': '', 'src/a\u001b[31m|`<b>\u202e.ts': good['src/good.ts'] });
    for (const argv of [
      ['check'],
      ['check', '--format', 'json'],
      ['check', '--format', 'sarif'],
      ['review'],
      ['review', '--format', 'json'],
    ]) {
      const { stdout } = await fallacies(root, ...argv);
      expect(stdout).toMatch(/fetch`? has no timeout/);
      expect(stdout).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}]/u);
    }
  });
});
