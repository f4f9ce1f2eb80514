/** Entries hold the string literals of the analysed code, so only their owner may read them. */
import { chmodSync, lstatSync, mkdirSync } from 'node:fs';
import path from 'node:path';

const FOLDERS = ['fallacies-results', 'fallacies-facts'];
const OWNER_ONLY = 0o700;

/** Creates a folder, and closes the existing ones to other users. An existing location keeps its mode: it may be shared. */
export function createPrivateFolder(location: string, folder: string): void {
  mkdirSync(path.join(location, folder), { recursive: true, mode: OWNER_ONLY });
  for (const name of FOLDERS) {
    const directory = path.join(location, name);
    const stats = lstatSync(directory, { throwIfNoEntry: false });
    if (!stats?.isDirectory() || (stats.mode & 0o077) === 0) continue;
    try {
      chmodSync(directory, stats.mode & OWNER_ONLY);
    } catch {
      // It is read-only or another user's. New entries are private by their own mode.
    }
  }
}
