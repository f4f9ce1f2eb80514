/** What hears an error, and what it then does. */
import { catchingFrameworks, listeningAdopters } from '../../catalog/index.ts';
import { loadedWith, loadersOf } from '../../link/callgraph/index.ts';
import { LOGGING_FUNCTION, LOG_METHOD } from '../../link/heuristics/index.ts';
import { argumentIds, callsNamed, contains, exitsOf, functionBody, nodesIn, type FileUnit } from '../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../link/query/index.ts';
import {
  argument,
  dependsOn,
  libraryCalleeOf,
  meetsCatalogCondition,
  type CallRef,
  type Program,
  type Ref,
} from '../../link/values/index.ts';
import { endsProcess } from '../../models/calls/index.ts';
import { entriesIn } from '../../models/entries/index.ts';
import { isLog } from '../errors/index.ts';
import { callsAnywhere, LISTEN } from './client.ts';

/** `undefined` stands for an event whose name is unresolved. */
export function listenersOf(program: Program, unit: FileUnit, ...events: readonly (string | undefined)[]): readonly CallRef[] {
  return allListeners(program, unit).filter(({ event }) => events.includes(event));
}

const allListeners = defineQuery(
  (program: Program, unit: FileUnit): readonly (CallRef & { readonly event: string | undefined })[] =>
    callsAnywhere(program, unit, LISTEN).map((ref) => {
      const event = argument(program, ref, 0);
      return { ...ref, event: event?.is === 'constant' ? String(event.value) : undefined };
    }),
  { key: programOrFile },
);

export function reactionOf(program: Program, listener: CallRef): 'throws' | 'exits' | 'logs' | 'acts' {
  const handler = argument(program, listener, 1);
  if (handler?.is !== 'function') return LOG_METHOD.test(listener.unit.identifier(argumentIds(listener.call)[1]) ?? '') ? 'logs' : 'acts';
  const { unit } = handler;
  const body = functionBody(unit, handler.function);
  if (body.some(({ kind }) => kind === 'throw') && exitsOf(body, ['return']).length === 0) return 'throws';
  if (body.some((node) => node.kind === 'call' && endsProcess(program, { unit, call: node }))) return 'exits';
  const logs = unit.callsIn(handler.function).filter((call) => isLog(program, unit, call) || LOGGING_FUNCTION.test(unit.callName(call)));
  const effects = nodesIn(body).filter(({ kind }) => kind === 'call' || kind === 'write' || kind === 'throw');
  return effects.every(({ span }) => logs.some((log) => contains(log.span, span))) ? 'logs' : 'acts';
}

/** The values that a library adds its own listener to. */
export function adoptedValues(program: Program, unit: FileUnit): readonly Ref[] {
  return listeningAdopters.flatMap(({ library, name, unless }) =>
    callsAnywhere(program, unit, [name]).flatMap((ref) => {
      const callee = libraryCalleeOf(program, ref);
      if (callee?.library.id !== library || (unless && meetsCatalogCondition(program, ref, callee.operation, unless))) return [];
      return argumentIds(ref.call).map((id) => ({ unit: ref.unit, id }));
    }),
  );
}

/** A framework may load the file without an import, so a handler anywhere in its package counts. */
export function survivesUncaught(program: Program, unit: FileUnit): boolean {
  const all = listenersOf(program, unit, 'uncaughtException');
  const loaded = all.filter((one) => loadedWith(program, unit).has(one.unit));
  const handlers =
    loaded.length > 0 ? loaded : all.filter((one) => program.binder.packageOf(one.unit.path) === program.binder.packageOf(unit.path));
  if (handlers.length > 0) return handlers.every((one) => reactionOf(program, one) === 'logs');
  return (
    catchingFrameworks.some((name) => dependsOn(program, unit, name)) && !loadersOf(program, unit).some((one) => isWorker(program, one))
  );
}

/** A program of its own that keeps running. A framework's files have exports. */
function isWorker(program: Program, unit: FileUnit): boolean {
  if (unit.facts.exports.length > 0 || loadersOf(program, unit).length > 1) return false;
  return unit.path.includes('worker') || entriesIn(program, unit).length > 0 || callsNamed(unit, ['setInterval']).length > 0;
}
