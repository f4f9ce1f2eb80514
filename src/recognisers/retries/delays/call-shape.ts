/** The shape of a delay that a call returns: `Math.min(delay, cap)`, `backoff(attempt)`, `config.get('retry.delay')`. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { DURATION_SETTING_GETTER } from '../../../link/heuristics/index.ts';
import { literalAt } from '../../../link/ir/index.ts';
import { callees, calleeText, type Callee, type CallRef, type Ref } from '../../../link/values/index.ts';
import { isClockOperation } from '../../../models/clock/index.ts';
import { dependsOnIteration, type ShapeContext } from './context.ts';
import { functionShape } from './function-shape.ts';
import { implementedMethods } from './implementations.ts';
import { durationTextShape, isFixedSetting, listShape } from './inputs.ts';
import { isServerDelayCall } from './retry-after.ts';
import {
  DELAY_READS_CLOCK,
  fixedShape,
  grows,
  maximum,
  mayShrink,
  minimum,
  power,
  product,
  randomShape,
  roundedDown,
  sameGrowthAndJitter,
  serverShape,
  unknownShape,
  worstShape,
  type Shape,
} from './shape.ts';

export function callShape(context: ShapeContext, result: Ref): Shape {
  const { unit, frame } = result;
  const call = unit.callOf(result.id);
  if (call === undefined) return unknownShape('the call could not be resolved');
  const ref = { unit, call, frame };
  if (isServerDelayCall(context, ref)) return serverShape;
  if (calleeText(unit, call) === 'Math.random') return { ...randomShape, spread: 1 };
  const settingText = settingTextOf(ref);
  if (settingText !== undefined) return durationTextShape(settingText);

  const targets = callees(context.program, ref);
  const shapes = targets.map((callee) => calleeShape(context, ref, callee));
  const resolved = shapes.filter(({ growthUnknown }) => growthUnknown === undefined);
  if (resolved.length === 0 && isFixedSetting(context, result)) return fixedShape;
  // Of several possible callees, those with a known growth decide.
  const alternatives = resolved.length > 0 ? resolved : shapes;
  const areMethods = targets.every((callee) => callee.is === 'function' && factsOf(callee.fn)?.kind === 'method');
  return areMethods ? polymorphicShape(alternatives) : worstShape(alternatives);
}

/** The key in `config.get('retry.delay')`, or the duration in `ms('5s')`. Such a call returns the same value for every attempt. */
function settingTextOf({ unit, call }: CallRef): string | undefined {
  const key = unit.argument(call, 0);
  return key?.kind === 'constant' && typeof key.value === 'string' && DURATION_SETTING_GETTER.test(calleeText(unit, call))
    ? key.value
    : undefined;
}

/** `strategy.nextDelay(attempt)`: the shape is known only if all implementations of the method agree. */
function polymorphicShape(shapes: readonly Shape[]): Shape {
  const [first] = shapes;
  const agree = first === undefined || shapes.every((shape) => sameGrowthAndJitter(shape, first));
  return agree ? worstShape(shapes) : unknownShape('the class that computes the delay is chosen elsewhere');
}

function calleeShape(context: ShapeContext, ref: CallRef, callee: Callee): Shape {
  switch (callee.is) {
    case 'operation':
      if (callee.operation.is === 'random') return callee.operation.takesRange ? rangeShape(context, ref) : randomShape;
      if (isClockOperation(callee)) return unknownShape(DELAY_READS_CLOCK);
      return unresolvedCallShape(context, ref, callee.library.title);
    case 'builtin':
      return builtinShape(context, ref, callee.name);
    case 'function':
      return functionShape(context, ref, callee.fn);
    case 'external':
      return unresolvedCallShape(context, ref, callee.package);
    case 'parameter': {
      const shapes = implementedMethods(context.program, callee.value).map((method) => functionShape(context, ref, method));
      return shapes.length === 0 ? unknownShape('the caller passes the delay function') : polymorphicShape(shapes);
    }
    default:
      return unresolvedCallShape(context, ref, 'an unresolved function');
  }
}

/** `randomInt(min, max)` is taken as `Math.random() * max`. */
function rangeShape(context: ShapeContext, ref: CallRef): Shape {
  const max = ref.call.arguments.slice(0, 2).findLast(({ value }) => typeof literalAt(ref.unit, value) !== 'boolean');
  return max === undefined ? randomShape : product({ ...randomShape, spread: 1 }, context.shapeOf({ ...ref, id: max.value }));
}

function unresolvedCallShape(context: ShapeContext, ref: CallRef, calleeLabel: string): Shape {
  const receivesAttempt = ref.call.arguments.some(({ value }) => dependsOnIteration(context, { ...ref, id: value }));
  return unknownShape(`${calleeLabel} ${receivesAttempt ? 'computes' : 'returns'} the delay`);
}

// The name of a built-in method starts with a dot.
const RANDOM_SOURCE = /^(Math\.random|crypto\.randomUUID|(crypto)?\.(randomInt|getRandomValues|randomBytes))$/;
const NUMBER_CONVERSION = /^(Math\.(round|ceil|abs|fround)|Number|(Number\.)?(parseInt|parseFloat)|BigInt)$/;
const ELEMENT_ACCESS = /^\.(at|shift|pop)$/;

function builtinShape(context: ShapeContext, ref: CallRef, name: string): Shape {
  const argumentShapes = (): Shape[] => ref.call.arguments.map(({ value }) => context.shapeOf({ ...ref, id: value }));
  if (name === 'Math.floor' || name === 'Math.trunc') return roundedDown(argumentShapes()[0] ?? fixedShape);
  if (RANDOM_SOURCE.test(name)) return randomShape;
  if (NUMBER_CONVERSION.test(name)) return argumentShapes()[0] ?? fixedShape;
  if (name === 'Math.min' || name === 'Math.max') {
    // The growing argument is the delay, in whichever position it is written.
    const [delay = fixedShape, ...bounds] = argumentShapes().sort((a, b) => Number(grows(b)) - Number(grows(a)));
    return bounds.reduce(name === 'Math.min' ? minimum : maximum, delay);
  }
  if (name === 'Math.pow') {
    const [base = fixedShape, exponent = fixedShape] = argumentShapes();
    return power(base, exponent);
  }
  if (name === 'Math.exp') {
    const [exponent = fixedShape] = argumentShapes();
    const first = exponent.first === undefined ? undefined : Math.exp(exponent.first);
    return grows(exponent)
      ? { ...fixedShape, random: exponent.random, growth: 'exponential', shrinks: mayShrink(exponent), first }
      : exponent;
  }
  if (name === 'Math.sqrt' || name === 'Math.log' || name === 'Math.log2') {
    const [operand = fixedShape] = argumentShapes();
    return grows(operand) ? { ...operand, growth: 'other' } : operand;
  }
  const receiver = ref.unit.receiverId(ref.call);
  if (receiver === undefined) return unknownShape(`what ${name} gives`);
  if (ELEMENT_ACCESS.test(name)) return listShape(context, { ...ref, id: receiver }, { fromEnd: name === '.pop' });
  return unresolvedCallShape(context, ref, `${name.slice(1)}()`);
}
