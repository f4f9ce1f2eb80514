/** Chooses the guard that fits a write under an expiring lock. */
import type { Note, SectionEffect } from '../../src/link/program-facts.ts';
import { cures } from '../shared/advice/cures.ts';
import { retryNotes } from '../shared/advice/retry-notes.ts';

const LIMIT: Note = {
  tag: 'limit',
  inFix: true,
  text: "Repeat any limit that you checked in the update's filter, and roll back if no row changed.",
};

function cureOfInsert({ check, onMongoDb }: SectionEffect): string {
  const { insert, checkedInsert, parentCounter, parentVersion } = cures.fence.variants;
  if (check === 'other') return onMongoDb === true ? parentCounter : parentVersion;
  return check === 'sql' ? checkedInsert : insert;
}

/** A conditional write cannot stop an insert or a call from running twice. */
export function adviceFor(write: SectionEffect): {
  readonly fix: string;
  readonly notes?: readonly Note[];
} {
  const { late, category, operation, money } = write;
  const { fence, compareAndSet, versionCheck, deduplication, permanentClaim } = cures;
  if (late !== 'duplicate' && category === 'cache') return { fix: compareAndSet.variants.keys };
  if (late !== 'duplicate') return { fix: category === 'database' ? versionCheck.variants.row : fence.fix };
  if (category === 'database') return operation === 'insert' ? { fix: cureOfInsert(write) } : { fix: deduplication.fix, notes: [LIMIT] };
  return money === true && category !== 'cache'
    ? { fix: fence.variants.key, notes: [retryNotes.receiver] }
    : { fix: permanentClaim.variants.first };
}
