/** The shape of a delay that the attempt number selects: `attempt < 3 ? 100 : 1000`, or a function with one `return` for each step. */
import { equalitiesOf, isNegation, sameValue, type Enclosure, type Equality, type Guard } from '../../../link/ir/index.ts';
import type { Ref } from '../../../link/values/index.ts';
import { impliesEqual, isComparisonOperator, isEqualityOperator } from '../conditions/expressions.ts';
import type { ShapeContext } from './context.ts';
import { grows, isZero, mayShrink, worstShape, type Shape } from './shape.ts';

/** One of the alternative delays, with the conditions that select it. */
export interface DelayStep {
  readonly shape: Shape;
  readonly guards: readonly Guard[];
  /** The regions around its `return`, which may include a switch. */
  readonly enclosures?: readonly Enclosure[];
}

/** The file and call context of the guards. */
type Scope = Pick<Ref, 'unit' | 'frame'> & Pick<ShapeContext, 'shapeOf'>;

/** `attempt === 2` is read as a test for an early attempt. A higher number may be the last attempt. */
const HIGHEST_EARLY_ATTEMPT = 2;

/** Fixed steps count as backoff only if later attempts get the longer ones. `steps` are in source order. */
export function steppedShape(scope: Scope, steps: readonly DelayStep[]): Shape {
  const shapes = steps.map(({ shape }) => shape);
  if (shapes.some(grows)) return { ...worstShape(shapes.filter(grows)), ...(dropsAfterGrowth(scope, steps) && { shrinks: true }) };
  const worst = worstShape(shapes);
  if (!differInLength(shapes) || worst.growthUnknown !== undefined) return worst;
  // `attempt === 0 ? 0 : 1000` only skips one wait, which is no evidence of growth.
  const waits = steps.filter(({ shape }) => !isZero(shape));
  const ascends =
    differInLength(waits.map(({ shape }) => shape)) &&
    waits.every((step, index) => waits.slice(index + 1).every((next) => areAscending(scope, step, next)));
  return { ...worst, growth: 'other', shrinks: !ascends };
}

function differInLength(shapes: readonly Shape[]): boolean {
  return shapes.some(({ first }) => first !== shapes[0]?.first);
}

/** Whether the shorter of two steps is known to be used before the longer one. */
function areAscending(scope: Scope, step: DelayStep, next: DelayStep): boolean {
  const [length, nextLength] = [step.shape.first, next.shape.first];
  if (length === undefined || nextLength === undefined) return false;
  if (length === nextLength) return true;
  const isShorter = length < nextLength;
  return isUsedBefore(scope, step, next) === isShorter;
}

/** `attempt < 3 ? 100 * 2 ** attempt : 5` ends on a fixed step that is shorter than its first delay. */
function dropsAfterGrowth(scope: Scope, steps: readonly DelayStep[]): boolean {
  const growing = steps.filter(({ shape }) => grows(shape));
  // 0 and -1 usually tell the caller to stop. A shape does not record the sign.
  const fixed = steps.filter(({ shape }) => !grows(shape) && (shape.first ?? 0) > 1);
  return growing.some((step) =>
    fixed.some((later) => (later.shape.first ?? 0) < (step.shape.first ?? 0) && isUsedBefore(scope, step, later) === true),
  );
}

/** Undefined if the order is unknown. */
function isUsedBefore(scope: Scope, step: DelayStep, next: DelayStep): boolean | undefined {
  const selector = step.guards.find(({ test, wanted }) => !next.guards.some((guard) => guard.test === test && guard.wanted === wanted));
  return isLabelledBefore(scope, step, next) ?? (selector && selectsEarlyAttempts(scope, selector));
}

/** Orders steps that are selected by `attempt === 3` or `case 3:`. */
function isLabelledBefore(scope: Scope, step: DelayStep, next: DelayStep): boolean | undefined {
  const { unit, frame, shapeOf } = scope;
  const numberOf = (one: Equality | undefined): number | undefined => one && shapeOf({ unit, frame, id: one.label }).first;
  const [own, other] = [labelsOf(scope, step, { selects: true }).at(-1), labelsOf(scope, next, { selects: true }).at(-1)];
  if (
    own === undefined ||
    grows(shapeOf({ unit, frame, id: own.label })) ||
    (other !== undefined && !sameValue(unit, own.subject, other.subject))
  )
    return undefined;
  // If the labels start at the low numbers, the default and the code after them get the high ones.
  const startsLow = [...labelsOf(scope, step, { selects: true }), ...labelsOf(scope, step, { selects: false })].some(
    (one) => (numberOf(one) ?? Infinity) <= HIGHEST_EARLY_ATTEMPT,
  );
  const [label, nextLabel] = [numberOf(own), numberOf(other) ?? (startsLow ? Infinity : undefined)];
  if (label === undefined || nextLabel === undefined || label === nextLabel) return undefined;
  return selectsStartOfCount(scope, { unit, frame, id: own.subject }, label < nextLabel);
}

/** The labels that select the step, or those that select another. */
function labelsOf(
  { unit }: Scope,
  { guards, enclosures = [] }: DelayStep,
  { selects }: { readonly selects: boolean },
): readonly Equality[] {
  const cases = enclosures.flatMap(({ region, block }) =>
    region.kind === 'switch'
      ? region.cases.flatMap(({ test, body }) =>
          test !== undefined && (body === block) === selects ? { subject: region.subject, label: test } : [],
        )
      : [],
  );
  return [...guards.flatMap(({ test, wanted }) => equalitiesOf(unit.facts, test, wanted === selects)), ...cases];
}

/** True for `attempt < 3`, false for `attempt >= 3` and `retriesLeft < 3`, and undefined if the guard implies no order. */
function selectsEarlyAttempts(scope: Scope, { test, wanted }: Guard): boolean | undefined {
  const { unit, frame, shapeOf } = scope;
  const value = unit.value(test);
  if (isNegation(value)) return selectsEarlyAttempts(scope, { test: value.operand, wanted: !wanted });
  // A bare `attempt` is false only at zero.
  if (value?.kind !== 'binary') return selectsStartOfCount(scope, { unit, frame, id: test }, !wanted);
  if (!isComparisonOperator(value.operator)) return undefined;
  const left = { unit, frame, id: value.left };
  const right = { unit, frame, id: value.right };
  const [counter, limit] = grows(shapeOf(left)) ? [left, shapeOf(right)] : [right, shapeOf(left)];
  if (grows(limit)) return undefined;
  if (isEqualityOperator(value.operator)) {
    const isLow = limit.first !== undefined && limit.first <= HIGHEST_EARLY_ATTEMPT;
    return isLow ? selectsStartOfCount(scope, counter, impliesEqual(value.operator, wanted)) : undefined;
  }
  const isTrueBelowLimit = value.operator.startsWith(counter === left ? '<' : '>');
  return selectsStartOfCount(scope, counter, isTrueBelowLimit === wanted);
}

/** A counter starts at its low values, unless it counts down. `attempt % 2` and `attempt > 1 && isBusy` are not counters. */
function selectsStartOfCount({ shapeOf }: Scope, counter: Ref, selectsLowValues: boolean): boolean | undefined {
  const value = counter.unit.value(counter.id);
  const isPeriodic = value?.kind === 'binary' && ['%', '&'].includes(value.operator);
  const shape = shapeOf(counter);
  return isPeriodic || !grows(shape) ? undefined : selectsLowValues !== mayShrink(shape);
}
