/** The functions that other concepts may import from this one. */
export { valuesWrittenTo } from './code/fields.ts';
export { argumentContextOf } from './code/receiving-call.ts';
export { comparisonsIn } from './comparisons/in-code.ts';
export { filterConditionsIn } from './comparisons/in-filters.ts';
export { builderConditionsIn } from './comparisons/in-queries.ts';
export { conditionUses } from './effects/control-flow.ts';
export { toleratesCollision } from './ids/roles.ts';
export { scriptedWritesIn } from './last-write-wins/conditional-writes.ts';
export { lastWriteWinsInCode } from './last-write-wins/in-code.ts';
export { isLogicalCounter } from './last-write-wins/write-times.ts';
export { clockOrderedAppends, senderOrderedAppends } from './ordering/event-logs.ts';
export { isOrderingFunction, mayDecideOutcome, ordersEvents, sortCallsIn, sortsIn } from './ordering/sorts.ts';
export { clocksOf } from './sites.ts';
export { sqlFieldsIn } from './storage/sql-parameters.ts';
export { timeCursorsIn } from './watermarks/cursors.ts';
export { declaredItemKeysIn } from './ids/item-keys.ts';
export { clockPositionsIn } from './writes/positions.ts';
export { clockScoresIn } from './writes/scores.ts';
