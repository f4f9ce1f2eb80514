import { spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { write } from '../support/git-repository.ts';
import { installCli, installedModules, runInstalled } from '../support/installed-cli.ts';
import { scratch } from '../support/scratch.ts';

const reading = (name: string): string => `export async function load() {
  try { return await fetch('https://stock.acme.dev/${name}'); } catch (error) { throw new Error('no stock', { cause: error }); }
}\n`;

beforeAll(installCli);

it.each([
  ['in the project', true],
  ['in another directory', false],
])('the commands of a failing run work in a shell, with the package installed %s', (_, isInProject) => {
  const root = scratch({ '.git/': '', 'package.json': '{}' });
  if (isInProject) symlinkSync(installedModules, path.join(root, 'node_modules'));
  for (const name of ['baseline', 'fix']) {
    write(root, `src/the ${name}.js`, reading(name));
    const { code, stdout } = runInstalled(root, ['check']);
    const command = new RegExp(`^ +(npx .*fallacies ${name}.*)`, 'm').exec(stdout)[1];
    expect([code, command.includes('--prefix')]).toEqual([1, !isInProject]);
    const run = (text) => spawnSync('sh', ['-c', text], { cwd: root, encoding: 'utf8' });
    expect(run(command)).toMatchObject({ status: 0 });
    if (name === 'fix') {
      // The printed command is only a preview.
      expect(runInstalled(root, ['check']).code).toBe(1);
      expect(run(command.replace(' --dry-run', ''))).toMatchObject({ status: 0 });
    }
    expect(runInstalled(root, ['check']).code).toBe(0);
  }
});
