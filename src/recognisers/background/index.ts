export { driversOf, overlappingPeriodOf } from './drivers.ts';
export { pollsOf } from './inventory.ts';
export { periodOf, scheduleText } from './period.ts';
export { pollerEntriesIn, pollersIn, startOf } from './pollers.ts';
export { callsOfRun, repeatersIn, type Repeater } from './repeaters.ts';
export { sendsUnjudgedReference } from './payment-guards.ts';
