/** Does an old claim pass to another worker, although its holder may be alive? */
import { DUE_COLUMN, LEASE_STAMP_COLUMN, POLLED_STATE } from '../../../link/heuristics/index.ts';
import { conditionsKnownAt, equalitiesOf } from '../../../link/ir/index.ts';
import { stringOf, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import { clockReadingAt } from '../../../models/clock/index.ts';
import { disjunctionsOf, normaliseColumnName } from '../../../models/side-effects/index.ts';
import { mayRun } from '../../../models/summaries/index.ts';
import {
  agedColumns,
  assignedStates,
  clearsColumn,
  isPoll,
  readsBehind,
  selectedStates,
  selectsByIdentity,
  testsAge,
} from '../../tables/index.ts';
import type { TableStatement } from '../../tables/index.ts';
import { followsAgeTest } from './age-conditions.ts';
import { avoidsHeld, leasesSetBy, matchesHeld, selectionsOf, setsColumn, tableOf, updatesOn, type ClaimMarks } from './claim-marks.ts';

export interface Takeover {
  readonly write: TableStatement;
  /** The sweep, or the query by which a claim finds old rows. */
  readonly at: CallRef;
  /** False if the tested time may not be the age of the claim. */
  readonly isCertain: boolean;
}

/** A claim that accepts old held rows, or a sweep that makes them wait again. A sweep that only fails them is none. */
export function takeoverOf(program: Program, marks: ClaimMarks): Takeover | undefined {
  const { table, claims } = marks;
  // Whatever hands a row to a claim without a poll may also call an exported sweep.
  const exportsRun = !claims.some((claim) => selectionsOf(program, marks, claim).some((one) => isPoll(program, one)));
  const sweeps = updatesOn(program, table).filter(
    (write) =>
      requeues(program, marks, write) &&
      tableOf(program, write) === table &&
      !claims.every((claim) => isIdleSweep(program, write, claim, exportsRun)),
  );
  const found = [...claims, ...sweeps].flatMap((write): readonly Takeover[] => {
    const selection = searchForOldClaims(program, marks, write);
    if (selection === undefined) return [];
    const at = claims.includes(write) ? selection.ref : (write.via ?? write.ref);
    return [{ write, at, isCertain: !testsOnlyDueTime(program, marks, selection) }];
  });
  return found.find(({ isCertain }) => isCertain) ?? found[0];
}

/** A sweep that nothing runs frees nothing. One in another file may be the entry of another process. */
export function isIdleSweep(program: Program, { ref }: TableStatement, claim: TableStatement, exportsRun = false): boolean {
  return ref.unit === (claim.via ?? claim.ref).unit && !mayRun(program, ref, { exportsRun }) && mayRun(program, claim.ref);
}

/** Whether a claim may accept the row after this write. */
export function requeues(program: Program, marks: ClaimMarks, write: TableStatement): boolean {
  const { column, states, claims } = marks;
  if (states.length === 0) return clearsColumn(write, column);
  const isWaiting = (state: string): boolean =>
    (POLLED_STATE.test(state) && state !== 'failed') ||
    claims.some((claim) => statesRequiredBy(program, claim, column).includes(state)) ||
    claims.some((claim) => selectionsOf(program, marks, claim).some((one) => selectedStates(one, column).includes(state)));
  return assignedStates(program, write, column).some((state) => state !== undefined && !states.includes(state) && isWaiting(state));
}

/** `if (row.status !== 'active') return;` before the claim. */
function statesRequiredBy(program: Program, { ref: { unit, call } }: TableStatement, column: string): readonly string[] {
  return conditionsKnownAt(unit, call)
    .flatMap(({ value, truth }) => equalitiesOf(unit.facts, value, truth))
    .filter(({ subject }) => normaliseColumnName(unit.identifier(subject) ?? '') === column)
    .flatMap(({ label }) => stringOf(program, { unit, id: label })?.toLowerCase() ?? []);
}

/** The statement that limits a write to old claims: the write itself, or a read behind it. */
export function searchForOldClaims(program: Program, marks: ClaimMarks, write: TableStatement): TableStatement | undefined {
  if (avoidsHeld(program, marks, write)) return undefined;
  const selections = selectionsOf(program, marks, write).filter((one) => one === write || !selectsByIdentity(one));
  if (marks.claims.includes(write)) return selections.findLast((one) => selectsOldClaims(program, marks, one));
  // The rows of a claim's poll lead to the holder's own writes, which are no sweep.
  const polls = marks.claims.flatMap((claim) => readsBehind(program, claim)).map(({ ref }) => ref.call);
  const searches = selections.filter((one) => one === write || !polls.includes(one.ref.call));
  return (
    searches.find((one) => selectsOldClaims(program, marks, one)) ??
    searches.find((one) => listsClaims(marks, one) && isAgeTestedApart(program, write))
  );
}

function selectsOldClaims(program: Program, marks: ClaimMarks, selection: TableStatement): boolean {
  const match = matchesHeld(marks, selection);
  if (match !== 'unknown') return match === 'yes' && testsAge(selection);
  // `status = 'queued' OR locked_until < now()`
  const leases = marks.claims.flatMap(leasesSetBy).filter((column) => agedColumns(selection).includes(column));
  const testsOnlyLease = (branch: readonly string[]): boolean =>
    !branch.includes(marks.column) && leases.some((one) => branch.includes(one));
  return disjunctionsOf(program, selection.effect).some(
    (branches) => branches.flat().includes(marks.column) && branches.some(testsOnlyLease),
  );
}

function listsClaims(marks: ClaimMarks, selection: TableStatement): boolean {
  return matchesHeld(marks, selection) === 'yes' && !selection.filter.some(({ column }) => column === 'id');
}

/** The age is compared in code, or in a table of workers. */
function isAgeTestedApart(program: Program, write: TableStatement): boolean {
  const findsSilentWorkers = (read: TableStatement): boolean =>
    read.table !== write.table && agedColumns(read).some((column) => LEASE_STAMP_COLUMN.test(column));
  return followsAgeTest(program, write) || readsBehind(program, write).some(findsSilentWorkers);
}

/** `run_at < now()` is a lease only if a claim moves that time. */
function testsOnlyDueTime(program: Program, { claims }: ClaimMarks, selection: TableStatement): boolean {
  const ages = agedColumns(selection);
  const isOnlyPast = (column: string): boolean =>
    selection.filter
      .flatMap((test) => (test.column === column ? test.operands : []))
      .some((bound) => typeof bound !== 'string' && isPresent(program, bound));
  const isDue = (column: string): boolean => DUE_COLUMN.test(column) || (!LEASE_STAMP_COLUMN.test(column) && isOnlyPast(column));
  return ages.length > 0 && ages.every((column) => isDue(column) && !claims.some((claim) => setsColumn(claim, column)));
}

/** `new Date()`, unless a setter such as `setMinutes` moves it. */
function isPresent(program: Program, { unit, id }: Ref): boolean {
  const reading = clockReadingAt(program, unit, id);
  if (reading === undefined || reading.shifted || reading.wraps !== undefined) return false;
  return !unit.facts.calls.some((call) => unit.receiverId(call) === reading.call.result && unit.callName(call).startsWith('set'));
}
