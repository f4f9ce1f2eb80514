/** The committed results: one file for each framework. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';

export interface Outcome {
  /** The process was running after both requests or jobs. */
  readonly staysUp: boolean;
  /** The request that rejected got an answer, or the job failed. */
  readonly ends: boolean;
  readonly servesNext: boolean;
}

export interface RejectionResult {
  readonly node: string;
  /** By release, then by program. */
  readonly outcomes: Readonly<Record<string, Readonly<Record<string, Outcome>>>>;
}

const FOLDER = new URL('results/', import.meta.url);

export function readRejectionResult(framework: string): RejectionResult {
  return JSON.parse(readFileSync(new URL(`${framework}.json`, FOLDER), 'utf8')) as RejectionResult;
}

export function writeRejectionResult(framework: string, result: RejectionResult): void {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(new URL(`${framework}.json`, FOLDER), `${JSON.stringify(result, null, 2)}\n`);
}
