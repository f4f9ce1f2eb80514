/** When does a lock in a database row expire? */
import { EXPIRY_COLUMN, TTL_INDEX_OPTION } from '../../../link/heuristics/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import { insertedValue, leaseInterval, NULL_LITERAL, UPDATES_ON_CONFLICT, whereClause } from '../../../link/sql/index.ts';
import { argumentRef, fieldsOf, isEndlessTtl, possibleValuesOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { BOUND_VALUE, boundSql, mayRun } from '../../../models/summaries/index.ts';
import { ENDLESS_TTL, type Ttl } from '../model/site-fields.ts';
import { argumentRefs } from '../model/syntax.ts';
import { ttlSentBy } from '../stores/stored-expiry.ts';
import { hasTtlIndex } from '../stores/ttl-indexes.ts';
import type { RowStatement } from './statements.ts';
import { statementsOn } from './tables.ts';

/** The options under which ORMs nest the columns of a write: `create({ data: { … } })`. */
const COLUMN_CONTAINERS = new Set(['data', 'create', 'values', '$set', '$setOnInsert']);

/** How far into the future the statement sets the lease column. */
export function leaseLength(program: Program, ref: CallRef, isColumn: (name: string) => boolean): Ttl {
  return intervalInSql(program, ref, isColumn) ?? ttlSentBy(program, ref);
}

/** Reads `locked_until = now() + interval '30 seconds'`, after filling in constant parameters. */
function intervalInSql(program: Program, ref: CallRef, isColumn: (name: string) => boolean): Ttl | undefined {
  const sql = boundSql(program, ref);
  if (sql === undefined) return undefined;
  const text = sql.text.replaceAll(BOUND_VALUE, (placeholder, index: string) => {
    const parameter = sql.values[Number(index)];
    const value = parameter && program.evaluate(parameter);
    if (value?.is !== 'constant') return placeholder;
    return typeof value.value === 'string' ? `'${value.value}'` : String(value.value);
  });
  const ms = leaseInterval(text, isColumn);
  return ms === undefined ? undefined : { kind: 'finite', ms };
}

/** The TTL that the insert of a lock row stores, or `fallback` if it has no expiry column. */
export function ttlOfInsert(program: Program, statement: RowStatement, fallback: Ttl): Ttl {
  const { ref, sql } = statement;
  // In an upsert, an interval on any column counts.
  const stored =
    sql === undefined
      ? expiryInFields(program, statement)
      : (intervalInSql(program, ref, () => UPDATES_ON_CONFLICT.test(sql)) ?? expiryInSql(program, ref));
  const ttl = stored ?? fallback;
  return ttl.kind === 'finite' && ttl.ms === undefined ? leaseLength(program, ref, (name) => EXPIRY_COLUMN.test(name)) : ttl;
}

/** `locks.create({ data: { name, expiresAt } })`. */
function expiryInFields(program: Program, { ref, written }: RowStatement): Ttl | undefined {
  const fields = argumentRefs(ref)
    .flatMap((arg) => fieldsOf(program, arg))
    .flatMap((field) => (COLUMN_CONTAINERS.has(field.key) ? fieldsOf(program, field.ref) : [field]));
  const expiry = fields.find(({ key }) => EXPIRY_COLUMN.test(key))?.ref ?? written.find(({ name }) => EXPIRY_COLUMN.test(name))?.value;
  if (expiry === undefined) return undefined;
  const values = possibleValuesOf(program.evaluate(expiry));
  if (values.every(isEndlessTtl)) return ENDLESS_TTL;
  const mayBeNull = values.some((value) => value.is === 'undefined' || (value.is === 'constant' && value.value === null));
  return mayBeNull ? { kind: 'none', why: 'its expiry may be null' } : { kind: 'finite' };
}

/** `INSERT INTO locks (name, expires_at) VALUES ($1, $2)`. */
function expiryInSql(program: Program, ref: CallRef): Ttl | undefined {
  const sql = boundSql(program, ref);
  const expression = sql && insertedValue(sql.text, EXPIRY_COLUMN);
  if (sql === undefined || expression === undefined) return undefined;
  if (NULL_LITERAL.test(expression)) return { kind: 'none' };
  // `boundSql` writes parameter number n as `?n?`.
  const parameter = sql.values[Number(/^\?(\d+)\?$/.exec(expression)?.[1])];
  if (parameter === undefined) return { kind: 'finite' };
  const values = possibleValuesOf(program.evaluate(parameter));
  if (values.every(isEndlessTtl)) return ENDLESS_TTL;
  const mayBeNull = values.some((value) => value.is === 'constant' && NULL_LITERAL.test(String(value.value)));
  return mayBeNull ? { kind: 'none', why: 'its expiry defaults to NULL' } : { kind: 'finite' };
}

export function fileOfModel({ callee: { on: model }, ref }: RowStatement): FileUnit {
  return model?.from?.creation?.unit ?? model?.creation?.unit ?? ref.unit;
}

/** Whether a takeover runs wherever the lock is used. Code outside the program that takes the lock may also call an exported sweeper. */
export function someTakeoverRuns(program: Program, { ref }: RowStatement, takeovers: readonly RowStatement[]): boolean {
  return takeovers.some(({ ref: takeover }) => {
    if (takeover.unit === ref.unit && takeover.call.function === ref.call.function) return true;
    return mayRun(program, takeover, !mayRun(program, ref)) || !mayRun(program, ref, true);
  });
}

/** Whether old rows are removed by an expiry in the model's file, or by `createIndex(…, { expireAfterSeconds })` in any file. */
export function expiresInStore(program: Program, statement: RowStatement): boolean {
  if (hasTtlIndex(program, fileOfModel(statement), statement.ref)) return true;
  return statementsOn(program, { statement, column: undefined }).some(({ ref }) => {
    const options = argumentRef(ref, 1);
    return options !== undefined && options !== 'spread' && fieldsOf(program, options).some(({ key }) => TTL_INDEX_OPTION.test(key));
  });
}

/**
 * The TTL of a row that stores an expiry, when no takeover was found. It is none only if the whole program uses the table for plain SQL
 * inserts and releases alone. A document store may have a TTL index that was created elsewhere.
 */
export function unenforcedExpiry(program: Program, statement: RowStatement): Ttl {
  const mayReadExpiry = ({ sql, verb }: RowStatement): boolean =>
    sql === undefined || (verb !== 'insert' && verb !== 'delete') || UPDATES_ON_CONFLICT.test(sql) || EXPIRY_COLUMN.test(whereClause(sql));
  return program.files === undefined || [statement, ...statementsOn(program, { statement, column: undefined })].some(mayReadExpiry)
    ? { kind: 'unknown', reason: 'it stores an expiry, but nothing was found that frees an expired row' }
    : { kind: 'none', why: 'no statement reads its expiry column' };
}
