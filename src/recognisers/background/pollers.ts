/** The repeaters that poll a table or a queue. */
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

/** The polls among the calls of one run. Those of waiting rows come first. */
export function pollsAmong(program: Program, calls: readonly CallRef[]): readonly Poll[] {
  const statements = calls.flatMap((ref) => statementsAt(program, ref));
  const ofTables = statements
    .filter((one) => isPoll(program, one) || isConsumed(program, one, statements))
    .sort((a, b) => Number(isPoll(program, b)) - Number(isPoll(program, a)))
    .map(({ ref, table, effect, sql = '', locksRows }): Poll => {
      const name = [effect.resource.table, firstTable(sql)].find((one) => one !== undefined && tableKey(one) === table) ?? table;
      return { ref, source: 'table', name: printableTable(name), key: table, locksRows };
    });
  return [...ofTables, ...calls.flatMap((ref) => receiveAt(program, ref, calls) ?? [])];
}

/**
 * Whatever its columns are called, a read is a poll if the run then deletes its rows, or changes a column that the read tests.
 * So is a bulk update that moves rows from one status to another.
 */
function isConsumed(program: Program, query: TableStatement, run: readonly TableStatement[]): boolean {
  if (query.table === '' || selectsByIdentity(query) || isCount(program, query)) return false;
  // An equality with a variable is a lookup.
  if (query.filter.some(({ operator, constants }) => operator === '=' && constants === undefined)) return false;
  const testedColumns = ({ assignments }: TableStatement): readonly string[] =>
    assignments.map(({ column }) => normaliseColumnName(column)).filter((name) => query.filter.some(({ column }) => column === name));
  if (query.operation !== 'read') return query.operation !== 'insert' && testedColumns(query).some((name) => STATE_SUFFIX.test(name));
  return run
    .filter((write) => write.table === query.table && selectsByIdentity(write))
    .some((write) =>
      write.operation === 'delete'
        ? write.filter.some(({ column }) => column === 'id') || readsBehind(program, write).some(({ ref }) => ref.call === query.ref.call)
        : testedColumns(write).length > 0,
    );
}

/** A read of a Redis list or sorted set from which the run removes items. */
function isConsumedRange(ref: CallRef, run: readonly CallRef[]): boolean {
  const keyOf = ({ call }: CallRef): ValueId | undefined => argumentId(call, 0);
  const isSameKey = (id: ValueId | undefined): boolean =>
    sameValue(ref.unit, keyOf(ref), id) || (literalAt(ref.unit, id) ?? NaN) === literalAt(ref.unit, keyOf(ref));
  const removesItem = (other: CallRef): boolean =>
    other.unit === ref.unit && QUEUE_REMOVE.test(other.unit.callName(other.call)) && isSameKey(keyOf(other));
  return QUEUE_RANGE.test(ref.unit.callName(ref.call)) && run.some(removesItem);
}

function receiveAt(program: Program, ref: CallRef, run: readonly CallRef[]): Poll | undefined {
  const { unit, call } = ref;
  const command = unit.callName(call) === 'send' ? unit.callOf(argumentId(call, 0)) : undefined;
  const receives = QUEUE_RECEIVE.test(unit.callName(command ?? call)) || isConsumedRange(ref, run);
  if (!receives || sideEffectsAt(program, ref).length === 0) return undefined;
  const first = argument(program, ref, 0);
  // A stream read begins with a keyword.
  const name = first?.is === 'constant' && typeof first.value === 'string' && !unit.callName(call).startsWith('x') ? first.value : '';
  return { ref, source: 'queue', name, key: name, locksRows: false };
}

export interface Poller {
  readonly repeater: Repeater;
  readonly polls: readonly Poll[];
  readonly isStarted: boolean;
}

/** A timer or loop that only a request, message or connection starts is part of that handler, and no poller. */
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

/** Kept apart from `entriesIn`, whose readers judge what a caller waits for. A schedule is there already. */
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

export function startOf(program: Program, ref: CallRef): 'start-up' | 'handler' | 'unknown' {
  const isHandler = (fn: FunctionRef): boolean => {
    const event = literalAt(fn.unit, callbackEdgeOf(fn)?.call.arguments[0]?.value);
    return PER_CLIENT_EVENT.test(String(event)) || handlersAround(program, ref.unit).has(factsOf(fn));
  };
  const { found, visited } = search<FunctionRef>([functionOf(ref)], {
    key: factsOf,
    matches: mayBeStartUpRoot,
    next: (fn) => (isHandler(fn) ? [] : startersOf(program, fn)),
  });
  if (found) return 'start-up';
  return visited.some(isHandler) ? 'handler' : 'unknown';
}

function startersOf(program: Program, fn: FunctionRef): readonly FunctionRef[] {
  const { unit, function: id } = fn;
  const resolved = triggersOf(program, fn);
  return (resolved.length > 0 ? resolved : callersByName(program, unit, id))
    .filter((caller) => caller.unit === unit || !isTestOrMockPath(caller.unit.path))
    .map(functionOf);
}

const handlersAround = defineQuery(
  (program: Program, unit: FileUnit): ReadonlySet<FunctionFacts | undefined> =>
    new Set(unitsInScope(program, unit).flatMap((one) => entriesIn(program, one).flatMap(({ handlers }) => handlers.map(factsOf)))),
  { key: (program, unit) => program.files ?? unit },
);
