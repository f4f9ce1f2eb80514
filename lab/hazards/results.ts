/** The committed timelines. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { readExample, type Lab, type Variant } from './examples.ts';

export interface Step {
  readonly event: string;
  /** The observed value after the event. */
  readonly value: string;
}

export interface Run {
  /** Of the file that ran, so that a test notices an edit without a new run. */
  readonly sha256: string;
  readonly timeline: readonly Step[];
}

export type HazardResult = Readonly<Record<Variant, Run>>;

const fileOf = (name: string, lab: Lab): URL => new URL(`../${lab}/results/${name}.json`, import.meta.url);

/** The digest of an example as it is now. */
export function digestOf(name: string, variant: Variant, lab: Lab = 'hazards'): string {
  return createHash('sha256')
    .update(readExample(name, variant, lab))
    .digest('hex');
}

/** The stored result of a scenario, if it has one. */
export function readHazardResult(name: string, lab: Lab = 'hazards'): HazardResult | undefined {
  return existsSync(fileOf(name, lab)) ? (JSON.parse(readFileSync(fileOf(name, lab), 'utf8')) as HazardResult) : undefined;
}

/** Replaces the stored result. */
export function writeHazardResult(name: string, result: HazardResult, lab: Lab = 'hazards'): void {
  writeFileSync(fileOf(name, lab), `${JSON.stringify(result, null, 2)}\n`);
}

/** Whether the flagged file damaged the data and the advised file did not. */
export function showsHazard({ flagged, advised }: HazardResult, correct: string): boolean {
  return (flagged.timeline.at(-1)?.value ?? correct) !== correct && advised.timeline.at(-1)?.value === correct;
}
