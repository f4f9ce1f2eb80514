/** The command line as npm installs it from the tarball. All test files of a run share one installation. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { lock } from 'proper-lockfile';
import { withoutProgress } from '../../lab/systems/progress-lines.ts';
import type { ProcessResult } from './dist-cli.ts';

const root = path.resolve(import.meta.dirname, '../..');

// run-folder.ts makes this directory anew for each run.
const { XDG_CACHE_HOME: runDirectory } = process.env;
if (runDirectory === undefined) throw new Error('XDG_CACHE_HOME is not set');
const directory = path.join(runDirectory, 'installed');

export const installedModules = path.join(directory, 'node_modules');
export const installedCli = path.join(installedModules, 'fallacies/dist/cli.js');

/** A cache or a mirror can list a new release before it lists that release's dependencies, so the last three days are left out. */
const SETTLED = `--before=${new Date(Date.now() - 3 * 86_400_000).toISOString()}`;

export function npm(cwd: string, ...args: readonly string[]): string {
  return execFileSync('npm', [...args, SETTLED, '--no-audit', '--no-fund'], { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();
}

/** Packs a copy without scripts, since npm 10 runs `prepare` even under --ignore-scripts. */
export function pack(copy: string): string {
  const manifest = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as { files: string[] };
  const included = manifest.files.filter((pattern) => !pattern.startsWith('!'));
  for (const name of ['README.md', ...included].map((pattern) => pattern.replace(/\/\*.*/, ''))) {
    cpSync(path.join(root, name), path.join(copy, name), { recursive: true });
  }
  writeFileSync(path.join(copy, 'package.json'), JSON.stringify({ ...manifest, scripts: {} }));
  return path.join(copy, npm(copy, 'pack', '--silent'));
}

/** Pass this to `beforeAll`. */
export async function installCli(): Promise<void> {
  mkdirSync(directory, { recursive: true });
  const release = await lock(directory, { stale: 600_000, retries: { retries: 240, minTimeout: 500, factor: 1 } });
  try {
    if (existsSync(installedCli)) return;
    writeFileSync(path.join(directory, 'package.json'), '{ "private": true }\n');
    npm(directory, 'install', pack(path.join(directory, 'source')));
  } finally {
    await release();
  }
}

export function runInstalled(cwd: string, argv: readonly string[], input = ''): ProcessResult {
  const { status, stdout, stderr } = spawnSync(process.execPath, [installedCli, ...argv], {
    cwd,
    input,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  return { code: status, stdout, stderr: withoutProgress(stderr) };
}
