/**
 * Finds code that tests whether data changed after this process started a job or loaded a cache.
 * Another process wrote the time of the change, so a local clock that runs ahead makes a new change look old.
 */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import {
  DATE_MUTATOR,
  DATE_SETTER,
  END_OF_VALIDITY,
  hasLockWord,
  isChangeTime,
  LOAD_TIME,
  MUTATION_TIME,
  ROW_DELETE,
  START_OF_WORK,
  TIMESTAMP,
} from '../../../link/heuristics/index.ts';
import { isAwaited, sameValue, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { DELETE_STATEMENT } from '../../../link/sql/index.ts';
import { awaitedCall, variableNamesOf, type Program } from '../../../link/values/index.ts';
import {
  baseTimesOf,
  clockReadingAt,
  fieldReadAt,
  isFieldRead,
  isUnshiftedWallClock,
  originOf,
  readingHereOrInCallers,
} from '../../../models/clock/index.ts';
import { throughWrapper } from '../code/calls.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { hasMemberAccess, hasWords, valueKind, valueNames } from '../code/values.ts';
import { bothOrders, testsOrder, type Comparison } from '../comparisons/in-code.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { queryCallsOf, queryConditionsIn } from '../comparisons/in-queries.ts';
import { controlsWriteHereOrInCallers, onlySelectsMessage } from '../effects/consequences.ts';
import { conditionUses } from '../effects/control-flow.ts';
import { columnWritesIn } from '../storage/column-writes.ts';
import { isListElement, isLocalData } from '../storage/record-sources.ts';
import { confirmedBy, decisionAt } from '../times/decision.ts';

/** Matches `const startedAt = Date.now(); …; if (row.updatedAt < startedAt) await cache.set(…)`. */
export function changedSinceStart(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  if (!testsOrder(comparison)) return undefined;
  for (const [changedAt, startedAt] of bothOrders(comparison)) {
    const subject = storedChangeName(program, unit, changedAt);
    if (subject === undefined || !isStartTime(unit, startedAt)) continue;
    const reading = readingHereOrInCallers(program, unit, startedAt);
    if (!isUnshiftedWallClock(reading)) continue;
    const decision = decisionAt(unit, comparison.span, { decides: 'order', subject }, reading);
    return confirmedBy(controlsWriteHereOrInCallers(program, unit, comparison), decision);
  }
  return undefined;
}

/** Matches a value that is named like `startedAt`, unless `start.setHours(0)` makes it a calendar time. */
function isStartTime(unit: FileUnit, id: ValueId): boolean {
  if (hasMemberAccess(unit, id, DATE_SETTER)) return false;
  return [id, ...baseTimesOf(unit, id)].flatMap((value) => valueNames(unit, value)).some((name) => START_OF_WORK.test(name));
}

/** The name of a stored change time: `row.updatedAt`, a parameter `updatedAt`, or `const invalidatedAt = await cache.get(key)`. */
function storedChangeName(program: Program, unit: FileUnit, id: ValueId): string | undefined {
  const origin = originOf(program, unit, id);
  if (origin !== undefined) {
    const isRecordField = isFieldRead(origin) && !origin.shifted && valueKind(unit, origin.record) !== 'this';
    return isRecordField && TIMESTAMP.test(origin.name) ? origin.name : undefined;
  }
  const parameters = baseTimesOf(unit, id).filter((base) => valueKind(unit, base) === 'parameter');
  const parameterName = parameters.flatMap((parameter) => unit.identifier(parameter) ?? []).find(isChangeTime);
  if (parameterName !== undefined) return parameterName;
  const variable = variableNamesOf(unit, id).find((name) => MUTATION_TIME.test(name) && !END_OF_VALIDITY.test(name) && !hasLockWord(name));
  return variable !== undefined && isFetchedValue(unit, id) ? variable : undefined;
}

/** Matches `await store.get(key)`, also inside a conversion such as `Number(…)`. */
function isFetchedValue(unit: FileUnit, start: ValueId): boolean {
  return flowsFrom(unit, start, {
    edges: [],
    follow: (_value, id) => throughWrapper(unit, id, /^(Number|parseInt|parse|Date|BigInt)$/),
    matches: (_value, id) => awaitedCall(unit, id) !== undefined,
  }).found;
}

/** Matches `if (this.loadedAt < message.updatedAt) reload()`, where `this.loadedAt` is set from the local clock. */
export function changedSinceLoad(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  if (!testsOrder(comparison)) return undefined;
  for (const [loadedAt, changedAt] of bothOrders(comparison)) {
    const reading = clockReadingAt(program, unit, loadedAt);
    // The load happened in an earlier call, so its reading must have been saved in a variable or a field.
    if (reading?.saved !== true || !isUnshiftedWallClock(reading)) continue;
    if (!baseTimesOf(unit, loadedAt).some((base) => hasWords(LOAD_TIME, unit.identifier(base) ?? ''))) continue;
    const subject = remoteChangeName(program, unit, changedAt);
    if (subject === undefined) continue;
    const isActedOn = conditionUses(program, unit, comparison.value).length > 0 && !onlySelectsMessage(program, unit, comparison);
    if (isActedOn) return decisionAt(unit, comparison.span, { decides: 'order', subject }, reading);
  }
  return undefined;
}

/** The name of a change time that is not local data. The elements of a list are left to the watermark recognisers. */
function remoteChangeName(program: Program, unit: FileUnit, id: ValueId): string | undefined {
  const field = fieldReadAt(program, unit, id);
  if (field === undefined) {
    return baseTimesOf(unit, id).some((base) => isLocalData(unit, base)) ? undefined : storedChangeName(program, unit, id);
  }
  if (field.shifted || !isChangeTime(field.name)) return undefined;
  return isLocalData(unit, field.record) || isListElement(unit, field.record) ? undefined : field.name;
}

/** `{ createdAt: { gte: since, lte: until } }` selects a window of time, and not all that a job left untouched. */
function hasLowerBound(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  const query = queryCallsOf(program, unit, condition);
  const isOfSameQuery = (other: QueryCondition): boolean =>
    other.container === condition.container || queryCallsOf(program, unit, other).some((call) => query.includes(call));
  // A window does not start at its end, so `>= startedAt` concerns other rows.
  const isStart = ({ isLowerBound, column, value }: QueryCondition): boolean =>
    isLowerBound && column === condition.column && !sameValue(unit, value, condition.value);
  return queryConditionsIn(program, unit).some((other) => isStart(other) && isOfSameQuery(other));
}

/** Matches `const startedAt = new Date(); await importAll(); await rows.deleteMany({ where: { updatedAt: { lt: startedAt } } })`. */
export function deleteOlderThanStart(program: Program, unit: FileUnit, condition: QueryCondition): ClockDecision | undefined {
  const { column, value: startedAt, span } = condition;
  if (condition.isLowerBound || !TIMESTAMP.test(column)) return undefined;
  const reading = clockReadingAt(program, unit, startedAt);
  if (reading === undefined || reading.saved || !isUnshiftedWallClock(reading)) return undefined;
  const deletes =
    DELETE_STATEMENT.test(condition.text ?? '') ||
    queryCallsOf(program, unit, condition).some((call) => ROW_DELETE.test(unit.callName(call)));
  // After `cutoff.setDate(cutoff.getDate() - 30)`, the query is a cleanup by age.
  if (!deletes || hasMemberAccess(unit, reading.call.result, DATE_MUTATOR) || hasLowerBound(program, unit, condition)) return undefined;
  // The job is whatever the code awaits between the reading and the delete.
  const awaitsInBetween = unit.facts.calls.some((call) => isAwaited(call) && call.span[0] > reading.call.span[1] && call.span[1] < span[0]);
  // If the job marks the surviving rows with the same reading, only one clock is involved.
  const writes = columnWritesIn(program, unit, owningFunctionAt(unit, reading.call.span)?.span ?? span);
  const marksRows = writes.some(({ key, value }) => key === column && value === startedAt);
  return awaitsInBetween && !marksRows ? decisionAt(unit, span, { decides: 'order', subject: column }, reading) : undefined;
}
