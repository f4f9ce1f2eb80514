/** Rows that record an attempt, such as its cost. Each attempt is meant to add one, so a shared key would lose rows. */
import { ATTEMPT_RECORD_WORD, tokenise } from '../../../link/heuristics/index.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { accessOf, isLogTable, tableNameOf, valueMovedBy } from '../../../models/side-effects/index.ts';
import { isFailureOnlyLogged } from './failure-visibility.ts';

/** A row in a log, or `await db.usage.create({ data }).catch(log)`, which is named like such a record and whose failure starts no retry. */
export function isAttemptRecord(program: Program, ref: CallRef, callee: OperationCallee): boolean {
  if (callee.library.category !== 'database') return false;
  const access = accessOf(program, ref, callee);
  if (access.operation !== 'insert') return false;
  const table = tableNameOf(access) ?? '';
  if (isLogTable(table) && valueMovedBy(program, access) === undefined) return true;
  return tokenise(table).some((word) => ATTEMPT_RECORD_WORD.test(word)) && isFailureOnlyLogged(program, ref);
}
