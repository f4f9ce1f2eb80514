/** What later concepts may use of this one. */
export { consumerAt, consumersByTopic, genericOf, type Consumer } from './consumers.ts';
export { isTask, workersIn, type Worker } from './workers.ts';
export { activityCalls, workflowTasksIn, type WorkflowTask } from './workflow-tasks.ts';
export { returnsFailedItems } from './failed-items.ts';
export { hasRepeatingJob } from './repeating-jobs.ts';
export { secondRunOf, type RunGuard, type SecondRun } from './second-run.ts';
export { isRouteDeliveredOnce } from './single-delivery.ts';
export { redeliveredIn } from './redelivered.ts';
