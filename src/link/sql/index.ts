/** What the text of a SQL statement says. */
export { limitInMigrations, mayDeclareLimit, type ColumnLimit } from './check-constraints.ts';
export { BEFORE_NOW, NEXT_IN_SEQUENCE, SKIPS_LOCKED_ROWS, TRIES_LOCK } from './claims.ts';
export {
  allAssignments,
  assignments,
  firstTable,
  insertedRows,
  insertedValue,
  insertedValues,
  parseSql,
  recheckedNames,
  setClauses,
  setsFromSubquery,
  setsInterpolatedColumns,
  tableReference,
  upperBoundedColumns,
  whereClause,
  type ColumnValue,
} from './clauses.ts';
export { columnsOfMigrations, joinedTable, listedIn } from './columns.ts';
export { withoutComments, withoutCommentsIfSql } from './comments.ts';
export { comparisonsIn } from './comparisons.ts';
export { effectOfStatement } from './effect.ts';
export { constantResults, isComputed, mayComputeTime, refersToRows, thresholdsIn } from './expressions.ts';
export { functionCalledBy, statementsOfFunction } from './functions.ts';
export {
  BEGIN_STATEMENT,
  CLEANUP_STATEMENT,
  CONNECTION_PROBE,
  END_STATEMENT,
  NON_WRITING_STATEMENT,
  SCHEMA_STATEMENT,
  SESSION_KEYWORD,
  TABLE_KEYWORD,
  TRANSACTION_ADVISORY_LOCK,
} from './housekeeping.ts';
export { isSqlClock, leaseInterval } from './intervals.ts';
export {
  EXCLUSIVE_ROW_LOCK,
  ISOLATION_LEVEL,
  LISTS_ROWS,
  REFUSABLE_LOCK,
  SESSION_SETTING,
  SHARED_LOCK_MODE,
  SHARED_ROW_LOCK,
  TABLE_LOCK,
} from './isolation.ts';
export { ANY_SUBCLASS, dropsInSql, MENTIONS_TABLE, tablesInCode, type Key, type TablesInCode } from './keys-in-code.ts';
export {
  advisoryKey,
  AGE_COMPARISON,
  calledProcedure,
  CLEARED_LITERAL,
  comparesAge,
  emptyColumns,
  FOR_UPDATE,
  INSERT_IF_ABSENT,
  NULL_LITERAL,
  SESSION_LOCK_FUNCTION,
  sqlLocks,
  sqlUnlock,
  takesSessionLock,
  testOfColumn,
} from './locks.ts';
export { ANY_TABLE, keysOfMigrations, schemaName, tableKey, type UniqueKey } from './migrations.ts';
export {
  DATABASE_CLOCK,
  alwaysRaises,
  columnsComparedWith,
  columnsSetToNow,
  comparesPlainly,
  growingColumns,
  isOrderDescending,
  orderColumn,
  storesEveryChange,
} from './newer-wins.ts';
export { negatesTest, nullTestsIn } from './null-tests.ts';
export { isArithmeticOperand } from './operands.ts';
export { boundColumns, placeholderIndexAt } from './placeholders.ts';
export { fieldsOfPrismaModel, keysOfPrismaSchema } from './prisma-schema.ts';
export { SELECT_ONE } from './probes.ts';
export { clausesOf, queriesIn, writesIn } from './queries.ts';
export { regionsOf } from './regions.ts';
export {
  ADDITIVE_UPDATES,
  addsOnConflict,
  CONDITIONAL_INSERT,
  conflictColumnsIn,
  failsWithItsInsert,
  FRAGMENT_AFTER_VALUES,
  ignoresSkippedInsert,
  INSERT_STATEMENT,
} from './repeated-writes.ts';
export {
  GROUP_BY_COLUMN,
  LIMIT_CLAUSE_OR_PARAMETER,
  LIMIT_KEYWORD,
  LIMIT_OF_SEVERAL,
  PLACEHOLDER_WITH_PREFIX,
  RANGE_OPERATOR,
  RANGE_PREFIX,
  READS_SYSTEM_CATALOG,
  SELECTS_BY_UNIQUE_COLUMN,
} from './row-counts.ts';
export { AGGREGATE_CALL, NAMES_TABLE, SELECTS_FROM_FUNCTION, SELECTS_FROM_LIST } from './row-lists.ts';
export { LISTEN_OR_UNLISTEN, OPENS_TRANSACTION, RUNS_LONG, SETS_SESSION_TIMEOUT, UNMISTAKABLE_BEGIN, WAITS_ON_SERVER } from './sessions.ts';
export { definesSchedule, hasSubqueryOrJoin, mayTakeLock, selectsCount, updateConditions } from './statement-shape.ts';
export { ANY_STATEMENT, isSqlStatement, STARTS_WITH_DATA_VERB } from './statement-start.ts';
export { assignedString, requiredString } from './string-constants.ts';
export {
  COLUMN_COMPARISONS,
  COMPUTES_TOTAL,
  FROM_LOCK_TABLE,
  HAS_COMPARISON,
  ID_TIE_BREAK,
  LOWER_BOUND_AT_END,
  MODIFIES_ROWS,
  PARAMETER_OR_NOW,
  SCHEDULED_STATE,
  SELECTS_AGGREGATE,
  subtractsMargin,
  TABLE_NAMES,
  updateIfOlder,
  UPSERT_IF_NEWER,
  USING_TIMESTAMP,
  HAS_ALTERNATIVE,
  CONTINUES_WITH_MARGIN,
  EITHER_BOUND,
} from './time-conditions.ts';
export { tokensOf } from './tokens.ts';
export { hasInterpolatedCondition } from './unread-parts.ts';
export {
  DATA_STATEMENT,
  DELETE_OR_TRUNCATE,
  DELETE_STATEMENT,
  HANDLES_CONFLICT,
  INSERT_KEYWORD,
  SELECT_STATEMENT,
  SESSION_CONTROL,
  SET_OR_INTO_KEYWORD,
  UPDATES_ON_CONFLICT,
  WRITES_NO_ROWS,
} from './verbs.ts';
