/** The example files, and the packages that they run with. */
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { folderOf, installInto } from '../harness/install.ts';

export const PINNED = { consul: '2.0.1', etcd3: '1.1.2', 'node-zookeeper-client': '1.1.3', pg: '8.23.1' } as const;

export const EXAMPLES = path.resolve(import.meta.dirname, '../../fixtures/coordination');
export const INSTALLED = folderOf('coordination', 'pinned');

/** Installs the packages and copies the examples beside them, so that their imports resolve. */
export async function installExamples(): Promise<void> {
  await installInto(INSTALLED, PINNED);
  cpSync(EXAMPLES, INSTALLED, { recursive: true });
  for (const name of readdirSync(EXAMPLES)) writeFileSync(path.join(INSTALLED, name, 'package.json'), '{ "type": "module" }');
}
