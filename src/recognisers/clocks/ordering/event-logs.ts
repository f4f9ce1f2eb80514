/** Finds the appends that store a clock reading, or a sender's time, in an event log, and the queries that sort the log by it. */
import { allUnits } from '../../../link/callgraph/index.ts';
import { sourcesOf } from '../../../link/dataflow/index.ts';
import {
  APPEND,
  AUDIT_LOG,
  DECIDING_LOG,
  EVENT_LOG,
  isTimeColumn,
  REPLAYED_LOG,
  SENDER_TIME,
  tokenise,
} from '../../../link/heuristics/index.ts';
import {
  ALIAS,
  argumentIds,
  callsNamed,
  CONTENTS,
  literalProperties,
  literalProperty,
  OPERATOR,
  presentIds,
} from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { boundColumns, firstTable, placeholderIndexAt } from '../../../link/sql/index.ts';
import { isPresent, previousCallInChain, stringsIn, type MaybeRef, type Program, type Ref } from '../../../link/values/index.ts';
import { derivationOf, fieldReadAt, isUnshiftedWallClock, matchesHereOrInCallers, originOf } from '../../../models/clock/index.ts';
import { statementParameters } from '../code/calls.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { someFile } from '../code/scopes.ts';
import { accessedProperty, hasWords, stringAt, valueNames } from '../code/values.ts';
import { sortOrdersIn, type SortOrder } from '../comparisons/sort-orders.ts';
import { isReceivedPayload } from '../storage/record-sources.ts';
import { toleratesSkew } from '../storage/timestamp-fields.ts';

interface LogAppend {
  readonly call: CallEvent;
  readonly column: string;
  /** The table and column, if known. */
  readonly columnId?: string | undefined;
  /** The log is of a kind that people read, such as an audit trail or a chat. */
  readonly isListing?: boolean;
}

interface TimestampedInsert extends LogAppend {
  /** The names that may denote the table. */
  readonly tables: readonly string[];
}

export function clockOrderedAppends(program: Program, unit: FileUnit): readonly LogAppend[] {
  const isSortColumn = (id: string): boolean => sortColumnsIn(program, unit).includes(id) || allSortColumns(program).has(id);
  const inserts = [...sqlInserts(program, unit), ...ormInserts(program, unit)].filter(
    ({ tables, column }) => !toleratesSkew(column) && logColumnIds(tables, column).some(isSortColumn),
  );
  const appends = inserts.map(({ call, column, tables }) => ({
    call,
    column,
    columnId: logColumnIds(tables, column).find(isSortColumn),
    isListing: !isOrderedLog(tables),
  }));
  return [...appends, ...sortedSetAppends(program, unit)];
}

/** Whether one of the names denotes a log that programs process in order. */
export function isOrderedLog(names: readonly string[]): boolean {
  return names.some((name) => (hasWords(REPLAYED_LOG, name) || hasWords(DECIDING_LOG, name)) && !hasWords(AUDIT_LOG, name));
}

/** Matches `events.insert({ at: request.body.timestamp })`, if some query reads that log oldest first by `at`. */
export function senderOrderedAppends(program: Program, unit: FileUnit): readonly LogAppend[] {
  return [...sqlInserts(program, unit, isSendersTime), ...ormInserts(program, unit, isSendersTime)].filter(({ tables, column }) => {
    const ids = logColumnIds(
      tables.filter((table) => hasWords(REPLAYED_LOG, table)),
      column,
    );
    const replays = (file: FileUnit): boolean =>
      logSortsIn(program, file).some(({ isDescending, columnIds }) => !isDescending && columnIds.some((id) => ids.includes(id)));
    return ids.length > 0 && (replays(unit) || someFile(program, replays));
  });
}

function isSendersTime(program: Program, unit: FileUnit, id: ValueId | undefined): boolean {
  return derivationOf(unit, presentIds(id)).some(
    (time) => hasWords(SENDER_TIME, accessedProperty(unit, time) ?? '') && isReceivedPayload(program, { unit, id: time }),
  );
}

/** Matches `Date.now()`, and `event.at` after `const event = { at: Date.now() }`. */
function isCurrentTime(program: Program, unit: FileUnit, id: ValueId | undefined): boolean {
  if (id === undefined) return false;
  const field = fieldReadAt(program, unit, id);
  const initialValue = field?.shifted === false ? literalProperty(unit, field.record, field.name) : undefined;
  return isUnshiftedWallClock(originOf(program, unit, initialValue ?? id));
}

/** Callers are searched only for a log's column that is named like a time. */
function storesTime(program: Program, { tables, column }: TimestampedInsert, value: MaybeRef, test: typeof isCurrentTime): boolean {
  if (!isPresent(value)) return false;
  const matches = ({ unit, id }: Ref): boolean => test(program, unit, id);
  return isTimeColumn(column) && logColumnIds(tables, column).length > 0 ? matchesHereOrInCallers(program, value, matches) : matches(value);
}

/** Normalises `order_events.created_at` and `OrderEventModel.createdAt` to the same id. Tables not named like a log are dropped. */
function logColumnIds(tables: readonly string[], column: string): readonly string[] {
  return tables
    .filter((table) => hasWords(EVENT_LOG, table))
    .map((table) => {
      const entity = tokenise(table)
        .join('')
        .replace(/s?(?:model|repo|repository|table)?$/, '');
      return `${entity}.${tokenise(column).join('')}`;
    });
}

/** Matches `query('INSERT INTO events (body, ts) VALUES ($1, $2)', [body, Date.now()])`. */
function sqlInserts(program: Program, unit: FileUnit, isTime = isCurrentTime): readonly TimestampedInsert[] {
  return stringsIn(unit).flatMap(({ id, text: sql }) => {
    const call = /^\s*insert\s/i.test(sql) ? receivingCall(program, unit, id) : undefined;
    if (call === undefined) return [];
    const tables = [firstTable(sql) ?? ''];
    const parameters = statementParameters(program, unit, call);
    return boundColumns(sql)
      .filter(({ column, at: offset }) =>
        storesTime(program, { call, column, tables }, { unit, id: parameters[placeholderIndexAt(sql, offset)] }, isTime),
      )
      .map(({ column }) => ({ call, column, tables }));
  });
}

/** Matches `db.event.create({ data: { at: new Date() } })` and `db('events').insert({ at })`. */
function ormInserts(program: Program, unit: FileUnit, isTime = isCurrentTime): readonly TimestampedInsert[] {
  return unit.facts.calls
    .filter((call) => APPEND.test(unit.callName(call)))
    .flatMap((call) =>
      insertedValues(unit, call)
        .flatMap((id) => literalProperties(unit, id))
        .filter(({ key, value }) =>
          storesTime(program, { call, column: key, tables: receiverNames(unit, call) }, { unit, id: value }, isTime),
        )
        .map(({ key }) => ({ call, column: key, tables: receiverNames(unit, call) })),
    );
}

/** The arguments and everything nested in them. For `new Event(fields).save()`, it includes `fields`. */
function insertedValues(unit: FileUnit, call: CallEvent): readonly ValueId[] {
  const entity = previousCallInChain(unit, call);
  return sourcesOf(unit, [...argumentIds(call), ...(entity?.construct === true ? argumentIds(entity) : [])], { edges: CONTENTS }).ids;
}

function namesAndStrings(unit: FileUnit, ids: readonly ValueId[]): readonly string[] {
  return ids.flatMap((id) => [stringAt(unit, id) ?? [], valueNames(unit, id)].flat());
}

/** Returns `db` and `events` for `db('events').insert(…)`. */
export function receiverNames(unit: FileUnit, call: CallEvent): readonly string[] {
  return namesAndStrings(unit, sourcesOf(unit, unit.receiverId(call), { edges: ['member', 'callee', 'argument'] }).ids);
}

/** Matches `zadd('events', Date.now(), entry)` and `zAdd(key, { score: Date.now(), value })`. */
function sortedSetAppends(program: Program, unit: FileUnit): readonly LogAppend[] {
  const calledNames = (pattern: RegExp): readonly string[] => [...unit.index.callsNamed.keys()].filter((name) => pattern.test(name));
  return callsNamed(unit, calledNames(/^zadd$/i)).flatMap((call) => {
    if (!insertedValues(unit, call).some((id) => isCurrentTime(program, unit, id))) return [];
    // A set that is counted but never read in order is the window of a rate limiter.
    const isCounted = calledNames(/^z(card|count)$/i).length > 0;
    const isReadInOrder = calledNames(/^z(rev)?range|^b?zpop/i).length > 0;
    if (isCounted && !isReadInOrder) return [];
    const inputs = sourcesOf(unit, argumentIds(call), { edges: [...ALIAS, ...OPERATOR, 'argument', 'property'] }).ids;
    // A name such as `eventId` denotes one entry, not a log.
    const isNamedAsLog = namesAndStrings(unit, inputs).some((name) => hasWords(EVENT_LOG, name) && !tokenise(name).includes('id'));
    return isNamedAsLog ? [{ call, column: 'score' }] : [];
  });
}

interface SortedRead {
  readonly call: CallEvent;
  readonly column: string;
  readonly columnIds: readonly string[];
}

/** The queries that sort a log, with `ORDER BY at`, `.orderBy('at')` or `{ orderBy: { at: 'asc' } }`. */
export function sortedLogReads(program: Program, unit: FileUnit): readonly SortedRead[] {
  return logSortsIn(program, unit).flatMap(({ call, ...sort }) => (call === undefined ? [] : [{ ...sort, call }]));
}

type LogSort = SortOrder & Pick<SortedRead, 'columnIds'> & { readonly call: CallEvent | undefined };

const logSortsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly LogSort[] =>
    sortOrdersIn(unit).flatMap((sort) => {
      const sql = stringAt(unit, sort.container);
      const call = unit.callOf(sort.container) ?? receivingCall(program, unit, sort.container);
      const tables = sql === undefined && call !== undefined ? receiverNames(unit, call) : [firstTable(sql ?? '') ?? ''];
      const columnIds = logColumnIds(tables, sort.column);
      return columnIds.length === 0 ? [] : [{ ...sort, call, columnIds }];
    }),
  { initial: [] },
);

function sortColumnsIn(program: Program, unit: FileUnit): readonly string[] {
  return logSortsIn(program, unit).flatMap(({ columnIds }) => columnIds);
}

/** The ids of the log columns that the file's inserts fill from the local clock. */
export const clockColumnsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly string[] =>
    [...sqlInserts(program, unit), ...ormInserts(program, unit)].flatMap(({ tables, column }) => logColumnIds(tables, column)),
  { initial: [] },
);

const allSortColumns = defineQuery(
  (program: Program): ReadonlySet<string> => new Set(allUnits(program).flatMap((unit) => sortColumnsIn(program, unit))),
  { initial: new Set<string>() },
);
