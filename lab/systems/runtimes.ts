/** Installs the pinned runtimes: Node from conda-forge, Bun and Deno from their makers' npm packages. */
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { folderOf, installInto } from '../harness/install.ts';
import { execute } from './execute.ts';

export interface Runtime {
  readonly executable: string;
  /** What comes before the path of a script. */
  readonly flags?: readonly string[];
  /** The program that starts an executable of another system, and its environment. */
  readonly launcher?: { readonly program: string; readonly env: NodeJS.ProcessEnv };
}

/** By name. Each takes the temporary directory of the run. */
export const RUNTIMES = new Map<string, (scratch: string) => Runtime | Promise<Runtime>>([
  ['windows', windowsNode],
  ['bun-1.3', () => fromNpm('@oven/bun-linux-x64', '1.3.14', 'bin/bun')],
  ['bun-1.5', () => fromNpm('@oven/bun-linux-x64', '1.5.0', 'bin/bun')],
  ['deno-2.9', () => fromNpm('@deno/linux-x64-glibc', '2.9.6', 'deno', ['run', '-A'])],
]);

async function fromNpm(name: string, version: string, file: string, flags: readonly string[] = []): Promise<Runtime> {
  const folder = folderOf(`systems-${path.basename(file)}`, version);
  await installInto(folder, { [name]: version });
  return { executable: path.join(folder, 'node_modules', name, file), flags };
}

function condaNodeForWindows(version: string, scratch: string): string {
  const folder = folderOf('systems-node-win-64', version);
  const stamp = path.join(folder, 'complete');
  if (existsSync(stamp)) return folder;
  const source = ['--override-channels', '--channel', 'conda-forge', '--platform', 'win-64', '--no-deps'];
  execute('micromamba', ['create', '--yes', '--quiet', '--prefix', folder, ...source, `nodejs=${version}`], scratch);
  writeFileSync(stamp, '');
  return folder;
}

function windowsNode(scratch: string): Runtime {
  const env = {
    WINEPREFIX: path.join(scratch, 'wine'),
    WINEDEBUG: '-all',
    // No download of Mono or Gecko, no debugger and no desktop entries.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winedbg.exe,winemenubuilder.exe=',
  };
  execute('wine', ['wineboot', '--init'], scratch, env);
  execute('wine', ['winecfg', '-v', 'win10'], scratch, env);
  // Node 24 aborts at start under Wine 8.
  return { executable: path.join(condaNodeForWindows('22.22.2', scratch), 'node.exe'), launcher: { program: 'wine', env } };
}
