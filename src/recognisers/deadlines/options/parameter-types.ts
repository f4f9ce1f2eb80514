/** Uses a parameter's type annotation to show that callers cannot pass a timeout option. */
import type { FileUnit, InterfaceFacts, TypeFacts } from '../../../link/ir/index.ts';
import { typedValue, type ParameterValue, type Program } from '../../../link/values/index.ts';

/** True for `init.signal` in `function request(init: { method: string })`, because the type has no member `signal`. */
export function isExcludedByType(program: Program, { unit, function: id, index, path }: ParameterValue): boolean {
  let shape: Shape | undefined = shapeOfType(program, unit, unit.function(id)?.parameters[index]?.type);
  for (const key of path) {
    if (shape === undefined) return false;
    const member = shape.members.find(({ name }) => name === key);
    if (member === undefined) return true;
    shape = shapeOfType(program, shape.unit, member.type);
  }
  return false;
}

/** The complete list of a type's members, and the file that declares them. */
interface Shape {
  readonly unit: FileUnit;
  readonly members: InterfaceFacts['members'];
}

/** Undefined if the type may have more members than it lists. */
function shapeOfType(program: Program, unit: FileUnit, type: TypeFacts | undefined): Shape | undefined {
  if (type === undefined || type.array || !isSingleType(type)) return undefined;
  const named = type.references.length === 1 && type.members.length === 0 ? typedValue(program, unit, type) : undefined;
  if (named === undefined) return type.references.length === 0 ? closedShape(unit, type.members) : undefined;
  if (named.is !== 'interface') return undefined;
  // TypeScript merges interfaces with the same name.
  const [declaration, ...others] = named.unit.facts.interfaces.filter(({ name }) => name === named.name);
  return declaration === undefined || others.length > 0 || declaration.extends.length > 0
    ? undefined
    : closedShape(named.unit, declaration.members);
}

/** `Options`, `{ … }` or `Options | undefined`, but no other union or intersection. */
function isSingleType({ text }: TypeFacts): boolean {
  const [first = '', ...others] = text.split('|').map((part) => part.trim());
  return (
    others.every((other) => other === 'undefined' || other === 'null') &&
    (/^[\w$]+$/.test(first) || (first.startsWith('{') && !text.includes('&')))
  );
}

/** An empty type accepts any option, and so does a type with an index signature, which is listed as `[]`. */
function closedShape(unit: FileUnit, members: InterfaceFacts['members']): Shape | undefined {
  return members.length === 0 || members.some(({ name }) => name === '[]') ? undefined : { unit, members };
}
