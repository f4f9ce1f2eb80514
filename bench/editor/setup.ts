/** Prepares a measurement of saves: the files to edit, and a language server that runs our plugin. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type * as Library from '../../src/index.ts';
import { eslintConfig } from '../speed/eslint-config.ts';
import type { EditPlan } from './edit-files.ts';
import { startLanguageServer, type LanguageServer } from './language-server.ts';

const FILES = 20;
const MODULES = path.resolve(import.meta.dirname, '../../node_modules');
export const LIBRARY = new URL('../../dist/index.js', import.meta.url).href;

/** Classifies the files once. The lists are sorted. */
export async function filesByContext(root: string): Promise<(context: 'server' | 'browser') => readonly string[]> {
  const { analyse } = (await import(LIBRARY)) as typeof Library;
  const { files } = await analyse({ root, paths: ['package.json'] });
  return (wanted) => files.filter(({ context }) => context === wanted).map((file) => file.path);
}

/** At most `count` files, at even steps through the list. */
export function evenlySpaced(all: readonly string[], count: number): readonly string[] {
  return [...new Set(Array.from({ length: count }, (_, index) => all[Math.floor(((index + 0.5) * all.length) / count)] ?? []).flat())];
}

/** Server files at even steps through the sorted list. */
export async function chooseFiles(root: string): Promise<EditPlan> {
  const ofContext = await filesByContext(root);
  return { root, browserFile: ofContext('browser')[0], serverFiles: evenlySpaced(ofContext('server'), FILES), rounds: 1 };
}

/** The server starts with an empty cache. `plugin` is a module URL. */
export function startWithPlugin(root: string, plugin: string, config: 'project' | 'recommended', scratch: string): Promise<LanguageServer> {
  const folder = mkdtempSync(path.join(scratch, 'server-'));
  const overrideConfigFile = path.join(folder, 'eslint.config.mjs');
  writeFileSync(overrideConfigFile, eslintConfig(import.meta.resolve('@typescript-eslint/parser'), plugin, config));
  const settings = { nodePath: MODULES, options: { overrideConfigFile }, workingDirectory: { directory: root } };
  return startLanguageServer(root, settings, { ...process.env, FALLACIES_CACHE_LOCATION: path.join(folder, 'cache') });
}
