/** Builds the call graph of one file. Unlike the shared call graph, each edge says what triggers the callee. */
import { REMOVE_LISTENER_METHOD, RETRY_HELPER_NAME } from '../../../link/heuristics/index.ts';
import { callsWithin, type CallEvent, type FileUnit, type FunctionId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { calleeOf, type Program } from '../../../link/values/index.ts';
import { isConnectCall, isConnectFunction } from '../conditions/names.ts';
import { callbackRunnerOf, mayIgnoreCallback, wrappedTimer, type CallbackRunner } from './callback-runners.ts';
import { assignedHandlerEdges, failedConnectEdges, isFailureCallback, listenerKind, observerEdges } from './event-handlers.ts';
import { interceptorEdges } from './interceptors.ts';
import { localFunctionsAt } from './local-functions.ts';

export interface Invocation {
  readonly from: FunctionId;
  readonly to: FunctionId;
  /** The call that invokes or registers the function. `socket.onclose = …` has none. */
  readonly call?: CallEvent;
  /** In order: `fn()` or `run(fn)`, `setTimeout(fn)`, `.catch(fn)`, `.then(fn)`, `.on('error', fn)`, `.on('data', fn)`. */
  readonly trigger: 'call' | 'timer' | 'rejected' | 'fulfilled' | 'failed-event' | 'event';
  /** The name of the event, for `socket.onclose = …`. */
  readonly event?: string;
  /** The function `run` in `run(fn)`, if it is in this file. */
  readonly runner?: CallbackRunner | undefined;
  /** The call is the request that an interceptor resends, or the `connect` that a listener repeats. */
  readonly resends?: true;
  /** The listener runs again only if the server accepts the connection and then ends it. */
  readonly followsDrop?: boolean;
}

const LISTENER_METHODS = new Set(['on', 'once', 'addListener', 'addEventListener', 'prependListener']);

export const invocationsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly Invocation[] => [
    ...unit.facts.calls.flatMap((call) => [...directEdges(program, unit, call), ...callbackEdges(program, unit, call)]),
    ...assignedHandlerEdges(program, unit),
    ...unit.facts.calls.flatMap((call) => observerEdges(unit, call)),
    ...failedConnectEdges(program, unit),
    ...interceptorEdges(program, unit),
  ],
  { initial: [] },
);

function directEdges(program: Program, unit: FileUnit, call: CallEvent): readonly Invocation[] {
  return localFunctionsAt(program, unit, call.callee).map((to) => ({ from: call.function, to, call, trigger: 'call' }));
}

function callbackEdges(program: Program, unit: FileUnit, call: CallEvent): readonly Invocation[] {
  const callbacks = call.arguments.flatMap(({ value }, index) => localFunctionsAt(program, unit, value).map((to) => ({ to, index })));
  if (callbacks.length === 0 || REMOVE_LISTENER_METHOD.test(unit.callName(call)) || isRetryHelperCall(program, unit, call)) return [];
  return callbacks
    .filter(({ index }) => !mayIgnoreCallback(program, { unit, call }, index))
    .map(({ to, index }) => {
      const trigger = callbackTrigger(program, unit, call, index);
      return {
        from: call.function,
        to,
        call,
        trigger,
        runner: trigger === 'call' ? callbackRunnerOf(program, { unit, call }, index) : undefined,
      };
    });
}

/** `withRetry(connect)` has its own policy, and is recognised as a separate site. */
function isRetryHelperCall(program: Program, unit: FileUnit, call: CallEvent): boolean {
  if (RETRY_HELPER_NAME.test(unit.callName(call))) return true;
  const callee = calleeOf(program, { unit, call });
  return callee.is === 'operation' && callee.operation.is === 'retry';
}

function callbackTrigger(program: Program, unit: FileUnit, call: CallEvent, index: number): Invocation['trigger'] {
  const method = unit.methodName(call);
  if (method === 'catch') return 'rejected';
  if (method === 'then') return index === 0 ? 'fulfilled' : 'rejected';
  if (LISTENER_METHODS.has(method)) return listenerKind(program, unit, call);
  if (isFailureCallback(unit, call, index)) return 'failed-event';
  return isTimerCallback(program, unit, call, index) ? 'timer' : 'call';
}

function isTimerCallback(program: Program, unit: FileUnit, call: CallEvent, index: number): boolean {
  const callee = calleeOf(program, { unit, call });
  if (callee.is === 'external') return index === 0 && unit.callName(call) === 'setTimeout';
  if (callee.is === 'function') return wrappedTimer(program, { unit, call }, index) !== undefined;
  if (callee.is !== 'operation' || callee.operation.is !== 'delay' || callee.operation.runs !== index) return false;
  // An interval runs whether or not anything failed, so it counts only if it connects: `setInterval(() => this.connect(), ms)`.
  return (
    callee.operation.repeats !== true ||
    localFunctionsAt(program, unit, call.arguments[index]?.value).some(
      (callback) => isConnectFunction(unit, callback) || callsWithin(unit, callback).some((inner) => isConnectCall(unit, inner)),
    )
  );
}
