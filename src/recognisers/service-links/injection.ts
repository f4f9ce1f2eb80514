/** The constructor calls and initialisers that fill the fields of a class. */
import { allUnits } from '../../link/callgraph/index.ts';
import { functionBody, returnsOf, type ClassId, type FileUnit } from '../../link/ir/index.ts';
import { classAt, constructionsOf, type CallRef, type Program, type Ref } from '../../link/values/index.ts';

/** `new Client(url)`, and `super(url)` in its subclasses. */
export function constructorCalls(program: Program, home: FileUnit, id: ClassId): readonly CallRef[] {
  const inherited = allUnits(program).flatMap((unit) =>
    unit.facts.classes.flatMap(({ extends: parent, constructor_: constructor }) => {
      if (parent === undefined || constructor === undefined) return [];
      const base = classAt(program, unit, parent);
      const calls = base.is === 'class' && base.unit === home && base.class === id ? unit.index.callsOf.get(constructor) : undefined;
      return (calls ?? []).filter(({ callee }) => unit.value(callee)?.kind === 'super').map((call) => ({ unit, call }));
    }),
  );
  return [...constructionsOf(program, home, id), ...inherited];
}

/** What the getter of this name returns, or the field starts with. */
export function memberValues(unit: FileUnit, id: ClassId, member: string): readonly Ref[] {
  const owner = unit.class(id);
  const getter = owner?.methods.find(({ name, kind }) => name === member && kind === 'getter');
  const returned = returnsOf(functionBody(unit, getter?.function)).map(({ value }) => value);
  return [...returned, owner?.fields.find(({ name }) => name === member)?.initialiser].flatMap((value) =>
    value === undefined ? [] : [{ unit, id: value }],
  );
}
