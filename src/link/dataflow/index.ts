export {
  argumentInFrame,
  argumentsFromCallers,
  enteredFunctions,
  passedArgument,
  passedValue,
  returnedExpressions,
  returnedValues,
  type ArgumentOfCaller,
} from './across-calls.ts';
export { listenerParameters, readsOfCollection, readsOfField, spreadFrom, usesAt, type Spread, type UseBarrier } from './across-files.ts';
export { callsBehind, flowsFrom, flowsFromRef, foldOperands, sourcesOf, type BackwardQuery } from './backward.ts';
export { madeOf } from './expression-parts.ts';
export { flowsTo, forwardSlice, lastAliasOf } from './forward.ts';
export { comesFrom, mentions, Mentions, readingsOf } from './mentions.ts';
export { callbackParameters, derivedFrom, isTested, outcomesOf, type Derived } from './results.ts';
export { search, type FlowResult } from './search.ts';
