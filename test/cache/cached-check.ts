import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import type { StageCache } from '../../src/engine/stages.ts';
import { GIT_ENV } from '../support/git-repository.ts';
import { runCli } from '../support/run-cli.ts';

export interface Checked {
  /** What came from the cache. */
  readonly reused: 'everything' | 'verdicts' | 'nothing';
  /** The files whose facts came from the cache, and those that it lacked. Both are sorted. */
  readonly loaded: readonly string[];
  readonly parsed: readonly string[];
  readonly output: { readonly code: number; readonly stdout: string; readonly stderr: string };
}

/** Runs `check` with the real engine. Progress is reported only while files are parsed and judged. */
export async function check(cwd: string, ...flags: readonly string[]): Promise<Checked> {
  let steps = 0;
  const lookups: Lookups = { loaded: [], parsed: [] };
  const { asked, ...output } = await runCli(['check', '--format', 'json', '--show', 'unknown', ...flags], {
    cwd,
    env: GIT_ENV,
    analyse: (options, cache) =>
      analyse(
        {
          ...options,
          onProgress: () => {
            steps += 1;
          },
        },
        observed(cache, lookups),
      ),
  });
  const files = { loaded: lookups.loaded.sort(), parsed: lookups.parsed.sort() };
  if (asked === undefined) return { reused: 'everything', ...files, output };
  return { reused: steps === 0 ? 'verdicts' : 'nothing', ...files, output };
}

type Lookups = Record<'loaded' | 'parsed', string[]>;

function observed(cache: StageCache | undefined, lookups: Lookups): StageCache | undefined {
  const store = cache?.storedFacts;
  if (store === undefined) return cache;
  const get = store.get.bind(store);
  store.get = (file, text) => {
    const facts = get(file, text);
    lookups[facts === undefined ? 'parsed' : 'loaded'].push(file);
    return facts;
  };
  return cache;
}

/** Runs `check` with the cache, and expects the output of a run without it. */
export async function checkBoth(cwd: string, cache: string, ...flags: readonly string[]): Promise<Checked> {
  const cached = await check(cwd, '--cache-location', cache, ...flags);
  expect(cached.output).toEqual((await check(cwd, '--no-cache', ...flags)).output);
  return cached;
}

/** Writes a file and the directories above it. */
export function write(root: string, file: string, text: string): void {
  mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
  writeFileSync(path.join(root, file), text);
}
