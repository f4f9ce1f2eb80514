/** Finds code that uses the local clock to decide whether a lease has expired. A fast clock then takes a lease that is still held. */
import { callsTo, type FunctionRef } from '../../../link/callgraph/index.ts';
import { CONDITIONAL_WRITE, LOCKING, ORM_MANAGED_TIME, ROW_COUNT } from '../../../link/heuristics/index.ts';
import { argumentId, argumentIds, contains, literalProperties } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Span, ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { limits } from '../../../link/query/index.ts';
import { MODIFIES_ROWS } from '../../../link/sql/index.ts';
import { projectCallees, type Program } from '../../../link/values/index.ts';
import { clockReadingAt, isFromClock, timeParameterOf } from '../../../models/clock/index.ts';
import { mayBeOneWayClaim } from '../../../models/side-effects/index.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { hasWords, valueKind } from '../code/values.ts';
import { comparisonsIn, type Comparison } from '../comparisons/in-code.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { queryCallsOf, queryConditionsIn } from '../comparisons/in-queries.ts';
import { onlySelectsMessage } from '../effects/consequences.ts';
import { conditionUses } from '../effects/control-flow.ts';
import { writesColumn } from '../storage/column-writes.ts';
import { isLocalData } from '../storage/record-sources.ts';
import { changesStateHereOrInCallers } from '../storage/remote-calls.ts';
import { storeOf } from '../storage/store-kind.ts';
import { confirmedBy, decisionAt, decisionAtReading } from '../times/decision.ts';
import { ageCheckInCode, ageCheckInQuery, type AgeCheck } from './age-checks.ts';
import { isLeaseCheck } from './classify.ts';
import { leaseLengthMs } from './length.ts';
import { isFromLockTable, isLibraryLockHandle } from './lock-rows.ts';
import { selectsOwnClaims } from './own-claims.ts';

/** Matches `if (lease.expiresAt > Date.now()) return;` where the function or a caller changes external state. */
export function leaseExpiryInCode(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  const check = leaseCheckInCode(program, unit, comparison);
  if (check === undefined) return undefined;
  const uses = conditionUses(program, unit, comparison.value);
  if (uses.length === 0 || onlySelectsMessage(program, unit, comparison)) return undefined;
  // `locks.filter((lock) => lock.expiresAt > now)` may only build a list for display.
  const isCallbackResult = !uses.includes('test') && unit.index.passedTo.has(comparison.function);
  if (isCallbackResult && !writesColumn(program, unit, check.column)) return undefined;
  return decisionIfActedOn(check, limits.clocks.actingCallers);
}

function leaseCheckInCode(program: Program, unit: FileUnit, comparison: Comparison): AgeCheck | undefined {
  const check = ageCheckInCode(program, unit, comparison);
  if (check === undefined) return undefined;
  const { row } = check;
  if (row !== undefined && (isLocalData(unit, row) || isLibraryLockHandle(program, unit, row))) return undefined;
  // The classifier reads names, so a row from a table of locks gets a name that says so.
  const rowNames = row !== undefined && isFromLockTable(program, unit, row) ? ['locks'] : check.rowNames;
  return isLeaseCheck({ ...check, rowNames }) ? check : undefined;
}

/** Matches `updateMany({ where: { lockedAt: { lt: cutoff } }, … })`, and a read with such a condition that leads to a write. */
export function leaseExpiryInQuery(program: Program, unit: FileUnit, condition: QueryCondition): ClockDecision | undefined {
  const check = ageCheckInQuery(program, unit, condition);
  if (check === undefined || !isLeaseCheck(check) || selectsOwnClaims(unit, condition)) return undefined;
  const { column, scope, queryCalls = [] } = check;
  // Counting leases takes none of them over.
  if (queryCalls.some((call) => ROW_COUNT.test(unit.callName(call)))) return undefined;
  const selectsExpired = !condition.isLowerBound;
  if (isConditionOfWrite(program, unit, condition)) {
    const cannotTakeOver = (call: CallEvent): boolean => onlyInserts(unit, call) || mayBeOneWayClaim(program, { unit, call });
    return selectsExpired && !queryCalls.some(cannotTakeOver) ? leaseDecision(check) : undefined;
  }
  // A read may only feed a dashboard. Code that competes for the lease also writes the column.
  const competesForLease = selectsExpired
    ? ORM_MANAGED_TIME.test(column) || writesColumn(program, unit, column)
    : hasWords(LOCKING, column) && writesColumn(program, unit, column, scope.span);
  return competesForLease ? decisionIfActedOn(check, limits.clocks.queryCallers) : undefined;
}

/** Reports a check that writes nothing itself, provided that its function or a caller does. */
function decisionIfActedOn(check: AgeCheck, callerDepth: number): ClockDecision | undefined {
  if (isRecheckedByWrite(check)) return undefined;
  const isActedOn = changesStateHereOrInCallers(check.program, { unit: check.unit, function: check.scope.id }, callerDepth);
  return confirmedBy(isActedOn, leaseDecision(check));
}

function leaseDecision(check: AgeCheck): ClockDecision | undefined {
  const { unit, span, column, findReading } = check;
  const reading = findReading();
  // `leasesBehindInterfaces` reports a reading that goes through an interface.
  if (reading?.clock !== 'wall' || reading.viaInterface === true) return undefined;
  const store = storeOf(check);
  return decisionAt(unit, span, { decides: 'lease', subject: column, minLeaseMs: leaseLengthMs(check), ...(store && { store }) }, reading);
}

function isConditionOfWrite(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  return (
    MODIFIES_ROWS.test(condition.text ?? '') ||
    queryCallsOf(program, unit, condition).some((call) => CONDITIONAL_WRITE.test(unit.callName(call)))
  );
}

/** Whether a later write in the function tests the same column again. That write takes the lease, so it gets the finding. */
function isRecheckedByWrite({ program, unit, column, span, scope }: AgeCheck): boolean {
  const restOfScope: Span = [span[1], scope.span[1]];
  return queryConditionsIn(program, unit).some(
    (condition) =>
      condition.column === column &&
      !condition.isLowerBound &&
      contains(restOfScope, condition.span) &&
      isConditionOfWrite(program, unit, condition),
  );
}

/** Matches `updateOne(filter, { $setOnInsert: … })`, which leaves an existing row unchanged, however old it is. */
function onlyInserts(unit: FileUnit, call: CallEvent): boolean {
  const update = literalProperties(unit, argumentId(call, 1));
  return update.length > 0 && update.every(({ key }) => key === '$setOnInsert');
}

/** Matches `store.acquire(Date.now())` with several implementations. It is reported once, at the reading, and not in each of them. */
export function leasesBehindInterfaces(program: Program, unit: FileUnit): readonly ClockDecision[] {
  return callsTo(program, unit, 'function').flatMap((call) => {
    if (!argumentIds(call).some((id) => valueKind(unit, id) === 'result' && isFromClock(program, unit, id))) return [];
    const implementations = projectCallees(program, { unit, call });
    if (implementations.length < 2) return [];
    return argumentIds(call).flatMap((id, index) => {
      const reading = clockReadingAt(program, unit, id);
      const decidesLease = reading !== undefined && implementations.some((fn) => checksLeaseAgainstParameter(program, fn, index));
      return decidesLease ? [decisionAtReading(reading, 'lease', 'a lease')] : [];
    });
  });
}

function checksLeaseAgainstParameter(program: Program, { unit, function: fn }: FunctionRef, index: number): boolean {
  const isParameter = (id: ValueId): boolean => {
    const parameter = timeParameterOf(unit, id);
    return parameter?.function === fn && parameter.index === index;
  };
  const conditions = queryConditionsIn(program, unit).filter(({ value }) => isParameter(value));
  if (conditions.flatMap((condition) => ageCheckInQuery(program, unit, condition) ?? []).some(isLeaseCheck)) return true;
  const comparisons = comparisonsIn(unit).filter(({ left, right }) => isParameter(left) || isParameter(right));
  return comparisons.some((comparison) => leaseCheckInCode(program, unit, comparison) !== undefined);
}

/** Keeps only the first lease decision for each function and clock reading. Decisions of other kinds are all kept. */
export function withoutDuplicateLeases(unit: FileUnit, decisions: readonly ClockDecision[]): readonly ClockDecision[] {
  const seen = new Set<string>();
  return decisions.filter(({ decides, location: { start }, readings: [reading] }) => {
    if (decides !== 'lease' || reading === undefined) return true;
    const key = [owningFunctionAt(unit, [start.offset, start.offset])?.id, reading.location.path, reading.location.start.offset].join(':');
    const isFirst = !seen.has(key);
    seen.add(key);
    return isFirst;
  });
}
