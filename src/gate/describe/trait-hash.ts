import { createHash } from 'node:crypto';

const LENGTH = 12;

/** Baselines store these. */
export function hash(parts: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, LENGTH);
}
