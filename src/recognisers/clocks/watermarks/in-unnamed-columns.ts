/** Finds watermarks by data flow alone: a clock reading is stored in a column of any name, and that column bounds the next query. */
import { TIMESTAMP, USER_ACTIVITY } from '../../../link/heuristics/index.ts';
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { fieldReadAt, isFromClock, readingsIn, type ClockReading } from '../../../models/clock/index.ts';
import { assignedFieldsIn, literalFieldsIn, type Property } from '../code/fields.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { isValueWithin, valueKind, WHOLE_FILE } from '../code/values.ts';
import { columnWritesIn } from '../storage/column-writes.ts';
import { isAssignmentPersisted } from '../storage/entities.ts';
import { isSortKeyOfFetch } from '../storage/record-sources.ts';
import { sqlFieldsIn } from '../storage/sql-parameters.ts';
import { toleratesSkew } from '../storage/timestamp-fields.ts';
import { decisionAtReading } from '../times/decision.ts';
import { latestReading } from '../times/latest-reading.ts';
import { boundsRequest } from './flow.ts';
import { isQueriedColumn, isWatermarkName, readsOfField } from './reads.ts';

/** Matches `await fetchAfter(feed.mark); await feeds.update({ mark: new Date() })`. Each column is reported at its last reading. */
export function unnamedWatermarksIn(program: Program, unit: FileUnit): readonly ClockDecision[] {
  if (readingsIn(program, unit).length === 0) return [];
  const byColumn = new Map<string, ClockDecision>();
  for (const write of [...literalFieldsIn(unit), ...assignedFieldsIn(unit), ...sqlFieldsIn(program, unit)]) {
    const { key: column, value } = write;
    if (valueKind(unit, value) !== 'result' || !isFromClock(program, unit, value)) continue;
    // `in-fields.ts` handles the columns that are named as watermarks.
    if (isWatermarkName(column) || toleratesSkew(column) || USER_ACTIVITY.test(column)) continue;
    const reading = latestReading(program, unit, value);
    if (reading === undefined || !boundsNextRun(program, unit, column, reading) || !isPersisted(program, unit, write)) continue;
    byColumn.set(column, decisionAtReading(reading, 'watermark', column));
  }
  return [...byColumn.values()];
}

/** Whether the column bounds a request after it is read, either by the function that writes it or from the newest row. */
function boundsNextRun(program: Program, unit: FileUnit, column: string, reading: ClockReading): boolean {
  const writer = owningFunctionAt(unit, reading.call.span);
  if (writer === undefined || isQueriedColumn(program, unit, column)) return false;
  // Every table has an `updatedAt`, so a read and a write of that name need not concern the same row.
  const isReadByWriter = (id: ValueId): boolean => isValueWithin(unit, id, writer.span) && !TIMESTAMP.test(column);
  return readsOf(program, unit, column).some(({ id, isSortKey }) => (isSortKey || isReadByWriter(id)) && boundsRequest(program, unit, id));
}

const readsOf = defineQuery(
  (program: Program, unit: FileUnit, column: string): readonly { readonly id: ValueId; readonly isSortKey: boolean }[] =>
    readsOfField(unit, column).flatMap((id) => {
      const read = fieldReadAt(program, unit, id);
      return read === undefined ? [] : { id, isSortKey: isSortKeyOfFetch(unit, read) };
    }),
  { variant: (_program, _unit, column) => column },
);

function isPersisted(program: Program, unit: FileUnit, write: Property): boolean {
  const isSameWrite = ({ key, value }: Property): boolean => key === write.key && value === write.value;
  const assignment = assignedFieldsIn(unit).find(isSameWrite);
  if (assignment !== undefined) return isAssignmentPersisted(program, unit, assignment);
  return sqlFieldsIn(program, unit).some(isSameWrite) || columnWritesIn(program, unit, WHOLE_FILE).some(isSameWrite);
}
