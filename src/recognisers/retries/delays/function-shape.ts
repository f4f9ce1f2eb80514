/** The shape of a delay that a project function computes, such as `backoff(attempt)`. It combines the shapes of the returned values. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { enclosuresOf, guardOfArm, guardsOf, testOfRegion, type Enclosure, type Guard, type ReturnEvent } from '../../../link/ir/index.ts';
import { possibleValuesOf, returnsOf, truthAssumingDefaults, truthOf } from '../../../link/values/index.ts';
import type { CallRef, FunctionValue, Ref } from '../../../link/values/index.ts';
import { isUnresolvedValue } from '../../../models/settings/index.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { OPTION_SELECTS_DELAY, selectedByOption, stringComparison } from './choice-shape.ts';
import { dependsOnIteration, type ShapeContext } from './context.ts';
import { DELAY_FROM_ATTEMPT, grows, serverShape, unknownShape, withPlainBranch, worstShape, type Shape } from './shape.ts';
import { steppedShape, type DelayStep } from './stepped-shape.ts';

/** The callee's file, with the arguments of the call. */
type Scope = Pick<Ref, 'unit' | 'frame'>;

/** A return statement, with the branches and other regions around it. */
interface Return {
  readonly value: ReturnEvent['value'];
  readonly enclosures: readonly Enclosure[];
  readonly guards: readonly Guard[];
}

export function functionShape(context: ShapeContext, call: CallRef, fn: FunctionValue): Shape {
  const facts = factsOf(fn);
  const frame = context.program.frame(fn, call);
  if (facts === undefined || frame === undefined) return unknownShape('the delay is computed recursively');
  if (facts.body.length === 0) return unknownShape(`${facts.name ?? 'the function'} has no body here`);
  const scope = { unit: fn.unit, frame };
  const stepsOf = (returns: readonly Return[]): (DelayStep & { readonly duration: Ref })[] =>
    returns.flatMap(({ value, ...position }) =>
      value === undefined ? [] : [{ shape: context.shapeOf({ ...scope, id: value }), duration: { ...scope, id: value }, ...position }],
    );
  const shapesOf = (returns: readonly Return[]): Shape[] => stepsOf(returns).map(({ shape }) => shape);

  // `returnedValues` does not give the conditions of each `return`.
  const allReturns = returnsOf(context.program, facts).map((event) => ({
    value: event.value,
    enclosures: enclosuresOf(facts.body, event),
    guards: guardsOf(facts.body, event),
  }));
  if (conditionsOf(scope, allReturns).some((test) => testsUnresolvedStrategy(context, test))) return selectedByOption(shapesOf(allReturns));
  const reachable = reachableReturns(context, scope, allReturns);
  const conditions = conditionsOf(scope, reachable);
  const hasSeveralResults = reachable.filter(({ value }) => value !== undefined).length > 1;
  const steps = stepsOf(reachable);
  const isStepped = hasSeveralResults && conditions.some((test) => dependsOnIteration(context, test));
  const whole = isStepped
    ? steppedShape({ ...scope, shapeOf: context.shapeOf }, steps)
    : combineReturns(
        context,
        steps.map(({ shape }) => shape),
        conditions,
      );
  return withPlainBranch(whole, steps);
}

/** The conditions that select among the returned values. */
function conditionsOf(scope: Scope, returns: readonly Return[]): readonly Ref[] {
  return returns
    .flatMap(({ value, enclosures }) => (value === undefined ? [] : enclosures))
    .flatMap(({ region }) => testOfRegion(region) ?? [])
    .map((id) => ({ ...scope, id }));
}

/** `options.backoff === 'exponential'`, where the value of the option is unresolved. */
function testsUnresolvedStrategy({ program }: ShapeContext, test: Ref): boolean {
  const comparison = stringComparison(test);
  if (comparison === undefined || comparison.negated || dependsOnError(test.unit, comparison.subject.id)) return false;
  return possibleValuesOf(program.evaluate(comparison.subject)).some(isUnresolvedValue);
}

/** In `if (jitter) return randomised; return plain;` a resolved `jitter` leaves only one return reachable. */
function reachableReturns(context: ShapeContext, scope: Scope, returns: readonly Return[]): readonly Return[] {
  // Undefined means that the region may or may not run.
  const isEntered = (enclosure: Enclosure): boolean | undefined => {
    const guard = guardOfArm(enclosure);
    if (guard === undefined || dependsOnIteration(context, { ...scope, id: guard.test })) return undefined;
    const truth = truthOf(context.program.evaluate({ ...scope, id: guard.test }));
    return truth === undefined ? undefined : truth === guard.wanted;
  };
  const reachable: Return[] = [];
  for (const statement of returns) {
    const entered = statement.enclosures.map(isEntered);
    if (!entered.includes(false)) reachable.push(statement);
    const alwaysReturns = entered.every((truth) => truth === true);
    if (alwaysReturns) break;
  }
  return reachable;
}

function combineReturns(context: ShapeContext, shapes: readonly Shape[], conditions: readonly Ref[]): Shape {
  if (shapes.length === 0) return unknownShape('the delay function returns nothing');

  // `if (retryAfter) return retryAfter; return 1000;`
  const setByClient = shapes.filter(({ fromServer }) => !fromServer);
  if (setByClient.length < shapes.length && !setByClient.some(grows)) return serverShape;

  // `if (error.delay) return error.delay; return 2 ** attempt;`: the backoff lacks jitter whatever the error holds.
  const computed = setByClient.filter(({ growthUnknown }) => growthUnknown !== DELAY_FROM_ATTEMPT);
  if (computed.length > 0 && computed.every((shape) => grows(shape) && !shape.random)) return worstShape(computed);

  // `if (max <= min) return min; return random(min, max);`: nothing shows that the return without jitter is ever taken.
  const isPartlyRandom = shapes.some(({ random }) => random) && setByClient.some(({ random }) => !random);
  const isUnresolved = (test: Ref): boolean =>
    !dependsOnError(test.unit, test.id) && truthAssumingDefaults(context.program.evaluate(test)) === undefined;
  const worst = worstShape(shapes);
  return isPartlyRandom && conditions.every(isUnresolved) ? { ...worst, jitterUnknown: OPTION_SELECTS_DELAY } : worst;
}
