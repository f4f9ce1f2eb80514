/** What the writes under a lock do if they arrive after the lock was lost. */
import type { LockAcquisition, SectionEffect } from '../../../src/link/program-facts.ts';

export const isConnectionBound = (scope: LockAcquisition['scope']): boolean => scope === 'session' || scope === 'transaction';

/** Plain overwrites come last. Otherwise the nearest write comes first, since that is what the lock was taken for. */
export function unfencedOf(effects: readonly SectionEffect[]): readonly SectionEffect[] {
  return effects
    .filter((effect) => isHarmfulAfterExpiry(effect) && effect.fence === 'none')
    .sort((a, b) => Number(a.late === 'overwrite') - Number(b.late === 'overwrite') || (a.hops ?? 0) - (b.hops ?? 0));
}

export const isCostly = ({ money, movesFunds }: SectionEffect): boolean => money === true || movesFunds === true;

export function isHarmfulAfterExpiry({ late }: SectionEffect): boolean {
  return late !== 'harmless' && late !== 'unknown';
}

export function isProvedSafe({ late, fence }: SectionEffect): boolean {
  return late === 'harmless' || (fence !== 'none' && fence !== 'unknown' && fence !== 'signal-checked');
}

/** A helper whose own code is safe, so that only its unknown callers keep it from passing. */
export function dependsOnlyOnCallers({ section: { continuesInCallers, complete, open, effects } }: LockAcquisition): boolean {
  return continuesInCallers === true && complete && open !== true && effects.every(isProvedSafe);
}

/** Such a lock is no hotspot, even if unresolved calls keep its verdict unknown. */
export function fencesEveryVisibleWrite(lock: LockAcquisition): boolean {
  if (dependsOnlyOnCallers(lock)) return false;
  const { effects } = lock.section;
  return effects.some(({ fence }) => ['token', 'version', 'same-transaction'].includes(fence)) && effects.every(isProvedSafe);
}
