/** Whether an awaited value waits for an event. Such a wait delays the next attempt for an unknown time. */
import { EVENT_WAIT_FUNCTION } from '../../link/heuristics/index.ts';
import { rootOf, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { defineFunctionQuery } from '../../link/query/index.ts';
import { callees, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';
import { reachOfFunction } from '../calls/index.ts';
import { awaitedIn, callsThatMayResolve, chainedPromise, isWithResolvers, passesResolve, promiseSource } from './promises.ts';

/** `page.waitForNavigation()`, `once(server, 'listening')`, or a project function that awaits one of them. */
export function waitsForEvent(program: Program, unit: FileUnit, id: ValueId): boolean {
  const call = promiseSource(unit, rootOf(unit.facts, id, ['awaited']));
  if (call === undefined) return false;
  if (isWithResolvers({ unit, call })) return isResolvedByListener(program, { unit, call });
  const promise = chainedPromise({ unit, call });
  if (promise !== undefined) return waitsForEvent(program, unit, promise);
  const targets = callees(program, { unit, call });
  const helpers = targets.filter((callee) => callee.is === 'function');
  if (helpers.length > 0) return helpers.every(({ fn }) => isEventWaitHelper(program, fn));
  if (targets.some((callee) => callee.is === 'builtin' && callee.name === 'Promise')) return isResolvedByListener(program, { unit, call });
  const name = unit.callName(call);
  // The imported `once` returns a promise, whereas the method `emitter.once` does not.
  const isImportedOnce = name === 'once' && unit.callee(call)?.kind === 'import';
  return EVENT_WAIT_FUNCTION.test(name) || isImportedOnce;
}

/** A function that sends a request and awaits the response event is a remote call, not a wait. */
const isEventWaitHelper = defineFunctionQuery(
  (program: Program, fn: FunctionValue): boolean => {
    return reachOfFunction(program, fn).locality !== 'remote' && awaitedIn(program, fn).some((id) => waitsForEvent(program, fn.unit, id));
  },
  { initial: false },
);

const LISTENER_POSITION = 1;
const ADDS_LISTENER = /^(once|on|addListener|addEventListener|prependOnceListener)$/;

/** `new Promise((resolve) => socket.once('drain', resolve))` */
function isResolvedByListener(program: Program, promise: CallRef): boolean {
  const { unit } = promise;
  return callsThatMayResolve(program, promise).some(
    (call) => ADDS_LISTENER.test(unit.callName(call)) && passesResolve(program, { unit, call }, LISTENER_POSITION, promise),
  );
}
