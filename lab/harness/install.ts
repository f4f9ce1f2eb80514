import { createHash } from 'node:crypto';
import path from 'node:path';
import { installOnce } from './install-once.mjs';
import type { AnyProof } from './proofs.ts';

const PACKAGES = path.resolve(import.meta.dirname, '../.packages');

/** Where one version for one proof is installed, apart from the project's own dependencies. */
export function folderOf(id: string, version: string): string {
  return path.join(PACKAGES, `${id}@${version}`);
}

/** Installs what a proof needs, once. */
export async function install(id: string, proof: AnyProof, version: string): Promise<void> {
  const dependencies = { ...(isBuiltIn(proof.install) ? {} : { [proof.install]: version }), ...proof.with, ...proof.peers };
  await installInto(folderOf(id, version), dependencies, proof.scripts === true);
}

/** Installs these exact dependencies into a folder, unless it has them. */
export async function installInto(folder: string, dependencies: Readonly<Record<string, string>>, withScripts = false): Promise<void> {
  await installOnce(folder, {
    key: fingerprint(dependencies),
    files: { 'package.json': JSON.stringify({ private: true, dependencies }), 'load.mjs': 'export default (name) => import(name);\n' },
    args: ['install', '--no-package-lock', ...(withScripts ? [] : ['--ignore-scripts'])],
  });
}

/** What comes with Node is what runs here. */
function isBuiltIn(name: string): boolean {
  return name.startsWith('node:');
}

function fingerprint(dependencies: Readonly<Record<string, string>>): string {
  return createHash('sha256').update(JSON.stringify(dependencies)).digest('hex');
}
