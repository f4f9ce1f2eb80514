/** What a retry is for: a lock, new credentials, a write conflict, a connection or a remote call. Rules treat each differently. */
import {
  AMBIGUOUS_OUTCOME_ERROR,
  CREDENTIALS_ERROR,
  LOCK_HELD_ERROR,
  LOCKING_CALL,
  NOT_EXECUTED_ERROR,
} from '../../../link/heuristics/index.ts';
import type { CallEvent, FileUnit } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { callees, type CallRef, type Program } from '../../../link/values/index.ts';
import { parametersRunAt, reachOfCall } from '../../../models/calls/index.ts';
import { presumedRemote, remoteByName } from '../../../models/summaries/index.ts';
import { isLockAttempt } from '../attempts/lock.ts';
import { failureKeywords } from '../conditions/keywords.ts';
import type { Path } from '../conditions/path.ts';
import { retriesWriteConflict } from './conflicts.ts';
import { retriesConnecting } from './connections.ts';

/** The first match wins. The errors that are retried are stronger evidence than the calls, so they are checked first. */
export function purposeOf(
  program: Program,
  unit: FileUnit,
  retried: readonly CallEvent[],
  failing: readonly Path[],
): RetryConstruct['purpose'] {
  const calls = retried.map((call) => ({ unit, call }));
  if (retriesHeldLock(program, unit, calls, failing)) return 'contention';
  if (retriesOnlyCredentials(program, unit, failing)) return 'credentials';
  if (retriesWriteConflict(program, unit, retried, failing)) return 'local-conflict';
  if (retriesConnecting(program, unit, retried, failing)) return 'connection';
  if (calls.length > 0 && calls.every((call) => isLockAttempt(program, call))) return 'contention';
  if (calls.some((call) => isProbablyRemote(program, call))) return 'remote';
  // 'handed' means that the caller passes in the operation to retry.
  return calls.some((call) => callsParameter(program, call)) ? 'handed' : 'unknown';
}

/** `if (!(await tryLock(key))) continue;`, or a locking call that is retried only for an error that says the lock is held. */
function retriesHeldLock(program: Program, unit: FileUnit, calls: readonly CallRef[], failing: readonly Path[]): boolean {
  if (failing.every(({ failure }) => failure?.by === 'test' && failure.contention)) return true;
  const onlyLockErrors = failing.every((path) => failureKeywords(program, unit, path).some((word) => LOCK_HELD_ERROR.test(word)));
  return onlyLockErrors && calls.some((call) => involvesLock(program, call));
}

/** An acquire, or a call such as `redlock.using(…)` that runs a whole critical section. */
function involvesLock(program: Program, ref: CallRef): boolean {
  if (isLockAttempt(program, ref) || LOCKING_CALL.test(ref.unit.callName(ref.call))) return true;
  return callees(program, ref).some((callee) => callee.is === 'operation' && callee.operation.is === 'lock-section');
}

/** Whether only rejected credentials are retried: `if (error.status !== 401) throw error;`. */
export function retriesOnlyCredentials(program: Program, unit: FileUnit, failing: readonly Path[]): boolean {
  return (
    failing.length > 0 &&
    failing.every((path) => {
      const words = failureKeywords(program, unit, path);
      const retriesOtherRejection = words.some(
        (word) => !CREDENTIALS_ERROR.test(word) && (NOT_EXECUTED_ERROR.test(word) || AMBIGUOUS_OUTCOME_ERROR.test(word)),
      );
      return words.some((word) => CREDENTIALS_ERROR.test(word)) && !retriesOtherRejection;
    })
  );
}

function isProbablyRemote(program: Program, ref: CallRef): boolean {
  if (reachOfCall(program, ref).locality === 'remote') return true;
  return callees(program, ref).some((callee) => (presumedRemote(program, ref, callee) ?? remoteByName(ref, callee)) !== undefined);
}

/** `operation()` in `function withRetry(operation)`: each caller decides what is retried. */
function callsParameter(program: Program, ref: CallRef): boolean {
  return parametersRunAt(program, ref).some(({ path }) => path.length === 0);
}
