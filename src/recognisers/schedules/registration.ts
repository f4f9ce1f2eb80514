/** Whether every replica starts a schedule. */
import { functionOf } from '../../link/callgraph/index.ts';
import { exceeds } from '../../link/query/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { settlesAwaitedPromise } from '../../models/calls/index.ts';
import { isStartUpRoot, timingOf, triggersOf } from '../../models/start-up/index.ts';
import { dependsOnSetting } from './exclusion.ts';

export interface Registration {
  /** The files whose loading starts the schedule, whatever the settings. */
  readonly startedBy: readonly string[];
  /** Only the callbacks of requests, connections or other events lead to it. */
  readonly perEvent: boolean;
}

export function registrationOf(program: Program, start: CallRef): Registration {
  // A timer that settles a promise polls for one result.
  if (settlesAwaitedPromise(start.unit, start.call)) return { startedBy: [], perEvent: true };
  const startedBy: string[] = [];
  const ends = new Set<'event' | 'other'>();
  const pending = new Map([[start.call, start]]);
  for (const ref of pending.values()) {
    if (exceeds(pending.size, 'schedules.startupFunctions')) return { startedBy, perEvent: false };
    const isRoot = isStartUpRoot(functionOf(ref));
    const triggers = isRoot ? [] : triggersOf(program, functionOf(ref));
    const once = triggers.filter((edge) => timingOf(program, edge) !== 'per-event');
    if (triggers.length > 0 && once.length === 0) ends.add('event');
    else if (dependsOnSetting(ref)) ends.add('other');
    else if (isRoot) startedBy.push(ref.unit.path);
    else if (once.length === 0) ends.add('other');
    else for (const edge of once) pending.set(edge.call, edge);
  }
  return { startedBy, perEvent: startedBy.length === 0 && ends.has('event') && !ends.has('other') };
}
