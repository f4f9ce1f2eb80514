/** vitest's global set-up: the temporary files of a run lie in one folder, which goes when the run ends. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

export function setup(): () => void {
  // A short name, since the browser makes a socket below it, whose path may have only about 100 bytes.
  const folder = mkdtempSync(path.join(tmpdir(), 'tests-'));
  // What a check leaves behind stays out of the user's cache.
  const cache = mkdtempSync(path.join(folder, 'cache-'));
  Object.assign(process.env, { TMPDIR: folder, TEMP: folder, XDG_CACHE_HOME: cache });
  return () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
}
