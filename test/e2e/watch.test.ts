import { spawn } from 'node:child_process';
import { renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { cliFile, runDist } from '../support/dist-cli.ts';
import { fetching, write } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';

it('check --watch follows edits, renames and the baseline, and outlives broken settings', async () => {
  const root = scratch({ '.git/': '', 'a.ts': fetching('a') });
  const watcher = spawn(process.execPath, [cliFile, 'check', '--watch'], { cwd: root });
  onTestFinished(() => {
    watcher.kill();
  });
  let output = '';
  for (const stream of [watcher.stdout, watcher.stderr])
    stream.on('data', (chunk) => {
      output += String(chunk);
    });
  async function printed(text: string) {
    await expect.poll(() => output, { timeout: 60_000 }).toContain(text);
    output = '';
  }

  await printed('a.ts:2');
  write(root, 'a.ts', `\n${fetching('a')}`);
  await printed('a.ts:3');
  renameSync(path.join(root, 'a.ts'), path.join(root, 'b.ts'));
  await printed('b.ts:3');
  write(root, 'fallacies.config.json', '{');
  await printed('fallacies.config.json:1');
  rmSync(path.join(root, 'fallacies.config.json'));
  await printed('b.ts:3');
  runDist(['baseline'], { cwd: root });
  await printed('1 in the baseline');
  write(root, 'fallacies-baseline.json', '{');
  await printed('fallacies-baseline.json:1');
  expect(watcher.exitCode).toBeNull();
});

it('check --watch follows design-review.yaml, even if git ignores it', async () => {
  const root = scratch({ '.git/': '', '.gitignore': '*.yaml', 'a.ts': fetching('a'), 'design-review.yaml': '' });
  const watcher = spawn(process.execPath, [cliFile, 'check', '--watch', '--show', 'hotspots'], { cwd: root });
  onTestFinished(() => {
    watcher.kill();
  });
  let output = '';
  watcher.stderr.on('data', (chunk) => {
    output += String(chunk);
  });
  await expect.poll(() => output, { timeout: 60_000 }).toContain('Watching');
  write(root, 'design-review.yaml', 'wrong: 1\n');
  await expect.poll(() => output, { timeout: 60_000 }).toContain('design-review.yaml:1');
});

it.each(['--staged', 'missing.ts'])('check --watch %s cannot start', (argument) => {
  expect(runDist(['check', '--watch', argument]).code).toBe(2);
});
