/** What later concepts may use of this one. */
export { consumerAt, consumersIn, indirectConsumersIn } from './consumers.ts';
export { activityCalls, workflowTasksIn } from './workflow-tasks.ts';
export { returnsFailedItems } from './failed-items.ts';
export { isRouteDeliveredOnce } from './single-delivery.ts';
