/** Finds the code that aborts an `AbortController`. Throughout, `controller` is the `new AbortController()` call. */
import { operationsIn } from '../../../link/callgraph/index.ts';
import { TIMER_CALL } from '../../../link/heuristics/index.ts';
import { callsWithin, enclosing, methodCalls } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, Value, ValueId } from '../../../link/ir/index.ts';
import { argument, callees, frameOfCall, mayRunInFrame, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, Callee, CallRef, Frame, Program } from '../../../link/values/index.ts';
import { fieldHolding, isAssignedToMember } from '../model/syntax.ts';
import { isTimerPromise } from './timer-promises.ts';

/** `setTimeout(() => controller.abort(), ms)` anywhere in the controller's file. */
export function timersAborting(program: Program, controller: CallRef): readonly CallEvent[] {
  const { unit, frame } = controller;
  return operationsIn(program, unit, 'delay').flatMap(({ call, callee: { operation } }) => {
    const { runs: callbackPosition } = operation;
    if (callbackPosition === undefined || operation.repeats === true) return [];
    const callback = argument(program, { unit, call, frame }, callbackPosition);
    return callback !== undefined && callbackAborts(program, controller, unit, callback, frame) ? [call] : [];
  });
}

interface LinkedSignal {
  readonly signal: Abstract;
  /** The listener is registered on the call path that is being evaluated. */
  readonly reached: boolean;
}

/**
 * `signal.addEventListener('abort', () => controller.abort())`: the controller inherits the timeout of `signal`. The listener is in the
 * controller's file, or in a helper that receives the controller.
 */
export function linkedSignals(program: Program, controller: CallRef): readonly LinkedSignal[] {
  const local = abortListenersIn(program, controller, controller.unit, controller.frame);
  const inHelpers = callsReceiving(controller).flatMap((call) => {
    const helperCall = { ...controller, call };
    return callees(program, helperCall)
      .filter((callee) => callee.is === 'function')
      .flatMap(({ fn }) => {
        const frame = frameOfCall(program, fn, helperCall);
        const links = frame === undefined ? [] : abortListenersIn(program, controller, fn.unit, frame, fn.function);
        return links.map(({ signal, reached }) => ({ signal, reached: reached && mayRunInFrame(program, helperCall) }));
      });
  });
  return [...local, ...inHelpers];
}

function abortListenersIn(
  program: Program,
  controller: CallRef,
  unit: FileUnit,
  frame: Frame | undefined,
  onlyIn?: FunctionId,
): readonly LinkedSignal[] {
  return methodCalls(unit, 'addEventListener').flatMap(({ call, object }) => {
    if (onlyIn !== undefined && call.function !== onlyIn) return [];
    const ref: CallRef = { unit, call, frame };
    const event = argument(program, ref, 0);
    const listener = argument(program, ref, 1);
    if (event?.is !== 'constant' || event.value !== 'abort' || listener === undefined) return [];
    if (!listenerAborts(program, controller, unit, listener, frame)) return [];
    return [{ signal: program.evaluate({ unit, id: object, frame }), reached: mayRunInFrame(program, ref) }];
  });
}

/** The listener aborts the controller itself, or calls a local function that does: `() => stop(signal.reason)`. */
function listenerAborts(program: Program, controller: CallRef, unit: FileUnit, listener: Abstract, frame: Frame | undefined): boolean {
  if (callbackAborts(program, controller, unit, listener, frame)) return true;
  const calls = possibleValuesOf(listener).flatMap((fn) =>
    fn.is === 'function' && fn.unit === unit ? callsWithin(unit, fn.function) : [],
  );
  return calls.some(({ callee }) => callbackAborts(program, controller, unit, program.evaluate({ unit, id: callee, frame }), frame));
}

/** `() => controller.abort()` or `controller.abort.bind(controller)`. */
function callbackAborts(program: Program, controller: CallRef, unit: FileUnit, callback: Abstract, frame: Frame | undefined): boolean {
  return possibleValuesOf(callback).some((fn) => {
    if (fn.is === 'operation') return fn.name === 'abort' && fn.on?.creation?.call === controller.call;
    return (
      fn.is === 'function' &&
      fn.unit === unit &&
      callsWithin(unit, fn.function).some((call) => isAbortCall(program, controller, { unit, call, frame }))
    );
  });
}

function isAbortCall(program: Program, controller: CallRef, { unit, call, frame }: CallRef): boolean {
  const callee = unit.callee(call);
  if (callee?.kind !== 'member' || callee.property !== 'abort') return false;
  const receivers = possibleValuesOf(program.evaluate({ unit, id: callee.object, frame }));
  return receivers.some((receiver) => receiver.is === 'library' && receiver.creation?.call === controller.call);
}

function callsReceiving({ unit, call: creation }: CallRef): readonly CallEvent[] {
  return unit.facts.calls.filter((call) => call.arguments.some(({ value }) => value === creation.result));
}

/** `sleep(ms).then(() => controller.abort())`: a callback aborts the controller, and the creating function also starts a timer. */
export function mayBeAbortedByTimer(program: Program, controller: CallRef): boolean {
  const { unit, call: creation, frame } = controller;
  const isAbortedInCallback = methodCalls(unit, 'abort').some(
    ({ call }) =>
      call.function !== creation.function && !isInEventHandler(unit, call) && isAbortCall(program, controller, { unit, call, frame }),
  );
  if (!isAbortedInCallback) return false;
  const nearbyCalls = callsWithin(unit, creation.function);
  const callsDelay = operationsIn(program, unit, 'delay').some(({ call }) => nearbyCalls.includes(call));
  return callsDelay || nearbyCalls.some((call) => TIMER_CALL.test(unit.callName(call)) || isTimerPromise(program, unit, call.result));
}

/** Whether the controller escapes to code that might abort it after a delay. Aborts in local event handlers are only cancellation. */
export function mayBeAbortedElsewhere(program: Program, controller: CallRef): boolean {
  if (!controllerEscapes(controller)) return false;
  const { unit } = controller;
  const isLocal = (callee: Callee): boolean => callee.is === 'function' && callee.fn.unit === unit;
  const leavesFile = callsReceiving(controller).some((call) => !callees(program, { unit, call }).every(isLocal));
  return leavesFile || isInExportedFunction(controller) || methodCalls(unit, 'abort').some(({ call }) => !isInEventHandler(unit, call));
}

/** The controller itself, rather than its signal, is returned, stored or passed on. */
function controllerEscapes(controller: CallRef): boolean {
  const {
    unit,
    call: { result },
  } = controller;
  const { functions } = unit.facts;
  const isReturned = functions.some(({ body }) => body.some((node) => node.kind === 'return' && node.value === result));
  const isStored =
    isAssignedToMember(unit, result) ||
    fieldHolding(unit, result) !== undefined ||
    unit.facts.values.some((value) => isObjectWith(value, result));
  // A reassigned variable is not followed, so `current.abort()` may abort this controller.
  const mayBeInVariable = methodCalls(unit, 'abort').some(({ object }) => unit.value(object)?.kind === 'variable');
  return isReturned || isStored || mayBeInVariable || callsReceiving(controller).length > 0;
}

function isInExportedFunction({ unit, call }: CallRef): boolean {
  const fn = unit.function(call.function)?.value;
  return (
    fn !== undefined &&
    unit.facts.exports.some((entry) => 'value' in entry && (entry.value === fn || isObjectWith(unit.value(entry.value), fn)))
  );
}

function isObjectWith(object: Value | undefined, id: ValueId): boolean {
  return object?.kind === 'object' && object.members.some((member) => 'value' in member && member.value === id);
}

/** Includes the removal methods, because a function that is passed to `off` is a listener too. */
const LISTENER_METHODS = new Set([
  'on',
  'once',
  'addListener',
  'addEventListener',
  'prependListener',
  'off',
  'removeListener',
  'removeEventListener',
]);

/** `request.on('close', () => controller.abort())`, or the check for a past event: `if (signal.aborted) controller.abort()`. */
function isInEventHandler(unit: FileUnit, call: CallEvent): boolean {
  const passed = unit.passedTo(call.function);
  if (passed !== undefined && LISTENER_METHODS.has(unit.methodName(passed.call))) return true;
  return enclosing(unit, call).some(({ region }) => {
    const test = region.kind === 'branch' ? unit.value(region.test) : undefined;
    return test?.kind === 'member' && test.property === 'aborted';
  });
}
