/** The result of a conditional write that matches nothing, looked up in the catalog by library, method, options and database. */
import { cacheMisses, postgrestMisses, rejectedMisses, type MissFact } from '../../../catalog/index.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import { RETURNS_ROW_OR_COUNT, THROWS_ON_MISS } from '../../../link/heuristics/index.ts';
import { STARTS_WITH_DATA_VERB, TRIES_LOCK, UPDATES_ON_CONFLICT } from '../../../link/sql/index.ts';
import { argument, fieldIn, fieldsOf, libraryCallees, projectCallees, type CallRef, type Program } from '../../../link/values/index.ts';
import { unseenStore } from '../../summaries/index.ts';
import { argumentsAt } from '../statements/callback-uses.ts';
import { databaseOf, optionText, originsOf } from '../statements/client.ts';
import type { Access } from '../statements/operation.ts';
import { isPostgrestQuery } from '../statements/postgrest.ts';
import { skipsDuplicates } from '../statements/unique.ts';
import { savesWithVersion } from '../statements/versions.ts';
import { resultOfCallback } from './miss-flow.ts';
import { constant, EMPTY, fromShape, NOTHING, objectOf, REJECTED, UNKNOWN, withOneRow, type MissValue } from './miss-values.ts';
import { isResultUsed } from './result-use.ts';

/** Each kind of store reports a miss differently. */
export function resultOfMiss(program: Program, access: Access): MissValue {
  const { ref, callee } = access;
  if (isPostgrestQuery(callee))
    return cataloguedResult(program, access, postgrestMisses[failsOnDuplicate(program, access) ? 'duplicate' : 'noRow']) ?? UNKNOWN;
  if (callee.library.items !== undefined) return cataloguedResult(program, access, rejectedMisses.itemCondition) ?? UNKNOWN;
  switch (callee.library.category) {
    case 'cache':
      return cataloguedResult(program, access, [...(callee.library.misses ?? []), ...cacheMisses]) ?? NOTHING;
    case 'database':
      return isPresumedToThrow(program, access) || savesWithVersion(program, access) ? REJECTED : resultOfStatement(program, access);
    default:
      return ref.unit.callName(ref.call) === 'fetch' ? PRECONDITION_FAILED : REJECTED;
  }
}

/** `fetch` resolves with an error status, where other clients reject. */
const PRECONDITION_FAILED = objectOf({ ok: constant(false), status: constant(412) });

/** `await store.write(row, token)` on an unresolved store, whose result nothing reads. */
function isPresumedToThrow(program: Program, { ref, callee, statement: { sql, condition } }: Access): boolean {
  return callee.library === unseenStore && sql === undefined && condition.length === 0 && !isResultUsed(program, ref);
}

function failsOnDuplicate(program: Program, { ref, statement }: Access): boolean {
  return statement.verb === 'insert' && !skipsDuplicates(program, ref, statement);
}

function resultOfStatement(program: Program, access: Access): MissValue {
  const { sql = '', condition } = access.statement;
  const isUnconditional = condition.length === 0;
  // An upsert always affects a row, so it has no miss.
  if (isUnconditional && UPDATES_ON_CONFLICT.test(sql)) return UNKNOWN;
  if (failsOnDuplicate(program, access)) return cataloguedResult(program, access, rejectedMisses.duplicateInsert) ?? UNKNOWN;
  const noRows = presumedResult(program, access) ?? cataloguedResult(program, access, access.callee.library.misses) ?? UNKNOWN;
  // A refused `pg_try_advisory_lock` still returns a row.
  return isUnconditional && TRIES_LOCK.test(sql) ? withOneRow(noRows) : noRows;
}

function methodsOf({ ref, callee, statement }: Access): readonly string[] {
  return [callee.name, ...statement.chain.map((call) => ref.unit.methodName(call))];
}

/** The result of a project's query helper, or of a client whose driver is unresolved. Undefined for a known driver. */
function presumedResult(program: Program, access: Access): MissValue | undefined {
  const { ref, callee, statement } = access;
  const isHelper = callee.library === unseenStore || projectCallees(program, ref).length > 0;
  const isSqlClient = statement.sql !== undefined && !callee.name.startsWith('$') && libraryCallees(program, ref).length === 0;
  if (!isHelper && !isSqlClient) return undefined;
  if (methodsOf(access).some((method) => THROWS_ON_MISS.test(method))) return REJECTED;
  return isHelper || methodsOf(access).some((method) => RETURNS_ROW_OR_COUNT.test(method)) ? NOTHING : EMPTY;
}

function cataloguedResult(program: Program, access: Access, facts: readonly MissFact[] = []): MissValue | undefined {
  for (const fact of facts.filter((one) => applies(program, access, one))) {
    const options = (fact.options ?? []).map((option) => hasOption(program, access.ref, option));
    if (options.includes(false)) continue;
    return options.includes(undefined) ? UNKNOWN : mapped(program, access.ref, fact);
  }
  return undefined;
}

function applies(program: Program, access: Access, fact: MissFact): boolean {
  const { ref, callee, statement } = access;
  const { methods = [], on, sql, columnsAt, database, origin, versions } = fact;
  return (
    methods.every((pattern) => methodsOf(access).some((method) => new RegExp(pattern).test(method))) &&
    ref.call.arguments.length >= (fact.arguments ?? 0) &&
    (on === undefined || on === callee.on?.kind) &&
    (sql === undefined || sql.includes(STARTS_WITH_DATA_VERB.exec(statement.sql ?? '')?.[1]?.toLowerCase() ?? '')) &&
    (columnsAt === undefined || listsColumns(program, ref, columnsAt)) &&
    (database === undefined || database === databaseOf(program, access)?.name) &&
    (origin === undefined || originsOf(access).some((name) => new RegExp(origin).test(name))) &&
    (versions === undefined || versionSatisfies(program.binder.packageVersion(ref.unit.path, versions.of), versions.range) === 'yes')
  );
}

/** In `update('status', next)` the values take two arguments, so the columns come one later. */
function listsColumns(program: Program, ref: CallRef, position: number): boolean {
  const isPair = position > 0 && argument(program, ref, 0)?.is === 'constant';
  return ref.call.arguments.length > position + Number(isPair);
}

/** Whether the call passes the option with a matching value. Undefined if the value is unresolved. */
function hasOption(
  program: Program,
  ref: CallRef,
  [position, name, wanted]: NonNullable<MissFact['options']>[number],
): boolean | undefined {
  const options = argumentsAt(ref)[position];
  if (options === undefined || program.property(program.evaluate(options), name).is === 'undefined') return false;
  const field = fieldIn(fieldsOf(program, options).toReversed(), name);
  const text = field === undefined ? '' : optionText(program, field.ref);
  return text === '' ? undefined : new RegExp(wanted).test(text);
}

/** The catalogued result, passed through the mapping callback if there is one: `db.result(sql, values, (result) => result.rowCount)`. */
function mapped(program: Program, ref: CallRef, { gives, mapper }: MissFact): MissValue {
  const fn = mapper === undefined || ref.call.arguments.length <= mapper ? undefined : argument(program, ref, mapper);
  if (fn?.is !== 'function') return fn === undefined ? fromShape(gives) : UNKNOWN;
  return resultOfCallback(program, ref, fn, fromShape(gives));
}
