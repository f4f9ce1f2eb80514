/** The exports for other recognisers. */
export { callFrequency, runsOnEveryEntry } from './call-frequency.ts';
