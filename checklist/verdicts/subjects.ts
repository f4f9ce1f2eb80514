import { countRetries } from '../checks/retries.ts';
import type { Item, Subject } from '../guidelines/item.ts';
import type { Reviewed } from '../scope/reviewed.ts';

/** How much of each subject was seen. */
export function countSubjects(reviewed: Reviewed): Readonly<Record<Subject, number>> {
  const { sites, system } = reviewed;
  const all = (list: (file: Reviewed['sites'][number]) => readonly unknown[]): number =>
    sites.reduce((sum, file) => sum + list(file).length, 0);
  return {
    // A transaction and a lock are made of remote calls, be their clients out of sight.
    dependency: all((file) => [...file.deadlines, ...file.latencies, ...file.transactions, ...file.locks]) + system.dependencies.length,
    retry: countRetries(reviewed),
    lock: all((file) => [...file.locks, ...file.releases, ...file.twoStepLocks, ...file.leaderLeases]),
    clock: all((file) => file.clocks),
  };
}

/** The next poll repeats failed work, a claim is a lock, and a claim that is recovered is a lease. */
export function concernsBackgroundWork({ subject, rules = [] }: Item, { sites }: Reviewed): boolean {
  const work = sites.flatMap(({ background = [] }) => background);
  if (subject === 'retry') return work.length > 0;
  if (subject === 'lock') return work.some(({ claim }) => claim !== undefined);
  return (
    rules.some(({ rule }) => rule === 'no-wall-clock-lease') && work.some(({ claim }) => claim !== undefined && claim.recovery !== 'none')
  );
}

export const nothingSeen: Readonly<Record<Subject, string>> = {
  dependency: 'No remote call was seen.',
  retry: 'No retry was seen.',
  lock: 'No distributed lock was seen.',
  clock: 'No clock reading that affects behaviour was seen.',
};
