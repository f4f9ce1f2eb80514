import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { Client } from './client.ts';

/**
 * A thread that answers beside the linter, where that is ESLint's command: one pass over files that do not change meanwhile.
 * An editor asks about what is being typed, and the workers of `--concurrency` leave no core idle.
 */
export function startThread(): Client | undefined {
  const isOnePass = isMainThread && /^eslint(\.js)?$/.test(basename(process.argv[1] ?? ''));
  // From a chunk of the bundle to its door, which is not there where somebody has bundled the plugin again.
  const program = new URL('../eslint-thread.js', import.meta.url);
  if (!isOnePass || availableParallelism() < 2 || !existsSync(program)) return undefined;
  try {
    const client = new Client(program);
    process.once('exit', () => { client.end(); });
    return client;
  } catch {
    // Node's permission model may forbid threads.
    return undefined;
  }
}
