/** Which table does a database statement use, and which columns does it set, clear and test? Row locks are built on this view. */
import {
  isAcquireName,
  isLockTable,
  LOCK_BOOKKEEPING_COLUMN,
  LOCK_HELPER,
  mentionsLock,
  MODEL_SUFFIX,
  RELEASE_WORD,
} from '../../../link/heuristics/index.ts';
import { argumentId, isBefore, isInFinally, isLiteral, type CallEvent, type FileUnit, type FunctionFacts } from '../../../link/ir/index.ts';
import { defineLocalQuery, defineQuery } from '../../../link/query/index.ts';
import { assignments, CLEARED_LITERAL, DELETE_STATEMENT } from '../../../link/sql/index.ts';
import { callees, effectOf, namesInChain, possibleValuesOf } from '../../../link/values/index.ts';
import type { CallRef, OperationCallee, Program, Ref } from '../../../link/values/index.ts';
import {
  calleesOrQuery,
  isRowStore,
  itemRequest,
  normaliseColumnName,
  queryHelperOperation,
  statementOf,
  storeOf,
} from '../../../models/side-effects/index.ts';
import type { Statement, StatementColumn } from '../../../models/side-effects/index.ts';
import { usesOutcome } from '../model/results.ts';
import { enclosingFunctionName, firstArgumentText, hasSameReceiver } from '../model/syntax.ts';

/** Column names are normalised by `normaliseColumnName`, so `locked_at` and `lockedAt` are equal. */
export interface RowStatement extends Statement {
  readonly ref: CallRef;
  readonly callee: OperationCallee;
  readonly table: string | undefined;
  /** The name of the table, if its rows are locks: `job_locks`. */
  readonly lockTable: string | undefined;
  /** It is in a function such as `acquireSyncLock` or `releaseSyncLock`, so its row may be a lock in any table. */
  readonly isInLockHelper: boolean;
  /** The columns that get a value. */
  readonly set: readonly string[];
  /** The columns that become null or false. */
  readonly cleared: readonly string[];
  /** The columns in the condition. */
  readonly tested: readonly string[];
}

/** The statement that a call sends, directly or through a query wrapper. */
export function rowStatementAt(program: Program, ref: CallRef): RowStatement | undefined {
  const callee = [...callees(program, ref), ...calleesOrQuery(program, ref)]
    .filter((candidate) => candidate.is === 'operation')
    .find((candidate) => candidate.operation.is === 'remote-call' && isRowStore(program, ref, candidate));
  // A frame holds the arguments of one caller, so its result cannot be cached for the call.
  return callee && (ref.frame === undefined ? cachedStatement(program, ref, callee) : readStatement(program, ref, callee));
}

/** Every statement of a file. */
export const rowStatementsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly RowStatement[] => {
    return unit.facts.calls.flatMap((call) => rowStatementAt(program, { unit, call }) ?? wrappedDelete(program, { unit, call }) ?? []);
  },
  { initial: [] },
);

/** `run('DELETE FROM …')` through a query wrapper, which `calleesOrQuery` misses in a file that only deletes. */
function wrappedDelete(program: Program, ref: CallRef): RowStatement | undefined {
  const callee = DELETE_STATEMENT.test(firstArgumentText(ref.unit, ref.call)) ? queryHelperOperation(program, ref) : undefined;
  return callee && readStatement(program, ref, callee);
}

const cachedStatement = defineQuery(readStatement, { key: (_program, { call }) => call });

function readStatement(program: Program, ref: CallRef, callee: OperationCallee): RowStatement {
  const statement = statementOf(program, ref, callee);
  const { table } = storeOf(program, ref, callee, statement);
  // The arguments of a read can look like written columns.
  const isRead = statement.written.length > 0 && statement.chain.length === 1 && effectOf(program, ref, callee) === 'read';
  const written = isRead ? [] : statement.written.filter(({ onInsert }) => onInsert !== true);
  const cleared = written.filter((column) => isCleared(program, column, statement));
  return {
    ...statement,
    ref,
    callee,
    table,
    lockTable: table !== undefined && isLockTable(table) ? table : lockTableByUse(program, ref, callee, statement),
    isInLockHelper: LOCK_HELPER.test(enclosingFunctionName(ref)),
    set: columnNames(written.filter((column) => !cleared.includes(column))),
    cleared: columnNames(cleared),
    tested: columnNames(statement.condition),
  };
}

const columnNames = (columns: readonly StatementColumn[]): readonly string[] => columns.map(({ name }) => normaliseColumnName(name));

/** Recognises a lock table by an item key `LOCK#…`, or by `this.lockRepository` in a function that acquires or releases. */
function lockTableByUse(program: Program, ref: CallRef, callee: OperationCallee, { sql }: Statement): string | undefined {
  const item = itemRequest(program, ref, callee);
  if (item !== undefined) return mentionsLock(item.keys) ? 'locks' : undefined;
  const table = sql === undefined ? lockTableInReceiver(ref) : undefined;
  if (table === undefined) return undefined;
  const name = enclosingFunctionName(ref);
  if ((isAcquireName(name) || RELEASE_WORD.test(name)) && !name.startsWith('create')) return table;
  return cleanupCalls(ref).some((cleanup) => hasSameReceiver(ref.unit, ref.call, cleanup)) ? table : undefined;
}

/** `jobLock` in `this.jobLockRepository.delete(…)`. */
export function lockTableInReceiver({ unit, call }: CallRef): string | undefined {
  return namesInChain(unit, call.callee)
    .map((word) => word.replace(MODEL_SUFFIX, ''))
    .find(isLockTable);
}

/** The statements on the same table in a later `finally`. Empty if the function ignores the outcome of the write. */
export function cleanupsAfter(program: Program, { ref, table }: RowStatement): readonly RowStatement[] {
  const later = cleanupCalls(ref).filter((call) => isBefore(ref.call, call));
  if (table === undefined || later.length === 0 || !usesOutcome(program, ref)) return [];
  return later.flatMap((call) => rowStatementAt(program, { ...ref, call }) ?? []).filter((cleanup) => cleanup.table === table);
}

/** The calls in the `finally` blocks of the function around a call. */
function cleanupCalls({ unit, call }: CallRef): readonly CallEvent[] {
  const fn = unit.function(call.function);
  return fn === undefined ? [] : callsInFinally(fn, unit);
}

const callsInFinally = defineLocalQuery((fn: FunctionFacts, unit: FileUnit): readonly CallEvent[] => {
  return unit.callsIn(fn.id).filter((call) => isInFinally(unit, call));
});

/** `locked_at = NULL`, `{ locked: false }`, `$unset`, `{ lockedAt: new Date(0) }`. */
function isCleared(program: Program, { name, value, unset }: StatementColumn, { sql, written }: Statement): boolean {
  if (unset === true || assignments(sql ?? '').some((one) => one.column === name && CLEARED_LITERAL.test(one.value))) return true;
  if (value === undefined) return false;
  // If the statement also sets a new state, the old timestamp schedules the row's next step and releases nothing.
  if (isEpoch(value) || isImportedEpoch(program, value))
    return columnNames(written).every((column) => LOCK_BOOKKEEPING_COLUMN.test(column));
  return isEmptyValue(program, value);
}

/** `null`, `false` or `undefined`. */
export function isEmptyValue(program: Program, ref: Ref): boolean {
  return possibleValuesOf(program.evaluate(ref)).every(
    (option) => option.is === 'undefined' || (option.is === 'constant' && (option.value === null || option.value === false)),
  );
}

/** `new Date(0)` or `new Date(0).toISOString()`, which is older than any lease. */
export function isEpoch({ unit, id }: Ref): boolean {
  const last = unit.callOf(id);
  const date = unit.callName(last) === 'toISOString' ? unit.callOf(unit.receiverId(last)) : last;
  return date?.construct === true && unit.callName(date) === 'Date' && isLiteral(unit, argumentId(date, 0), 0);
}

function isImportedEpoch(program: Program, { unit, id }: Ref): boolean {
  const imported = unit.value(id);
  if (imported?.kind !== 'import') return false;
  const target = program.binder.resolve(unit.path, imported.specifier);
  const source = target.kind === 'file' ? program.unit(target.path) : undefined;
  if (source === undefined) return false;
  return source.facts.exports.some(
    (entry) => 'name' in entry && entry.name === imported.name && 'value' in entry && isEpoch({ unit: source, id: entry.value }),
  );
}
