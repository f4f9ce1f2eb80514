/** Watches on coordination services, and what happens when one ends. */
import { existenceWatches, watches, type WatchFacts } from '../../catalog/index.ts';
import { derivedFrom, outcomesOf, spreadFrom, usesAt, type UseBarrier } from '../../link/dataflow/index.ts';
import { chainOf, type FileUnit, type Use } from '../../link/ir/index.ts';
import type { WatchUse } from '../../link/program-facts.ts';
import { absent, argument, argumentsFrom, calleeOf, fieldsOf, optionsIncludingUnresolved, textOf } from '../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../link/values/index.ts';
import { isExitCall } from '../../models/calls/index.ts';
import { apiCallsIn, isApiCall, undecided, usageAt } from '../../models/libraries/index.ts';
import { handlerReaches } from './handler-reach.ts';
import { isRepeated, runsOnlyAtStartup } from './repetition.ts';

type State = WatchUse['state'];

const STORES_WATCHER = ['set', 'add', 'push'];
const RETURNS_NO_WATCHER = ['cancel', 'stop', 'delete', 'clear', 'has'];

/** The watches and blocking queries of a file. */
export function watchesOf(program: Program, unit: FileUnit): readonly WatchUse[] {
  return watches.flatMap((facts) =>
    apiCallsIn(program, unit, facts).flatMap((ref) => {
      const state = setsWatch(program, ref, facts) ? stateOf(program, ref, facts) : undefined;
      return state === undefined ? [] : [usageAt(ref, state)];
    }),
  );
}

/** Whether the call is one of these, with a handler if it needs one. */
export function setsWatch(program: Program, ref: CallRef, facts: WatchFacts): boolean {
  if (!isApiCall(program, ref, facts)) return false;
  if (facts.ends !== 'first-event') return true;
  const { is } = argument(program, ref, facts.handler) ?? absent;
  return ref.call.arguments.length >= facts.arity && is !== 'undefined' && is !== 'constant';
}

function stateOf(program: Program, ref: CallRef, facts: WatchFacts): State | undefined {
  switch (facts.ends) {
    case 'never':
      return program.property(optionsIncludingUnresolved(program, ref, [0]), facts.unless).is === 'undefined'
        ? 'resumed'
        : undecided('the watch may give up after repeated errors');
    case 'response':
      return blockingQueryState(program, ref, facts);
    case 'error':
      return emitterState(program, ref, facts);
    case 'close':
    case 'first-event': {
      const resumed = resumption(program, ref, facts, [argument(program, ref, facts.handler) ?? absent]);
      if (resumed !== undefined) return resumed;
      if (existenceWatches.includes(ref.unit.callName(ref.call))) return undecided('it may wait for one event only');
      return facts.ends === 'close' ? 'endsOnClose' : 'firesOnce';
    }
  }
}

/** Undefined: nothing starts the watch again. */
function resumption(program: Program, ref: CallRef, facts: WatchFacts, handlers: readonly Abstract[]): State | undefined {
  const answer = handlerReaches(program, handlers, (step) => {
    const name = step.unit.callName(step.call);
    if (isExitCall(program, step)) return true;
    if ('restartedBy' in facts && name === facts.restartedBy) return true;
    return name === ref.unit.callName(ref.call) && setsWatch(program, step, facts) && !watchesAnotherPath(program, ref, step);
  });
  if (answer === 'yes') return 'resumed';
  if (answer === 'unresolved') return undecided('the handler of the watch could not be followed');
  return isRepeated(program, ref) ? undecided('a loop or a timer may set the watch again') : undefined;
}

function watchesAnotherPath(program: Program, watch: CallRef, other: CallRef): boolean {
  const [path, otherPath] = [argument(program, watch, 0), argument(program, other, 0)];
  return path?.is === 'constant' && otherPath?.is === 'constant' && path.value !== otherPath.value;
}

function emitterState(program: Program, ref: CallRef, facts: WatchFacts & { ends: 'error' }): State {
  const { unit } = ref;
  const { uses, leavesFile } = watcherUses(program, ref);
  const methods = uses.flatMap((use) => (use.as === 'callee' ? use.call : []));
  const listeners = methods.filter((call) => ['on', 'once', 'addListener'].includes(unit.callName(call)));
  const handlers = listeners
    .filter((call) => (textOf(unit.argument(call, 0)) ?? 'error') === 'error')
    .flatMap((call) => argumentsFrom(program, { unit, call }, 1));
  const escapes = listeners.length === 0 || leavesFile || uses.some(({ as }) => as === 'return' || as === 'argument');
  const resumed = resumption(program, ref, facts, handlers);
  if (resumed === 'resumed' && facts.reloadedBy !== undefined)
    return reloadState(program, ref, { ...facts, methods: facts.reloadedBy }, handlers);
  return resumed ?? (escapes && handlers.length === 0 ? undecided('other code may listen for its errors') : 'endsOnError');
}

/** The uses of a watcher. `watchers.set(key, watcher)` adds no listener, so the uses of the collection take its place. */
function watcherUses(program: Program, { unit, call }: CallRef): { readonly uses: readonly Use[]; readonly leavesFile: boolean } {
  const isStore = (use: Use): boolean =>
    use.as === 'argument' &&
    STORES_WATCHER.includes(unit.callName(use.call)) &&
    calleeOf(program, { unit, call: use.call }).is === 'builtin';
  const { uses } = derivedFrom(program, unit, [call.result]);
  if (!uses.some(isStore)) return { uses, leavesFile: false };
  const dropsWatcher: UseBarrier = (use, at) => use.as === 'callee' && RETURNS_NO_WATCHER.includes(at.unit.callName(use.call));
  const { values, truncated, has } = spreadFrom(program, [{ unit, id: call.result }], dropsWatcher);
  const local = values.filter((value) => value.unit === unit);
  const isExported = unit.facts.exports.some((one) => one.kind === 'value' && has(unit, one.value));
  return {
    uses: local.flatMap(usesAt).filter((use) => !isStore(use)),
    leavesFile: truncated || isExported || local.length < values.length,
  };
}

/** A new watch starts at the present, so the handler that restarts it must also read what it missed. */
function reloadState(program: Program, watch: CallRef, reads: WatchFacts, handlers: readonly Abstract[]): State {
  const reloads = handlerReaches(program, handlers, (step) => isExitCall(program, step) || isApiCall(program, step, reads));
  if (reloads === 'yes') return 'resumed';
  const keys = textsInChain(program, watch);
  const loads = apiCallsIn(program, watch.unit, reads).filter((read) => textsInChain(program, read).some((key) => keys.includes(key)));
  const isLoadedOnce = loads.length > 0 && loads.every((read) => runsOnlyAtStartup(program, read));
  return reloads === 'no' && isLoadedOnce ? 'skipsChanges' : undecided('the watch is restarted, but no reload of its keys was found');
}

/** `flags/` in `etcd.getAll().prefix('flags/')`. */
function textsInChain(program: Program, { unit, call }: CallRef): readonly string[] {
  return chainOf(program, unit, call)
    .map((link) => argument(program, { unit, call: link }, 0))
    .flatMap((value) => (value?.is === 'constant' && typeof value.value === 'string' ? [value.value] : []));
}

function blockingQueryState(program: Program, ref: CallRef, facts: WatchFacts & { ends: 'response' }): State | undefined {
  const { unit, call } = ref;
  const fields = call.arguments.flatMap(({ value: id }) => fieldsOf(program, { unit, id }));
  if (!fields.some(({ key }) => key === facts.wait || key === facts.index)) return undefined;
  const indexes = fields.filter(({ key }) => key === facts.index).map((field) => field.ref);
  const { ids } = derivedFrom(program, unit, outcomesOf(program, unit, call));
  if (indexes.some((index) => index.unit === unit && ids.has(index.id))) return 'resumed';
  const values = [
    program.property(optionsIncludingUnresolved(program, ref, [0]), facts.index),
    ...indexes.map((one) => program.evaluate(one)),
  ];
  const isFixed = values.every(({ is }) => is === 'constant' || is === 'undefined');
  return isFixed && isRepeated(program, ref) ? 'dropsIndex' : undecided('the index of the next query could not be followed');
}
