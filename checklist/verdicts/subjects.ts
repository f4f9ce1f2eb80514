import { countRetries } from '../checks/retries.ts';
import type { Subject } from '../guidelines/item.ts';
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

export const nothingSeen: Readonly<Record<Subject, string>> = {
  dependency: 'No remote call was seen.',
  retry: 'No retry was seen.',
  lock: 'No distributed lock was seen.',
  clock: 'No clock reading that affects behaviour was seen.',
};
