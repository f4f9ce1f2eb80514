export { pollerEntriesIn } from './pollers.ts';
export { callsOfRun, repeatersIn, type Repeater } from './repeaters.ts';
