/** Schedulers that keep their timers in the process, so that each replica has its own. */
import type { SchedulerFacts } from '../schema.ts';

export function inProcess(title: string, address: string, says: string): SchedulerFacts {
  return { title, runsOnEveryReplica: true, evidence: [{ kind: 'documented', address, says }] };
}

export const intervalTimer = inProcess('setInterval', 'https://nodejs.org/api/timers.html', 'timers run on the event loop of the process');

/** The options that skip a run while the previous one lasts: of node-cron, of cron and @nestjs/schedule, and of croner. */
export const overlapOptions: readonly string[] = ['noOverlap', 'waitForCompletion', 'protect'];
