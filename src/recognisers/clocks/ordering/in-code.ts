/** Finds code that orders two records by their timestamps and acts on the result. Different machines may have set the two times. */
import { CREATION_TIME, OVERWRITE } from '../../../link/heuristics/index.ts';
import { isSameSyntax, usesOfValue, type FileUnit, type FunctionId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { callsTaking } from '../code/calls.ts';
import { testsOrder, type Comparison } from '../comparisons/in-code.ts';
import { controlsExitOrWrite } from '../effects/consequences.ts';
import { conditionUses } from '../effects/control-flow.ts';
import { picksVersion } from '../last-write-wins/versions-of-record.ts';
import { comparedTimestamps, type FieldPair } from '../storage/compared-fields.ts';
import { isUpdateTimeOfDatabaseRow } from '../storage/record-sources.ts';
import { looksLikeSave, reachesRemoteWrite } from '../storage/remote-calls.ts';
import { sinksOf } from '../storage/sinks.ts';
import { isStampedOnlyInOtherTables } from '../storage/stamped-tables.ts';
import { sentClockFields } from '../storage/timestamp-fields.ts';
import { decisionAt } from '../times/decision.ts';
import { computesMinOrMax, isOwnStateOrCursor, isSetExternally, picksFromList } from './exemptions.ts';

/** Matches `if (doc.updatedAt > event.createdAt) return; await publish(…)`, where this program sets at least one of the timestamps. */
export function recordOrderInCode(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  const fields = testsOrder(comparison) ? comparedTimestamps(program, unit, comparison) : undefined;
  if (fields === undefined) return undefined;
  const [left, right] = fields;
  // The times must belong to two records, and neither may be a cutoff such as `row.at + ttl`.
  if (isSameSyntax(unit, left.record, right.record) || fields.some((field) => field.shifted || isOwnStateOrCursor(unit, field)))
    return undefined;
  if (computesMinOrMax(unit, comparison)) return undefined;
  const decides = consequenceOf(program, unit, comparison, fields);
  if (decides === undefined || picksFromList(unit, comparison, [left.record, right.record])) return undefined;
  if (fields.every((field) => isSetExternally(program, unit, field.name) || isStampedOnlyInOtherTables(program, unit, field)))
    return undefined;
  // Two rows that are both stored already involve no incoming write that could be rejected.
  if (fields.every((field) => isUpdateTimeOfDatabaseRow(program, unit, field.name, field.record))) return undefined;
  const clock = sentClockFields(program, unit).get(left.name) ?? 'wall';
  return { ...decisionAt(unit, comparison.span, { decides, subject: left.name }), clock };
}

/** Returns `last-write-wins` if the comparison picks the version of a record to keep, and `order` if the comparison guards another write. */
function consequenceOf(program: Program, unit: FileUnit, comparison: Comparison, fields: FieldPair): ClockDecision['decides'] | undefined {
  const fn = comparison.function;
  const uses = conditionUses(program, unit, comparison.value);
  if (!uses.includes('test')) return uses.includes('return') && searchesEventLog(program, unit, fn, fields) ? 'order' : undefined;
  if (!controlsExitOrWrite(program, unit, comparison)) return undefined;
  const writes = reachesRemoteWrite(program, unit, fn) || unit.callsIn(fn).some((call) => looksLikeSave(unit, call));
  if (!writes) return undefined;
  const storesRecord = fields.some((field) =>
    sinksOf(program, unit, field.record).some(({ call }) => call.function === fn && OVERWRITE.test(unit.callName(call))),
  );
  return storesRecord || picksVersion(program, unit, comparison) ? 'last-write-wins' : 'order';
}

/** Matches `if (events.some((other) => other.timestamp > event.timestamp))`, also with `filter(…).length`. */
function searchesEventLog(program: Program, unit: FileUnit, predicate: FunctionId, [left, right]: FieldPair): boolean {
  // Different kinds of row, and rows that people create, are usually further apart than any clock skew.
  if (left.name !== right.name || CREATION_TIME.test(left.name)) return false;
  const [call] = callsTaking(unit, unit.function(predicate)?.value);
  if (call === undefined || !/^(filter|some|every|find|findLast|findIndex)$/.test(unit.callName(call))) return false;
  const lengths = usesOfValue(unit, call.result).flatMap((use) => (use.as === 'object' && use.property === 'length' ? [use.by] : []));
  return [call.result, ...lengths].some((id) => conditionUses(program, unit, id).includes('test'));
}
