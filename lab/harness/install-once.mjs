// Installs packages apart from the project's own, for the lab and for scripts/programs.mjs.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';

/** A stalled download would otherwise hold CI until it is cancelled. */
const TIMEOUT_MS = 600_000;
const FLAGS = ['--no-audit', '--no-fund', '--legacy-peer-deps', '--loglevel=error'];

/**
 * Fills a folder with `files` and what `npm ...args` adds to them, unless it was filled for this `key`.
 * The folder gets its name last, so it is never half filled. If several processes fill it at once, the first to finish wins.
 * @param {string} folder
 * @param {{ key: string, files: Readonly<Record<string, string>>, args: readonly string[] }} contents
 */
export async function installOnce(folder, { key, files, args }) {
  const stamp = `${key}.complete`;
  const isComplete = () => existsSync(path.join(folder, stamp));
  if (isComplete()) return;
  const staging = createStaging(folder);
  try {
    for (const [name, text] of Object.entries({ ...files, [stamp]: '' })) writeFileSync(path.join(staging, name), text);
    await npm(args, staging, folder);
    const isOutdated = existsSync(folder) && !isComplete();
    if (isOutdated) rmSync(folder, { recursive: true, force: true });
    renameSync(staging, folder);
  } catch (error) {
    if (!isComplete()) throw error;
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

/** Also removes what interrupted installs left, once it is too old to belong to a running one. */
function createStaging(folder) {
  const parent = path.join(path.dirname(folder), '.staging');
  mkdirSync(parent, { recursive: true });
  for (const other of readdirSync(parent).map((name) => path.join(parent, name))) {
    const changed = statSync(other, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (Date.now() - changed > 2 * TIMEOUT_MS) rmSync(other, { recursive: true, force: true });
  }
  return mkdtempSync(path.join(parent, 'install-'));
}

async function npm(args, cwd, destination) {
  try {
    await promisify(execFile)('npm', [...args, ...FLAGS], { cwd, timeout: TIMEOUT_MS, killSignal: 'SIGKILL' });
  } catch (error) {
    const reason = error.killed ? `it did not finish within ${TIMEOUT_MS / 1000} s` : error.stderr?.trim() || error.message;
    throw new Error(`npm ${args[0]} failed for ${path.basename(destination)}: ${reason}`, { cause: error });
  }
}
