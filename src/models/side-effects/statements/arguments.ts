/** Tells the arguments of an ORM call apart: the entity, the options and the rest. */
import type { ArgumentFacts } from '../../../catalog/index.ts';
import type { MethodChange } from '../../../link/program-facts.ts';
import { fieldsOf, libraryCallees } from '../../../link/values/index.ts';
import type { CallRef, Field, OperationCallee, Program, Ref } from '../../../link/values/index.ts';
import { argumentsAt } from './callback-uses.ts';
import type { Access } from './operation.ts';

export function argumentFactsOf({ library, on }: OperationCallee): ArgumentFacts {
  // A model class has the kind of its base class, `Model`.
  const kind = on?.kind ?? '';
  return library.kinds[library.kinds[kind]?.extends ?? kind]?.arguments ?? {};
}

/** Leaves out `Card` in `manager.findOneBy(Card, { id })`. */
export function argumentsAfterEntity(ref: CallRef, callee: OperationCallee): readonly Ref[] {
  return argumentsAt(ref).slice(argumentFactsOf(callee).entityFirst === true && ref.call.arguments.length > 1 ? 1 : 0);
}

/** The options that the library reads. Sequelize ignores those of `findOne({ where }, { lock })`. */
export function optionsOf(program: Program, ref: CallRef): readonly Field[] {
  const [position] = libraryCallees(program, ref).flatMap((callee) => argumentFactsOf(callee).options?.[callee.name] ?? []);
  const isUnknown = position === undefined || ref.call.arguments.some(({ spread }) => spread);
  return argumentsAt(ref).flatMap((value, index) => (isUnknown || index === position ? fieldsOf(program, value) : []));
}

/** Whether the method applies a filter on this column. Mongoose's `findByIdAndUpdate({ _id, status }, …)` ignores `status`. */
export function appliesTest(callee: OperationCallee, column: string): boolean {
  const { byId } = argumentFactsOf(callee);
  return byId?.methods.includes(callee.name) !== true || column === byId.field;
}

/** Whether the filter may be tested only by an earlier SELECT, so that two writers can both pass it. */
export function maySelectFirst({ ref, callee, statement: { chain, condition } }: Access): boolean {
  const { always = [], unlessUnique = [] } = argumentFactsOf(callee).selectsFirst ?? {};
  if (!unlessUnique.includes(callee.name)) return always.includes(callee.name);
  const namesId = condition.some(
    ({ name, operator, optional }) => name === 'id' && optional !== true && (operator === 'where' || operator === 'eq'),
  );
  return !namesId && !chain.some((call) => ref.unit.methodName(call) === 'whereUnique');
}

/** The method to use instead, if a test that is added to the filter of this write would not stop a second writer. */
export function conditionalUpdateFor(access: Access): MethodChange | undefined {
  const { name: used } = access.callee;
  const { byId, conditionalUpdate: advised } = argumentFactsOf(access.callee);
  const skipsFilter = byId?.methods.includes(used) === true || maySelectFirst(access);
  return skipsFilter && advised !== undefined ? { used, advised } : undefined;
}
