/** The committed results of the fault lab. */
import { readFileSync, writeFileSync } from 'node:fs';
import { compactLists } from '../harness/results.ts';
import type { Fault, FaultCase, FormName } from './case.ts';
import { PINNED } from './packages.ts';
import type { Observation } from './trial.ts';

export type Observations = Readonly<Partial<Record<Fault, Observation>>>;

export interface FaultResult extends Readonly<Partial<Record<FormName, Observations>>> {
  /** The versions that were run. */
  readonly inputs: readonly string[];
}

const fileOf = (name: string): URL => new URL(`results/${name}.json`, import.meta.url);

export function inputsOf({ packages }: FaultCase): readonly string[] {
  return packages.map((name) => `${name}@${PINNED[name]}`);
}

export function readFaultResult(name: string): FaultResult {
  return JSON.parse(readFileSync(fileOf(name), 'utf8')) as FaultResult;
}

export function writeFaultResult(name: string, result: FaultResult): void {
  writeFileSync(fileOf(name), `${compactLists(JSON.stringify(result, null, 2))}\n`);
}
