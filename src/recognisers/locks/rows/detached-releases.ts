/**
 * Which statements release a row lock that no single statement of their file acquires? Most releases are found from their
 * acquisition. These are not, because the lock is acquired in two statements, in another file or by a stored procedure.
 */
import {
  ACQUIRE_PREFIX,
  EXPIRY_WORD,
  FORCED_RELEASE,
  hasLockWord,
  isReleaseName,
  LOCK_COLUMN,
  LOCK_KEY,
  lockSubjectOf,
  mentionsLock,
  OWNER_OR_TIME_COLUMN,
} from '../../../link/heuristics/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import type { LockRelease } from '../../../link/program-facts.ts';
import { calledProcedure } from '../../../link/sql/index.ts';
import { libraryRef, type CallRef, type Program } from '../../../link/values/index.ts';
import { shareTopLevelFunction } from '../model/position.ts';
import { acquiredHere, describeCall, OWNER_CHECKED, PLAIN_DELETE } from '../model/site-fields.ts';
import { enclosingFunctionName, firstArgumentText, valueWords } from '../model/syntax.ts';
import { valuesSent } from '../stores/store-calls.ts';
import { selectsOldRows } from './age-conditions.ts';
import { isLoginLockout, leaseAcquiredBy } from './leases.ts';
import { rowOwnerCheck, unlessExcused } from './owner-check.ts';
import { rowStatementsIn, type RowStatement } from './statements.ts';
import { fileMentions, statementsOn } from './tables.ts';

type CheckedRelease = Pick<LockRelease, 'owner' | 'related'>;

export function detachedRowReleases(program: Program, unit: FileUnit): readonly LockRelease[] {
  if (!fileMentions(unit, (name) => LOCK_KEY.test(name))) return [];
  return rowStatementsIn(program, unit).flatMap((release) => {
    if ((release.verb !== 'delete' && release.cleared.length === 0) || isLoginLockout(release)) return [];
    const checked = ifAcquiredInTwoStatements(program, release) ?? ifAcquiredElsewhere(program, release);
    if (checked === undefined || selectsOldRows(program, release)) return [];
    return [{ ...describeCall(release.ref), library: libraryRef(program, release.callee.library, unit.path), ...checked }];
  });
}

/** One function of the file must both test and set the cleared column. A column that is only set locks an account, not work. */
function ifAcquiredInTwoStatements(program: Program, release: RowStatement): CheckedRelease | undefined {
  const { cleared, tested } = release;
  const { unit } = release.ref;
  const statements = rowStatementsIn(program, unit).filter(({ verb }) => verb !== 'delete');
  const isAcquired = cleared
    .filter((column) => LOCK_COLUMN.test(column))
    .some((column) => {
      const writes = statements.filter((statement) => statement.set.includes(column));
      const tests = statements.filter((statement) => statement.tested.includes(column));
      return writes.some((write) => tests.some((test) => shareTopLevelFunction(unit, test.ref.call, write.ref.call)));
    });
  if (!isAcquired) return undefined;
  const check = tested.some((column) => OWNER_OR_TIME_COLUMN.test(column)) ? OWNER_CHECKED : PLAIN_DELETE;
  return { owner: unlessExcused(program, release, check), related: [] };
}

/** Only a function that is named as a release counts, since other code cancels and resets rows regardless of their holder. */
function ifAcquiredElsewhere(program: Program, release: RowStatement): CheckedRelease | undefined {
  const name = enclosingFunctionName(release.ref);
  if (!isReleaseName(name) || FORCED_RELEASE.test(name)) return undefined;
  const deletesLockRow = release.verb === 'delete' && release.lockTable !== undefined;
  // An undefined column means that the whole row is the lock.
  for (const column of deletesLockRow ? [undefined] : release.cleared.filter(hasLockWord)) {
    const storage = { statement: release, column };
    const lease = statementsOn(program, storage)
      .filter(({ ref }) => ref.unit !== release.ref.unit)
      .flatMap((statement) => leaseAcquiredBy(program, statement) ?? [])
      .find((candidate) => candidate.column === column && candidate.ttl.kind === 'finite');
    const acquire = lease?.statement.ref ?? acquiringProcedure(program, release);
    if (acquire === undefined) continue;
    return { owner: rowOwnerCheck(program, release, lease ?? { ...storage, allowsTakeover: true }), related: acquiredHere(acquire) };
  }
  return undefined;
}

/** For `releaseTaskLock`, finds `db.rpc('take_task_lock', { ttl })` or `SELECT take_task_lock($1, $2)` in `acquireTaskLock`. */
function acquiringProcedure(program: Program, release: RowStatement): CallRef | undefined {
  const { unit } = release.ref;
  const subject = lockSubjectOf(enclosingFunctionName(release.ref));
  const acquire = unit.facts.calls.find((call) => {
    const text = firstArgumentText(unit, call);
    const procedure = unit.callName(call) === 'rpc' ? text : (calledProcedure(text) ?? '');
    if (!ACQUIRE_PREFIX.test(procedure) || !mentionsLock(procedure) || lockSubjectOf(enclosingFunctionName({ unit, call })) !== subject)
      return false;
    const words = [...release.cleared, ...valuesSent(program, unit, call).flatMap((id) => valueWords(unit, id))];
    return words.some((word) => EXPIRY_WORD.test(word));
  });
  return acquire && { unit, call: acquire };
}
