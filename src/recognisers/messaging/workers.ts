/** The one list of workers that rules, hotspots and the review read. */
import type { FileUnit } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import type { Program } from '../../link/values/index.ts';
import { consumersIn, indirectConsumersIn, type Consumer } from './consumers.ts';
import { workflowTasksIn, type WorkflowTask } from './workflow-tasks.ts';

/** A handler of messages, jobs or workflow steps, with its registration, its topics and how they are delivered. */
export type Worker = Consumer | WorkflowTask;

/** The workers that a file registers with a library, exports to a platform, or supplies to a helper or a base class. */
export const workersIn = defineQuery(
  (program: Program, unit: FileUnit): readonly Worker[] => [
    ...consumersIn(program, unit),
    ...indirectConsumersIn(program, unit),
    ...workflowTasksIn(program, unit),
  ],
  { initial: [] },
);

export function isTask(worker: Worker): worker is WorkflowTask {
  return 'isRetried' in worker;
}
