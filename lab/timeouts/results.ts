/** The record of the last run, from which the list of proven edits is generated. No gate reads it. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Verdict } from './judge.ts';

export interface Result extends Verdict {
  /** The texts that `fix` adds, if the module ran with nothing else changed. */
  readonly written?: readonly string[] | undefined;
  /** How soon a call without a whole reply ended. */
  readonly ends?: string;
}

export type Results = Readonly<Record<string, Result>>;

const FILE = new URL('results.json', import.meta.url);

export function readResults(): Results {
  return JSON.parse(readFileSync(FILE, 'utf8')) as Results;
}

/** Writes one line for each of `names` that has a new or a stored result. */
export function updateResults(names: readonly string[], fresh: Results): void {
  const all = { ...readResults(), ...fresh };
  const lines = names.filter((name) => name in all).map((name) => `  ${JSON.stringify(name)}: ${JSON.stringify(all[name])}`);
  writeFileSync(FILE, `{\n${lines.join(',\n')}\n}\n`);
}
