/**
 * Finds code that compares a modification time with another event time to learn which state is newer.
 * Unlike `in-code.ts`, it also accepts times in variables and parameters, and predicates such as `isNewer(a, b)`.
 */
import type { Answer } from '../../../link/callgraph/index.ts';
import { FRESHNESS_CHECK, isChangeTime, isEventTime, MACHINE_TIME, RANGE_BOUND } from '../../../link/heuristics/index.ts';
import { isAmong, isSameSyntax, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { limits } from '../../../link/query/index.ts';
import { variableNamesOf, type Program } from '../../../link/values/index.ts';
import { baseTimesOf, callerArguments, isFieldRead, originOf, timeParameterOf } from '../../../models/clock/index.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { hasWords, valueKind, valueNames } from '../code/values.ts';
import { testsOrder, type Comparison } from '../comparisons/in-code.ts';
import { controlsExitOrWrite } from '../effects/consequences.ts';
import { conditionUses } from '../effects/control-flow.ts';
import { picksVersion } from '../last-write-wins/versions-of-record.ts';
import { isLocalData, isUpdateTimeOfDatabaseRow } from '../storage/record-sources.ts';
import { changesExternalState, changesStateHereOrInCallers } from '../storage/remote-calls.ts';
import { isEverSetFromClock } from '../storage/timestamp-fields.ts';
import { confirmedBy, decisionAt } from '../times/decision.ts';
import { computesMinOrMax, picksFromList } from './exemptions.ts';

interface EventTime {
  readonly name: string;
  /** The record, if the time is one of its fields. */
  readonly record?: ValueId;
}

/** Matches `if (stored.updatedAt > eventTime) return;` before a write. */
export function freshnessCheck(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  const times = comparedEventTimes(program, unit, comparison);
  // An event time is any time at which something happened (`paidAt`). A change time is that of the last modification (`updatedAt`).
  const modified = times.find(({ name }) => isChangeTime(name));
  if (modified === undefined || computesMinOrMax(unit, comparison)) return undefined;
  const hasEffect = leadsToWrite(program, unit, comparison, times);
  const records = times.map(({ record }) => record);
  if (hasEffect === 'no' || picksFromList(unit, comparison, records)) return undefined;
  if (!mayUseTwoClocks(program, unit, times)) return undefined;
  // Two rows that are both stored already involve no incoming write that could be rejected.
  if (times.every(({ name, record }) => isUpdateTimeOfDatabaseRow(program, unit, name, record))) return undefined;
  const decides = picksVersion(program, unit, comparison) ? 'last-write-wins' : 'order';
  return confirmedBy(hasEffect, decisionAt(unit, comparison.span, { decides, subject: modified.name }));
}

/** Both operands as event times. Empty if one is not an event time, or if both belong to one record or to local data. */
function comparedEventTimes(program: Program, unit: FileUnit, comparison: Comparison): readonly EventTime[] {
  const resolve = (id: ValueId): EventTime | undefined => eventTimeAt(program, unit, id) ?? eventTimeFromCallers(program, unit, id);
  const left = testsOrder(comparison) ? resolve(comparison.left) : undefined;
  const right = left && resolve(comparison.right);
  if (left === undefined || right === undefined) return [];
  if (left.record === undefined || right.record === undefined) return [left, right];
  const bothLocal = isLocalData(unit, left.record) && isLocalData(unit, right.record);
  return bothLocal || isSameSyntax(unit, left.record, right.record) ? [] : [left, right];
}

/** Matches the field `order.paidAt` and the variable `paidAt`, but not a bound of a range such as `filter.updatedAt`. */
function eventTimeAt(program: Program, unit: FileUnit, id: ValueId): EventTime | undefined {
  const origin = originOf(program, unit, id);
  if (origin === undefined) {
    const name = eventTimeName(unit, id);
    return name === undefined || hasWords(RANGE_BOUND, name) ? undefined : { name };
  }
  if (!isFieldRead(origin) || origin.shifted || !isEventTime(origin.name) || valueKind(unit, origin.record) === 'this') return undefined;
  return hasWords(RANGE_BOUND, origin.name, unit.identifier(origin.record) ?? '')
    ? undefined
    : { name: origin.name, record: origin.record };
}

function eventTimeName(unit: FileUnit, id: ValueId): string | undefined {
  return baseTimesOf(unit, id)
    .flatMap((base) => valueNames(unit, base))
    .find(isEventTime);
}

/** In `function isNewer(a, b)` the parameter names reveal nothing, so the name is taken from a caller's argument. */
function eventTimeFromCallers(program: Program, unit: FileUnit, id: ValueId): EventTime | undefined {
  if (originOf(program, unit, id) !== undefined) return undefined;
  const functionName = unit.function(timeParameterOf(unit, id)?.function)?.name ?? '';
  if (!hasWords(FRESHNESS_CHECK, functionName) || eventTimeName(unit, id) !== undefined) return undefined;
  const [passed] = callerArguments(program, unit, id).flatMap((argument) => eventTimeAt(program, argument.unit, argument.id) ?? []);
  return passed && { name: passed.name };
}

/** A modification field that the program never sets from its clock is a saved copy of the other side, so both share one clock. */
function mayUseTwoClocks(program: Program, unit: FileUnit, times: readonly EventTime[]): boolean {
  const notFromClock = times.filter(({ name }) => !isEverSetFromClock(program, unit, name));
  const hasSavedCopy = notFromClock.some(({ name, record }) => record !== undefined && isChangeTime(name));
  return notFromClock.length < times.length && !hasSavedCopy;
}

function leadsToWrite(program: Program, unit: FileUnit, comparison: Comparison, times: readonly EventTime[]): Answer {
  const scope = owningFunctionAt(unit, comparison.span);
  const isNamedAsFreshnessCheck = hasWords(FRESHNESS_CHECK, scope?.name ?? '', ...variableNamesOf(unit, comparison.value));
  if (isNamedAsFreshnessCheck) {
    if (!isResultUsed(program, unit, comparison, times)) return 'no';
    return changesStateHereOrInCallers(program, { unit, function: scope?.id ?? comparison.function }, limits.clocks.actingCallers);
  }
  // Without such a name, both events must happen at machine speed. A review or a payment is minutes away from any edit.
  const areMachineTimes = times.every(({ name }) => isChangeTime(name) || MACHINE_TIME.test(name));
  if (!areMachineTimes || !controlsExitOrWrite(program, unit, comparison)) return 'no';
  // The enclosing function counts too, because the comparison may be in a hook that is passed to the write.
  const inner = unit.function(comparison.function);
  const writes = [inner, unit.function(inner?.parent)].some(
    (fn) => fn !== undefined && fn.kind !== 'module' && changesExternalState(program, { unit, function: fn.id }),
  );
  return writes ? 'yes' : 'no';
}

/** Whether the result is returned, guards an exit or a write, or selects a record: `isNewer ? ours : theirs`. */
function isResultUsed(program: Program, unit: FileUnit, comparison: Comparison, times: readonly EventTime[]): boolean {
  if (conditionUses(program, unit, comparison.value).includes('return') || controlsExitOrWrite(program, unit, comparison)) return true;
  return unit.facts.values.some(
    (value) => value.kind === 'choice' && value.test === comparison.value && times.every(({ record }) => isAmong(record, value.options)),
  );
}
