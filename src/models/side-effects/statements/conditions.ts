/** Does a write's condition protect it? Only if this write, or every new holder of a lock, changes the tested value. */
import {
  AUTOMATIC_REVISION,
  CLAIM_OWNER_COLUMN,
  EPOCH_COLUMN,
  OWNER_WORD,
  TOKEN_NAME,
  VERSION_COLUMN,
} from '../../../link/heuristics/index.ts';
import type { WriteGuard } from '../../../link/program-facts.ts';
import { whereClause } from '../../../link/sql/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { unseenStore } from '../../summaries/index.ts';
import { differsPerAttempt, enclosingFunctionAsAttempt } from '../requests/fresh-values.ts';
import { maySelectFirst } from './arguments.ts';
import type { Assignment } from './assignments.ts';
import { columnTestsOf, type ColumnTest } from './column-tests.ts';
import { disjunctionsOf } from './disjunctions.ts';
import type { Access } from './operation.ts';
import { normaliseColumnName } from './statement.ts';
import { mayBeSameStore } from './store.ts';
import { tableKey } from './table.ts';
import { hasUnresolvedData, raisesVersion } from './versions.ts';

const BY_STRENGTH = ['version', 'condition', 'unknown'] as const;

/** The guard that the write's own condition provides, without regard to other writes. */
export function guardOfCondition(program: Program, access: Access, ignoredColumn?: string): WriteGuard {
  const all = columnTestsOf(program, access);
  // `SET bucket = $1 WHERE bucket >= $1 AND bucket < $2` leaves the row in its range, so the upper bound is no token.
  const ranges = all.filter(({ relation, stores }) => relation === 'above' && stores === 'operand').map(({ column }) => column);
  const tests = all
    .filter(({ column, relation }) => column !== ignoredColumn && !(relation === 'below' && ranges.includes(column)))
    .map((test) => ({
      ...test,
      guard: test.stores === 'nothing' ? guardOfUnwrittenColumn(program, access, test) : guardOfWrittenColumn(access, test),
    }));
  if (tests.every(({ guard }) => guard === 'none')) return 'none';
  if (maySelectFirst(access)) return 'unknown';
  const changing = tests.filter(({ guard, stores }) => guard !== 'none' || stores !== 'nothing').map(({ column }) => column);
  const bypassed = bypassedColumns(program, access, changing);
  const guards = tests.map(({ column, guard }) => (bypassed.includes(column) ? 'unknown' : guard));
  return BY_STRENGTH.find((guard) => guards.includes(guard)) ?? 'none';
}

/** In `version = $2 OR buyer = $3`, one alternative tests nothing that changes, so a stale write may still match. */
function bypassedColumns(program: Program, access: Access, changing: readonly string[]): readonly string[] {
  const inCallbacks = access.statement.condition.filter(({ optional }) => optional).map(({ name }) => [normaliseColumnName(name)]);
  return [...disjunctionsOf(program, access), inCallbacks]
    .filter((alternatives) => alternatives.some((names) => !names.some((name) => changing.includes(name))))
    .flat(2);
}

function guardOfWrittenColumn({ assignments }: Access, { column, relation, stores, mayBeUnchanged }: ColumnTest): WriteGuard {
  // `SET reference = $1 WHERE reference = $2` may write the record's own key back.
  if (relation === 'equal' && mayBeUnchanged && !VERSION_COLUMN.test(column)) return 'unknown';
  if (relation === 'equal') return stores === 'other' ? 'version' : 'none';
  if (relation === 'different') return 'version';
  if (relation === 'below') return 'condition';
  // `SET fence = $2 WHERE fence > $2` admits only stale tokens, and `version >= $2` admits every newer row.
  if (stores === 'operand' || VERSION_COLUMN.test(column)) return 'none';
  // `WHERE balance >= $1` bounds a decrement, but still admits a stale total.
  return assignments.some((one) => one.relative && normaliseColumnName(one.column) === column) ? 'condition' : 'unknown';
}

function guardOfUnwrittenColumn(program: Program, access: Access, { column, relation, operand }: ColumnTest): WriteGuard {
  const { statement, callee } = access;
  if (AUTOMATIC_REVISION.test(column) && relation === 'equal') {
    // Outside an ORM, `updated_at` changes only if there is a trigger.
    return column !== 'updatedat' || (statement.sql === undefined && callee.library.traits?.setsTimestamps === true)
      ? 'condition'
      : 'unknown';
  }
  if (CLAIM_OWNER_COLUMN.test(column)) return 'unknown';
  const putsUnresolvedFields = statement.item?.record !== undefined && statement.written.length === 0;
  if (putsUnresolvedFields && operand !== undefined) return 'unknown';
  if (isTestedBesideUnresolvedUpdate(access, column) || (relation === 'equal' && raisesVersion(program, access, column) === 'maybe')) {
    return 'unknown';
  }
  if (!VERSION_COLUMN.test(column)) return 'none';
  if (statement.verb === 'delete') return 'condition';
  const holderMaySetIt = EPOCH_COLUMN.test(column) && relation === 'equal';
  const storeMayRaiseIt = callee.library === unseenStore && statement.sql === undefined && column.endsWith('version');
  return holderMaySetIt || storeMayRaiseIt || hasUnresolvedData(program, access) ? 'unknown' : 'none';
}

/** An update expression that is built at run time may set any field that the condition compares, except the key. */
function isTestedBesideUnresolvedUpdate({ statement: { item } }: Access, column: string): boolean {
  return (
    item?.hasUnresolvedUpdate === true &&
    item.condition.some(({ name, operator }) => operator !== undefined && normaliseColumnName(name) === column) &&
    !item.key.some(({ name }) => normaliseColumnName(name) === column)
  );
}

/**
 * Whether the write tests a value that each holder of a lock changes first: `WHERE epoch = $3` after `SET epoch = epoch + 1`.
 * `holderWrites` are the acquisition and the earlier writes under the lock.
 */
export function testsValueSetByLockHolder(program: Program, write: Access, holderWrites: readonly Access[]): boolean {
  const tests = columnTestsOf(program, write);
  const tablesInCondition = whereClause(write.statement.sql ?? '')
    .split(/\W+/)
    .map(tableKey);
  const setByHolder = holderWrites
    .filter(({ resource }) => mayBeSameStore(resource, write.resource) || tablesInCondition.includes(tableKey(resource.table ?? '?')))
    .flatMap(({ ref, assignments }) =>
      assignments.filter(
        (one) => tests.some(({ column }) => column === normaliseColumnName(one.column)) && differsPerHolder(program, ref, one),
      ),
    )
    .map(({ column }) => normaliseColumnName(column));
  if (setByHolder.length === 0) return false;
  const setByWrite = tests.filter(({ stores }) => stores !== 'nothing').map(({ column }) => column);
  const bypassed = bypassedColumns(program, write, [...setByHolder, ...setByWrite]);
  return tests.some(
    ({ column, relation }) => (relation === 'equal' || relation === 'below') && setByHolder.includes(column) && !bypassed.includes(column),
  );
}

/** A constant, such as the status 'running', is the same for the next holder. */
function differsPerHolder(program: Program, ref: CallRef, { column, relative, constant, values }: Assignment): boolean {
  if (relative || constant !== undefined) return relative;
  if (namesHolder(normaliseColumnName(column))) return true;
  return values.some(
    (value) => TOKEN_NAME.test(value.unit.identifier(value.id) ?? '') || differsPerAttempt(program, value, enclosingFunctionAsAttempt(ref)),
  );
}

/** Whether the normalised column is named for a holder's token or identity. */
export function namesHolder(column: string): boolean {
  return EPOCH_COLUMN.test(column) || OWNER_WORD.test(column);
}
