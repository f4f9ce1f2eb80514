/** With which writes does a holder complete, fail, requeue, release or delete its row? */
import { POLLED_STATE, RECORD_METHOD, STATE_SUFFIX, WITHDRAWN_STATE } from '../../../link/heuristics/index.ts';
import { argumentId, guardsUpTo, isAwaited, isBefore, isUsedAsPromise, literalProperties, type CallEvent } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { callees, type CallRef, type Program } from '../../../link/values/index.ts';
import { outgoingOfCall } from '../../../models/summaries/index.ts';
import {
  assignedStates,
  callsFollowing,
  clearsColumn,
  pathsTo,
  selectsByIdentity,
  statementsFrom,
  statementsIn,
  statementsOn,
  type TableStatement,
} from '../../tables/index.ts';
import { leasesSetBy, markWrittenBy, matchesHeld, shareFunction, tableOf, type ClaimMarks } from './claim-marks.ts';
import { searchForOldClaims } from './claim-takeovers.ts';
import { holderTestOf } from './holder-tests.ts';
import { callsOfQueuedJobs, receivesToken } from './passed-claims.ts';

/** The writes that follow a claim come first, since any other may be an operator's and is meant to override the holder. */
export function endingsOf(program: Program, marks: ClaimMarks): readonly TableStatement[] {
  const own = writesReached(program, marks);
  const ownEndings = own.filter((write) => endsClaim(program, marks, write));
  if (ownEndings.some((write) => holderTestOf(program, marks, write) === 'tested'))
    return ownEndings.filter((write) => !rejectsBeforeWork(program, write));
  if (ownEndings.length > 0 || marks.states.length === 0) return ownEndings;

  const others = statementsOn(program, marks.table).filter(
    (write) => endsClaim(program, marks, write) && mayChangeHeldRow(program, marks, write),
  );
  const guarded = [...own.filter(hasUnresolvedValues), ...others].filter((write) => holderTestOf(program, marks, write) !== 'untested');
  if (guarded.length > 0) return guarded;
  const reports = others.filter((write) => reportsOutcome(program, marks, write));
  if (reports.length > 0) return reports;

  // Such a write may only store progress. It is the ending if no other write can be.
  const unresolved = own.filter(hasUnresolvedValues);
  return new Set(unresolved.map(({ ref }) => ref.call)).size === 1 ? unresolved : [];
}

/** The writes to a single row that the code reaches after a claim. */
export const writesOfHolder = defineQuery((program: Program, marks: ClaimMarks): readonly TableStatement[] =>
  writesFrom(program, marks, callsAfterClaims(program, marks)),
);

/** If the claiming code does not end the claim, it may leave that to a job which it enqueues. */
const writesReached = defineQuery((program: Program, marks: ClaimMarks): readonly TableStatement[] => {
  const own = writesOfHolder(program, marks);
  if (own.some((write) => endsClaim(program, marks, write))) return own;
  return [...own, ...writesFrom(program, marks, callsOfQueuedJobs(program, callsAfterClaims(program, marks)))];
});

/** Any other ending may come from code that holds no claim, such as a cancel request or a later stage. */
export function speaksForHolder(program: Program, marks: ClaimMarks, write: TableStatement): boolean {
  // A write that precedes the claim is reached from it only by the next run of their function.
  const beside = marks.claims.filter((claim) => claim.via === undefined && shareFunction(claim, write));
  if (beside.length > 0 && beside.every(({ ref }) => isBefore(write.ref.call, ref.call))) return false;
  return writesReached(program, marks).some(({ ref }) => ref.call === write.ref.call) || receivesToken(program, marks, write);
}

/** Whether the holder makes a remote call before this ending, other than on the row's own table, or runs a function that is not known. */
export function worksBefore(program: Program, marks: ClaimMarks, { ref, via = ref }: TableStatement): boolean {
  const ofTable = new Set(statementsOn(program, marks.table).flatMap(({ effect }) => effect.statement.chain));
  const isWork = (step: CallRef): boolean =>
    outgoingOfCall(program, step, 'any').some((request) => !ofTable.has(request.ref.call)) ||
    (isAwaited(step.call) && callees(program, step).some(({ is }) => is === 'parameter' || is === 'unknown'));
  const followsEnding = (step: CallRef): boolean =>
    step.unit === via.unit && step.call.function === via.call.function && isBefore(via.call, step.call);
  return callsAfterClaims(program, marks).some((step) => !followsEnding(step) && isWork(step));
}

function callsAfterClaims(program: Program, { claims }: ClaimMarks): readonly CallRef[] {
  return claims.flatMap((claim) => pathsTo(program, claim)).flatMap(([call]) => callsFollowing(call));
}

function writesFrom(program: Program, marks: ClaimMarks, calls: readonly CallRef[]): readonly TableStatement[] {
  return statementsFrom(program, calls)
    .filter(({ statement }) => [marks.table, ''].includes(statement.table))
    .map(({ statement, from }) => (from.call === statement.ref.call ? statement : { ...statement, via: from }))
    .filter((write) => mayChangeHeldRow(program, marks, write));
}

export function hasUnresolvedValues({ assignments, operation }: TableStatement): boolean {
  return assignments.length === 0 && operation !== 'delete' && operation !== 'increment';
}

function mayChangeHeldRow(program: Program, marks: ClaimMarks, write: TableStatement): boolean {
  if (write.operation === 'read' || write.operation === 'insert' || matchesHeld(marks, write) === 'no') return false;
  if (!selectsByIdentity(write) && !writesRecord(write)) return false;
  return tableOf(program, write) === marks.table && searchForOldClaims(program, marks, write) === undefined;
}

/** `row.save()` and `row.update(values)` select their row without a filter. */
function writesRecord({ filter, effect, ref }: TableStatement): boolean {
  const { name } = effect.callee;
  if (filter.length > 0 || !RECORD_METHOD.test(name)) return false;
  const isPassedOnlyValues = ref.call.arguments.length === (name.startsWith('update') ? 1 : 0) && effect.statement.chain.length === 1;
  const hasWhere = literalProperties(ref.unit, argumentId(ref.call, 0)).some(({ key }) => key === 'where');
  return name === 'save' || (isPassedOnlyValues && !hasWhere);
}

function endsClaim(program: Program, marks: ClaimMarks, write: TableStatement): boolean {
  if (write.operation === 'delete') return true;
  if (markWrittenBy(program, write) !== undefined) return false;
  const states = statusColumnsOf(marks).flatMap((column) => assignedStates(program, write, column));
  if (states.length > 0) return states.some((state) => state === undefined || !WITHDRAWN_STATE.test(state));
  return [marks.column, ...marks.claims.flatMap(leasesSetBy)].some((column) => clearsColumn(write, column));
}

/** A claim that only sets a lease ends with the status that it polls. */
function statusColumnsOf({ column, states, claims }: ClaimMarks): readonly string[] {
  if (states.length > 0) return [column];
  return claims.flatMap(({ filter }) => filter.map((test) => test.column)).filter((name) => STATE_SUFFIX.test(name));
}

/** In another entry point, a write may speak for the worker if it requires a held row or stores a final state. */
function reportsOutcome(program: Program, marks: ClaimMarks, write: TableStatement): boolean {
  if (matchesHeld(marks, write) === 'yes') return true;
  return assignedStates(program, write, marks.column).some(
    (state) => state !== undefined && (state === 'failed' || !POLLED_STATE.test(state)),
  );
}

/** `if (!handler) { await markDead(); return; } await handler(job)`. Every holder rejects such a job alike, and at once. */
function rejectsBeforeWork(program: Program, { ref: { unit, call }, table }: TableStatement): boolean {
  const awaited = unit.callsIn(call.function).filter(isUsedAsPromise);
  if (awaited.some((one) => isBefore(one, call))) return false;
  const guards = guardsUpTo(unit, call, call.function);
  const runsInstead = (work: CallEvent): boolean =>
    guardsUpTo(unit, work, call.function).some(({ test, wanted }) =>
      guards.some((guard) => guard.test === test && guard.wanted !== wanted),
    );
  const next = awaited.find((one) => isBefore(call, one) && runsInstead(one));
  return next !== undefined && !statementsIn(program, unit).some((one) => one.table === table && one.effect.statement.chain.includes(next));
}
