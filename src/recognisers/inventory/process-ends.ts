/** What can end a process that is serving. */
import { clientsNeedingListener } from '../../catalog/index.ts';
import { factsOf, functionOf, type FunctionRef } from '../../link/callgraph/callers.ts';
import { operationsIn } from '../../link/callgraph/search.ts';
import { callsNamed, directCalls, enclosingCallbackCalls } from '../../link/ir/calls.ts';
import { enclosingTries, functionBody } from '../../link/ir/enclosing.ts';
import { literalAt } from '../../link/ir/literals.ts';
import { nodesIn } from '../../link/ir/nodes.ts';
import type { FileUnit } from '../../link/ir/unit.ts';
import { getOrCreate } from '../../link/query/get-or-create.ts';
import { defineLocalQuery, defineQuery } from '../../link/query/query.ts';
import type { CallRef } from '../../link/values/abstract.ts';
import { calleeName } from '../../link/values/name.ts';
import type { Program } from '../../link/values/program.ts';
import { callName } from '../../link/values/words.ts';
import { receiversOf } from '../../models/api-calls.ts';
import { lastOfChain } from '../../models/calls/index.ts';
import { mayRun } from '../../models/may-run.ts';
import { mayLeaveUncaught, stepsOfFrameworks } from '../deadlines/index.ts';
import { endOfListener, listenersIn, mayHaveListener, maySurvive } from './listeners.ts';
import { quoted } from './names.ts';
import { calleeShown, isUncaught, workBehind } from './remote-work.ts';
import type { Row, RowFinder } from './row.ts';
import type { ServedCode } from './served-code.ts';
import { at } from './steps.ts';

const MAX_HANDLERS_IN_FILE = 3;

/** The same object for the same key. */
const ownerNamed = defineQuery((_program: Program, key: string): object => ({ key }));

/** The places of one package that have the same `cause` share a row. */
function rowAt(program: Program, ref: CallRef, text: string, weight: number, cause = text): Row {
  const owner = ownerNamed(program, `${program.binder.packageOf(ref.unit.path)} ${cause}`);
  return { kind: 'process-ends', text, location: at(ref), also: [], stakes: 'data', owner, weight };
}

/** A loop that never ends is a worker, although no entry point leads to it. A wait at start-up leaves its loop. */
function isInLifelongLoop({ unit, call }: CallRef): boolean {
  return nodesIn(functionBody(unit, call.function)).some((loop) => {
    if (loop.kind !== 'loop' || loop.over !== undefined || (loop.test !== undefined && literalAt(unit, loop.test) !== true)) return false;
    const nodes = nodesIn(loop.body);
    return nodes.includes(call) && !nodes.some(({ kind }) => kind === 'return' || kind === 'break');
  });
}

export const exitsIn: RowFinder = (program, unit, code) =>
  callsNamed(unit, ['exit']).flatMap((call): Row | [] => {
    const ref = { unit, call };
    if (calleeName(unit, call) !== 'process.exit' || !(code.isReached(functionOf(ref)) || (isInLifelongLoop(ref) && mayRun(program, ref))))
      return [];
    // An exit that reports success is a planned stop.
    if (literalAt(unit, call.arguments[0]?.value) === 0) return [];
    // Listeners are for shutdown, or are listed by `fatalListenersIn`.
    if (enclosingCallbackCalls(unit, call, 0).some((one) => ['on', 'once'].includes(callName(unit, one)))) return [];
    return rowAt(program, ref, `${quoted(code.hostOf(functionOf(ref)).name)} can call \`process.exit\` during a request or job.`, 1);
  });

export const fatalListenersIn: RowFinder = (program, unit, code) =>
  listenersIn(unit, 'error').flatMap((ref): Row | [] => {
    const end = endOfListener(program, ref);
    if (end === undefined || !mayRun(program, ref)) return [];
    // A server that cannot listen has not begun to serve.
    const isClient = receiversOf(program, ref).some(
      (one) => one.is === 'library' && ['database', 'cache', 'queue', 'broker'].includes(one.library.category),
    );
    if (!isClient && !code.isReached(functionOf(ref))) return [];
    if (end === 'throws' && maySurvive(program, unit, code, 'uncaughtException')) return [];
    const does = end === 'throws' ? 'throws, which by default ends the process' : 'ends the process';
    return rowAt(program, ref, `The \`error\` listener given to ${calleeShown(ref)} ${does}.`, 2);
  });

export const missingListenersIn: RowFinder = (program, unit, code) =>
  operationsIn(program, unit, 'client').flatMap(({ call, callee: { library } }): Row | [] => {
    const ref = { unit, call };
    if (clientsNeedingListener[library.id]?.includes(callName(unit, call)) !== true || !mayRun(program, ref)) return [];
    const isShortLived = callsNamed(unit, ['end', 'quit', 'disconnect']).some((one) => one.function === call.function);
    if (isShortLived || maySurvive(program, unit, code, 'uncaughtException') || mayHaveListener(program, ref, library.id)) return [];
    const client = quoted(library.packages[0] ?? library.id);
    const text = `No \`error\` listener was seen on this ${client} client, so by default it ends the process when its server goes down.`;
    return rowAt(program, ref, text, 2);
  });

type EntryHandler = Parameters<typeof mayLeaveUncaught>[1];

const handlersByFile = defineLocalQuery(({ entries }: ServedCode): ReadonlyMap<FileUnit, readonly EntryHandler[]> => {
  const byFile = new Map<FileUnit, EntryHandler[]>();
  for (const [unit, entry] of entries) {
    for (const handler of entry.handlers) getOrCreate(byFile, handler.unit, () => []).push({ unit, entry, handler });
  }
  return byFile;
});

/** Async handlers of a framework that ignores their promise, as Express 4 does. */
export const unhandledRejectionsIn: RowFinder = (program, unit, code) => {
  const handlers = (handlersByFile(code).get(unit) ?? []).filter((one) => mayLeaveUncaught(program, one)).map(({ handler }) => handler);
  if (handlers.length === 0 || maySurvive(program, unit, code, 'unhandledRejection')) return [];
  const rows: Row[] = [];
  for (const handler of handlers) {
    const site = rows.length < MAX_HANDLERS_IN_FILE ? unhandledAwaitOf(program, handler) : undefined;
    if (site === undefined) continue;
    const text = `${quoted(code.hostOf(handler).name)} awaits ${calleeShown(site)} with no catch, and its framework ignores the rejection, which by default ends the process.`;
    rows.push(rowAt(program, site, text, 3, 'handlers'));
  }
  return rows;
};

function unhandledAwaitOf(program: Program, handler: FunctionRef): CallRef | undefined {
  const { unit } = handler;
  const fn = factsOf(handler);
  if (fn?.async !== true || fn.decorators.length > 0) return undefined;
  const bare = directCalls(unit, fn.id)
    .filter(
      (call) => lastOfChain(unit, call).used === 'awaited' && enclosingTries(unit, call).every((region) => region.catch === undefined),
    )
    .map((call) => ({ unit, call }));
  if (bare.length === 0 || !stepsOfFrameworks(program, unit, fn.value).includes('handled-error')) return undefined;
  return bare.find((ref) => workBehind(program, ref).some((step) => isUncaught(program, step)));
}
