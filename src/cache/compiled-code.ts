/** The directory for Node's compile cache. Node runs what it finds there, and never removes any of it. */
import { hash } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, rmSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { buildId } from './build-id.ts';
import { cacheDirectory, isInCheckout, type LocationRequest } from './location.ts';
import { createPrivateFolder } from './private-folders.ts';

const MAX_INSTALLATIONS = 8;
/** Only directories with such a name are ever removed. */
const INSTALLATION_NAME = /^[0-9a-f]{64}$/;
const OWNER_ONLY = 0o700;
const WRITABLE_BY_OTHERS = 0o022;

/** Creates the directory for this installation. Undefined if caching is off, or the location is unsafe or not writable. */
export function prepareCompileCache(request: LocationRequest): string | undefined {
  const location = cacheDirectory(request);
  if (location === undefined) return undefined;
  const parent = path.join(location, 'fallacies-compiled');
  // Unlike results, code is not read from the checkout even if the user names a directory there.
  if (isInCheckout(parent, request.root)) return undefined;
  try {
    createPrivateFolder(location, path.basename(parent));
    if (!isPrivateDirectory(parent)) return undefined;
    // Node names its entries by the path of each module, so those of one installation are a fixed set.
    const directory = path.join(parent, hash('sha256', `${buildId()} ${import.meta.url}`));
    const isNew = mkdirSync(directory, { recursive: true, mode: OWNER_ONLY }) !== undefined;
    utimesSync(directory, new Date(), new Date());
    if (isNew) removeLeastRecentlyUsed(parent);
    return directory;
  } catch {
    return undefined;
  }
}

/** Not a link, and writable by this user alone. Windows has no owner and mode to compare. */
function isPrivateDirectory(directory: string): boolean {
  const stat = lstatSync(directory);
  const user = process.getuid?.();
  return stat.isDirectory() && (user === undefined || (stat.uid === user && (stat.mode & WRITABLE_BY_OTHERS) === 0));
}

function removeLeastRecentlyUsed(parent: string): void {
  const newestFirst = readdirSync(parent)
    .filter((name) => INSTALLATION_NAME.test(name))
    .map((name) => path.join(parent, name))
    .map((directory) => ({ directory, usedAt: lstatSync(directory).mtimeMs }))
    .sort((a, b) => b.usedAt - a.usedAt);
  for (const { directory } of newestFirst.slice(MAX_INSTALLATIONS)) rmSync(directory, { recursive: true, force: true });
}
