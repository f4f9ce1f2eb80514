/** The shape of a variable, field or parameter that each iteration updates: `delay *= 2`, `retry(delay + 100)`. */
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import type { Ref } from '../../../link/values/index.ts';
import type { Expression } from '../conditions/expressions.ts';
import { nextArgument } from '../iterations/iteration.ts';
import type { Change } from '../iterations/updates.ts';
import type { ShapeContext } from './context.ts';
import { fixedShape, type Shape } from './shape.ts';

const GROWTH_BY_UPDATE: Record<Change['kind'], Shape['growth']> = { added: 'linear', multiplied: 'exponential', other: 'other' };

/** The delay is random if any update is: `delay = delay * 2 + Math.random()`. */
export function updatedShape(context: ShapeContext, ref: Ref, change: Change): Shape {
  const random = updatesOf(context, ref).some((update) => !context.isInProgress(update) && context.shapeOf(update).random);
  return { ...fixedShape, random, growth: GROWTH_BY_UPDATE[change.kind], shrinks: change.shrinks === true };
}

/** The argument that the recursive call passes for a parameter. */
export function nextArgumentRef({ iteration }: ShapeContext, unit: FileUnit, parameter: Expression<'parameter'>): Ref | undefined {
  const next = nextArgument(iteration, unit, parameter);
  return next === 'counter' ? undefined : next;
}

function updatesOf(context: ShapeContext, ref: Ref): readonly Ref[] {
  const value = ref.unit.value(ref.id);
  if (value?.kind === 'merge' || value?.kind === 'variable') {
    const reassignments = ref.unit.binding(value.binding)?.writes.slice(1) ?? [];
    return reassignments.map((write) => ({ ...ref, id: write.value }));
  }
  if (value?.kind === 'member') {
    return [...ref.unit.index.memberWrites]
      .flatMap(([object, writes]) => (isSameValueOrThis(ref.unit, object, value.object) ? writes : []))
      .flatMap(({ property, event }) => (property === value.property && event.value !== undefined ? [{ ...ref, id: event.value }] : []));
  }
  const argument = value?.kind === 'parameter' ? nextArgumentRef(context, ref.unit, value) : undefined;
  return argument === undefined ? [] : [argument];
}

/** Unlike `sameValue`, this distinguishes the `this` of two classes. */
function isSameValueOrThis(unit: FileUnit, a: ValueId, b: ValueId): boolean {
  const [first, second] = [unit.value(a), unit.value(b)];
  return a === b || (first?.kind === 'this' && second?.kind === 'this' && first.class === second.class);
}
