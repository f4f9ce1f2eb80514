/** Whether code sleeps, and for how long. */
export { waitsForEvent } from './event-waits.ts';
export { isExponential } from './exponential.ts';
export { isSleep, pausesLocally } from './only-sleeps.ts';
export { awaitedIn, isWithResolvers, promiseSource } from './promises.ts';
export { isNamedAsSeconds } from './timers.ts';
export { hasWait, reachesWait, waitsOf, waitsOfCall, wrapsWait } from './wait.ts';
