/**
 * Finds writes whose condition says "only if newer", from the shape of the statement alone.
 * Unlike `in-sql.ts`, it needs neither a known client nor a local clock reading: the time may come from a client or a message.
 */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { isIdentifier, isWriteTime, SCRIPT_COMPARISON, SCRIPT_OVERWRITE, STORE_WRITE } from '../../../link/heuristics/index.ts';
import { argumentId, argumentIds, callsNamed, CONTENTS, literalProperties, withoutSqlComments } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Span, ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { limits } from '../../../link/query/index.ts';
import { comparesPlainly, growingColumns, placeholderIndexAt, USING_TIMESTAMP } from '../../../link/sql/index.ts';
import { stringsIn, type Program } from '../../../link/values/index.ts';
import { clockReadingAt } from '../../../models/clock/index.ts';
import { statementParameters } from '../code/calls.ts';
import { isSameFieldName, literalFieldsIn } from '../code/fields.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { isSameExpression, stringAt } from '../code/values.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { queryCallsOf, queryConditionsIn } from '../comparisons/in-queries.ts';
import { payloadContains } from '../effects/payloads.ts';
import { valuesWrittenWithData } from '../storage/column-writes.ts';
import { decisionAt } from '../times/decision.ts';
import { boundValues, decidingStamp, isCurrentTime, mayBeWriteTime } from './own-stamps.ts';
import { writesWithTimestampOption } from './timestamp-options.ts';
import { comparedTimeAt, holdsWriteTime } from './write-times.ts';

interface ConditionalWrite {
  readonly span: Span;
  readonly column: string;
  /** The current time, if the write sets the column to it. The column's name then does not matter. */
  readonly stamp?: ValueId | undefined;
}

/** The conditional writes that do not overlap a hazard in `existing`, or each other. */
export function conditionalWritesIn(program: Program, unit: FileUnit, existing: readonly ClockDecision[]): readonly ClockDecision[] {
  // "Only if newer" is an upper bound on the stored time: `ts < :incoming`.
  const conditions = queryConditionsIn(program, unit).filter((condition) => !condition.isLowerBound);
  const guarding = [
    ...conditions.filter((condition) => guardsItemWrite(program, unit, condition)),
    ...conditions.filter((condition) => guardsDocumentWrite(program, unit, condition)),
  ];
  const writes: readonly ConditionalWrite[] = [
    ...inSqlStrings(program, unit),
    ...inUpsertBuilders(unit),
    ...writesWithTimestampOption(program, unit).map(({ span }) => ({ span, column: 'timestamp' })),
    ...guarding.map((condition) => ({
      span: condition.span,
      column: condition.column,
      stamp: guardsOwnStamp(program, unit, condition) ? condition.value : undefined,
    })),
  ];
  const hazards = existing.filter(({ decides }) => decides !== 'none');
  const added: ClockDecision[] = [];
  for (const { span, column, stamp } of writes) {
    const isReported = [...hazards, ...added].some(({ location: { start, end } }) => start.offset < span[1] && span[0] < end.offset);
    if (isReported) continue;
    const isNamed = holdsWriteTime(program, unit, column);
    const reading = isNamed || stamp === undefined ? undefined : clockReadingAt(program, unit, stamp);
    if (isNamed || reading !== undefined) added.push(decisionAt(unit, span, { decides: 'last-write-wins', subject: column }, reading));
  }
  return added;
}

/** Matches `UPDATE docs SET body = $1, ts = $2 WHERE id = $3 AND ts < $2`, and upserts with `WHERE excluded.ts > docs.ts`. */
function inSqlStrings(program: Program, unit: FileUnit): readonly ConditionalWrite[] {
  return stringsIn(unit).flatMap(({ id, value, text: sql }) => {
    if (sql === '' || sql.length > limits.clocks.statementLength) return [];
    if (!/[<>]/.test(sql)) return inCqlTimestampClause(program, unit, id, sql);
    // A growing column is one that the statement overwrites only with a greater value.
    return growingColumns(sql).flatMap(({ column, parameters: positions }) => {
      const call = receivingCall(program, unit, id);
      const parameters =
        value.kind === 'template' && !sql.includes('$1') ? withoutSqlComments(value).parts : boundValues(program, unit, call);
      const isStamped = decidingStamp(program, unit, sql, parameters) === column;
      const stamp = isStamped ? parameters.find((parameter) => isCurrentTime(program, unit, parameter)) : undefined;
      const write = { span: call?.span ?? value.span, column, stamp };
      if (positions === undefined) return [write];
      // In `SET ts = ? … WHERE ts < ?`, both placeholders must get the same value.
      const [written, compared] = positions.map((position) => parameters[position]);
      return written !== undefined && compared !== undefined && isSameExpression(unit, written, compared) ? [write] : [];
    });
  });
}

/** Matches DynamoDB's `'SET body = :body, at = :now'` under the condition `at < :now`, if `:now` is the current time. */
function guardsOwnStamp(program: Program, unit: FileUnit, { column, container, text, value }: QueryCondition): boolean {
  if (text === undefined || !isCurrentTime(program, unit, value) || !comparesPlainly(`WHERE ${text}`, column)) return false;
  const request = literalFieldsIn(unit).find((field) => field.value === container)?.container;
  const updates = literalProperties(unit, request).flatMap((option) => stringAt(unit, option.value) ?? []);
  const setsIt = updates.some((update) => growingColumns(`${update} WHERE key = ? AND ${text}`).some((one) => one.column === column));
  return setsIt && mayBeWriteTime(program, column);
}

/** Matches Cassandra's `USING TIMESTAMP ?`, bound to a clock reading or to a record's write time. */
function inCqlTimestampClause(program: Program, unit: FileUnit, statement: ValueId, sql: string): readonly ConditionalWrite[] {
  const clause = USING_TIMESTAMP.exec(sql);
  const call = clause === null ? undefined : receivingCall(program, unit, statement);
  if (clause === null || call === undefined) return [];
  const placeholderOffset = clause.index + clause[0].length - 1;
  const position = placeholderIndexAt(sql, placeholderOffset);
  const time = comparedTimeAt(program, unit, statementParameters(program, unit, call)[position]);
  return time?.isWriteTime === true && (time.reading ?? time.record) !== undefined ? [{ span: call.span, column: 'timestamp' }] : [];
}

/** Matches `.whereRef('excluded.ts', '>', 'docs.ts')` and `.where('docs.ts', '<', db.raw('excluded.ts'))`. */
function inUpsertBuilders(unit: FileUnit): readonly ConditionalWrite[] {
  return callsNamed(unit, ['where', 'andWhere', 'orWhere', 'whereRef'])
    .filter((call) => call.arguments.length === 3)
    .flatMap((call) => {
      const sql = argumentIds(call)
        .map((id) => stringAt(unit, id) ?? stringAt(unit, argumentId(unit.callOf(id), 0)) ?? '?')
        .join(' ');
      return growingColumns(sql).map(({ column }): ConditionalWrite => ({ span: [call.anchors.open, call.span[1]], column }));
    });
}

/** Matches DynamoDB's `ConditionExpression: 'ts < :ts'` in a request with `'SET body = :body, ts = :ts'` or with `Item: change`. */
function guardsItemWrite(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  const { text: expression } = condition;
  if (expression === undefined) return false;
  const request = literalFieldsIn(unit).find(({ value }) => value === condition.container)?.container;
  const time = comparedTimeAt(program, unit, condition.value);
  if (request === undefined || time === undefined) return false;
  const options = literalProperties(unit, request).map(({ value }) => value);
  const updates = options.flatMap((id) => stringAt(unit, id) ?? []).filter((text) => /^\s*set\b/i.test(text));
  // The two expressions are joined into the equivalent SQL, so that the SQL classifier can read them.
  const setsColumn = updates.some((update) => growingColumns(`${update} WHERE key = ? AND ${expression}`).length > 0);
  return setsColumn || payloadContains(unit, options, time.record);
}

/** Matches `updateOne({ id, ts: { $lt: change.ts } }, { $set: change })`, which writes the whole record and so its time too. */
function guardsDocumentWrite(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  const time = comparedTimeAt(program, unit, condition.value);
  if (time?.reading !== undefined) return writesNewReading(program, unit, condition);
  if (time?.record === undefined || !isSameFieldName(time.name, condition.column)) return false;
  const writes = queryCallsOf(program, unit, condition).filter((call) => STORE_WRITE.test(unit.callName(call)));
  return payloadContains(unit, writes.flatMap(argumentIds), time.record);
}

/** Matches `updateOne({ id, ts: { $lt: Date.now() } }, { $set: { body, ts: Date.now() } })`. Without an id it would be a sweep. */
function writesNewReading(program: Program, unit: FileUnit, condition: QueryCondition): boolean {
  if (!literalProperties(unit, condition.container).some(({ key }) => isIdentifier(key))) return false;
  if (!isWriteTime(condition.column) && !(isCurrentTime(program, unit, condition.value) && mayBeWriteTime(program, condition.column)))
    return false;
  return queryCallsOf(program, unit, condition)
    .flatMap(({ span }) => valuesWrittenWithData(program, unit, condition.column, span))
    .some((id) => comparedTimeAt(program, unit, id)?.reading !== undefined);
}

/** Matches `redis.eval(script, 1, key, change.ts)` in a file whose Lua compares an argument and overwrites a value. These are hotspots. */
export function scriptedWritesIn(program: Program, unit: FileUnit): readonly CallEvent[] {
  const calls = callsNamed(unit, ['eval', 'evalsha', 'evalSha']);
  const isInFile = (pattern: RegExp): boolean => unit.index.texts.some((text) => pattern.test(text));
  if (calls.length === 0 || !isInFile(SCRIPT_COMPARISON) || !isInFile(SCRIPT_OVERWRITE)) return [];
  return calls.filter((call) =>
    sourcesOf(unit, argumentIds(call), { edges: CONTENTS }).ids.some((id) => comparedTimeAt(program, unit, id)?.isWriteTime),
  );
}
