/** Methods that a base class runs in a transaction: `run() { return db.transaction(() => this.perform()); }`. */
import { callsWithin, classAround, enclosing, isBefore, methodCalls } from '../../link/ir/index.ts';
import type { CallEvent, ClassFacts, FileUnit, MethodFacts } from '../../link/ir/index.ts';
import { instanceOf, lineage, type InstanceValue, type Program } from '../../link/values/index.ts';
import { isWaitedFor } from '../../models/calls/index.ts';
import { codeOf, type Body, type Opening } from './body.ts';

type BodiesIn = (program: Program, unit: FileUnit) => readonly Body[];
type Ancestor = readonly [InstanceValue, ClassFacts];

/** Each subclass's method is a separate transaction body, because its calls say nothing about other subclasses. */
export function inheritedBodies(program: Program, unit: FileUnit, bodiesIn: BodiesIn): readonly Body[] {
  return unit.facts.classes
    .filter((subclass) => subclass.extends !== undefined)
    .flatMap((subclass) => {
      const ancestry = [...lineage(program, instanceOf(program, unit, subclass.id))];
      return subclass.methods.flatMap((method) => {
        const opening = method.static ? undefined : openingInSuperclass(program, ancestry, method, bodiesIn);
        const [at] = unit.callsIn(method.function);
        return opening === undefined || at === undefined ? [] : [{ opening, at, ...codeOf(unit, method.function) }];
      });
    });
}

/**
 * The opening of the transaction in which superclasses call the method. Undefined unless every such call is waited for, is inside a
 * transaction, and is in a method that no class below replaces.
 */
function openingInSuperclass(
  program: Program,
  ancestry: readonly Ancestor[],
  { name }: MethodFacts,
  bodiesIn: BodiesIn,
): Opening | undefined {
  const openings = ancestry.slice(1).flatMap(([base, facts], index) =>
    callsOnThis(base, name).map((call) => {
      const caller = facts.methods.find((one) => callsWithin(base.unit, one.function).includes(call));
      if (
        caller === undefined ||
        !isWaitedFor({ unit: base.unit, call }) ||
        ancestry.slice(0, index + 1).some((below) => replacesMethod(below, caller.name))
      )
        return undefined;
      const body = bodiesIn(program, base.unit).find(({ calls }) => calls.includes(call));
      return body === undefined || opensConditionally(base.unit, body.at, call) ? undefined : body.opening;
    }),
  );
  return openings.includes(undefined) ? undefined : openings[0];
}

/** Matches `if (atomic) await begin(); await this.perform();`, where it is unknown which subclasses get a transaction. */
function opensConditionally(unit: FileUnit, opens: CallEvent, call: CallEvent): boolean {
  return enclosing(unit, opens).some(({ region }) => region.kind === 'branch' && isBefore(region, call));
}

function callsOnThis({ unit, class: id }: InstanceValue, name: string): readonly CallEvent[] {
  return methodCalls(unit, name)
    .filter(({ call, object }) => unit.value(object)?.kind === 'this' && classAround(unit, call.function) === id)
    .map(({ call }) => call);
}

/** Whether the class overrides the method without calling a method of the same name, such as `super.run()`. */
function replacesMethod([{ unit }, { methods }]: Ancestor, name: string): boolean {
  const override = methods.find((one) => one.name === name);
  return override !== undefined && !callsWithin(unit, override.function).some((call) => unit.callName(call) === name);
}
