/** When the handler of an entry point runs again, and what it then repeats. */
import { locate, type FileUnit } from '../../link/ir/index.ts';
import { libraryCalleeOf, type Program } from '../../link/values/index.ts';
import { periodOf, pollsOf, repeatersIn, scheduleText } from '../background/index.ts';
import { hasRepeatingJob, isTask, secondRunOf, type WorkflowTask } from '../messaging/index.ts';
import { defaultJobPolicy, jobPolicies, removingOptionOfWorker, type JobPolicy } from '../retries/index.ts';
import { ofActivity } from './entry-delivery.ts';
import type { EntryWork } from './facts.ts';
import { registrationOf, workersBehind, type WorkerEntry } from './worker-entry.ts';

export function workOfEntry(program: Program, unit: FileUnit, entry: WorkerEntry): EntryWork {
  const { by, handlers, span } = entry;
  const repeater = repeatersIn(program, unit).find((one) => one.span === span);
  const registration = registrationOf(unit, entry);
  const tasks = registration ? workersBehind(program, unit, entry).filter(isTask) : [];
  const steps = tasks.flatMap(({ handler, resumed }) => (handler ? secondRunOf(program, handler, resumed?.fn) : []));
  const policies = by === 'request' || repeater ? [] : policiesOf(program, unit, entry, tasks[0]);
  return {
    periodMs: repeater && periodOf(program, repeater),
    schedule: repeater && scheduleText(program, repeater),
    polls: pollsOf(program, unit, entry, repeater),
    isScheduledJob: tasks.some(({ scheduled }) => scheduled) || (by === 'job' && handlers.some((fn) => hasRepeatingJob(program, fn, unit))),
    policies,
    removedBy: policies.find(({ removedBy }) => removedBy)?.removedBy ?? (registration && removingOptionOfWorker(program, registration)),
    // A workflow may also write outside its steps.
    runs: [...steps, ...handlers.map((handler) => secondRunOf(program, handler))],
    engine: tasks.find(({ isTriggered }) => !isTriggered)?.site.broker ?? ofActivity(program, unit, entry)[0]?.title,
  };
}

function policiesOf(program: Program, unit: FileUnit, entry: WorkerEntry, task: WorkflowTask | undefined): readonly JobPolicy[] {
  if (task?.attempts !== undefined) {
    const { count, isDefault } = task.attempts;
    return [
      { origin: isDefault ? 'default' : 'option', location: locate(unit, entry.span), attempts: { kind: 'finite', by: 'count', count } },
    ];
  }
  const registration = registrationOf(unit, entry);
  const found = jobPolicies(program, unit, entry.handlers, registration);
  const library = registration && libraryCalleeOf(program, registration)?.library;
  const assumed = found.length === 0 && library ? defaultJobPolicy(program, library) : undefined;
  return assumed ? [assumed] : found;
}
