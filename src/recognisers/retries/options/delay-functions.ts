/** Which delay results from a callback in the retry options? A delay function returns the delay, and a hook sleeps by itself. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { guardsOf, type ValueId } from '../../../link/ir/index.ts';
import { callees, returnsOf, type FunctionValue, type Program, type Ref } from '../../../link/values/index.ts';
import { awaitedIn, waitsOf } from '../../../models/sleep/index.ts';
import { hasThrowStatement } from '../attempts/failure-propagation.ts';
import { isNewError } from '../attempts/failure-values.ts';
import { withIndirectGrowth } from '../delays/indirect-growth.ts';
import { shapeOf } from '../delays/shape-of.ts';
import { combineShapes, constantShape, unknownShape, type Shape } from '../delays/shape.ts';
import { steppedShape } from '../delays/stepped-shape.ts';
import { parameterKey, type Iteration } from '../iterations/iteration.ts';
import { optionValues, unsplitOptionValues, type RetryConfig } from './config.ts';

interface DelayFunctionAnalysis {
  /** How the delay grows, and whether it is randomised. */
  readonly shape: Shape;
  /** The function can end the retries, by throwing or by returning a value such as `null`. */
  readonly canStop: boolean;
  /** The returned expressions that are delays. */
  readonly durations: readonly Ref[];
}

/** The function in an option such as `retryStrategy: (times) => times * 200`. */
export function delayFunctionOf(config: RetryConfig): FunctionValue | undefined {
  return optionValues(config, config.facts.delay.computed).find((value) => value.is === 'function');
}

/**
 * Analyses a delay function such as `(times) => (times > 3 ? null : times * 200)`.
 * `stopValue` is the number that ends the retries in this library, such as 0 in got.
 */
export function analyseDelayFunction(program: Program, fn: FunctionValue, stopValue?: number): DelayFunctionAnalysis {
  const facts = factsOf(fn);
  if (facts === undefined) return { shape: unknownShape('the delay function could not be resolved'), canStop: false, durations: [] };
  const { unit, frame } = fn;
  const stops = (id: ValueId): boolean => endsRetries(program, { unit, id, frame }, stopValue);
  // `done ? null : delay` counts as two results, so that the arm that stops is not read as a delay.
  const results = returnsOf(program, facts).flatMap((event) => {
    const value = unit.value(event.value);
    const hasStoppingArm = value?.kind === 'choice' && value.operator === '?:' && value.options.some(stops);
    return (hasStoppingArm ? value.options : [event.value]).map((id) => ({ id, guards: guardsOf(facts.body, event) }));
  });
  const delays = results.flatMap(({ id, guards }) => (id === undefined || stops(id) ? [] : [{ ref: { unit, id, frame }, guards }]));
  const durations = delays.map(({ ref }) => ref);
  const canStop = durations.length < results.length || hasThrowStatement(fn);
  if (durations.length === 0) return { shape: unknownShape('the delay function returns no duration'), canStop, durations };
  const iteration = callbackIteration(fn);
  const steps = delays.map(({ ref, guards }) => {
    const apparent = returnedDelay(program, ref, iteration);
    // A delay that looks fixed may still depend on the attempt, for example through an argument of an unresolved call.
    return { shape: withIndirectGrowth(program, ref, iteration, apparent), guards };
  });
  const soleShape = steps.length === 1 ? steps[0]?.shape : undefined;
  const scope = { unit, frame, shapeOf: (ref: Ref): Shape => shapeOf(program, ref, iteration) };
  return { shape: soleShape ?? steppedShape(scope, steps), canStop, durations };
}

/** Models a callback that runs once per attempt. Each parameter from position `firstCounter` on may be the attempt number. */
export function callbackIteration(fn: FunctionValue, { firstCounter = 0 } = {}): Iteration {
  const keys = (factsOf(fn)?.parameters ?? []).map((_, index) => parameterKey(fn.unit, fn.function, index));
  return { unit: fn.unit, parameters: new Map(keys.slice(firstCounter).map((key) => [key, 'counter'])) };
}

/** The function returns either a number or a timer, such as RxJS's `timer(ms)`. */
function returnedDelay(program: Program, result: Ref, iteration: Iteration): Shape {
  const timers = waitsOf(program, result);
  if (timers.length === 0) return shapeOf(program, result, iteration);
  return timers
    .map(({ duration, unit }) => {
      const shape = duration === undefined ? unknownShape('the delay could not be resolved') : shapeOf(program, duration, iteration);
      return unit === 's' ? scaledShape(shape, 1000) : shape;
    })
    .reduce(sumOfDelays);
}

/** Matches `undefined`, `null`, a boolean, the library's stop value, `new Error()` and RxJS's `throwError(…)`. */
function endsRetries(program: Program, result: Ref, stopValue: number | undefined): boolean {
  const value = program.evaluate(result);
  if (value.is === 'undefined') return true;
  if (value.is === 'constant') return value.value === null || typeof value.value === 'boolean' || value.value === stopValue;
  if (isNewError(program, result)) return true;
  const { unit, id, frame } = result;
  const call = unit.callOf(id);
  return (
    call !== undefined &&
    callees(program, { unit, call, frame }).some(
      (callee) => callee.is === 'operation' && callee.operation.is === 'value' && callee.operation.fails === true,
    )
  );
}

/** The delay that `onFailedAttempt: () => sleep(ms)` adds to the library's delay. Undefined if no hook sleeps. */
export function hookDelay({ program, facts, options }: RetryConfig): Shape | undefined {
  const hooks = unsplitOptionValues(program, options, facts.delay.hook).filter((value) => value.is === 'function');
  const shapes = hooks.flatMap((hook) => {
    const iteration = callbackIteration(hook);
    const sleeps = awaitedIn(program, hook).flatMap((id) => waitsOf(program, { unit: hook.unit, id, frame: hook.frame }));
    return sleeps.flatMap(({ duration }) => (duration === undefined ? [] : [shapeOf(program, duration, iteration)]));
  });
  return shapes.length === 0 ? undefined : shapes.reduce(sumOfDelays);
}

export function sumOfDelays(first: Shape, second: Shape): Shape {
  return combineShapes(first, second, (a, b) => a + b);
}

export function scaledShape(shape: Shape, factor: number): Shape {
  return combineShapes(shape, constantShape(factor), (a, b) => a * b);
}

/** An unresolved part of the calculation may hide a random term. */
export function randomnessOf(shape: Shape): boolean | 'unknown' {
  return !shape.random && shape.jitterUnknown !== undefined ? 'unknown' : shape.random;
}
