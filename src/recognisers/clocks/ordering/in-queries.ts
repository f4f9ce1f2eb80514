/** Finds queries that select rows by whether they were written before or after another record. */
import {
  CREATION_TIME,
  FILTERED_QUERY,
  isEventTime,
  LIST_NEIGHBOUR,
  PAGINATION_METHOD,
  READ_RECEIPT,
  UPDATE_VALUES_KEY,
} from '../../../link/heuristics/index.ts';
import { argumentIds, literalProperties, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { callerArguments, readingHereOrInCallers } from '../../../models/clock/index.ts';
import { literalFieldsIn } from '../code/fields.ts';
import { argumentContextOf } from '../code/receiving-call.ts';
import { hasMemberAccess, nearestName, valueKind } from '../code/values.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { writesColumn } from '../storage/column-writes.ts';
import { timestampAt } from '../storage/compared-fields.ts';
import { isSortKeyOfFetch } from '../storage/record-sources.ts';
import { isTimestampField } from '../storage/timestamp-fields.ts';
import { decisionAt } from '../times/decision.ts';
import { isWatermarkName } from '../watermarks/reads.ts';
import { isOwnStateOrCursor, isSetExternally } from './exemptions.ts';

const LIST_OPTIONS = ['order', 'orderBy', 'sort', 'limit', 'take', 'skip', 'offset', 'include', 'attributes'];

/** Matches `findOne({ updatedAt: { $gt: comment.createdAt } })`. Paginated lists and time windows are exempt. */
export function recordOrderInQuery(program: Program, unit: FileUnit, condition: QueryCondition): ClockDecision | undefined {
  const column = condition.column;
  // A column such as `validFrom` may default to the current time without recording an event.
  if (!isEventTime(column) || !isTimestampField(program, unit, column)) return undefined;
  const query = argumentContextOf(program, unit, condition.container);
  if (query === undefined || !FILTERED_QUERY.test(unit.callName(query.call))) return undefined;
  const isListing = LIST_OPTIONS.some((key) => query.keys.has(key)) || hasMemberAccess(unit, query.call.result, PAGINATION_METHOD);
  if (isListing || isTimeWindow(unit, condition) || marksAsRead(unit, query.call)) return undefined;
  if (!comparesWithOtherRecord(program, unit, condition) || isSetExternally(program, unit, column)) return undefined;
  if (copiesExternalTime(program, unit, condition, query.call)) return undefined;
  return decisionAt(unit, condition.span, { decides: 'order', subject: column });
}

/** Matches `{ createdAt: { gt: from, lt: to } }`. */
function isTimeWindow(unit: FileUnit, condition: QueryCondition): boolean {
  const operators = unit.value(literalFieldsIn(unit).find(({ span }) => span === condition.span)?.value);
  return operators?.kind === 'object' && operators.members.length > 1;
}

/** Matches `updateMany({ where, data: { readAt: now } })`, which only records what a person has read. */
function marksAsRead(unit: FileUnit, call: CallEvent): boolean {
  const options = argumentIds(call).flatMap((id) => literalProperties(unit, id));
  const written = options.filter(({ key }) => UPDATE_VALUES_KEY.test(key)).flatMap(({ value }) => literalProperties(unit, value));
  return written.length > 0 && written.every(({ key }) => READ_RECEIPT.test(key));
}

/** Whether the bound is another record's timestamp, rather than a position such as `state.lastSyncAt` or `previous.createdAt`. */
function comparesWithOtherRecord(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  const bound = timestampAt(program, unit, condition.value);
  if (bound === undefined) return callerPassesTimestamp(program, unit, condition);
  const isProgress = isWatermarkName(bound.name) || READ_RECEIPT.test(bound.name);
  const isListPosition = isSortKeyOfFetch(unit, bound) || LIST_NEIGHBOUR.test(nearestName(unit, bound.record));
  return !isOwnStateOrCursor(unit, bound) && !isProgress && !isListPosition;
}

/** Matches `changedAfter(comment.createdAt)`. A query for rows that were created after a parameter is taken as a listing. */
function callerPassesTimestamp(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  if (valueKind(unit, condition.value) !== 'parameter' || CREATION_TIME.test(condition.column)) return false;
  return callerArguments(program, unit, condition.value).some((argument) => {
    const bound = timestampAt(program, argument.unit, argument.id);
    return bound !== undefined && !isOwnStateOrCursor(argument.unit, bound) && !isSortKeyOfFetch(argument.unit, bound);
  });
}

/** Matches `update({ where: { syncedAt: { lt: event.ts } }, data: { syncedAt: event.ts } })`. The column holds the sender's times. */
function copiesExternalTime(program: Program, unit: FileUnit, { column, value }: QueryCondition, call: CallEvent): boolean {
  const bound = timestampAt(program, unit, value);
  if (bound === undefined || bound.name === column) return false;
  return writesColumn(program, unit, column, call.span) && readingHereOrInCallers(program, unit, value) === undefined;
}
