/** The functions that requests and jobs run, their remote steps, and their reactions to a failed step. */
export { quoted, serviceShown } from './names.ts';
export { isStoreWrite, mayTakeEffect, reactionsTo, type Reaction } from './reactions.ts';
export { hostIdOf, servedCode, type Host, type ServedCode } from './served-code.ts';
export { at, byCompletion, onlyAsks, pathFromSite, stepsOf, writes, type Step } from './steps.ts';
