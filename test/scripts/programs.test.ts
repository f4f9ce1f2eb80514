import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { installOnce } from '../../lab/harness/install-once.mjs';
import { installProgram } from '../../scripts/programs.mjs';
import { write } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';

const LOCK = 'scripts/programs/set/package-lock.json';
const STAGING = '.cache/programs/.staging';

/** A checkout whose one program comes from a tarball. */
function checkout(): string {
  const root = scratch({ 'package/package.json': '{ "name": "tool", "version": "1.0.0" }' });
  execFileSync('tar', ['-czf', 'tool.tgz', 'package'], { cwd: root });
  const dependencies = { tool: `file:${path.join(root, 'tool.tgz')}` };
  const packages = { '': { dependencies }, 'node_modules/tool': { version: '1.0.0', resolved: dependencies.tool } };
  write(root, 'scripts/programs/set/package.json', JSON.stringify({ dependencies }));
  write(root, LOCK, JSON.stringify({ lockfileVersion: 3, packages }));
  return root;
}

it('gives parallel callers one folder, and keeps it until the lock file changes', async () => {
  const root = checkout();
  const [first, second] = await Promise.all([installProgram('tool', root), installProgram('tool', root)]);
  expect(second).toBe(first);
  expect(readdirSync(path.join(root, STAGING))).toEqual([]);
  write(first, 'used', '');
  expect(readdirSync(await installProgram('tool', root))).toEqual(['package.json', 'used']);
  write(root, LOCK, `${readFileSync(path.join(root, LOCK), 'utf8')}\n`);
  expect(readdirSync(await installProgram('tool', root))).toEqual(['package.json']);
});

it('clears up after an interrupted install, and leaves a running one alone', async () => {
  const root = checkout();
  for (const name of ['interrupted', 'running']) write(root, `${STAGING}/${name}/package.json`, '{');
  utimesSync(path.join(root, STAGING, 'interrupted'), 0, 0);
  expect(existsSync(await installProgram('tool', root))).toBe(true);
  expect(readdirSync(path.join(root, STAGING))).toEqual(['running']);
});

it('says why an install failed, and keeps nothing of it', async () => {
  const root = checkout();
  rmSync(path.join(root, 'tool.tgz'));
  await expect(installProgram('tool', root)).rejects.toThrow(/^Could not install tool, .*\nnpm ci failed[^]*tool\.tgz/);
  expect(readdirSync(path.join(root, '.cache/programs'), { recursive: true })).toEqual(['.staging']);
});

it('refuses a package that no manifest lists', async () => {
  await expect(installProgram('other', checkout())).rejects.toThrow("No package.json in scripts/programs lists 'other'.");
});

it("replaces a lab's folder that was filled for another key", async () => {
  const folder = path.join(scratch({ 'proof/old.complete': '' }), 'proof');
  await installOnce(folder, { key: 'new', files: { 'package.json': '{}' }, args: ['install', '--no-package-lock'] });
  expect(readdirSync(folder)).toEqual(['new.complete', 'package.json']);
});
