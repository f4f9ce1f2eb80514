/** Analyses project functions that receive a callback and decide whether or when it runs, such as `later(ms, task)`. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { callsWithin, type CallEvent, type FileUnit, type FunctionId, type ValueId } from '../../../link/ir/index.ts';
import { defineFunctionQuery } from '../../../link/query/index.ts';
import { argumentAt, callees, possibleValuesOf, projectCallees } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Frame, FunctionValue, Program } from '../../../link/values/index.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { operationsOf } from '../loops/call-facts.ts';
import type { Timer } from '../policy/delay.ts';
import type { Cycle } from './cycles.ts';

/** A function that calls its callback: `function ifAttemptsLeft(next) { if (left > 0) next(); }`. */
export interface CallbackRunner {
  readonly function: FunctionId;
  readonly callbackCalls: readonly CallEvent[];
}

/** The callee, if it is in the same file and directly calls the argument at `index`. */
export function callbackRunnerOf(program: Program, ref: CallRef, index: number): CallbackRunner | undefined {
  const { unit } = ref;
  const [fn, ...others] = projectCallees(program, ref);
  if (fn === undefined || others.length > 0 || fn.unit !== unit || fn.function === ref.call.function) return undefined;
  const callbackCalls = unit
    .callsIn(fn.function)
    .filter((call) => possibleValuesOf(program.evaluate({ unit, id: call.callee })).some((callee) => parameterIndex(callee, fn) === index));
  return callbackCalls.length === 0 ? undefined : { function: fn.function, callbackCalls };
}

/** The callee has no parameter for the callback, or is a hook that decides from the error: `onError(error, () => add(task))`. */
export function mayIgnoreCallback(program: Program, ref: CallRef, index: number): boolean {
  const passesError = ref.call.arguments.some(({ value }) => dependsOnError(ref.unit, value));
  return callees(program, ref).every((callee) => {
    if (callee.is === 'parameter') return passesError;
    const parameters = callee.is === 'function' ? factsOf(callee.fn)?.parameters : undefined;
    return parameters !== undefined && index >= parameters.length && !parameters.some(({ rest }) => rest);
  });
}

/** Extends the caller's frame with the arguments of the cycle's callback runners, which may hold the bound or the delay. */
export function cycleFrame(program: Program, unit: FileUnit, { chain, closing }: Cycle, callerFrame?: Frame): Frame | undefined {
  let frame = callerFrame;
  for (const { call, runner } of [...chain, closing]) {
    if (call === undefined || runner === undefined) continue;
    frame = program.frame({ is: 'function', unit, function: runner.function, frame }, { unit, call, frame: callerFrame }) ?? frame;
  }
  return frame;
}

/** The timer with which a wrapper such as `later(ms, task)` runs the argument at `index`, itself or through further wrappers. */
export function wrappedTimer(program: Program, ref: CallRef, index: number): Pick<Timer, 'duration'> | undefined {
  for (const fn of projectCallees(program, ref)) {
    const scheduling = schedulingOf(program, fn, index);
    if (scheduling === undefined) continue;
    // A recursive call has no frame, which ends the descent.
    const frame = program.frame(fn, ref);
    if (frame === undefined) return { duration: undefined };
    const inner = { unit: fn.unit, call: scheduling.call, frame };
    return ownTimer(program, inner, scheduling.index) ?? wrappedTimer(program, inner, scheduling.index);
  }
  return undefined;
}

/** The call is a one-shot timer that runs the argument at `index`. */
function ownTimer(program: Program, ref: CallRef, index: number): Pick<Timer, 'duration'> | undefined {
  const timer = operationsOf(program, ref)
    .filter((operation) => operation.is === 'delay')
    .find(({ repeats, runs }) => repeats !== true && runs === index);
  const duration = timer && argumentAt(ref, timer.duration.argument);
  return duration && { duration };
}

interface Scheduling {
  readonly call: CallEvent;
  readonly index: number;
}

/** The call and argument by which `fn` passes a parameter to a timer, or to another wrapper of one. */
const schedulingOf = defineFunctionQuery(
  (program: Program, fn: FunctionValue, parameter: number): Scheduling | undefined => {
    const { unit } = fn;
    if (factsOf(fn)?.parameters[parameter] === undefined) return undefined;
    const candidates = callsWithin(unit, fn.function).flatMap((call) =>
      call.arguments.flatMap(({ value }, index) => (runsParameter(program, fn, parameter, value) ? { call, index } : [])),
    );
    return (
      candidates.findLast(({ call, index }) => ownTimer(program, { unit, call }, index) !== undefined) ??
      candidates.find(({ call, index }) =>
        projectCallees(program, { unit, call }).some((next) => schedulingOf(program, next, index) !== undefined),
      )
    );
  },
  { initial: undefined, variant: (_program, _fn, parameter) => parameter },
);

/** Matches `task`, `() => task()` and `() => guarded(task)`, where `task` is the parameter. */
function runsParameter(program: Program, fn: FunctionValue, parameter: number, callback: ValueId): boolean {
  const { unit } = fn;
  const isParameter = (id: ValueId): boolean => parameterIndex(program.evaluate({ unit, id }), fn) === parameter;
  const closure = program.evaluate({ unit, id: callback });
  if (closure.is !== 'function' || closure.unit !== unit) return isParameter(callback);
  return callsWithin(unit, closure.function).some(
    (call) =>
      isParameter(call.callee) ||
      call.arguments.some(({ value }, index) => isParameter(value) && callbackRunnerOf(program, { unit, call }, index) !== undefined),
  );
}

function parameterIndex(value: Abstract, fn: FunctionValue): number | undefined {
  return value.is === 'parameter' && value.unit === fn.unit && value.function === fn.function && value.path.length === 0
    ? value.index
    : undefined;
}
