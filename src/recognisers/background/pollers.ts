/**
 * Finds background code that keeps asking a table or a queue for work:
 * `setInterval(() => db.job.findMany({ where: { status: 'pending' } }), 1000)`.
 * The timer, loop or schedule is a `Repeater`, the query is a `Poll`, and a repeater with polls is a `Poller`.
 */
import { callbackEdgeOf, callersByName, factsOf, functionOf, unitsInScope, type FunctionRef } from '../../link/callgraph/index.ts';
import { search } from '../../link/dataflow/index.ts';
import { isTestOrMockPath, PER_CLIENT_EVENT, QUEUE_RANGE, QUEUE_RECEIVE, QUEUE_REMOVE, STATE_SUFFIX } from '../../link/heuristics/index.ts';
import { argumentId, literalAt, sameValue, type FileUnit, type FunctionFacts, type ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { firstTable } from '../../link/sql/index.ts';
import { argument, type CallRef, type Program } from '../../link/values/index.ts';
import { reachOfCall } from '../../models/calls/index.ts';
import { entriesIn, type Entry } from '../../models/entries/index.ts';
import { normaliseColumnName, sideEffectsAt, tableKey } from '../../models/side-effects/index.ts';
import { mayBeStartUpRoot, triggersOf } from '../../models/start-up/index.ts';
import { isCount, isPoll, printableTable, readsBehind, selectsByIdentity, statementsAt, type TableStatement } from '../tables/index.ts';
import { callsOfRun, isEndless, repeatersIn, type Repeater } from './repeaters.ts';

export interface Poll {
  readonly ref: CallRef;
  readonly source: 'table' | 'queue';
  /** As written, and empty if it is unresolved. */
  readonly name: string;
  /** The `tableKey` of a table. */
  readonly key: string;
  readonly locksRows: boolean;
}

export interface Poller {
  readonly repeater: Repeater;
  readonly polls: readonly Poll[];
  /** Whether start-up is known to reach it. */
  readonly isStarted: boolean;
}

/** A timer or loop that only a request, message or connection starts is part of that handler, and is left out. */
export const pollersIn = defineQuery(
  (program: Program, unit: FileUnit): readonly Poller[] =>
    repeatersIn(program, unit).flatMap((repeater) => {
      const polls = pollsAmong(program, [...callsOfRun(program, repeater).values()]);
      if (polls.length === 0) return [];
      const start = startOf(program, repeater);
      return start === 'handler' ? [] : [{ repeater, polls, isStarted: start === 'start-up' }];
    }),
  { initial: [] },
);

/** The polls among the calls of one run: queries that filter for waiting rows, then other polls of tables, then those of queues. */
export function pollsAmong(program: Program, calls: readonly CallRef[]): readonly Poll[] {
  const statements = calls.flatMap((ref) => statementsAt(program, ref));
  const tablePolls = statements
    .filter((one) => isPoll(program, one) || isConsumed(program, one, statements))
    .sort((a, b) => Number(isPoll(program, b)) - Number(isPoll(program, a)))
    .map(tablePoll);
  return [...tablePolls, ...calls.flatMap((ref) => queuePollAt(program, ref, calls) ?? [])];
}

function tablePoll({ ref, table, effect, sql = '', locksRows }: TableStatement): Poll {
  const writtenName = [effect.resource.table, firstTable(sql)].find((one) => one !== undefined && tableKey(one) === table);
  return { ref, source: 'table', name: printableTable(writtenName ?? table), key: table, locksRows };
}

/**
 * Whatever its columns are called, a read is a poll if the run then deletes its rows, or changes a column that the read tests.
 * So is a bulk update that moves rows from one status to another.
 */
function isConsumed(program: Program, query: TableStatement, run: readonly TableStatement[]): boolean {
  if (query.table === '' || selectsByIdentity(query) || isCount(program, query)) return false;
  // An equality with a variable is a lookup.
  if (query.filter.some(({ operator, constants }) => operator === '=' && constants === undefined)) return false;
  const changedFilterColumns = ({ assignments }: TableStatement): readonly string[] =>
    assignments.map(({ column }) => normaliseColumnName(column)).filter((name) => query.filter.some(({ column }) => column === name));
  if (query.operation !== 'read')
    return query.operation !== 'insert' && changedFilterColumns(query).some((name) => STATE_SUFFIX.test(name));
  const consumesRow = (write: TableStatement): boolean => {
    if (write.operation !== 'delete') return changedFilterColumns(write).length > 0;
    return write.filter.some(({ column }) => column === 'id') || readsBehind(program, write).some(({ ref }) => ref.call === query.ref.call);
  };
  return run.filter((write) => write.table === query.table && selectsByIdentity(write)).some(consumesRow);
}

/** A read of a Redis list or sorted set from which the run removes items. */
function isConsumedRange(ref: CallRef, run: readonly CallRef[]): boolean {
  const key = argumentId(ref.call, 0);
  const isSameKey = (id: ValueId | undefined): boolean => {
    const literal = literalAt(ref.unit, id);
    return sameValue(ref.unit, key, id) || (literal !== undefined && literal !== null && literal === literalAt(ref.unit, key));
  };
  const removesItem = (other: CallRef): boolean =>
    other.unit === ref.unit && QUEUE_REMOVE.test(other.unit.callName(other.call)) && isSameKey(argumentId(other.call, 0));
  return QUEUE_RANGE.test(ref.unit.callName(ref.call)) && run.some(removesItem);
}

function queuePollAt(program: Program, ref: CallRef, run: readonly CallRef[]): Poll | undefined {
  const { unit, call } = ref;
  const command = unit.callName(call) === 'send' ? unit.callOf(argumentId(call, 0)) : undefined;
  const receives = QUEUE_RECEIVE.test(unit.callName(command ?? call)) || isConsumedRange(ref, run);
  if (!receives || sideEffectsAt(program, ref).length === 0) return undefined;
  const first = argument(program, ref, 0);
  // A stream read begins with a keyword.
  const name = first?.is === 'constant' && typeof first.value === 'string' && !unit.callName(call).startsWith('x') ? first.value : '';
  return { ref, source: 'queue', name, key: name, locksRows: false };
}

/**
 * Started pollers and worker loops, as entry points. `entriesIn` omits them, since no caller waits for them.
 * It does list schedules, so those are skipped here.
 */
export const pollerEntriesIn = defineQuery((program: Program, unit: FileUnit): readonly Entry[] =>
  repeatersIn(program, unit).flatMap((repeater): readonly Entry[] => {
    const { kind, span, handlers, loop } = repeater;
    const poller = pollersIn(program, unit).find((one) => one.repeater === repeater);
    if (kind === 'schedule' || !(poller?.isStarted ?? isWorkerLoop(program, repeater))) return [];
    const what = poller === undefined ? 'endless loop' : `poll ${poller.polls[0]?.name ?? ''}`.trim();
    return [{ by: 'cron', poller: kind, what, paths: [], span, handlers, loop }];
  }),
);

/** A loop that start-up enters for good and that makes remote calls, whatever it reads. */
function isWorkerLoop(program: Program, repeater: Repeater): boolean {
  return (
    isEndless(repeater) &&
    repeater.work.some((ref) => reachOfCall(program, ref).calls.length > 0) &&
    startOf(program, repeater) === 'start-up'
  );
}

/** What leads to a call: the process's start-up, or else the handler of a request, message or connection. */
export function startOf(program: Program, ref: CallRef): 'start-up' | 'handler' | 'unknown' {
  const isHandler = (fn: FunctionRef): boolean => {
    const event = literalAt(fn.unit, argumentId(callbackEdgeOf(fn)?.call, 0));
    return PER_CLIENT_EVENT.test(String(event)) || entryHandlersInScope(program, ref.unit).has(factsOf(fn));
  };
  const { found, visited } = search<FunctionRef>([functionOf(ref)], {
    key: factsOf,
    matches: mayBeStartUpRoot,
    next: (fn) => (isHandler(fn) ? [] : callingFunctions(program, fn)),
  });
  if (found) return 'start-up';
  return visited.some(isHandler) ? 'handler' : 'unknown';
}

function callingFunctions(program: Program, fn: FunctionRef): readonly FunctionRef[] {
  const { unit, function: id } = fn;
  const resolved = triggersOf(program, fn);
  return (resolved.length > 0 ? resolved : callersByName(program, unit, id))
    .filter((caller) => caller.unit === unit || !isTestOrMockPath(caller.unit.path))
    .map(functionOf);
}

const entryHandlersInScope = defineQuery(
  (program: Program, unit: FileUnit): ReadonlySet<FunctionFacts | undefined> =>
    new Set(unitsInScope(program, unit).flatMap((one) => entriesIn(program, one).flatMap(({ handlers }) => handlers.map(factsOf)))),
  { key: (program, unit) => program.files ?? unit },
);
