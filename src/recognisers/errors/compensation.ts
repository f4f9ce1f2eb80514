/** Whether a write that follows a failed request treats that request as not done. */
import {
  COMPENSATING_CALL,
  OPEN_OUTCOME,
  POLLED_STATE,
  REFUNDING_NAME,
  REMARK_NOUN,
  STATE_SUFFIX,
  tokenise,
  WRITE_STAMP,
} from '../../link/heuristics/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import {
  databaseFunctionOf,
  isPayment,
  isPostgrestQuery,
  namesTableOf,
  stakeOf,
  tableNameOf,
  valueMovedBy,
  type ReachedEffect,
  type SideEffect,
} from '../../models/side-effects/index.ts';

/** A read, a log row, a message, or a note that the outcome is open. `earlier` are the writes before the request. */
function undoesNothing(program: Program, write: ReachedEffect, earlier: readonly SideEffect[]): boolean {
  return (
    write.effect.operation === 'read' ||
    ['incidental', 'message'].includes(stakeOf(program, write).kind) ||
    leavesOpen(write.effect, earlier)
  );
}

/** Of the other writes: a row, a payment, or a call that is named for undoing. A released lock is none. `site` is the handler's own call. */
export function isCompensation(program: Program, write: ReachedEffect, site: CallRef, earlier: readonly SideEffect[]): boolean {
  const { effect } = write;
  if (undoesNothing(program, write, earlier)) return false;
  if (effect.callee.library.category === 'database' || isPostgrestQuery(effect.callee)) return true;
  return (
    isPayment(program, effect) ||
    COMPENSATING_CALL.test(site.unit.callName(site.call)) ||
    isNamedAsRefund(program, effect, site) ||
    valueMovedBy(program, effect) === 'balance'
  );
}

/** The handler's own call, or the database function that it runs. */
export function isNamedAsRefund(program: Program, effect: SideEffect, { unit, call }: CallRef): boolean {
  return [unit.callName(call), databaseFunctionOf(program, effect)].some((name = '') => REFUNDING_NAME.test(tokenise(name).join(' ')));
}

/** It stores only a status such as `pending`, or a note. After a claim of the row, `pending` hands it back to be sent again. */
function leavesOpen(write: SideEffect, earlier: readonly SideEffect[]): boolean {
  const statesOf = ({ assignments }: SideEffect): readonly string[] =>
    assignments
      .filter(({ column }) => STATE_SUFFIX.test(column))
      .map(({ constant, values: [value] }) => (typeof constant === 'string' ? constant : (value?.unit.identifier(value.id) ?? '')));
  const { assignments } = write;
  const isRemark = (column: string): boolean => STATE_SUFFIX.test(column) || REMARK_NOUN.test(tokenise(column).at(-1) ?? '');
  if (assignments.length === 0 || !assignments.every(({ column }) => isRemark(column) || WRITE_STAMP.test(column))) return false;
  const claims = (other: SideEffect): boolean =>
    other.operation !== 'insert' && namesTableOf(tableNameOf(write), other) && statesOf(other).some((state) => !POLLED_STATE.test(state));
  return statesOf(write).every((state) => OPEN_OUTCOME.test(state) && !(POLLED_STATE.test(state) && earlier.some(claims)));
}
