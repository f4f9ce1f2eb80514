import { existsSync, realpathSync } from 'node:fs';
import path from 'node:path';
import envPaths from 'env-paths';

export interface LocationRequest {
  /** The repository under analysis. */
  readonly root: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** `--cache-location`. */
  readonly given?: string | undefined;
  /** Used if the user names no directory. */
  readonly fallback: string | undefined;
}

/** Our folder in the operating system's cache directory for this user. */
export function userCacheDirectory(): string {
  return envPaths('fallacies', { suffix: '' }).cache;
}

/**
 * The cache directory, or undefined for no cache. Whoever can commit to a repository could forge an entry in it,
 * so a directory inside the checkout is used only if the user names it.
 */
export function cacheDirectory({ root, cwd, env, given, fallback }: LocationRequest): string | undefined {
  if (env.FALLACIES_CACHE === '0') return undefined;
  const named = given ?? env.FALLACIES_CACHE_LOCATION ?? '';
  if (named !== '') return path.resolve(cwd, named);
  if (fallback === undefined) return undefined;
  const directory = path.resolve(cwd, fallback);
  return isInCheckout(directory, root) ? undefined : directory;
}

/** Whether a directory lies in the git checkout around `root`, or is reached through it or through a link into it. */
function isInCheckout(directory: string, root: string): boolean {
  const checkout = realPath(ancestors(root).find((one) => existsSync(path.join(one, '.git'))) ?? root);
  return ancestors(directory).some((one) => ancestors(realPath(one)).includes(checkout));
}

/** The directory itself, then each one above it. */
export function ancestors(directory: string): readonly string[] {
  const parent = path.dirname(directory);
  return parent === directory ? [directory] : [directory, ...ancestors(parent)];
}

function realPath(directory: string): string {
  try {
    return realpathSync.native(directory);
  } catch {
    return directory;
  }
}
