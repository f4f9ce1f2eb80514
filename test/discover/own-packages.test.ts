import { describe, expect, it } from 'vitest';
import { createFileHost, discoverFiles, LiveDisk } from '../../src/discover/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const URL = 'https://git.acme.dev/shop';
const API = 'packages/node_modules/@shop/api';
const packageAt = (home: string, manifest: object) => ({
  [`${home}/package.json`]: JSON.stringify(manifest),
  [`${home}/index.js`]: fetching('a'),
});
const repository = (files: Record<string, string>) => commitAll(scratch({ 'package.json': JSON.stringify({ repository: URL }), ...files }));
const filesIn = (root: string) => discoverFiles(createFileHost(root)).files;

describe('a tracked package in node_modules', () => {
  it("is read if it is the repository's own, unlike an installed one", () => {
    const root = repository({
      ...packageAt(API, { repository: { url: `git+${URL}.git` } }),
      ...packageAt('packages/node_modules/jobs', { private: true }),
      ...packageAt('packages/node_modules/jobs/node_modules/nested', { private: true }),
      ...packageAt('packages/node_modules/@other/client', { repository: 'other/client' }),
      ...packageAt('layer/node_modules/pad', {}),
      ...packageAt('node_modules/earlier-release', { repository: URL }),
    });
    for (const [file, text] of Object.entries(packageAt('packages/node_modules/untracked', { private: true }))) write(root, file, text);
    expect(filesIn(root)).toEqual([`${API}/index.js`, 'packages/node_modules/jobs/index.js']);
    expect([API, 'layer/node_modules/pad'].map((home) => createFileHost(root).isIgnored(`${home}/index.js`))).toEqual([false, true]);
  });

  it('has its new files read, unless git ignores them', () => {
    const root = repository({ '.gitignore': 'node_modules\n!packages/node_modules\nlocal.js\n', ...packageAt(API, { private: true }) });
    for (const name of ['new.js', 'local.js']) write(root, `${API}/${name}`, '');
    expect(filesIn(root)).toEqual([`${API}/index.js`, `${API}/new.js`]);
    write(root, '.gitignore', 'node_modules\n');
    expect(filesIn(root)).toEqual([`${API}/index.js`]);
  });

  it('is named as the cause of an empty run, and is judged after the advised edit, with a cache and in an editor', async () => {
    const [root, cache] = [repository({ ...packageAt(API, {}), 'scripts/seed.js': fetching('b') }), scratch()];
    const check = () => fallacies(root, 'check', '--format', 'json', '--cache-location', cache);
    for (const { stdout, stderr } of [await check(), await check()]) {
      expect(stderr).toContain(`no file was judged: ${API} is tracked by git, but taken for installed code`);
      expect(stderr).toContain(`warning: no file was judged: ${String((JSON.parse(stdout) as CheckReport).summary.nothingJudged)}\n`);
    }
    const disk = new LiveDisk(root);
    expect(discoverFiles(disk.open()).files).toEqual(['scripts/seed.js']);

    write(root, `${API}/package.json`, '{ "private": true }');
    expect(disk.poll()).toBe('layout');
    expect(await check()).toMatchObject({ code: 1, stderr: '' });
    git(root, 'add', '.');
    const { findings, summary } = await checkJson(root, '--staged');
    expect(findings.map(({ location }) => location.path)).toEqual([`${API}/index.js`]);
    expect(summary).not.toHaveProperty('nothingJudged');
  });
});
