/** What later concepts may use of this one. */
export { consumerAt, consumersIn, indirectConsumersIn } from './consumers.ts';
export { workflowTasksIn } from './workflow-tasks.ts';
export { returnsFailedItems } from './failed-items.ts';
