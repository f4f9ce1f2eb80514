/** Computes the shape of a delay expression: `100 * 2 ** attempt` is exponential, `1000 + Math.random()` is fixed and random. */
import { isNegation, type Value } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { readsClock } from '../../../models/clock/index.ts';
import type { Expression } from '../conditions/expressions.ts';
import { changeOf } from '../iterations/changes.ts';
import type { Iteration } from '../iterations/iteration.ts';
import { destructuredElement } from '../iterations/updates.ts';
import { callShape } from './call-shape.ts';
import { choiceShape } from './choice-shape.ts';
import type { ShapeContext } from './context.ts';
import { durationTextShape, invariantShape, listShape } from './inputs.ts';
import { memberShape } from './member-shape.ts';
import { usesServerDelay } from './retry-after.ts';
import {
  absentShape,
  combineShapes,
  constantShape,
  DELAY_MAY_SHRINK,
  DELAY_READS_CLOCK,
  fixedShape,
  grows,
  power,
  product,
  serverShape,
  shapeOfSum,
  unknownShape,
  type Shape,
} from './shape.ts';
import { defaultedShape, parameterShape, variableShape } from './variable-shape.ts';

export function shapeOf(program: Program, delay: Ref, iteration: Iteration): Shape {
  const keyOf = ({ unit, id }: Ref): string => `${unit.path}#${id}`;
  const visit = (ref: Ref, ancestors: readonly string[]): Shape => {
    const value = ref.unit.value(ref.id);
    if (value === undefined || ancestors.length > limits.retryPaths.delayDepth) return unknownShape('nested too deeply');
    // A value that refers to itself adds nothing here. `changeOf` finds the growth of such an update.
    if (ancestors.includes(keyOf(ref))) return fixedShape;
    const stack = [...ancestors, keyOf(ref)];
    const isInProgress = (operand: Ref): boolean => stack.includes(keyOf(operand));
    return valueShape({ program, iteration, shapeOf: (operand) => visit(operand, stack), isInProgress }, ref, value);
  };
  return visit(delay, []);
}

function valueShape(context: ShapeContext, ref: Ref, value: Value): Shape {
  switch (value.kind) {
    case 'constant':
      if (typeof value.value === 'number') return constantShape(value.value);
      return typeof value.value === 'string' ? durationTextShape(value.value) : absentShape;
    case 'binary':
      return binaryShape(context, ref, value);
    case 'unary':
      return isNegation(value) ? fixedShape : context.shapeOf({ ...ref, id: value.operand });
    case 'choice':
      return choiceShape(context, ref, value);
    case 'awaited':
      return context.shapeOf({ ...ref, id: value.value });
    case 'default':
      return defaultedShape(context, ref, value);
    case 'merge':
    case 'variable':
      return variableShape(context, ref, value);
    case 'member': {
      // `[last, next] = [next, last + next]` reads the members of an array literal.
      const element = destructuredElement(ref.unit, ref.id);
      return element === undefined ? memberShape(context, ref, value) : context.shapeOf({ ...ref, id: element });
    }
    case 'parameter':
      return parameterShape(context, ref, value);
    case 'result':
      return callShape(context, ref);
    case 'element':
      return listShape(context, { ...ref, id: value.of });
    case 'import':
    case 'global':
      return invariantShape(context, ref);
    case 'undefined':
      return absentShape;
    default:
      return unknownShape('the delay could not be resolved');
  }
}

function binaryShape(context: ShapeContext, ref: Ref, value: Expression<'binary'>): Shape {
  const leftRef = { ...ref, id: value.left };
  const rightRef = { ...ref, id: value.right };
  const left = context.shapeOf(leftRef);
  const right = context.shapeOf(rightRef);
  switch (value.operator) {
    case '+':
      return shapeOfSum(left, right);
    case '-':
      if (!readsClock(context.program, ref))
        return withInverseGrowth(
          context,
          combineShapes(left, right, (x, y) => x - y),
          left,
          rightRef,
        );
      // `new Date(retryAfter).getTime() - Date.now()`
      return usesServerDelay(context, leftRef) ? serverShape : unknownShape(DELAY_READS_CLOCK);
    case '*':
      return product(left, right);
    case '**':
      return power(left, right);
    case '<<': {
      const shifted = combineShapes(left, right, (x, y) => x << y);
      return grows(right) ? { ...shifted, growth: 'exponential', factor: 2 } : shifted;
    }
    case '/':
      return withInverseGrowth(
        context,
        combineShapes(left, right, (x, y) => x / y),
        left,
        rightRef,
      );
    case '%':
    case '|':
    case '&':
    case '>>':
    case '>>>':
      // The right operand is assumed only to round, scale or limit the delay, as in `delay | 0`.
      return left;
    default:
      return fixedShape;
  }
}

/** `5 - retriesLeft`, `max / retriesLeft`: with a fixed left operand, the result grows only if the right operand decreases. */
function withInverseGrowth({ program, iteration }: ShapeContext, result: Shape, left: Shape, right: Ref): Shape {
  if (grows(left) || !grows(result)) return { ...result, growth: left.growth };
  if (changeOf(program, right, iteration)?.decreases === true) return { ...result, shrinks: false };
  return { ...result, growth: 'same', growthUnknown: DELAY_MAY_SHRINK };
}
