import { expect } from 'vitest';
import { fallacies } from '../support/real-cli.ts';

export interface Reviewed {
  readonly isCached: boolean;
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a command that needs a review, with the cache. */
export async function cached(cwd: string, cache: string, ...argv: readonly string[]): Promise<Reviewed> {
  const { asked, ...output } = await fallacies(cwd, ...argv, '--cache-location', cache);
  return { isCached: asked === undefined, ...output };
}

/** The same for a command that writes no file. Expects the output of a run without the cache. */
export async function cachedAndFresh(cwd: string, cache: string, ...argv: readonly string[]): Promise<Reviewed> {
  const reviewed = await cached(cwd, cache, ...argv);
  const { code, stdout, stderr } = await fallacies(cwd, ...argv, '--no-cache');
  expect(reviewed).toMatchObject({ code, stdout, stderr });
  return reviewed;
}
