/** Does a write test who holds the row? A test of the status or of an unexpired lease does not: the next holder passes it too. */
import { HOLDER_WORD, STATE_SUFFIX } from '../../../link/heuristics/index.ts';
import { isBefore } from '../../../link/ir/index.ts';
import { whereClause } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { hasUnreadCondition, sessionHoldsAt } from '../../../models/side-effects/index.ts';
import { assignmentTo, selectsByIdentity, statementsIn, type TableStatement } from '../../tables/index.ts';
import { usesOutcome } from '../model/results.ts';
import { isUpdate, setsColumn, shareFunction, type ClaimMarks } from './claim-marks.ts';

export function holderTestOf(program: Program, marks: ClaimMarks, write: TableStatement): 'tested' | 'untested' | 'unknown' {
  if (comparesHolder(marks, write)) return 'tested';
  const isDoubtful = mentionsHolder(marks, write) || hasUnreadCondition(program, write.effect) || followsGuard(program, marks, write);
  return isDoubtful ? 'unknown' : 'untested';
}

function isSetByClaim({ claims }: ClaimMarks, column: string): boolean {
  return !STATE_SUFFIX.test(column) && claims.some((claim) => setsColumn(claim, column));
}

function comparesHolder(marks: ClaimMarks, { filter }: TableStatement): boolean {
  return filter.some(({ column, operator, constants }) => operator === '=' && constants === undefined && isSetByClaim(marks, column));
}

/** A test that was not understood, a version that the library tests, or a holder that no claim was seen to store. */
function mentionsHolder(marks: ClaimMarks, { filter, sql = '', effect }: TableStatement): boolean {
  if (filter.length === 0 && effect.guard === 'version') return true;
  const tests = filter.filter(({ column }) => HOLDER_WORD.test(column) || isSetByClaim(marks, column));
  if (tests.length === 0) return HOLDER_WORD.test(whereClause(sql));
  return tests.some(
    ({ column, operator }) => operator === '=' || operator === 'unknown' || (operator !== '!=' && HOLDER_WORD.test(column)),
  );
}

/** The function first locks the row, or renews the claim as its holder, and may stop if the row has passed on. */
function followsGuard(program: Program, marks: ClaimMarks, write: TableStatement): boolean {
  const earlier = statementsIn(program, write.ref.unit).filter(
    (one) => one.table === marks.table && shareFunction(one, write) && isBefore(one.ref.call, write.ref.call),
  );
  return earlier.some((one) => {
    if (isUpdate(one)) return assignmentTo(one, marks.column) === undefined && comparesHolder(marks, one) && usesOutcome(program, one.ref);
    return one.locksRows && (selectsByIdentity(one) || sessionHoldsAt(program, write.ref).some(({ kind }) => kind === 'transaction'));
  });
}
