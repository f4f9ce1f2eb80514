/** Finds an update that applies only if the row is older than some time, and that then stores this time with the new data. */
import { DEADLINE, EVENT_COLUMN, isChangeTime, isEventTime, isWriteTime } from '../../../link/heuristics/index.ts';
import { isSameSyntax, literalProperties, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { fieldReadAt, isUnshiftedWallClock, originOf, readingHereOrInCallers } from '../../../models/clock/index.ts';
import { callsTaking } from '../code/calls.ts';
import { isSameFieldName, valuesWrittenTo } from '../code/fields.ts';
import { owningFunctionAt, someFile } from '../code/scopes.ts';
import { hasWords, WHOLE_FILE } from '../code/values.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { queryConditionsIn } from '../comparisons/in-queries.ts';
import { columnWritesIn, valuesWrittenWithData } from '../storage/column-writes.ts';
import { isEverSetFromClock, isOnlySetFromClock, toleratesSkew } from '../storage/timestamp-fields.ts';
import { decisionAt } from '../times/decision.ts';

/** Matches `update({ where: { id, changedAt: { lt: at } }, data: { state, changedAt: at } })`, in any query notation. */
export function updateIfOlder(program: Program, unit: FileUnit, condition: QueryCondition): ClockDecision | undefined {
  const { column, value: time, span } = condition;
  // A shifted time, such as `now - maxAge`, is a cutoff and not the time of a write.
  if (condition.isLowerBound || originOf(program, unit, time)?.shifted === true) return undefined;
  if (!ordersWrites(program, unit, column, time) && !testsOwnStamp(program, unit, condition)) return undefined;
  const scope = owningFunctionAt(unit, span);
  if (scope === undefined || updatesAllOlderRows(unit, condition.container) || hasLowerBound(program, unit, condition)) return undefined;
  const storesSameTime = valuesWrittenWithData(program, unit, column, scope.span).some((id) => isSameSyntax(unit, id, time));
  if (!storesSameTime || readingHereOrInCallers(program, unit, time)?.shifted === true) return undefined;
  return decisionAt(unit, span, { decides: 'last-write-wins', subject: column });
}

/** Either the column is named like a write time, or the time is the same field of another record and is set by this program. */
function ordersWrites(program: Program, unit: FileUnit, column: string, time: ValueId): boolean {
  if (isChangeTime(column) || hasWords(EVENT_COLUMN, column)) return true;
  if (isWriteTime(column) && readingHereOrInCallers(program, unit, time) === undefined) return true;
  const field = fieldReadAt(program, unit, time);
  if (field === undefined || !isSameFieldName(field.name, column)) return false;
  return isEventTime(column) ? isEverSetFromClock(program, unit, column) : isOnlySetFromClock(program, unit, column);
}

/** Matches `taggedAt < now` on a column of any name that only ever gets the current time. Only another clock can fail that test. */
function testsOwnStamp(program: Program, unit: FileUnit, { column, value }: QueryCondition): boolean {
  const isNow = (id: ValueId): boolean => isUnshiftedWallClock(originOf(program, unit, id));
  if (!isNow(value) || toleratesSkew(column) || hasWords(DEADLINE, column)) return false;
  const written = columnWritesIn(program, unit, WHOLE_FILE).filter(({ key }) => isSameFieldName(key, column));
  const setsOtherTime = (file: FileUnit): boolean =>
    valuesWrittenTo(file, column).some((id) => originOf(program, file, id)?.shifted === true);
  return written.length > 0 && written.every((write) => isNow(write.value)) && !someFile(program, setsOtherTime);
}

/** Matches `updateMany({ changedAt: { $lt: at } }, …)`. Without another condition it is a sweep, not a write to one record. */
function updatesAllOlderRows(unit: FileUnit, filter: ValueId): boolean {
  return literalProperties(unit, filter).length === 1 && callsTaking(unit, filter).some((call) => unit.callName(call).startsWith('update'));
}

/** With both bounds, `{ gt: from, lt: to }`, the query selects a time window. */
function hasLowerBound(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  return queryConditionsIn(program, unit).some(
    (other) => other.isLowerBound && other.container === condition.container && other.column === condition.column,
  );
}
