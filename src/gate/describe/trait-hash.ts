import { createHash } from 'node:crypto';

const LENGTH = 12;

/** Baselines store these. */
export function hash(parts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, LENGTH);
}

/** The `scope` of a finding in a function of this name. The name is empty outside any named function. */
export function scopeNamed(name: string): string {
  return hash([name]);
}
