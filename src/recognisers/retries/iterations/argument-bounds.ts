/**
 * Recognises a recursion that retries only once, because the arguments of the recursive call make its own guard fail:
 * `if (!isRetry) return request(url, true)`. `truth` is the outcome of the guard that leads to the retry.
 */
import { passedArgument } from '../../../link/dataflow/index.ts';
import { sameValue, type ValueId } from '../../../link/ir/index.ts';
import { possibleValuesOf, type Program, type Ref } from '../../../link/values/index.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { asPrimitive, asPropertyRead, isEqualityOperator, type Expression, type Primitive } from '../conditions/expressions.ts';
import { optionInNextCall } from './changes.ts';
import { nextArgument, parameterKey, type Iteration } from './iteration.ts';
import { compareNumbers } from './numbers.ts';

/** Whether the recursive call inverts a flag: `request(url, true)`, `build({ ...options, incremental: false })`. */
export function nextCallFlipsFlag(program: Program, flag: Ref, truth: boolean, iteration: Iteration): boolean {
  const next = valueInNextCall(program, flag, iteration);
  if (next === undefined) return false;
  const constant = constantOf(program, next);
  if (constant !== undefined) return Boolean(constant) !== truth;
  // An error is truthy: `next(error)` ends a function that starts with `if (error) return done(error)`.
  return !truth && next !== 'omitted' && isCaughtOrPassedError(next);
}

function isCaughtOrPassedError({ unit, id }: Ref): boolean {
  const kind = unit.value(id)?.kind;
  return (kind === 'caught' || kind === 'parameter') && dependsOnError(unit, id);
}

/** Whether the recursive call inverts a comparison: `if (attempt >= max) throw error; return load(id, max)`. */
export function nextCallFlipsComparison(program: Program, ref: Ref, truth: boolean, iteration: Iteration): boolean {
  const test = ref.unit.value(ref.id);
  if (test?.kind !== 'binary') return false;
  const next = valueInNextCall(program, { ...ref, id: test.left }, iteration);
  return next !== undefined && evaluateComparison(program, next, test.operator, { ...ref, id: test.right }) === !truth;
}

/** The value of a parameter, or of one of its properties, in the recursive call. Undefined if it is unresolved. */
function valueInNextCall(program: Program, ref: Ref, iteration: Iteration): Ref | 'omitted' | undefined {
  const value = ref.unit.value(ref.id);
  switch (value?.kind) {
    case 'default': {
      const next = valueInNextCall(program, { ...ref, id: value.value }, iteration);
      const takesDefault = next === 'omitted' || (next !== undefined && program.evaluate(next).is === 'undefined');
      return takesDefault ? { ...ref, id: value.fallback } : next;
    }
    case 'choice':
      return defaultedValueInNextCall(program, ref, value, iteration);
    case 'member':
      return optionInNextCall(ref, { ...value, object: copiedObject(program, ref, value) ?? value.object }, iteration);
    case 'parameter': {
      if (iteration.omittedParameters?.has(parameterKey(ref.unit, value.function, value.index)) === true) return 'omitted';
      const next = nextArgument(iteration, ref.unit, value);
      if (next !== undefined) return next === 'counter' ? undefined : next;
      // The guard is in a helper, so continue with the argument that the helper received.
      const argument = passedArgument(ref);
      const forwarded = argument && valueInNextCall(program, argument, iteration);
      return forwarded === 'omitted' ? undefined : forwarded;
    }
    default:
      return undefined;
  }
}

/** `options.again ?? true` and `again || false`, if the recursive call passes a constant or nothing. */
function defaultedValueInNextCall(
  program: Program,
  ref: Ref,
  choice: Expression<'choice'>,
  iteration: Iteration,
): Ref | 'omitted' | undefined {
  if (choice.operator !== '??' && choice.operator !== '||') return undefined;
  const [given, fallback] = choice.options;
  const next = valueInNextCall(program, { ...ref, id: given }, iteration);
  const passed = next === undefined ? undefined : constantOf(program, next);
  if (passed === undefined) return undefined;
  const keepsPassed = choice.operator === '??' ? passed !== null : Boolean(passed);
  if (keepsPassed) return next;
  // A fallback that is no constant may have another value in the next call.
  return constantOf(program, { ...ref, id: fallback }) === undefined ? undefined : { ...ref, id: fallback };
}

/**
 * `change` in `normalise(change).stage`. A synchronous function of one object is assumed to keep a property of that name,
 * unless it is seen to replace it with a constant.
 */
function copiedObject(program: Program, ref: Ref, { object }: Expression<'member'>): ValueId | undefined {
  const [source, ...others] = ref.unit.callOf(object)?.arguments ?? [];
  if (source === undefined || others.length > 0) return undefined;
  const read = program.evaluate(ref);
  const withoutDefault = read.is === 'choice' && read.fallback ? read.options.slice(0, -1) : possibleValuesOf(read);
  return withoutDefault.some(({ is }) => is === 'constant') ? undefined : source.value;
}

/** An argument of one of these kinds is assumed to be neither null nor undefined. */
const NON_NULLISH_KINDS = new Set(['constant', 'bigint', 'object', 'array', 'template', 'function', 'binary', 'result']);

function evaluateComparison(program: Program, left: Ref | 'omitted', operator: string, right: Ref): boolean | undefined {
  const isSelfComparison = left !== 'omitted' && left.unit === right.unit && sameValue(left.unit, left.id, right.id);
  // `max >= max` has the same result for any number, so zero stands in for it.
  if (isSelfComparison) return compareNumbers(operator, 0, 0);
  const leftValue = constantOf(program, left);
  const rightValue = constantOf(program, right);
  if (typeof leftValue === 'number' && typeof rightValue === 'number') return compareNumbers(operator, leftValue, rightValue);
  if (!isEqualityOperator(operator)) return undefined;
  if (rightValue === undefined) return left !== 'omitted' && areDistinctEnumMembers(left, right) ? operator.startsWith('!') : undefined;
  if (leftValue !== undefined) return (leftValue === rightValue) === operator.startsWith('=');
  const isNonNullish = left !== 'omitted' && NON_NULLISH_KINDS.has(left.unit.value(left.id)?.kind ?? '');
  return rightValue === null && isNonNullish ? operator.startsWith('!') : undefined;
}

/** `Stage.Booked` and `Stage.Dropped`, where `Stage` is imported and unresolved. */
function areDistinctEnumMembers({ unit, id }: Ref, other: Ref): boolean {
  const [first, second] = [asPropertyRead(unit, id), asPropertyRead(other.unit, other.id)];
  if (first === undefined || second === undefined || unit !== other.unit || first.property === second.property) return false;
  return unit.value(first.object)?.kind === 'import' && sameValue(unit, first.object, second.object);
}

function constantOf(program: Program, argument: Ref | 'omitted'): Primitive | undefined {
  return argument === 'omitted' ? null : asPrimitive(program.evaluate(argument));
}
