import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const TWO_FILES = { 'a.ts': fetching('a'), 'b ü.ts': fetching('ü') };

describe('check --changed', () => {
  it('reports committed, staged, unstaged and untracked files, and counts the rest', async () => {
    const root = commitAll(scratch(TWO_FILES));
    expect((await fallacies(root, 'check', '--changed', 'main')).code).toBe(0);
    git(root, 'checkout', '-b', 'topic');
    write(root, 'committed.ts', fetching('c'));
    commitAll(root);
    write(root, 'staged.ts', fetching('s'));
    git(root, 'add', 'staged.ts');
    write(root, 'a.ts', fetching('edited'));
    write(root, 'untracked.ts', fetching('u'));
    expect(await reported(root, '--changed', 'main')).toEqual(['a.ts:2', 'committed.ts:2', 'staged.ts:2', 'untracked.ts:2']);
    const report = await checkJson(root, '--changed', 'main');
    expect(report.summary.unchanged).toBe(1);
    expect(violations('findings', report)).toEqual([]);
  });

  it('ignores what changed on the other branch, and converted line endings', async () => {
    const root = commitAll(scratch(TWO_FILES));
    git(root, 'branch', 'topic');
    write(root, 'a.ts', fetching('later'));
    git(commitAll(root), 'checkout', 'topic');
    write(root, 'b ü.ts', fetching('ü').replaceAll('\n', '\r\n'));
    expect(await reported(root, '--changed', 'main')).toEqual([]);
  });

  it('reports a finding in an unchanged file when its evidence has changed', async () => {
    const client = `import axios from 'axios';\nexport const api = axios.create({ baseURL: 'https://api.example' });\n`;
    const root = commitAll(scratch({ ...TWO_FILES, 'client.ts': client }));
    write(root, 'use.ts', `import { api } from './client';\nexport const load = () => api.get('/orders');\n`);
    expect(await reported(root, '--changed', 'HEAD')).toEqual(['client.ts:2']);
  });

  it('applies the baseline too', async () => {
    const root = commitAll(scratch(TWO_FILES));
    await fallacies(root, 'baseline');
    write(root, 'a.ts', fetching('a', 'new'));
    expect(await reported(root, '--changed', 'HEAD')).toEqual(['a.ts:3']);
  });

  it('works below the git root, in a SHA-256 repository', async () => {
    const top = scratch({ 'api/fallacies.config.json': '{ "root": true }', 'api/a.ts': fetching('a') });
    git(top, 'init', '--object-format=sha256');
    write(commitAll(top), 'api/b.ts', fetching('b'));
    expect(await reported(path.join(top, 'api'), '--changed', 'HEAD')).toEqual(['b.ts:2']);
  });

  it('compares the files of a submodule with its recorded commit', async () => {
    const root = scratch({ 'shared/a.ts': fetching('a'), 'shared/b.ts': fetching('b') });
    commitAll(path.join(root, 'shared'));
    write(commitAll(root), 'shared/b.ts', fetching('edited'));
    expect(await reported(root, '--changed', 'HEAD')).toEqual(['shared/b.ts:2']);
  });

  it('runs no program that the repository configures', async () => {
    const root = commitAll(scratch({ ...TWO_FILES, '.gitattributes': '*.ts filter=own diff=own\n' }));
    const { program, hasRun } = markerProgram();
    const keys = ['core.fsmonitor', 'core.pager', 'diff.external', 'diff.own.textconv', 'filter.own.clean', 'filter.own.smudge'];
    for (const key of keys) git(root, 'config', key, program);
    git(root, 'config', 'core.hooksPath', path.dirname(program));
    write(root, 'a.ts', fetching('z'));
    expect(await reported(root, '--changed', 'HEAD')).toEqual(['a.ts:2']);
    expect(hasRun()).toBe(false);
    git(root, 'diff', 'HEAD');
    expect(hasRun()).toBe(true);
  });

  it('fetches nothing in a partial clone', async () => {
    const root = cloneOfTwoCommits('--filter=tree:0');
    const { program, hasRun } = markerProgram();
    git(root, 'config', 'remote.origin.uploadpack', program);
    expect((await fallacies(root, 'check', '--changed', 'origin/earlier')).stderr).toContain('lacks the file list');
    expect(hasRun()).toBe(false);
  });

  it.each([
    ['an unknown ref', () => commitAll(scratch(TWO_FILES)), 'nowhere', `git knows no commit 'nowhere'`],
    ['an option for a ref', () => commitAll(scratch(TWO_FILES)), '--all', 'needs a branch, tag or commit'],
    ['no repository', () => scratch(TWO_FILES), 'main', 'not a git repository'],
    ['a shallow clone', () => cloneOfTwoCommits('--depth=1', '--no-single-branch'), 'origin/earlier', 'fetch-depth: 0'],
  ])('cannot run with %s', async (_, makeRoot, ref, message) => {
    const { code, stderr } = await fallacies(makeRoot(), 'check', `--changed=${ref}`);
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  });

  it('says when git is not installed', async () => {
    const { code, stderr } = await runCli(['check', '--changed', 'main'], { cwd: scratch(), env: { PATH: scratch() } });
    expect([code, stderr]).toEqual([2, expect.stringContaining('--changed needs git')]);
  });
});

/** A program, named like a hook, that leaves a file beside itself. */
function markerProgram(): { readonly program: string; readonly hasRun: () => boolean } {
  const directory = scratch();
  write(directory, 'post-index-change', '#!/bin/sh\ntouch "$0.ran"\n', 0o755);
  const program = path.join(directory, 'post-index-change');
  return { program, hasRun: () => existsSync(`${program}.ran`) };
}

function cloneOfTwoCommits(...flags: readonly string[]): string {
  const origin = commitAll(scratch(TWO_FILES));
  git(origin, 'branch', 'earlier');
  git(origin, 'config', 'uploadpack.allowFilter', 'true');
  write(origin, 'a.ts', fetching('later'));
  const clone = scratch();
  git(clone, 'clone', ...flags, pathToFileURL(commitAll(origin)).href, '.');
  return clone;
}
