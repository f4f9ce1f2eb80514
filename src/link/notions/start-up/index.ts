/** Which code runs as a process starts. */
export { isReadyCallback, runsCallbackInline, timingOf } from './callbacks.ts';
export { isStartUpRoot, mayBeStartUpRoot } from './roots.ts';
export { triggersOf } from './triggers.ts';
