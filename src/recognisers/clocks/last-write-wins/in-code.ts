/** Finds last-write-wins in code: a comparison of two write times decides which data is kept. Any clock may have produced the times. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { DEADLINE, isWriteTime, OTHER_COPY, RANGE_BOUND } from '../../../link/heuristics/index.ts';
import { argumentIds, atomsOf, contains, guardsUpTo, isAmong, isAwaited, rootOf } from '../../../link/ir/index.ts';
import type { Atom, CallEvent, FileUnit, Node, ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { withoutOwnConversion } from '../../../models/clock/index.ts';
import { findChoices, hasWords, isSameExpression, valueNames } from '../code/values.ts';
import { bothOrders, type Comparison } from '../comparisons/in-code.ts';
import { controlledNodes, derivedTests } from '../effects/control-flow.ts';
import { payloadContains, payloadOf } from '../effects/payloads.ts';
import { isUpdateTimeOfDatabaseRow } from '../storage/record-sources.ts';
import { looksLikeMutation } from '../storage/remote-calls.ts';
import { isSetByDatabase } from '../storage/timestamp-fields.ts';
import { decisionAt } from '../times/decision.ts';
import { comesFromPeer, comparesSameField, isConflictResolver, replacementRecords, type Conflict, type Evidence } from './conflict.ts';
import { guardsMemoryWrite } from './memory-writes.ts';
import { guardsStampedWrite, guardsStoreWrite, guardsWriteAsPredicate } from './store-writes.ts';
import { comparedTimeAt, type ComparedTime } from './write-times.ts';

const FORMS = [
  guardsStoreWrite,
  guardsStampedWrite,
  guardsMemoryWrite,
  returnsNextState,
  selectsRecord,
  selectsSyncDirection,
  guardsWriteAsPredicate,
];

/** With `ms(a.at) > ms(b.at)`, the write may store the converted time or the field, so both are tried. */
export function lastWriteWinsInCode(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  const asWritten = conflictAt(program, unit, comparison);
  if (asWritten?.decides === 'last-write-wins') return asWritten;
  const left = withoutOwnConversion(program, unit, comparison.left);
  const right = withoutOwnConversion(program, unit, comparison.right);
  if (left === comparison.left && right === comparison.right) return asWritten;
  return conflictAt(program, unit, { ...comparison, left, right }) ?? asWritten;
}

/** Tries each form with each side as the incoming write. Evidence that is only `possible` gives an unknown verdict. */
function conflictAt(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  // `a - b > limit` tests the distance between two times, not which is newer.
  if (comparison.limit !== undefined) return undefined;
  if (comparison.equality) return equalsNewestTime(program, unit, comparison);
  const right = comparedTimeAt(program, unit, comparison.right);
  const left = right && comparedTimeAt(program, unit, comparison.left);
  if (left === undefined || right === undefined) return undefined;
  const subject = [left, right].find((side) => side.isWriteTime && side.reading === undefined)?.name;
  if (subject === undefined || cannotConflict(program, unit, left, right)) return undefined;

  const controlled = controlledNodes(program, unit, comparison);
  if (testsDeadline(unit, comparison, controlled, left, right)) return undefined;
  const conflicts = [
    { incoming: left, stored: right },
    { incoming: right, stored: left },
  ]
    // The current time can only be the incoming side.
    .filter(({ incoming, stored }) => incoming.isWriteTime && stored.reading === undefined)
    .map((roles): Conflict => ({ program, unit, comparison, controlled, ...roles }));
  const evidence = conflicts.flatMap((conflict) => FORMS.map((recognise) => recognise(conflict)));
  const { span } = comparison;
  if (evidence.includes('certain')) {
    const picksCopy = conflicts.some((conflict) => [selectsRecord(conflict), selectsSyncDirection(conflict)].includes('certain'));
    const isSynchronous = !unit.facts.functions.some((fn) => fn.async && contains(fn.span, span));
    return { ...decisionAt(unit, span, { decides: 'last-write-wins', subject }, left.reading, right.reading), picksCopy, isSynchronous };
  }
  return evidence.includes('possible') ? decisionAt(unit, span, { decides: 'none', harmless: 'other', subject }) : undefined;
}

/** Exempts a range test (`row.ts > since`), two fields of one record, times from the database's clock, and two stored rows. */
function cannotConflict(program: Program, unit: FileUnit, left: ComparedTime, right: ComparedTime): boolean {
  const sides = [left, right];
  if (sides.some(({ name, reading }) => reading === undefined && hasWords(RANGE_BOUND, name))) return true;
  if (left.record !== undefined && right.record !== undefined && isSameExpression(unit, left.record, right.record)) return true;
  if (sides.some(({ name }) => isSetByDatabase(program, unit, name))) return true;
  return sides.every(({ name, record }) => isUpdateTimeOfDatabaseRow(program, unit, name, record));
}

/**
 * `poll.closeTime < now` asks whether a period is over. So does a test that lets a write through only while the stored time lies ahead,
 * since last-write-wins would keep the later time.
 */
function testsDeadline(
  unit: FileUnit,
  comparison: Comparison,
  controlled: readonly Node[],
  left: ComparedTime,
  right: ComparedTime,
): boolean {
  const [stored, now] = left.reading === undefined ? [left, right] : [right, left];
  if (now.reading === undefined || isWriteTime(stored.name)) return false;
  if (hasWords(DEADLINE, stored.name)) return true;
  const test = unit.value(comparison.value);
  if (test?.kind !== 'binary') return false;
  const isAheadIf = test.operator.startsWith('>') === (stored === left);
  const writes = stored.stamps ?? controlled.filter((node) => node.kind === 'call').filter((call) => looksLikeMutation(unit, call));
  const needsTimeAhead = (call: CallEvent): boolean =>
    guardsUpTo(unit, call, comparison.function)
      .flatMap((guard) => atomsOf(unit.facts, guard.test, guard.wanted))
      .flatMap((atom) => (stored.stamps === undefined ? atom : alternativesOf(unit, atom)))
      .some(({ value, truth }) => value === comparison.value && truth === isAheadIf);
  return writes.length > 0 && writes.every(needsTimeAhead);
}

/** A due time may be unset, as in `!row.ends || row.ends > now`. */
function alternativesOf(unit: FileUnit, atom: Atom): readonly Atom[] {
  const value = unit.value(atom.value);
  if (value?.kind !== 'choice' || (value.operator !== '&&' && value.operator !== '||')) return [atom];
  return value.options.flatMap((option) => atomsOf(unit.facts, option, atom.truth)).flatMap((part) => alternativesOf(unit, part));
}

/** Matches `copies.find((copy) => copy.ts === Math.max(...times))`. It is certain only in a conflict resolver. */
function equalsNewestTime(program: Program, unit: FileUnit, comparison: Comparison): ClockDecision | undefined {
  for (const [candidate, maximum] of bothOrders(comparison)) {
    const time = unit.callName(unit.callOf(maximum)) === 'max' ? comparedTimeAt(program, unit, candidate) : undefined;
    if (time?.isWriteTime !== true) continue;
    return isConflictResolver(unit, comparison.function)
      ? decisionAt(unit, comparison.span, { decides: 'last-write-wins', subject: time.name })
      : decisionAt(unit, comparison.span, { decides: 'none', harmless: 'other', subject: time.name });
  }
  return undefined;
}

/** Matches a reducer: `if (msg.ts <= state.ts) return state; return { value: msg.value, ts: msg.ts };`. */
function returnsNextState(conflict: Conflict): Evidence {
  const returned = valuesReturnedOnConflict(conflict);
  const returnsOldState = isAmong(conflict.stored.record, returned);
  if (!returnsOldState || !replacementRecords(conflict).some((id) => returned.includes(id))) return 'none';
  return comesFromPeer(conflict) ? 'certain' : 'possible';
}

/** Matches `local.at > remote.at ? local : remote`, and the same with `if` and `return`. */
function selectsRecord(conflict: Conflict): Evidence {
  const { program, unit, incoming, stored, comparison } = conflict;
  if (!comparesSameField(conflict)) return 'none';
  const tests = derivedTests(program, unit, comparison.value);
  const ternaries = findChoices(unit, (value) => isAmong(value.test, tests));
  const selected = sourcesOf(unit, [...ternaries, ...valuesReturnedOnConflict(conflict)], { edges: ['choice'] }).ids.flatMap((id) => {
    // Selecting `local.body` counts as selecting `local`. Selecting `local.at` only computes a maximum.
    const value = unit.value(id);
    const isDataField = value?.kind === 'member' && value.property !== incoming.name && value.property !== stored.name;
    return isDataField ? [id, value.object] : [id];
  });
  if (![incoming, stored].every(({ record }) => payloadContains(unit, selected, record))) return 'none';
  const writes = unit.callsIn(comparison.function).filter((call) => looksLikeMutation(unit, call));
  const storesWinner = ternaries.some((winner) => payloadContains(unit, writes.flatMap(argumentIds), winner));
  return storesWinner || isConflictResolver(unit, comparison.function) || isNamedAsRemote(unit, incoming) ? 'certain' : 'possible';
}

/** Matches `if (local.at > remote.at) await push(local); else await pull(remote);`. */
function selectsSyncDirection(conflict: Conflict): Evidence {
  const { unit, incoming, stored, controlled } = conflict;
  if (!comparesSameField(conflict) || !isNamedAsRemote(unit, incoming)) return 'none';
  const sent = controlled.filter((node) => node.kind === 'call' && isAwaited(node)).flatMap(payloadOf);
  return [incoming, stored].every(({ record }) => payloadContains(unit, sent, record)) ? 'certain' : 'none';
}

function valuesReturnedOnConflict({ controlled }: Conflict): readonly ValueId[] {
  return controlled.filter(({ kind }) => kind === 'return').flatMap(payloadOf);
}

function isNamedAsRemote(unit: FileUnit, { base }: ComparedTime): boolean {
  return hasWords(OTHER_COPY, ...valueNames(unit, rootOf(unit.facts, base)));
}
