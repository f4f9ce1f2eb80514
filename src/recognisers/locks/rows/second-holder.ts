/** What the table's claims say about a row lease: can it have a second holder, and can a release free that holder's row? */
import { STATE_SUFFIX } from '../../../link/heuristics/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { definesSchedule } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { hasUnreadCondition } from '../../../models/side-effects/index.ts';
import { assignedStates, migrationsAround, statementsAt, statementsIn, type TableStatement } from '../../tables/index.ts';
import { hasUnresolvedValues, writesOfHolder } from './claim-endings.ts';
import { avoidsHeld, claimsOn, markWrittenBy, matchesHeld, setsColumn, updatesOn, type ClaimMarks } from './claim-marks.ts';
import { requeues, takeoverOf } from './claim-takeovers.ts';
import type { RowStatement } from './statements.ts';

/** `status = 'queued' AND locked_until < now()` never matches a running row, so that lease passes on only if something requeues it. */
export function hasOneHolder(program: Program, acquire: RowStatement): boolean {
  return statementsAt(program, acquire.ref).some((write) => {
    const mark = markWrittenBy(program, write);
    if (mark === undefined || mark.states.length === 0) return false;
    return claimsOn(program, write.table).some((marks) => marks.column === mark.column && !mayPassOn(program, marks));
  });
}

/** Whether the release matches no held row, or clears a claim that never passes on. */
export function sparesOtherHolders(program: Program, { ref, cleared, set, tested }: RowStatement): boolean {
  if (![...set, ...tested].some((column) => STATE_SUFFIX.test(column))) return false;
  return statementsAt(program, ref).some((release) => {
    const released = claimsOn(program, release.table).filter(({ claims }) =>
      claims.some((claim) => cleared.some((column) => setsColumn(claim, column))),
    );
    return released.length > 0 && released.every((marks) => matchesHeld(marks, release) === 'no' || !mayPassOn(program, marks));
  });
}

/** False only if every claim avoids held rows, and nobody but the holder can make one wait again. */
const mayPassOn = defineQuery((program: Program, marks: ClaimMarks): boolean => {
  const { table, column, claims } = marks;
  const mayTakeHeldRow = (claim: TableStatement): boolean =>
    !avoidsHeld(program, marks, claim) || hasUnreadCondition(program, claim.effect);
  if (claims.some(mayTakeHeldRow) || takeoverOf(program, marks) !== undefined) return true;
  if (claims.some(({ ref }) => migrationsAround(program, ref.unit).some(definesSchedule))) return true;
  const own = new Set(writesOfHolder(program, marks).map(({ ref }) => ref.call));
  const mayRequeue = (write: TableStatement): boolean =>
    (requeues(program, marks, write) && mayBeOn(program, table, write)) ||
    (write.table === table && (hasUnresolvedValues(write) || assignedStates(program, write, column).includes(undefined)));
  return updatesOn(program, table).some((write) => !own.has(write.ref.call) && mayRequeue(write) && !avoidsHeld(program, marks, write));
});

/** A record of an unresolved model is taken to belong to one of the tables that its file uses. */
function mayBeOn(program: Program, table: string, { ref, via = ref }: TableStatement): boolean {
  const used = statementsIn(program, via.unit).filter((one) => one.table !== '');
  return used.length === 0 || used.some((one) => one.table === table);
}
