/** Does a statement pick waiting work? */
import {
  COMPLETION_COLUMN,
  COUNTING_METHOD,
  DUE_COLUMN,
  IDENTITY_COLUMN,
  PARTITION_COLUMN,
  POLLED_STATE,
  STATE_SUFFIX,
} from '../../link/heuristics/index.ts';
import { hasSubqueryOrJoin, refersToRows, selectsCount } from '../../link/sql/index.ts';
import { fieldsOf, type Program } from '../../link/values/index.ts';
import { argumentsAfterEntity, argumentsAt, normaliseColumnName, type FilterTest } from '../../models/side-effects/index.ts';
import type { TableStatement } from './table-index.ts';

/** It selects rows by a waiting status, an empty completion time or a due time, and not by an id or a user. */
export function isPoll(program: Program, statement: TableStatement): boolean {
  const { operation, filter } = statement;
  if (operation === 'insert' || operation === 'delete') return false;
  return filter.some(selectsWaiting) && !selectsByIdentity(statement) && !isCount(program, statement);
}

function selectsWaiting({ column, operator, constants = [] }: FilterTest): boolean {
  if (operator !== '=') return operator.startsWith('<') && DUE_COLUMN.test(column);
  if (STATE_SUFFIX.test(column)) return constants.some((state) => POLLED_STATE.test(String(state)));
  return COMPLETION_COLUMN.test(column) && constants.some((value) => value === null || value === false || value === 0);
}

/** `id = $1`, but not `id IN (SELECT …)` or the join `jobs.id = picked.id`. */
export function selectsByIdentity({ filter, sql = '', effect }: TableStatement): boolean {
  if (/By(?:Id|Pk)/.test(effect.callee.name) || (filter.length === 0 && isPassedId(effect))) return true;
  return filter.some(
    ({ column, operator, operands, constants }) =>
      operator === '=' &&
      constants === undefined &&
      IDENTITY_COLUMN.test(column) &&
      !PARTITION_COLUMN.test(column) &&
      !(operands.some((operand) => typeof operand === 'string' && refersToRows(operand)) && hasSubqueryOrJoin(sql)),
  );
}

/** TypeORM's `repository.update(job.id, values)` and `manager.delete(Job, id)`. */
function isPassedId({ ref, callee }: TableStatement['effect']): boolean {
  const [first] = ['update', 'delete'].includes(callee.name) ? argumentsAfterEntity(ref, callee) : [];
  return first !== undefined && IDENTITY_COLUMN.test(normaliseColumnName(first.unit.identifier(first.id) ?? ''));
}

export function isCount(program: Program, { ref, sql, effect, operation }: TableStatement): boolean {
  if (operation !== 'read') return false;
  if (sql !== undefined) return selectsCount(sql);
  return effect.statement.chain.some((call) => {
    const method = ref.unit.methodName(call);
    const selected = method === 'select' ? argumentsAt({ ...ref, call }).flatMap((one) => fieldsOf(program, one)) : [];
    return COUNTING_METHOD.test(method) || selected.some(({ key }) => key === 'count');
  });
}
