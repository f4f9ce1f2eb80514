/** Rows that record an attempt, such as its cost. Each attempt is meant to add one, so a shared key would lose rows. */
import { ATTEMPT_RECORD_WORD, tokenise } from '../../../link/heuristics/index.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { accessOf, tableNameOf } from '../../../models/side-effects/index.ts';
import { isFailureOnlyLogged } from './failure-visibility.ts';

/** `await db.usage.create({ data }).catch(log)`: the table is named like such a record, and a failed insert starts no retry. */
export function isAttemptRecord(program: Program, ref: CallRef, callee: OperationCallee): boolean {
  if (callee.library.category !== 'database' || !isFailureOnlyLogged(program, ref)) return false;
  const access = accessOf(program, ref, callee);
  return access.operation === 'insert' && tokenise(tableNameOf(access) ?? '').some((word) => ATTEMPT_RECORD_WORD.test(word));
}
