/** What later concepts may use of this one. */
export { verifyingFunctions } from './deliveries.ts';
export { unroutedHandlersIn } from './unrouted-handlers.ts';
export { queueRetries } from './repeated-value.ts';
