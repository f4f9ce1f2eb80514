import { cpSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const OLD = { 'a.ts': fetching('a'), 'b.ts': fetching('b') };
const HOOK = ['--staged-only', '--new-since', 'HEAD'];

function stage(root: string, file: string, content: string): void {
  write(root, file, content);
  git(root, '--literal-pathspecs', 'add', file);
}

describe('check --staged-only', () => {
  it('judges the staged text of the staged files, and says so', async () => {
    const root = commitAll(scratch(OLD));
    stage(root, 'a.ts', fetching('a', 'staged'));
    for (const file of ['a.ts', 'b.ts', 'untracked.ts']) write(root, file, fetching('x', 'y', 'z'));
    expect(await reported(root, '--staged-only')).toEqual(['a.ts:2', 'a.ts:3']);
    const { code, stdout, stderr } = await fallacies(root, 'check', ...HOOK);
    expect(code).toBe(1);
    expect(stdout).toMatch(/api\.example\/staged.*1 high in 1 file; only staged files judged; 1 in the merge base/s);
    expect(stderr).toContain('misses findings that they cause in other files');
    const report = await checkJson(root, ...HOOK);
    expect([report.summary, violations('findings', report)]).toMatchObject([{ stagedOnly: true, filesJudged: 1 }, []]);
  });

  it('reads other files from the index, but misses a finding in them', async () => {
    const root = commitAll(
      scratch({
        'options.ts': 'export const options = () => ({ signal: AbortSignal.timeout(100) });',
        'use.ts': `import { options } from './options';\nawait fetch('https://api.example/', options());`,
      }),
    );
    stage(root, 'options.ts', 'export const options = () => ({});');
    expect(await reported(root, ...HOOK)).toEqual([]);
    expect(await reported(root, '--staged', '--new-since', 'HEAD')).toEqual(['use.ts:2']);
  });

  it('pairs a renamed file and code from a deleted one, but not a copy', async () => {
    const root = commitAll(scratch(OLD));
    git(root, 'mv', 'a.ts', 'moved.ts');
    git(root, 'rm', 'b.ts');
    stage(root, 'moved.ts', fetching('a', 'b'));
    expect(await reported(root, ...HOOK)).toEqual([]);
    stage(root, 'other/copy.ts', fetching('a'));
    expect(await reported(root, ...HOOK)).toEqual(['other/copy.ts:2']);
    expect(await reported(root, ...HOOK, 'other')).toEqual(['other/copy.ts:2']);
  });

  it('applies the baseline, and calls no entry stale whose file moved earlier', async () => {
    const root = commitAll(scratch(OLD));
    await fallacies(root, 'baseline');
    git(root, 'mv', 'b.ts', 'moved.ts');
    stage(commitAll(root), 'a.ts', fetching('a', 'new'));
    expect(await reported(root, '--staged-only')).toEqual(['a.ts:3']);
    expect((await checkJson(root, '--staged-only')).notes.join()).not.toContain('--prune');
  });

  it('reports no finding that a full run merges into one of another file', async () => {
    const root = scratch();
    cpSync(path.join(import.meta.dirname, '../../fixtures/rules/require-lock-ttl/own-lock'), root, { recursive: true });
    const all = await reported(commitAll(root));
    for (const file of git(root, 'ls-files', '*.ts', '*.js').trim().split('\n')) {
      stage(root, file, `${git(root, 'show', `HEAD:${file}`)}// edited\n`);
      expect(await reported(root, '--staged-only')).toEqual(all.filter((place) => place.startsWith(`${file}:`)));
      git(root, 'reset', '--hard');
    }
  });

  it('passes a commit without server code, unless the repository has none', async () => {
    const root = commitAll(scratch(OLD));
    const run = () => fallacies(root, 'check', ...HOOK, '--fail-on-empty', '--strict-input');
    const passed = {
      code: 0,
      stdout: expect.stringMatching(/^Nothing to check: /) as string,
    };
    expect(await run()).toMatchObject(passed);
    stage(root, 'README.md', 'Orders');
    git(root, 'rm', 'a.ts');
    expect(await run()).toMatchObject(passed);
    git(root, 'rm', 'b.ts');
    expect((await run()).code).toBe(2);
  });

  it('judges every file of the first commit, and takes no name for a glob', async () => {
    const root = scratch();
    git(root, 'init');
    for (const file of ['!a.ts', '[id].ts']) stage(root, file, fetching('a'));
    expect(await reported(root, ...HOOK)).toEqual(['!a.ts:2', '[id].ts:2']);
  });

  it('judges both sides by the staged settings, and rejects invalid ones', async () => {
    const off = '{ "rules": { "require-timeout": "off" } }';
    const root = commitAll(scratch({ ...OLD, 'fallacies.config.json': off }));
    stage(root, 'fallacies.config.json', '{ "rule": 1 }');
    expect((await fallacies(root, 'check', ...HOOK)).code).toBe(2);
    stage(root, 'fallacies.config.json', '{}');
    write(root, 'fallacies.config.json', off);
    stage(root, 'a.ts', fetching('a', 'new'));
    expect(await reported(root, ...HOOK, '--cache-location', scratch())).toEqual(['a.ts:3']);
  });

  it('runs in a subdirectory, which limits it only if it is a root', async () => {
    const root = commitAll(scratch({ 'api/fallacies.config.json': '{ "root": true }' }));
    for (const file of ['api/a.ts', 'lib/b.ts']) stage(root, file, fetching('new'));
    expect(await reported(path.join(root, 'api'), ...HOOK)).toEqual(['a.ts:2']);
    expect(await reported(path.join(root, 'lib'), ...HOOK)).toEqual(['api/a.ts:2', 'lib/b.ts:2']);
  });

  it.each([['--watch'], ['--stdin-filename=a.ts']])('cannot be combined with %s', async (flag) => {
    const { code, stderr } = await fallacies(scratch(OLD), 'check', '--staged-only', flag);
    expect([code, stderr]).toEqual([2, expect.stringContaining('cannot be used with')]);
  });
});
