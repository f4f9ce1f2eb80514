/** Schedulers that keep their timers in the process, so that each replica has its own. */
import type { DeliveryFacts } from './schema.ts';

export interface SchedulerFacts extends DeliveryFacts {
  /** The option with which the library picks one instance for each run. */
  readonly coordinatedBy?: string;
  /** The option that turns the schedule off. */
  readonly disabledBy?: string;
}

function inProcess(title: string, address: string, says: string): SchedulerFacts {
  return { title, runsOnEveryReplica: true, evidence: [{ kind: 'documented', address, says }] };
}

/** By library id. */
export const schedulers: Readonly<Record<string, SchedulerFacts>> = {
  'node-cron': {
    ...inProcess('node-cron', 'https://www.nodecron.com/distributed-coordination.html', 'all replicas run a task that is not distributed'),
    coordinatedBy: 'distributed',
  },
  cron: inProcess('cron', 'https://github.com/Hexagon/croner/issues/86', 'with croner, two instances run a job twice'),
  'node-schedule': inProcess('node-schedule', 'https://github.com/node-schedule/node-schedule', 'jobs are scheduled in the process'),
  'nestjs-schedule': {
    ...inProcess('@nestjs/schedule', 'https://github.com/nestjs/schedule/issues/984', 'it cannot confine a job to one replica'),
    disabledBy: 'disabled',
  },
};

export const intervalTimer = inProcess('setInterval', 'https://nodejs.org/api/timers.html', 'timers run on the event loop of the process');

/** The options that skip a run while the previous one lasts: of node-cron, of cron and @nestjs/schedule, and of croner. */
export const overlapOptions: readonly string[] = ['noOverlap', 'waitForCompletion', 'protect'];
