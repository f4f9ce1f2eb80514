/** The committed results of the acknowledgement proofs. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { FailureOutcome } from './failures/proof.ts';
import type { Acknowledged } from './proof.ts';

export interface AckResult {
  readonly server: string;
  /** By version of the package. */
  readonly acknowledged: Readonly<Record<string, Acknowledged>>;
}

const fileOf = (name: string): URL => new URL(`results/${name}.json`, import.meta.url);

/** The last result for a package. */
export function readAckResult(name: string): AckResult {
  return JSON.parse(readFileSync(fileOf(name), 'utf8')) as AckResult;
}

/** Replaces the result for a package. */
export function writeAckResult(name: string, result: AckResult): void {
  writeFileSync(fileOf(name), `${JSON.stringify(result, null, 2)}\n`);
}

type FailureOutcomes = Readonly<Record<string, FailureOutcome>>;

/** The outcome of each trial with failing work, by `package@version`. */
export function readFailureResults(): Readonly<Record<string, FailureOutcomes>> {
  return JSON.parse(readFileSync(fileOf('failures'), 'utf8')) as Record<string, FailureOutcomes>;
}

export function writeFailureResult(release: string, outcomes: FailureOutcomes): void {
  writeFileSync(fileOf('failures'), `${JSON.stringify({ ...readFailureResults(), [release]: outcomes }, null, 2)}\n`);
}
