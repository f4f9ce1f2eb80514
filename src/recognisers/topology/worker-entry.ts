/** Which workers does an entry point stand for? */
import { factsOf } from '../../link/callgraph/index.ts';
import type { FileUnit } from '../../link/ir/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import type { Entry } from '../../models/entries/index.ts';
import { workersIn, type Worker } from '../messaging/index.ts';
import type { EntryReach } from './facts.ts';

export interface WorkerEntry extends Entry {
  /** Set if the entry point is made for this worker. */
  readonly worker?: Worker | undefined;
  /** The library call in a helper or base class, in the frame of this user. */
  readonly registration?: CallRef;
}

export type ReachOf = (unit: FileUnit, entry: WorkerEntry) => EntryReach;

export function registrationOf(unit: FileUnit, { registration, call }: WorkerEntry): CallRef | undefined {
  return registration ?? (call && { unit, call });
}

/** Those of its registration. Without one, those that have its handler. */
export function workersBehind(program: Program, unit: FileUnit, entry: WorkerEntry): readonly Worker[] {
  if (entry.worker !== undefined) return [entry.worker];
  const ref = registrationOf(unit, entry);
  const own = entry.handlers.at(-1);
  return workersIn(program, ref?.unit ?? unit).filter(({ indirect, registration, taskName, handler }) => {
    if (indirect !== undefined) return false;
    if (ref === undefined) return own !== undefined && handler !== undefined && factsOf(handler) === factsOf(own);
    return registration?.call === ref.call && (taskName === undefined || entry.paths.includes(taskName));
  });
}
