/** Prepares a measurement of saves: the files to edit, and a language server that runs our plugin. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type * as Library from '../../src/index.ts';
import { eslintConfig } from '../speed/eslint-config.ts';
import type { EditPlan } from './edit-files.ts';
import { MODULES, startLanguageServer, type LanguageServer } from './language-server.ts';

const FILES = 20;
export const LIBRARY = new URL('../../dist/index.js', import.meta.url).href;

/** Server files at even steps through the sorted list. */
export async function chooseFiles(root: string): Promise<EditPlan> {
  const { analyse } = (await import(LIBRARY)) as typeof Library;
  const { files } = await analyse({ root, paths: ['package.json'] });
  const ofContext = (wanted: string): string[] => files.filter(({ context }) => context === wanted).map((file) => file.path);
  const all = ofContext('server');
  const serverFiles = Array.from({ length: FILES }, (_, index) => all[Math.floor(((index + 0.5) * all.length) / FILES)] ?? []).flat();
  return { root, browserFile: ofContext('browser')[0], serverFiles: [...new Set(serverFiles)], rounds: 1 };
}

/** The server starts with an empty cache. `plugin` is a module URL. */
export function startWithPlugin(root: string, plugin: string, config: 'project' | 'recommended', scratch: string): Promise<LanguageServer> {
  const folder = mkdtempSync(path.join(scratch, 'server-'));
  const overrideConfigFile = path.join(folder, 'eslint.config.mjs');
  writeFileSync(overrideConfigFile, eslintConfig(import.meta.resolve('@typescript-eslint/parser'), plugin, config));
  const settings = { nodePath: MODULES, options: { overrideConfigFile }, workingDirectory: { directory: root } };
  return startLanguageServer(root, settings, { ...process.env, FALLACIES_CACHE_LOCATION: path.join(folder, 'cache') });
}
