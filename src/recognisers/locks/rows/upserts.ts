/** Does an upsert of a lock row exclude anybody? */
import { HOLDER_COLUMN, LOCK_IDENTITY_COLUMN } from '../../../link/heuristics/index.ts';
import { argumentId } from '../../../link/ir/index.ts';
import { setClauses, UPDATES_ON_CONFLICT } from '../../../link/sql/index.ts';
import { fieldIn, fieldsOf, type Program } from '../../../link/values/index.ts';
import { accessOf, argumentsAt, hasUnreadCondition, normaliseColumnName } from '../../../models/side-effects/index.ts';
import { rowStatementsIn, type RowStatement } from './statements.ts';

/** `upsert(…)`, `updateOne(filter, update, { upsert: true })`. */
export function isUpsertCall(program: Program, { callee, ref: { unit, call, frame } }: RowStatement): boolean {
  if (callee.name === 'upsert') return true;
  const id = argumentId(call, 2);
  return (
    id !== undefined && unit.value(id)?.kind === 'object' && fieldsOf(program, { unit, id, frame }).some(({ key }) => key === 'upsert')
  );
}

/** It replaces the holder and tests only the key, in a file that never looks whether the lock is free. */
export function overwritesAnyHolder(program: Program, statement: RowStatement): boolean {
  const { ref, callee, sql, table, tested } = statement;
  const isUnconditional =
    sql === undefined
      ? isUpsertCall(program, statement) && tested.length > 0 && tested.every((column) => LOCK_IDENTITY_COLUMN.test(column))
      : UPDATES_ON_CONFLICT.test(sql) && !/\b(?:where|case|if|coalesce)\b/i.test(sql);
  if (!isUnconditional || !replacedColumns(program, statement).some((column) => HOLDER_COLUMN.test(column))) return false;
  const readsLock = (one: RowStatement): boolean => one.table === table && accessOf(program, one.ref, one.callee).operation === 'read';
  return !hasUnreadCondition(program, accessOf(program, ref, callee)) && !rowStatementsIn(program, ref.unit).some(readsLock);
}

/** Neither Prisma's `create` nor `SET owner = locks.owner` changes an existing row. */
function replacedColumns(program: Program, { ref, sql, set }: RowStatement): readonly string[] {
  if (sql !== undefined) {
    const replacing = setClauses(sql).filter(({ value }) => /^(?:excluded\.|values\b|[$?:])/i.test(value));
    return replacing.map(({ column }) => normaliseColumnName(column));
  }
  const [update] = argumentsAt(ref).flatMap((options) => fieldIn(fieldsOf(program, options), 'update') ?? []);
  return update === undefined ? set : fieldsOf(program, update.ref).map(({ key }) => normaliseColumnName(key));
}
