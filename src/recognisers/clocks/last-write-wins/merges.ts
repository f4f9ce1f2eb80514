/** Finds merges in which a field that the program sets from its clock selects one of two records, and the winner becomes the state. */
import { CREATION_TIME, KEY_SET } from '../../../link/heuristics/index.ts';
import { argumentId, contains, isAmong, isSameSyntax } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Node, ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { callsTaking, resultsInCallers } from '../code/calls.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { findChoices } from '../code/values.ts';
import { testsOrder, type Comparison } from '../comparisons/in-code.ts';
import { controlledNodes, derivedTests } from '../effects/control-flow.ts';
import { withAliasesInCallers } from '../effects/payloads.ts';
import { sameFieldOnBothSides } from '../storage/compared-fields.ts';
import { isLocalData, isReceivedPayload, isUpdateTimeOfDatabaseRow } from '../storage/record-sources.ts';
import { overwritesStoredData } from '../storage/sinks.ts';
import { isOnlySetFromClock } from '../storage/timestamp-fields.ts';
import { decisionAt } from '../times/decision.ts';

/**
 * Matches `a.at > b.at ? a : b`, or the same with `if`, and follows the winner into the callers.
 * A winner that is kept only in memory counts if one of the records came from another process.
 */
export function mergeByClockField(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  const fields = testsOrder(comparison) ? sameFieldOnBothSides(program, unit, comparison) : undefined;
  if (fields === undefined) return undefined;
  const [left, right] = fields;
  // A creation time orders different records, not two versions of one.
  if (CREATION_TIME.test(left.name) || isSameSyntax(unit, left.record, right.record)) return undefined;
  const records = [left.record, right.record];
  if (!winnerBecomesState(program, unit, comparison, records)) return undefined;
  const isExempt =
    records.every((id) => isLocalData(unit, id)) || records.every((id) => isUpdateTimeOfDatabaseRow(program, unit, left.name, id));
  if (isExempt || !isOnlySetFromClock(program, unit, left.name)) return undefined;
  return decisionAt(unit, comparison.span, { decides: 'last-write-wins', subject: left.name });
}

function winnerBecomesState(program: Program, unit: FileUnit, comparison: Comparison, records: readonly ValueId[]): boolean {
  const isRecord = (id: ValueId | undefined): boolean => records.some((record) => isSameSyntax(unit, record, id));
  const tests = derivedTests(program, unit, comparison.value);
  const controlled = controlledNodes(program, unit, comparison);

  const ternaries = findChoices(unit, (value) => isAmong(value.test, tests) && value.options.every(isRecord));
  const returnsRecord = controlled.some((node) => node.kind === 'return' && isRecord(node.value));
  const returned = returnsRecord ? resultsInCallers(program, unit, comparison.function) : [];
  const winners = withAliasesInCallers(program, [...ternaries.map((id) => ({ unit, id })), ...returned]);
  if (winners.some((winner) => overwritesStoredData(program, winner))) return true;

  const staysInMemory =
    winners.some(isKeptInMemory) ||
    controlled.some((node) => node.kind === 'call' && setsLongLivedMap(unit, node) && isRecord(argumentId(node, 1)));
  return staysInMemory && records.some((id) => isReceivedPayload(program, { unit, id }));
}

/** Matches `this.byId.set(id, winner)` and `state[id] = winner`. */
function isKeptInMemory({ unit, id }: Ref): boolean {
  if (callsTaking(unit, id).some((call) => argumentId(call, 1) === id && setsLongLivedMap(unit, call))) return true;
  return [...unit.index.memberWrites].some(([object, writes]) =>
    writes.some(({ event }) => event.value === id && isLongLived(unit, object, event)),
  );
}

function setsLongLivedMap(unit: FileUnit, call: CallEvent): boolean {
  return KEY_SET.test(unit.callName(call)) && isLongLived(unit, unit.receiverId(call), call);
}

/** A container that the writing function creates itself, with `{}` or `new Map()`, only collects that function's result. */
function isLongLived(unit: FileUnit, containerId: ValueId | undefined, write: Node): boolean {
  const container = unit.value(containerId);
  const scope = owningFunctionAt(unit, write.span);
  if (container === undefined || scope === undefined) return false;
  const isCreatedHere = (container.kind === 'object' || container.kind === 'result') && contains(scope.span, container.span);
  return !isCreatedHere;
}
