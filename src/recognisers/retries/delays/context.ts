/** The context that `shapeOf` passes to the function for each kind of expression, so that it can recurse into the operands. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { isScheduleIndex } from '../iterations/changes.ts';
import type { Iteration } from '../iterations/iteration.ts';
import { grows, type Shape } from './shape.ts';

export interface ShapeContext {
  readonly program: Program;
  readonly iteration: Iteration;
  readonly shapeOf: (operand: Ref) => Shape;
  /** Whether the shape of this value is being computed already, which happens in a cycle such as `delay = delay * 2`. */
  readonly isInProgress: (ref: Ref) => boolean;
}

/** Whether a condition or an index changes between iterations: `attempt > 3`, `Math.min(attempt, last)`. */
export function dependsOnIteration(context: ShapeContext, ref: Ref): boolean {
  return flowsFrom(ref.unit, ref.id, {
    edges: ['binary', 'choice', 'unary', 'argument'],
    matches: (value, id) => {
      if (value.kind === 'result') return isScheduleIndex(ref.unit, value.call, context.iteration);
      const isOperator = value.kind === 'binary' || value.kind === 'choice' || value.kind === 'unary';
      return !isOperator && grows(context.shapeOf({ ...ref, id }));
    },
  }).found;
}
