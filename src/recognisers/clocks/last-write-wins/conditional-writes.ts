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
import { growingColumns, placeholderIndexAt, USING_TIMESTAMP } from '../../../link/sql/index.ts';
import { stringsIn, type Program } from '../../../link/values/index.ts';
import { statementParameters } from '../code/calls.ts';
import { isSameFieldName, literalFieldsIn } from '../code/fields.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { isSameExpression, stringAt } from '../code/values.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';
import { queryCallsOf, queryConditionsIn } from '../comparisons/in-queries.ts';
import { payloadContains } from '../effects/payloads.ts';
import { valuesWrittenWithData } from '../storage/column-writes.ts';
import { decisionAt } from '../times/decision.ts';
import { writesWithTimestampOption } from './timestamp-options.ts';
import { comparedTimeAt, holdsWriteTime } from './write-times.ts';

interface ConditionalWrite {
  readonly span: Span;
  readonly column: string;
}

/** The conditional writes that do not overlap a hazard in `existing`, or each other. */
export function conditionalWritesIn(program: Program, unit: FileUnit, existing: readonly ClockDecision[]): readonly ClockDecision[] {
  // "Only if newer" is an upper bound on the stored time: `ts < :incoming`.
  const conditions = queryConditionsIn(program, unit).filter((condition) => !condition.isLowerBound);
  const guarding = [
    ...conditions.filter((condition) => guardsItemWrite(program, unit, condition)),
    ...conditions.filter((condition) => guardsDocumentWrite(program, unit, condition)),
  ];
  const writes = [
    ...inSqlStrings(program, unit),
    ...inUpsertBuilders(unit),
    ...writesWithTimestampOption(program, unit).map(({ span }) => ({ span, column: 'timestamp' })),
    ...guarding.map(({ span, column }) => ({ span, column })),
  ];
  const hazards = existing.filter(({ decides }) => decides !== 'none');
  const added: ClockDecision[] = [];
  for (const { span, column } of writes) {
    const isReported = [...hazards, ...added].some(({ location: { start, end } }) => start.offset < span[1] && span[0] < end.offset);
    if (isReported || !holdsWriteTime(program, unit, column)) continue;
    added.push(decisionAt(unit, span, { decides: 'last-write-wins', subject: column }));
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
      const write = { span: call?.span ?? value.span, column };
      if (positions === undefined) return [write];
      // In `SET ts = ? … WHERE ts < ?`, both placeholders must get the same value.
      const parameters =
        value.kind === 'template' && !sql.includes('$1') ? withoutSqlComments(value).parts : statementParameters(program, unit, call);
      const [written, compared] = positions.map((position) => parameters[position]);
      return written !== undefined && compared !== undefined && isSameExpression(unit, written, compared) ? [write] : [];
    });
  });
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
  if (!isWriteTime(condition.column) || !literalProperties(unit, condition.container).some(({ key }) => isIdentifier(key))) return false;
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
