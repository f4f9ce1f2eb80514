/** Did the worker pick the leased row from the pending jobs, or was it told which row to lock? */
import { LOCK_IDENTITY_COLUMN, POLLED_STATE, STATE_SUFFIX } from '../../../link/heuristics/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { readsBehind, selectedStates, statementsAt, type TableStatement } from '../../tables/index.ts';
import type { RowStatement } from './statements.ts';

/** The acquisition, or a read that gives it its row, selects any pending job. */
export function picksPendingJob(program: Program, { ref }: RowStatement): boolean {
  return statementsAt(program, ref).some((write) =>
    [write, ...readsBehind(program, write)].some((one) => one.table === write.table && selectsPending(one) && !namesRow(one)),
  );
}

/** `WHERE status = 'pending'` */
function selectsPending(statement: TableStatement): boolean {
  const states = statement.filter.flatMap(({ column }) => (STATE_SUFFIX.test(column) ? selectedStates(statement, column) : []));
  return states.some((state) => POLLED_STATE.test(state));
}

/** `WHERE order_id = $1` and `WHERE name = 'sync'`, but not `WHERE id = (SELECT …)`. */
function namesRow({ filter }: TableStatement): boolean {
  return filter.some(({ column, operator, operands, constants }) => {
    if (operator !== '=' || STATE_SUFFIX.test(column)) return false;
    return constants === undefined ? operands.some((operand) => typeof operand !== 'string') : LOCK_IDENTITY_COLUMN.test(column);
  });
}
