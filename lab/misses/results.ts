/** The committed results of the trials. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { MissShape } from '../../src/catalog/index.ts';
import type { Driver } from './driver.ts';

export interface MissResult extends Pick<Driver, 'server' | 'packages'> {
  readonly gives: Readonly<Record<string, MissShape>>;
}

const fileOf = (driver: string): URL => new URL(`results/${driver}.json`, import.meta.url);

export function readMissResult(driver: string): MissResult | undefined {
  return existsSync(fileOf(driver)) ? (JSON.parse(readFileSync(fileOf(driver), 'utf8')) as MissResult) : undefined;
}

export function writeMissResult(driver: string, result: MissResult): void {
  writeFileSync(fileOf(driver), `${JSON.stringify(result, null, 2)}\n`);
}

/** Describes a real result by its elements and its probed members. */
export function shapeOf(value: unknown, probed: readonly string[]): MissShape {
  if (value === undefined) return 'undefined';
  if (value === null || typeof value === 'number' || typeof value === 'boolean') return value;
  if (typeof value !== 'object') return value === 0n ? '0n' : 'unknown';
  const members = probed.filter((name) => Reflect.get(value, name) !== undefined);
  if (Array.isArray(value) && members.length === 1) return Array.from(value, (element) => shapeOf(element, probed));
  return Object.fromEntries(members.map((name) => [name, shapeOf(Reflect.get(value, name), probed)]));
}
