import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** An environment in which git is found and reads nobody's configuration. */
export const GIT_ENV = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };

/** A module with one `require-timeout` finding for each name, from line 2 on. */
export function fetching(...names: readonly string[]): string {
  return `export async function load() {\n${names.map((name) => `  await fetch('https://api.example/${name}');\n`).join('')}}\n`;
}

/** A module whose one finding is suppressed. */
export const SUPPRESSED = fetching('accepted').replace(';', '; // fallacies-ignore-line require-timeout -- the proxy has one');

/** Writes a file, with its directories. */
export function write(root: string, file: string, content: string | Buffer, mode = 0o644): void {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), content, { mode });
}

/** Runs git, and throws when it fails. */
export function git(cwd: string, ...args: readonly string[]): string {
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.org'];
  // Each commit and merge would start a second process for maintenance.
  return execFileSync('git', [...identity, '-c', 'maintenance.auto=false', ...args], {
    cwd,
    env: GIT_ENV,
    encoding: 'utf8',
    stdio: 'pipe',
  });
}

/** Commits everything in a directory, which becomes a repository on `main` if it is none. Returns the directory. */
export function commitAll(root: string): string {
  if (!existsSync(path.join(root, '.git/HEAD'))) git(root, 'init', '-b', 'main');
  git(root, 'add', '-A');
  git(root, 'commit', '-m', 'change');
  return root;
}
