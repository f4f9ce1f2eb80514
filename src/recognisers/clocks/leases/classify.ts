/**
 * Decides whether an age check is about a lease, which gives one process the exclusive right to do something.
 * Sessions, caches and account lockouts expire through the same code, so the decision rests mostly on names.
 */
import {
  ACCOUNT_FILE,
  CACHE,
  CLAIMING,
  CLOSING_TIME,
  EXPIRING,
  HOLDER_FIELD,
  HOLDER_OPERATION,
  HOLDER_THRESHOLD,
  HOLDING_TIME,
  isPersonName,
  JOB_ROW,
  LOCK_ACQUIRER,
  LOCK_IMPLEMENTATION,
  LOCK_OR_CLAIM,
  LOCKED_SUBJECT,
  LOCKING,
  LOGIN_FAILURES,
  NOT_A_LEASE,
  ROW_UPDATE,
  SCHEDULED_TIME_WORDS,
  spacedWords,
  WORK_ACTIVITY,
  WORK_LOCK_COLUMN,
  WORK_START,
} from '../../../link/heuristics/index.ts';
import { contains, enclosingClassName, type FileUnit, type FunctionFacts } from '../../../link/ir/index.ts';
import { originOf } from '../../../models/clock/index.ts';
import { hasWords } from '../code/values.ts';
import { columnWritesIn, writesColumn } from '../storage/column-writes.ts';
import type { AgeCheck } from './age-checks.ts';
import { assignsNewHolder, reclaimsStalledJob } from './takeovers.ts';

const EXEMPTIONS = [isNamedForOtherPurpose, isCacheExpiry, isCheckByHolder, isBusinessDeadline, isClosingTime];

export function isLeaseCheck(check: AgeCheck): boolean {
  if (EXEMPTIONS.some((isExempt) => isExempt(check))) return false;
  if (hasWords(LOCKING, check.column)) return !isAccountLockout(check);
  return hasLockContext(check) || assignsNewHolder(check) || reclaimsStalledJob(check);
}

/** Whether the function or its class is named after locking: `acquireLock`, `LeaderElection`. */
export function isLockImplementation(unit: FileUnit, fn: FunctionFacts): boolean {
  return hasWords(LOCK_IMPLEMENTATION, fn.name ?? '', enclosingClassName(unit, fn.id));
}

/** The column has a neutral name, but the row, threshold or function names a lock: `lock.expiresAt`, `now - row.at > LEASE_MS`. */
function hasLockContext(check: AgeCheck): boolean {
  const { unit, scope, column, rowNames, thresholdNames, functionName } = check;
  // A fetched value that is the time itself, `const lock = await redis.get(key)`, has one name as both row and column.
  const isWholeValue = rowNames.includes(column);
  // Other times of the same row, such as `lease.billedAt`, do not say how long it is held.
  const isHoldingTime = [EXPIRING, WORK_START, WORK_ACTIVITY, CLAIMING, HOLDING_TIME].some((pattern) => hasWords(pattern, column));
  if (!isWholeValue && !isHoldingTime) return false;
  if (hasWords(LOCKING, ...rowNames, ...thresholdNames) || hasWords(LOCK_ACQUIRER, functionName)) return true;
  return hasWords(EXPIRING, column, functionName, ...thresholdNames) && isLockImplementation(unit, scope) && !isTimeOfLockedItem(check);
}

/** Matches `voucher.expiresAt` in `lockVoucher()`. It is the voucher that expires, not its lock. */
function isTimeOfLockedItem({ rowNames, functionName }: AgeCheck): boolean {
  const lockedItem = LOCKED_SUBJECT.exec(spacedWords(functionName))?.[1];
  return rowNames.some((name) => spacedWords(name) === lockedItem);
}

/** Matches due dates (`job.runAt`) and other meanings of "lock" and "lease" (`priceLock`, `rentalLease`). */
function isNamedForOtherPurpose({ column, functionName, rowNames, thresholdNames }: AgeCheck): boolean {
  return hasWords(SCHEDULED_TIME_WORDS, column) || hasWords(NOT_A_LEASE, column, functionName, ...rowNames, ...thresholdNames);
}

/** Matches `now - entry.at > CACHE_TTL`. A lock that is merely stored in a cache, `cache.get('lock:jobs')`, is not exempt. */
function isCacheExpiry({ column, functionName, rowNames, thresholdNames }: AgeCheck): boolean {
  return hasWords(CACHE, column, functionName, ...thresholdNames) || (hasWords(CACHE, ...rowNames) && !hasWords(LOCKING, ...rowNames));
}

/** Matches a check in `renewLease()` or against `RENEW_AFTER_MS`. The holder compares its clock with a time that it wrote itself. */
function isCheckByHolder({ functionName, thresholdNames, queryCalls }: AgeCheck): boolean {
  // `releaseExpiredLocks()` acts on the locks of other holders.
  const isHolderFunction = hasWords(HOLDER_OPERATION, functionName) && !hasWords(EXPIRING, functionName);
  const isComparedInCode = queryCalls === undefined;
  return (isHolderFunction && isComparedInCode) || hasWords(HOLDER_THRESHOLD, ...thresholdNames);
}

/** Matches `game.lockTime < now`. Only the column suggests a lock: the file never writes it, and the function reads no holder. */
function isBusinessDeadline({ program, unit, scope, column, functionName, rowNames, thresholdNames, queryCalls }: AgeCheck): boolean {
  const isInQuery = queryCalls !== undefined;
  if (isInQuery || rowNames.length === 0 || !hasWords(LOCK_OR_CLAIM, column)) return false;
  const otherNamesSuggestLease =
    hasWords(JOB_ROW, ...rowNames) ||
    hasWords(LOCKING, functionName, ...rowNames, ...thresholdNames) ||
    hasWords(EXPIRING, ...thresholdNames) ||
    isLockImplementation(unit, scope);
  if (otherNamesSuggestLease) return false;
  const readsHolder = unit.facts.values.some(
    (value) => value.kind === 'member' && contains(scope.span, value.span) && hasWords(HOLDER_FIELD, String(value.property)),
  );
  return !readsHolder && !writesColumn(program, unit, column);
}

/** Matches `exam.lockAt < now`, the time at which something closes. A lease would add its duration to one side. */
function isClosingTime({ program, unit, column, sides }: AgeCheck): boolean {
  const comparesTwoTimes = sides.length === 2;
  return hasWords(CLOSING_TIME, column) && comparesTwoTimes && sides.every((id) => originOf(program, unit, id)?.shifted === false);
}

/** Matches `user.lockedUntil`, and the `lockedUntil` of any row in a file that deals with logins. */
function isAccountLockout(check: AgeCheck): boolean {
  const { program, unit, column, rowNames, queryCalls = [] } = check;
  const columnWords = spacedWords(column);
  // An update that both tests and sets `lockedAt` acquires a lock, even on a user's row.
  const testsAndSets = queryCalls.some((call) => ROW_UPDATE.test(unit.callName(call)) && writesColumn(program, unit, column, call.span));
  if ((testsAndSets && columnWords !== ' locked until ') || hasWords(WORK_LOCK_COLUMN, column)) return false;
  if (rowNames.some(isPersonName)) return true;
  const folderAndFile = unit.path.split('/').slice(-2);
  return columnWords.endsWith(' locked until ') && (hasWords(ACCOUNT_FILE, ...folderAndFile) || countsFailedLogins(check));
}

/** Either the function writes `failedLoginAttempts`, or it only reads the column and a string in the file mentions that counter. */
function countsFailedLogins({ program, unit, column, scope }: AgeCheck): boolean {
  if (columnWritesIn(program, unit, scope.span).some(({ key }) => LOGIN_FAILURES.test(key))) return true;
  return !writesColumn(program, unit, column, scope.span) && unit.index.texts.some((text) => LOGIN_FAILURES.test(text));
}
