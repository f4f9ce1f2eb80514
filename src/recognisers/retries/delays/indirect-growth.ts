/**
 * Double-checks a delay that appears to be fixed. `shapeOf` can lose track of the attempt number inside an object, as in
 * `Duration.millis(500 * attempt).sleep()`, and reporting that delay as fixed would be a false finding.
 */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { EXPRESSION, methodCalls, sameValue, type Value } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { changeOf } from '../iterations/changes.ts';
import type { Iteration } from '../iterations/iteration.ts';
import { shapeOf } from './shape-of.ts';
import { fixedShape, grows, mayShrink, type Shape } from './shape.ts';

/** Turns a fixed `shape` into a growing or unknown one if part of the delay changes between attempts. Other shapes are unchanged. */
export function withIndirectGrowth(program: Program, delay: Ref, iteration: Iteration, shape: Shape): Shape {
  const appearsFixed = !grows(shape) && shape.growthUnknown === undefined && !shape.fromServer;
  const hasExactValue = shape.first !== undefined && shape.firstIsMinimum !== true;
  if (!appearsFixed || hasExactValue) return shape;
  const { unit } = delay;
  const { ids } = sourcesOf(unit, delay.id, { edges: EXPRESSION, barrier: (value) => isPowerOfOne(program, delay, value) });
  const changes = ids.some((id) => changeOf(program, { ...delay, id }, iteration) !== undefined || isCounterInMap({ unit, id }));
  if (!changes) return shape;
  const growingArgument = ids
    .flatMap((id) => unit.callOf(id)?.arguments ?? [])
    .map(({ value }) => shapeOf(program, { ...delay, id: value }, iteration))
    .find(grows);
  if (growingArgument === undefined || mayShrink(growingArgument))
    return { ...shape, growthUnknown: 'the delay depends on a value that changes with each attempt' };
  // The unit of the argument is unknown, so its numbers are dropped.
  return { ...fixedShape, growth: 'other', random: shape.random || growingArgument.random, jitterUnknown: growingArgument.jitterUnknown };
}

/** `failures.get(host)`, in a function that also calls `failures.set(host, …)`. */
function isCounterInMap({ unit, id }: Ref): boolean {
  const read = unit.callOf(id);
  const map = unit.callName(read) === 'get' ? unit.receiverId(read) : undefined;
  if (map === undefined) return false;
  return methodCalls(unit, 'set').some(({ call, object }) => call.function === read?.function && sameValue(unit, object, map));
}

/** `1 ** attempt` reads the attempt number but never changes. */
function isPowerOfOne(program: Program, ref: Ref, value: Value): boolean {
  const base = value.kind === 'binary' && value.operator === '**' ? program.evaluate({ ...ref, id: value.left }) : undefined;
  return base?.is === 'constant' && base.value === 1;
}
