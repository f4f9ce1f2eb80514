// What dist is built from, so that `prepare` can tell whether dist is current.
import { createHash, hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

const FOLDERS = ['src', 'rules', 'checklist', 'schema', 'scripts'];
// npm rewrites its hidden lock file whenever it changes an installed package.
const FILES = ['package.json', 'package-lock.json', 'node_modules/.package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];

/** A digest of the names and contents of the build's inputs. */
export function digestInputs(root) {
  const sources = FOLDERS.flatMap((folder) => readdirSync(path.join(root, folder), { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));
  const digest = createHash('sha256');
  for (const file of [...FILES.map((name) => path.join(root, name)).filter(existsSync), ...sources.sort()]) {
    digest.update(`${path.relative(root, file)}\0${hash('sha256', readFileSync(file))}`);
  }
  return digest.digest('hex');
}

/** Whether `digestInputs` notices a change to this file. */
export function isInput(root, file) {
  const parts = path.relative(root, file).split(path.sep);
  return FOLDERS.includes(parts[0]) || FILES.includes(parts.join('/')) || parts.includes('node_modules');
}
