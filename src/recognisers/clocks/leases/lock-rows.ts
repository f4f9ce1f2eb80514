/** Whether a value represents a lock, judging by the call that produced it. */
import { callsBehind } from '../../../link/dataflow/index.ts';
import { LOCK_TABLE } from '../../../link/heuristics/index.ts';
import { ALIAS, argumentId, rootOf, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { FROM_LOCK_TABLE } from '../../../link/sql/index.ts';
import { argumentsFrom, sqlText, type Program } from '../../../link/values/index.ts';
import { callsLibrary, callsTaking } from '../code/calls.ts';
import { literalText } from '../code/values.ts';

/** Matches the result of `await redlock.acquire(…)`. The store decides who holds that lock; the handle's expiry is only an estimate. */
export function isLibraryLockHandle(program: Program, unit: FileUnit, id: ValueId): boolean {
  return callsBehind(unit, id, { edges: ALIAS }).some((call) => callsLibrary(program, unit, call, 'lock'));
}

/** Whether the row was read from a table of locks, as a query's result or in its callback: `findOne(filter, (error, row) => …)`. */
export function isFromLockTable(program: Program, unit: FileUnit, row: ValueId): boolean {
  const root = rootOf(unit.facts, row, ['member', 'awaited', 'element']);
  const query = unit.callOf(root);
  if (query !== undefined) return queriesLockTable(program, unit, query);
  const value = unit.value(root);
  const callback = value?.kind === 'parameter' ? unit.function(value.function) : undefined;
  return callsTaking(unit, callback?.value).some((call) => queriesLockTable(program, unit, call));
}

/** Matches `query('SELECT … FROM leases')`, `knex('job_locks').first()` and `db.collection(names.LOCKS).findOne()`. */
function queriesLockTable(program: Program, unit: FileUnit, call: CallEvent): boolean {
  if (argumentsFrom(program, { unit, call }, 0).some((argument) => FROM_LOCK_TABLE.test(sqlText(argument) ?? ''))) return true;
  return callsBehind(unit, call.callee, { edges: ['member', 'callee'] }).some((earlierCall) => {
    const table = argumentId(earlierCall, 0);
    return LOCK_TABLE.test(literalText(unit, table) ?? unit.identifier(table) ?? '');
  });
}
