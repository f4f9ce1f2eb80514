/** Lets Node keep the code that it compiles. Node runs what it finds there, so no other user may be able to write or replace that folder. */
import { lstatSync, mkdirSync, realpathSync } from 'node:fs';
import module from 'node:module';
import path from 'node:path';
import { ancestors } from './location.ts';

const OWNER_ONLY = 0o700;
const WRITABLE_BY_ALL = 0o002;
const STICKY = 0o1000;

/** `location` is the user's own cache directory, which lies outside the checkout. */
export function keepCompiledCode(location: string): void {
  try {
    mkdirSync(path.join(location, 'fallacies-code'), { recursive: true, mode: OWNER_ONLY });
    const directory = path.join(realpathSync(location), 'fallacies-code');
    if (isPrivate(directory)) module.enableCompileCache(directory);
  } catch {
    // The cache only affects speed, and a read-only home directory is normal in containers.
  }
}

/** On Windows, which has no such modes, the permissions of the user's profile apply. */
function isPrivate(directory: string): boolean {
  const user = process.getuid?.();
  const own = lstatSync(directory);
  if (user === undefined) return own.isDirectory();
  const isSafeParent = (parent: string): boolean => {
    const { uid, mode } = lstatSync(parent);
    return (uid === user || uid === 0) && ((mode & WRITABLE_BY_ALL) === 0 || (mode & STICKY) !== 0);
  };
  return own.isDirectory() && own.uid === user && (own.mode & 0o077) === 0 && ancestors(path.dirname(directory)).every(isSafeParent);
}
