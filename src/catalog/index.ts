export { webFrameworks } from './web-frameworks.ts';
export { sharedTimeouts, type SharedTimeout } from './shared-timeouts.ts';
export * from './advice.ts';
export * from './local-packages.ts';
export * from './process-state.ts';
export * from './schema.ts';
export { intervalTimer, overlapOptions } from './shared/schedulers.ts';
export { nodeServerLibraries, signalHandlers, type SignalHandlerFacts } from './signal-handlers.ts';
export { describeNoSafeOption, timerRace, unlistedOptions } from './shared/timer-race.ts';
export { validate } from './validate.ts';
/** What is known of each library; sorted by id. */
export { libraries as catalog } from './registry.ts';
export { isDurationParser } from './duration-parsers.ts';
export { handedIn, type CallShape, type ClientFamily, type HandedClient } from './untyped-clients.ts';
export { listTerms, type Term } from './meanings.ts';
export { isMemoiser } from './memoisers.ts';
export { objectHelpers } from './object-helpers.ts';
export { functionShapes, objectShapes, requeueShape, type FunctionShape, type ObjectShape, type Standing } from './option-shapes.ts';
export { concurrentStreams, streams } from './streams.ts';
export { callContexts, clientHolders, dispatchers, resolvers, tokenContainers, type Dispatcher, type Provision } from './wiring.ts';
export { schemaMethods, tracingWrappers } from './client-extensions.ts';
export * from './brokers.ts';
export { platformTriggers, stepFunctions, workflowEngines, type TriggerFacts, type WorkflowFacts } from './workflows.ts';
export { otherUrlTimeouts, postgresSession } from './shared/connection-urls.ts';
export { dialects, nestTransports, peerlessPackages, products, type Product } from './products/index.ts';
export * from './error-delivery.ts';
export { provenEdits, triedLibraries } from './proven-edits.ts';
export { transport } from './transport.ts';
export * from './discovery.ts';
export * from './instance-lookups.ts';
export * from './responses.ts';
export { collectedTimeoutSignal, dispatcherConflicts, fetchDispatcher, fetchProviders, type DispatcherConflict } from './node-timeouts.ts';
export { lambdaPackages, longRunningPackages, serverFactories } from './runtimes.ts';
export { slowEndpoints, uploads, urlOptions } from './slow-requests.ts';
export { mixedRouteExports, serverConventions } from './server-conventions.ts';
export * from './serverless.ts';
export { hmacSender, webhookSenders, type WebhookSender } from './webhook-senders.ts';
export {
  bySeriousness,
  inProcessMigrators,
  preconditionNote,
  preconditionNotes,
  preconditionsOf,
  withoutTimeoutSignal,
} from './preconditions.ts';
export * from './stores.ts';
export { clientQueueNote, poolWaitNote } from './shared/pg-advice.ts';
