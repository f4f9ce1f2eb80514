/** The functions and types of the deadline analysis that other folders may import. */
export { adoptedClients, adoptedValue, adoptsClient } from './clients/adoption.ts';
export { configuredOutcome, perCallOutcome } from './clients/call-outcome.ts';
export { opensConnection, usesOfClient } from './clients/uses.ts';
export { deadlineFacts, isRemote, type RemoteCallee } from './model/callees.ts';
export { clientOf, transportClientOf } from './model/client.ts';
export { CALLER_DECIDES, isTimeoutChosenByCaller, toDeadline } from './model/deadline.ts';
export { durationOutcome } from './model/duration.ts';
export { settersOn } from './options/defaults.ts';
export { isTimeoutAddedToOptions, setIndirectly } from './options/indirect-options.ts';
export { deadlinesOf } from './sites/file-sites.ts';
export { unseenClientsOf } from './sites/unseen-clients.ts';
export { boundAround, boundedOperands } from './timers/bounds.ts';
export { boundDurationMs, type BoundOperand } from './timers/library-bounds.ts';
export { signalOutcome } from './timers/signals.ts';
export { executorOf, isTimerFunction } from './timers/timer-promises.ts';
export { wrappedCallsAt } from './wrappers/wrapped-calls.ts';
export { clientNameAt } from './sites/client-name.ts';
export { runsInLambda } from './sites/runtime.ts';
