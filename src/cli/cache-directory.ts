import { cacheDirectory } from '../cache/index.ts';
import type { Io } from './io.ts';

export interface CacheFlags {
  readonly cache?: boolean;
  readonly cacheLocation?: string;
}

/**
 * The cache directory of a run, or undefined for none. Ask before the engine loads, since this also lets Node keep its compiled code.
 * A directory that the user names never holds code: CI restores it from other jobs.
 */
export function openCacheDirectory(root: string, { cache = true, cacheLocation: given }: CacheFlags, io: Io): string | undefined {
  const { cwd, env, cacheDirectory: fallback } = io;
  const directory = cache ? cacheDirectory({ root, cwd, env, given, fallback }) : undefined;
  const isNamed = (given ?? env.FALLACIES_CACHE_LOCATION ?? '') !== '';
  if (directory !== undefined && !isNamed) io.keepCompiledCode?.(directory);
  return directory;
}
