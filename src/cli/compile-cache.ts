import type { Command } from 'commander';
import { prepareCompileCache } from '../cache/index.ts';
import type { Io } from './io.ts';

/** The commands whose arguments are paths, which tell the checkout before the engine is loaded. */
const TAKES_PATHS = new Set(['check', 'fix', 'baseline', 'review', 'init']);

/** Turns on Node's compile cache for the modules that a command is about to load. */
export async function useCompileCache(command: Command, { cwd, env, cacheDirectory, enableCompileCache }: Io): Promise<void> {
  const {
    cache = true,
    cacheLocation,
    stdinFilename,
  } = command.opts<{ cache?: boolean; cacheLocation?: string; stdinFilename?: string }>();
  const isLeftToNode = env.NODE_DISABLE_COMPILE_CACHE !== undefined || Boolean(env.NODE_COMPILE_CACHE);
  if (enableCompileCache === undefined || !cache || isLeftToNode || !TAKES_PATHS.has(command.name())) return;
  const root = await rootOf(stdinFilename === undefined ? command.args : [stdinFilename], cwd);
  if (root === undefined) return;
  const directory = prepareCompileCache({ root, cwd, env, given: cacheLocation, fallback: cacheDirectory });
  if (directory !== undefined) enableCompileCache(directory);
}

async function rootOf(paths: readonly string[], cwd: string): Promise<string | undefined> {
  const { selectPaths } = await import('./select-paths.ts');
  try {
    return selectPaths(paths, cwd, { mayBeNew: true }).root;
  } catch {
    // The command itself reports what is wrong with its paths.
    return undefined;
  }
}
