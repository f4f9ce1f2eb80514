/** The repeaters that poll a table or a queue. */
import type { FunctionFacts } from '../../../extract/file-facts.ts';
import { callbackEdgeOf, callersByName, callersOf, factsOf, functionOf, unitsInScope, type FunctionRef } from '../../callgraph/callers.ts';
import { search } from '../../dataflow/index.ts';
import { PER_CLIENT_EVENT, QUEUE_RECEIVE, STARTUP_HOOK } from '../../heuristics/schedules.ts';
import { spacedWords } from '../../heuristics/tokenise.ts';
import { isTestOrMockPath } from '../../heuristics/unresolved-clients.ts';
import { callsInPlace } from '../../ir/called-in-place.ts';
import { literalAt } from '../../ir/literals.ts';
import type { FileUnit } from '../../ir/unit.ts';
import { defineQuery } from '../../query/query.ts';
import { firstTable } from '../../sql/clauses.ts';
import { entriesIn, type Entry } from '../../summaries/entries/entries.ts';
import { sideEffectsAt } from '../../summaries/side-effects/side-effect.ts';
import { normaliseColumnName } from '../../summaries/side-effects/statements/statement.ts';
import { tableKey } from '../../summaries/side-effects/statements/table.ts';
import type { CallRef } from '../../values/abstract.ts';
import { argument } from '../../values/arguments.ts';
import type { Program } from '../../values/program.ts';
import { callName, callOf } from '../../values/words.ts';
import { isCount, isPoll, selectsByIdentity } from './polls.ts';
import { callsOfRun, repeatersIn, type Repeater } from './repeaters.ts';
import { statementsAt, type TableStatement } from './table-index.ts';

export interface Poll {
  readonly ref: CallRef;
  readonly source: 'table' | 'queue';
  /** As written, and empty if it is unresolved. */
  readonly name: string;
  /** The `tableKey` of a table. */
  readonly key: string;
  readonly locksRows: boolean;
}

/** The polls among the calls of one run. */
export function pollsAmong(program: Program, calls: readonly CallRef[]): readonly Poll[] {
  const statements = calls.flatMap((ref) => statementsAt(program, ref));
  const ofTables = statements
    .filter((one) => isPoll(program, one) || isConsumed(program, one, statements))
    .map(({ ref, table, effect, sql = '', locksRows }): Poll => {
      const name = [effect.resource.table, firstTable(sql)].find((one) => one !== undefined && tableKey(one) === table) ?? table;
      return { ref, source: 'table', name, key: table, locksRows };
    });
  return [...ofTables, ...calls.flatMap((ref) => receiveAt(program, ref) ?? [])];
}

/** Whatever its columns are called, a read is a poll if the run then deletes single rows, or changes a column that the read tests. */
function isConsumed(program: Program, read: TableStatement, run: readonly TableStatement[]): boolean {
  if (read.operation !== 'read' || read.table === '' || selectsByIdentity(read) || isCount(program, read)) return false;
  // An equality with a variable is a lookup.
  if (read.filter.some(({ operator, constants }) => operator === '=' && constants === undefined)) return false;
  const isTested = (column: string): boolean => read.filter.some((test) => test.column === normaliseColumnName(column));
  return run
    .filter((write) => write.table === read.table && selectsByIdentity(write))
    .some(({ operation, assignments }) => operation === 'delete' || assignments.some(({ column }) => isTested(column)));
}

function receiveAt(program: Program, ref: CallRef): Poll | undefined {
  const { unit, call } = ref;
  const command = callName(unit, call) === 'send' ? callOf(unit, call.arguments[0]?.value ?? -1) : undefined;
  if (!QUEUE_RECEIVE.test(callName(unit, command ?? call)) || sideEffectsAt(program, ref).length === 0) return undefined;
  const first = argument(program, ref, 0);
  // A stream read begins with a keyword.
  const name = first?.is === 'constant' && typeof first.value === 'string' && !callName(unit, call).startsWith('x') ? first.value : '';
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
  pollersIn(program, unit).flatMap(({ repeater: { kind, span, handlers, loop }, polls, isStarted }): readonly Entry[] => {
    if (kind === 'schedule' || !isStarted) return [];
    return [{ by: 'cron', poller: kind, what: `poll ${polls[0]?.name ?? ''}`.trim(), paths: [], span, handlers, loop }];
  }),
);

function startOf(program: Program, ref: CallRef): 'start-up' | 'handler' | 'unknown' {
  const isHandler = (fn: FunctionRef): boolean => {
    const event = literalAt(fn.unit, callbackEdgeOf(fn)?.call.arguments[0]?.value);
    return PER_CLIENT_EVENT.test(String(event)) || handlersAround(program, ref.unit).has(factsOf(fn));
  };
  const { found, visited } = search<FunctionRef>([functionOf(ref)], {
    key: factsOf,
    matches: runsAtStartUp,
    next: (fn) => (isHandler(fn) ? [] : startersOf(program, fn)),
  });
  if (found) return 'start-up';
  return visited.some(isHandler) ? 'handler' : 'unknown';
}

function startersOf(program: Program, fn: FunctionRef): readonly FunctionRef[] {
  const { unit, function: id } = fn;
  const inPlace = callsInPlace(unit, id).map((call) => ({ unit, call }));
  const resolved = [...callersOf(program, fn), ...inPlace, callbackEdgeOf(fn) ?? []].flat();
  return (resolved.length > 0 ? resolved : callersByName(program, unit, id))
    .filter((caller) => caller.unit === unit || !isTestOrMockPath(caller.unit.path))
    .map(functionOf);
}

/** A module body, a constructor, a NestJS hook, or `register` in the instrumentation file of Next.js. */
function runsAtStartUp(fn: FunctionRef): boolean {
  const { kind, name = '' } = factsOf(fn) ?? {};
  if (name === 'register') return /(?:^|\/)instrumentation\.\w+$/.test(fn.unit.path);
  return kind === 'module' || kind === 'constructor' || STARTUP_HOOK.test(spacedWords(name));
}

const handlersAround = defineQuery(
  (program: Program, unit: FileUnit): ReadonlySet<FunctionFacts | undefined> =>
    new Set(unitsInScope(program, unit).flatMap((one) => entriesIn(program, one).flatMap(({ handlers }) => handlers.map(factsOf)))),
  { key: (program, unit) => program.files ?? unit },
);
