/**
 * Finds age checks: comparisons of a stored time with the local clock, such as `Date.now() - job.lockedAt > STALE_MS`.
 * It also collects the nearby names, from which `classify.ts` decides whether the check is about a lease.
 */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import {
  CLOCK_SKEW,
  COLUMN_CLAUSE,
  GET_OR_PARSE,
  isTime,
  isTimeColumn,
  NOW_OR_CUTOFF,
  OPTIONS_OR_ENVIRONMENT,
  ROW_LOCK_CLAUSE,
} from '../../../link/heuristics/index.ts';
import { argumentId, callsNamed, contains, isSameSyntax, literalProperty } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, Span, ValueId } from '../../../link/ir/index.ts';
import { TABLE_NAMES } from '../../../link/sql/index.ts';
import { awaitedCall, namesInChain, namesInExpression, textOf, variableNamesOf, type Program } from '../../../link/values/index.ts';
import {
  baseTimesOf,
  callerArguments,
  clockReadingAt,
  isFieldRead,
  isFromClock,
  originOf,
  readingHereOrInCallers,
  timeInputsOf,
  timeParameterOf,
  wallClockReading,
} from '../../../models/clock/index.ts';
import type { FieldRead, PassedReading } from '../../../models/clock/index.ts';
import { throughWrapper } from '../code/calls.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { literalText, valueKind, valueNames } from '../code/values.ts';
import type { Comparison } from '../comparisons/in-code.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { queryCallsOf } from '../comparisons/in-queries.ts';

interface StoredTime {
  readonly column: string;
  /** The names of the row and of its table, model or cache key. */
  readonly rowNames: readonly string[];
  /** The row, if the code reads the time from one of its fields. */
  readonly row?: ValueId;
}

export interface AgeCheck extends StoredTime {
  readonly program: Program;
  readonly unit: FileUnit;
  readonly span: Span;
  /** The function that contains the check. */
  readonly scope: FunctionFacts;
  readonly functionName: string;
  /** The compared values, including the threshold. */
  readonly sides: readonly ValueId[];
  /** The names in the threshold, and the variable that holds the result: `STALE_MS`, `isExpired`. */
  readonly thresholdNames: readonly string[];
  /** The calls of the query. Absent if the comparison is in code. */
  readonly queryCalls?: readonly CallEvent[];
  /** The code that may contain other conditions on the same row, such as `status === 'running'`. */
  readonly conditionsSpan: Span;
  /** Finds the clock reading. This is lazy because it may search the callers. */
  readonly findReading: () => PassedReading | undefined;
}

/** How many characters after a comparison are assumed to belong to the same `if` test. */
const REST_OF_TEST_LENGTH = 80;

/** Matches `now - row.at > limit`, `row.at < now - limit` and `row.at + limit < now`. */
export function ageCheckInCode(program: Program, unit: FileUnit, comparison: Comparison): AgeCheck | undefined {
  const { left, right, limit, span, implicitNow } = comparison;
  // `Math.abs(row.at - now) > MAX_SKEW` measures how far two clocks differ, not how old the row is.
  const measuresSkew = limit !== undefined && valueNames(unit, limit).some((name) => CLOCK_SKEW.test(name));
  if (comparison.equality || measuresSkew) return undefined;

  const sides = limit === undefined ? [left, right] : [left, right, limit];
  const now = implicitNow?.result ?? sides.find((id) => isFromClock(program, unit, id)) ?? sides.find((id) => isNamedNow(unit, id));
  if (now === undefined) return undefined;
  const [stored] = sides.filter((id) => id !== now).flatMap((id) => storedTimeAt(program, unit, id) ?? []);
  const scope = stored && owningFunctionAt(unit, span);
  if (stored === undefined || scope === undefined) return undefined;

  const names = [...variableNamesOf(unit, comparison.value), ...withoutRowLocks(sides.flatMap((id) => namesInExpression(unit, id)))];
  return {
    ...stored,
    program,
    unit,
    span,
    scope,
    sides,
    functionName: scope.name ?? '',
    thresholdNames: names.filter((name) => name !== stored.column && !stored.rowNames.includes(name)),
    conditionsSpan: [scope.span[0], span[1] + REST_OF_TEST_LENGTH],
    findReading: () => (implicitNow === undefined ? readingHereOrInCallers(program, unit, now) : wallClockReading(unit, implicitNow)),
  };
}

function isNamedNow(unit: FileUnit, id: ValueId): boolean {
  return baseTimesOf(unit, id).some((base) => NOW_OR_CUTOFF.test(unit.identifier(base) ?? ''));
}

/** A stored time is a field (`job.lockedAt`), a fetched value (`await redis.get(key)`), or a parameter that is not a clock reading. */
function storedTimeAt(program: Program, unit: FileUnit, id: ValueId): StoredTime | undefined {
  const origin = originOf(program, unit, id);
  if (origin !== undefined) return isFieldRead(origin) ? storedField(unit, origin, id) : undefined;
  for (const base of baseTimesOf(unit, id)) {
    const names = [...valueNames(unit, base), ...variableNamesOf(unit, id)];
    if (valueKind(unit, base) === 'awaited') {
      const rowNames = [...names, ...withoutRowLocks(namesInExpression(unit, base)), ...cacheKeyTexts(unit, base)];
      if (readsSetnxLock(program, unit, base)) rowNames.push('lock');
      return { column: names.at(-1) ?? 'the stored time', rowNames };
    }
    const column = valueKind(unit, base) === 'parameter' ? names.find(isTime) : undefined;
    if (column === undefined) continue;
    const receivesReading = callerArguments(program, unit, base).some((argument) => isFromClock(program, argument.unit, argument.id));
    if (!receivesReading) return { column, rowNames: [] };
  }
  return undefined;
}

function storedField(unit: FileUnit, field: FieldRead, id: ValueId): StoredTime | undefined {
  // In `const [holder, expiresAt] = entry` the field is an index, so the variable supplies the name.
  const variables = [id, ...baseTimesOf(unit, id)].flatMap((value) => variableNamesOf(unit, value));
  const column = /^\d+$/.test(field.name) ? variables.find(isTime) : field.name;
  if (column === undefined || (!isTime(column) && column !== 'lease')) return undefined;
  const rowNames = [...cacheKeyTexts(unit, field.record), ...withoutRowLocks(namesInChain(unit, field.record))];
  return rowNames.some((name) => OPTIONS_OR_ENVIRONMENT.test(name)) ? undefined : { column, rowNames, row: field.record };
}

/** Matches `await get(key)` in a function that also calls `setnx(key, now + ttl)`. That key is a lock, whatever its name. */
function readsSetnxLock(program: Program, unit: FileUnit, id: ValueId): boolean {
  const read = awaitedCall(unit, id);
  return (
    read !== undefined &&
    callsNamed(unit, [...program.catalog.terms('sets-if-absent').keys()]).some(
      (setnx) =>
        setnx.function === read.function &&
        clockReadingAt(program, unit, argumentId(setnx, 1))?.shifted === true &&
        isSameSyntax(unit, argumentId(setnx, 0), argumentId(read, 0)),
    )
  );
}

/** The short literal parts of the key that a value was fetched by: `lock:` for `JSON.parse(await redis.get('lock:' + id))`. */
function cacheKeyTexts(unit: FileUnit, fetched: ValueId): readonly string[] {
  const { values } = sourcesOf(unit, fetched, {
    edges: ['awaited'],
    follow: (value, id) => (value.kind === 'awaited' ? undefined : (throughWrapper(unit, id, GET_OR_PARSE) ?? timeInputsOf(unit, id))),
  });
  return values.flatMap((value) => textOf(value) ?? []).filter((text) => /^\S{1,60}$/.test(text));
}

/** Matches `{ lockedAt: { lt: cutoff } }` in any query notation, where `cutoff` comes from the clock or from a parameter. */
export function ageCheckInQuery(program: Program, unit: FileUnit, condition: QueryCondition): AgeCheck | undefined {
  const { span, column, value } = condition;
  if (!isTimeColumn(column)) return undefined;
  const mayBeNow = isFromClock(program, unit, value) || timeParameterOf(unit, value) !== undefined;
  const scope = mayBeNow ? owningFunctionAt(unit, span) : undefined;
  if (scope === undefined) return undefined;
  const queryCalls = queryCallsOf(program, unit, condition);
  const filterSpan = unit.value(condition.container)?.span ?? span;
  return {
    program,
    unit,
    span,
    scope,
    column,
    queryCalls,
    functionName: scope.name ?? '',
    rowNames: [...tableNamesInCondition(unit, condition), ...queryCalls.flatMap((call) => tableNamesInCall(unit, call))],
    sides: [value],
    thresholdNames: namesInExpression(unit, value),
    conditionsSpan: queryCalls.reduce((widest, call) => (contains(call.span, widest) ? call.span : widest), filterSpan),
    findReading: () => readingHereOrInCallers(program, unit, value),
  };
}

/** Finds `locks` in `{ 'locks.expiresAt': … }`, in `'UPDATE locks …'` and in `lt(locks.expiresAt, now)`. */
function tableNamesInCondition(unit: FileUnit, condition: QueryCondition): readonly string[] {
  const inSql = [...(condition.text ?? '').matchAll(TABLE_NAMES)].map(([, name = '']) => name);
  return [condition.pathPrefix ?? '', ...inSql, ...namesInChain(unit, argumentId(unit.callOf(condition.container), 0))];
}

/** `skipLocked()` says how rows are read, and not what they are. */
function withoutRowLocks(names: readonly string[]): readonly string[] {
  return names.filter((name) => !ROW_LOCK_CLAUSE.test(name));
}

/** Finds `locks` in `db.locks.find(…)`, `collection('locks')`, `update(locks)` and `put({ TableName: 'locks' })`. */
function tableNamesInCall(unit: FileUnit, call: CallEvent): readonly string[] {
  const calleeNames = withoutRowLocks(namesInChain(unit, call.callee));
  if (COLUMN_CLAUSE.test(calleeNames.at(-1) ?? '') || ROW_LOCK_CLAUSE.test(unit.callName(call))) return calleeNames;
  const argument = argumentId(call, 0);
  const table = literalText(unit, literalProperty(unit, argument, 'TableName') ?? argument) ?? '';
  return [...calleeNames, /^[\w.-]+$/.test(table) ? table : (unit.identifier(argument) ?? '')];
}
