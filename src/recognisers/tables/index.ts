/** The statements on each table, for row leases and job tables. */
export { assignedStates, assignedText, assignedValues, assignmentTo, clearsColumn, writtenColumns } from './assigned-values.ts';
export {
  callsFollowing,
  pathsTo,
  readsBehind,
  statementsAfter,
  statementsFeeding,
  statementsFrom,
  textsOf,
  type Claim,
} from './claim-runs.ts';
export { agedColumns, matchesClaimed, selectedStates, testsAge } from './claimed-rows.ts';
export { declaredColumns, isStampedByStore } from './columns.ts';
export { isCount, isPoll, selectsByIdentity } from './polls.ts';
export {
  allStatements,
  migrationsAround,
  printableTable,
  statementsAt,
  statementsIn,
  statementsOn,
  statementsReached,
  type TableStatement,
} from './table-index.ts';
