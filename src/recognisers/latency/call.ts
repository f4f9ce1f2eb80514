/** Computes the worst-case wait for a call. */
import { functionEntered, withoutContext } from '../../link/callgraph/index.ts';
import { argumentId, contains, hasCallback, isAwaitedOrReturned } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, ValueId } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { argument, callees, calleeText, isBuiltinMethodName } from '../../link/values/index.ts';
import type { Abstract, Callee, CallRef, Frame, FunctionValue, MaybeRef, ParameterValue, Program, Ref } from '../../link/values/index.ts';
import { functionsRunBy, hasUnresolvedCallee, isAwaitedMethod, isTreatedAsPromise, registersCallback } from '../../models/calls/index.ts';
import { entriesIn } from '../../models/entries/index.ts';
import { isSleep, waitsOf } from '../../models/sleep/index.ts';
import { boundedOperands, executorOf, type RemoteCallee } from '../deadlines/index.ts';
import { inProcessLayersIn, type CodeLayer } from '../retries/index.ts';
import { boundMs, calleeTimeoutMs } from './bound.ts';
import { concurrentInputs } from './concurrent-streams.ts';
import { remoteTime } from './remote.ts';
import { allAttemptsTime, cappedAt, formatMilliseconds, inParallel, inSequence, noTime, raceTime, slowerOf, unknownTime } from './time.ts';
import type { Time } from './time.ts';

/** The context of a duration analysis. `body` times a function, and is injected because calls and bodies are mutually recursive. */
export interface Timing {
  readonly program: Program;
  /** True if the caller does not await the result of the function being timed. */
  readonly atOnce: boolean;
  /** True when timing for a review, which also uses loop counts and whole-program deadlines. Rules use only what their docs describe. */
  readonly isShown: boolean;
  readonly body: (fn: FunctionValue, atOnce?: boolean) => Time;
}

export function callTime(timing: Timing, ref: CallRef): Time {
  const bounds = boundedOperands(timing.program, ref.unit, ref.call);
  if (bounds.length > 0) {
    const inner = bounds.map(({ operand }) => operandTime(timing, { ...at(ref), id: operand }, 0)).reduce(slowerOf, noTime);
    const ms = bounds.map((bound) => boundMs(timing.program, ref, bound)).find((one) => one !== undefined);
    return ms === undefined
      ? withUnresolvedTimeout(inner)
      : cappedAt(inner.formula === '' ? unknownTime('the awaited work could not be resolved') : inner, ms);
  }
  const inputs = concurrentInputs(ref.unit, ref.call);
  if (inputs.length > 0) return inputs.map((id) => operandTime(timing, { ...at(ref), id }, 0)).reduce(inParallel, noTime);
  const layer = inProcessLayersIn(timing.program, ref.unit).find(({ call }) => call === ref.call);
  if (layer !== undefined) return layerTime(layer, layer.functions.map((fn) => timing.body(withoutContext(fn))).reduce(slowerOf, noTime));
  return callees(timing.program, ref)
    .map((callee) => calleeTime(timing, ref, callee))
    .reduce(slowerOf, noTime);
}

function withUnresolvedTimeout(time: Time): Time {
  return { ...time, end: 'unknown', because: 'the outer timeout is set elsewhere' };
}

/** The duration of all attempts of a retry, given the `time` of one attempt. */
export function layerTime(layer: CodeLayer, time: Time): Time {
  // A signal that was created before the first attempt caps all attempts together.
  if (time.until !== undefined && !isSignalPerAttempt(layer, time.until)) return time;
  const described = layer.describe();
  return described === undefined || described.endless === true
    ? { ...time, end: time.end === 'unbounded' ? 'unbounded' : 'unknown', because: time.because ?? 'the number of attempts is unknown' }
    : allAttemptsTime(time, { attempts: described.attempts, delays: layer.delays(), location: described.location, what: described.what });
}

/** Whether the signal is created anew in each attempt. False only if an enclosing function creates it outside the retried code. */
function isSignalPerAttempt({ unit, region, call, retriedCalls: tried, functions }: CodeLayer, made: CallEvent): boolean {
  const own = call?.function ?? tried[0]?.function;
  if (own === undefined || unit.call(made.id) !== made || !isWithin(unit, own, made.function)) return true;
  const spans = [region?.span, ...functions.map((fn) => (fn.unit === unit ? unit.function(fn.function)?.span : undefined))];
  return (region === undefined && functions.length === 0) || spans.some((span) => span !== undefined && contains(span, made.span));
}

function isWithin(unit: FileUnit, id: FunctionId, outer: FunctionId): boolean {
  for (let at: FunctionId | undefined = id; at !== undefined; at = unit.function(at)?.parent) if (at === outer) return true;
  return false;
}

function calleeTime(timing: Timing, ref: CallRef, callee: Callee): Time {
  switch (callee.is) {
    case 'operation':
      return operationTime(timing, ref, callee);
    case 'function':
      return inSequence(functionTime(timing, ref, callee.fn), callbacksTime(timing, ref, callee));
    case 'builtin':
      return inSequence(builtinTime(timing, ref, callee.name), callee.name.startsWith('.') ? unresolvedMethodTime(timing, ref) : noTime);
    case 'class': {
      const constructor = functionEntered(callee);
      return constructor === undefined ? noTime : timing.body(constructor);
    }
    case 'parameter':
      return isBuiltinMethodName(callee.value.path.at(-1) ?? '') && hasCallback(ref)
        ? inSequence(inlineCallbacksTime(timing, ref), unresolvedMethodTime(timing, ref))
        : timeOfCallOnParameter(timing, ref, callee.value);
    case 'external':
      return isTreatedAsPromise(timing.program, ref, timing.atOnce) && !callee.package.startsWith('node:')
        ? unknownTime(`${callee.package} is not in the catalog`)
        : noTime;
    case 'unknown':
      return isTreatedAsPromise(timing.program, ref, timing.atOnce) ? unknownTime('a call could not be resolved') : noTime;
  }
}

/** A method call on an unresolved receiver takes an unknown time if it is awaited, and none otherwise. */
function unresolvedMethodTime(timing: Timing, ref: CallRef): Time {
  return isTreatedAsPromise(timing.program, ref, timing.atOnce) && isAwaitedMethod(timing.program, ref) ? unresolvedCallTime(ref) : noTime;
}

function unresolvedCallTime({ unit, call }: CallRef): Time {
  return unknownTime(`${calleeText(unit, call)} could not be resolved`);
}

/**
 * The duration of a call on a parameter. Methods of a handler's request and response take no time,
 * but those of attached services may: `request.services.billing.charge()`.
 */
function timeOfCallOnParameter(timing: Timing, ref: CallRef, given: ParameterValue): Time {
  if (!isTreatedAsPromise(timing.program, ref, timing.atOnce)) return noTime;
  if (!isFrameworkParameter(timing.program, given)) return unknownTime('the awaited work is passed in by callers');
  return given.path.length > 1 ? unresolvedMethodTime(timing, ref) : noTime;
}

/** Times the function without context, and again with this call's arguments only if the result depends on the caller. */
function functionTime(timing: Timing, ref: CallRef, fn: FunctionValue): Time {
  const atOnce = !isTreatedAsPromise(timing.program, ref, timing.atOnce);
  const time = timing.body(withoutContext(fn), atOnce);
  const frame =
    time.byCaller === true && estimatedPathCount(ref.frame) <= limits.latency.framedPaths ? timing.program.frame(fn, ref) : undefined;
  return frame === undefined ? time : timing.body({ ...fn, frame }, atOnce);
}

/** Estimates the number of call paths at this depth: the product of the counts of awaited or returned calls in each frame. */
function estimatedPathCount(frame: Frame | undefined): number {
  if (frame === undefined) return 1;
  const calls = frame.unit.callsIn(frame.function);
  return estimatedPathCount(frame.caller) * Math.max(1, calls.filter(isAwaitedOrReturned).length);
}

/**
 * Whether the parameter belongs to an entry point's handler, so that the framework supplies it,
 * or is `next`, whose handler is timed where it is registered.
 */
function isFrameworkParameter(program: Program, { unit, function: id, index }: ParameterValue): boolean {
  return (
    unit.function(id)?.parameters[index]?.name === 'next' ||
    entriesIn(program, unit).some(({ handlers }) => handlers.some((one) => one.unit === unit && one.function === id))
  );
}

function operationTime(timing: Timing, ref: CallRef, callee: Extract<Callee, { is: 'operation' }>): Time {
  const { operation } = callee;
  switch (operation.is) {
    case 'remote-call':
      return remoteTime(timing.program, ref, callee as RemoteCallee, { isShown: timing.isShown });
    case 'delay':
      return operation.runs === undefined ? delayTime(argument(timing.program, ref, operation.duration.argument), operation.unit) : noTime;
    case 'retry':
      return unknownTime('the retried code could not be resolved');
    default: {
      const work = callbacksTime(timing, ref, callee);
      return isTreatedAsPromise(timing.program, ref, timing.atOnce) ? guardedTime(timing.program, ref, callee, work) : work;
    }
  }
}

/** Adds the unknown wait for a lock or limiter to the time of the work, or caps that time with a policy's timeout. */
function guardedTime(program: Program, ref: CallRef, callee: Extract<Callee, { is: 'operation' }>, work: Time): Time {
  const { is } = callee.operation;
  if (is === 'lock' || is === 'lock-section') return inSequence(unknownTime('the wait for the lock is unknown'), work);
  if (is === 'limit' && work.formula !== '') return inSequence(unknownTime('it queues in a limiter'), work);
  const ms = is === 'bound' && callee.on?.creation !== undefined ? calleeTimeoutMs(program, ref, callee) : undefined;
  return ms === undefined ? work : cappedAt(work.formula === '' ? unknownTime('the awaited work could not be resolved') : work, ms);
}

/** The total duration of the callbacks that the call runs, whether they are passed by name or inline. */
function callbacksTime(timing: Timing, ref: CallRef, callee: Callee): Time {
  const named = functionsRunBy(timing.program, ref, callee);
  return named.map((fn) => timing.body(withoutContext(fn))).reduce(inSequence, inlineCallbacksTime(timing, ref, named));
}

/**
 * The duration of inline callbacks, unless the call only registers them.
 * A `map` callback runs concurrently for all elements, so its time counts once and its request count is a lower bound.
 */
function inlineCallbacksTime(timing: Timing, { unit, call }: CallRef, counted: readonly FunctionValue[] = []): Time {
  if (registersCallback(unit, call)) return noTime;
  return call.arguments
    .map(({ value }) => {
      const given = unit.value(value);
      return given?.kind === 'function' && !counted.some((one) => one.unit === unit && one.function === given.function)
        ? timing.body({ is: 'function', unit, function: given.function })
        : noTime;
    })
    .reduce(inSequence, noTime);
}

function builtinTime(timing: Timing, ref: CallRef, name: string): Time {
  if (name === 'Promise' && ref.call.construct) return promiseTime(timing.program, ref);
  if (!/^Promise\.(all|allSettled|any|race)$/.test(name)) return inlineCallbacksTime(timing, ref);
  const id = argumentId(ref.call, 0);
  const list = ref.unit.value(id);
  const timeOf = (operand: ValueId | undefined): Time => operandTime(timing, { ...at(ref), id: operand }, 0);
  return name === 'Promise.race' && list?.kind === 'array' ? raceTime(list.elements.map(({ value }) => timeOf(value))) : timeOf(id);
}

function at({ unit, frame }: CallRef): Pick<Ref, 'unit' | 'frame'> {
  return { unit, frame };
}

/** The time that awaiting a value takes, from the calls that produce it. */
export function operandTime(timing: Timing, ref: MaybeRef, depth: number): Time {
  const { unit, frame } = ref;
  const value = unit.value(ref.id);
  if (value === undefined) return noTime;
  if (depth > limits.latency.awaitedValue) return unknownTime('the awaited work is nested too deeply');
  const into = (part: ValueId) => operandTime(timing, { ...ref, id: part }, depth + 1);
  switch (value.kind) {
    case 'result': {
      const call = unit.call(value.call);
      if (call === undefined) return noTime;
      const callee = unit.callee(call);
      const before = callee?.kind === 'member' ? into(callee.object) : noTime;
      const time = inSequence(before, callTime(timing, { unit, call, frame }));
      const isUnseen = time.formula === '' && call.used === 'kept' && hasUnresolvedCallee(timing.program, { unit, call, frame });
      return isUnseen ? unresolvedCallTime({ unit, call }) : time;
    }
    case 'function':
      return timing.body({ is: 'function', unit, function: value.function });
    case 'awaited':
      return into(value.value);
    case 'choice':
      return value.options.map(into).reduce(slowerOf, noTime);
    case 'merge':
      return value.values.map(into).reduce(slowerOf, noTime);
    case 'array':
      return value.elements.map((element) => into(element.value)).reduce(inParallel, noTime);
    default:
      return noTime;
  }
}

// Durations of sleeps.

function delayTime(given: Abstract | undefined, unit: 'ms' | 's'): Time {
  if (given?.is !== 'constant' || typeof given.value !== 'number')
    return { ...unknownTime('a delay could not be resolved'), ...(given?.is === 'parameter' && { byCaller: true }) };
  const ms = given.value * (unit === 's' ? 1000 : 1);
  return { ms, end: 'known', requests: 0, formula: formatMilliseconds(ms) };
}

/** `new Promise((resolve) => setTimeout(resolve, ms))` is a sleep. Any other manually constructed promise takes an unknown time. */
function promiseTime(program: Program, { unit, call, frame }: CallRef): Time {
  const isOnlyTimer = unit.callsIn(executorOf(program, unit, call)).length === 1;
  const [wait] = isOnlyTimer && isSleep(program, { unit, call, frame }) ? waitsOf(program, { unit, id: call.result, frame }) : [];
  return wait?.duration === undefined
    ? unknownTime('it waits for a manually settled promise')
    : delayTime(program.evaluate(wait.duration), wait.unit);
}
