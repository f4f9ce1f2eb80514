/** Does a write test who holds the row? A test of the status or of an unexpired lease does not: the next holder passes it too. */
import { HOLDER_WORD, STATE_SUFFIX } from '../../../link/heuristics/index.ts';
import { isBefore } from '../../../link/ir/index.ts';
import { whereClause } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { disjunctionsOf, hasUnreadCondition, sessionHoldsAt } from '../../../models/side-effects/index.ts';
import { assignmentTo, selectsByIdentity, statementsIn, type TableStatement } from '../../tables/index.ts';
import { usesOutcome } from '../model/results.ts';
import { isUpdate, setsColumn, shareFunction, type ClaimMarks } from './claim-marks.ts';
import { takeoverOf } from './claim-takeovers.ts';

export function holderTestOf(program: Program, marks: ClaimMarks, write: TableStatement): 'tested' | 'untested' | 'unknown' {
  const filter = write.filter.filter(({ column }) => !isBypassed(program, marks, write, column));
  if (comparesHolder(marks, { ...write, filter }) || comparesTakeovers(program, marks, { ...write, filter })) return 'tested';
  const mayTest = mentionsHolder(marks, filter.length === write.filter.length ? write : { ...write, filter, sql: '' });
  const isDoubtful = mayTest || hasUnreadCondition(program, write.effect) || followsGuard(program, marks, write);
  return isDoubtful ? 'unknown' : 'untested';
}

/** `token = $3 OR status = 'running'`: the row of the next holder passes by its status. */
function isBypassed(program: Program, marks: ClaimMarks, { effect, filter }: TableStatement, column: string): boolean {
  const acceptsHeld = filter.some(
    (test) =>
      test.column === marks.column &&
      test.operator === '=' &&
      test.constants?.some((state) => marks.states.includes(String(state).toLowerCase())) === true,
  );
  const testsOnlyStatus = (branch: readonly string[]): boolean =>
    branch.includes(marks.column) && !branch.some((name) => isSetByClaim(marks, name));
  return (
    acceptsHeld && disjunctionsOf(program, effect).some((branches) => branches.flat().includes(column) && branches.some(testsOnlyStatus))
  );
}

/** `attempts = $3`, where each takeover raises `attempts`. */
function comparesTakeovers(program: Program, marks: ClaimMarks, { filter }: TableStatement): boolean {
  const compared = filter.filter(({ column, operator, constants }) => column !== 'id' && operator === '=' && constants === undefined);
  const takeover = compared.length === 0 ? undefined : takeoverOf(program, marks);
  return takeover !== undefined && compared.some(({ column }) => assignmentTo(takeover.write, column)?.relative === true);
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
