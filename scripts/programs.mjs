// Programs that only host or inspect the package. Each folder of scripts/programs is installed when one of its packages is first needed.
import { hash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { installOnce } from '../lab/harness/install-once.mjs';

const ROOT = path.resolve(import.meta.dirname, '..');

/** The folders of scripts/programs, and the packages that each is for. */
export function programSets(root = ROOT) {
  const parent = path.join(root, 'scripts/programs');
  return readdirSync(parent, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => path.join(parent, name))
    .map((folder) => ({ folder, names: Object.keys(JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')).dependencies) }));
}

/**
 * Installs a package from its lock file, unless that has been done, and returns its folder.
 * @param {string} name
 */
export async function installProgram(name, root = ROOT) {
  const source = programSets(root).find(({ names }) => names.includes(name))?.folder;
  if (source === undefined) throw new Error(`No package.json in scripts/programs lists '${name}'.`);
  const files = Object.fromEntries(
    ['package.json', 'package-lock.json'].map((file) => [file, readFileSync(path.join(source, file), 'utf8')]),
  );
  const key = hash('sha256', JSON.stringify([files, process.platform, process.arch])).slice(0, 12);
  // Inside the checkout, where dependency-cruiser finds our TypeScript. With the key in its name, no folder is replaced while in use.
  const folder = path.join(root, '.cache/programs', `${path.basename(source)}-${key}`);
  try {
    await installOnce(folder, { key, files, args: ['ci', '--ignore-scripts', '--include=optional'] });
  } catch (error) {
    const needs = `access to an npm registry and a current lock file in ${path.relative(root, source)}`;
    throw new Error(`Could not install ${name}, which needs ${needs}.\n${error.message}`, { cause: error });
  }
  return path.join(folder, 'node_modules', name);
}
