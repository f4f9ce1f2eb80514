/** Methods that return a type parameter of their class: `unwrap(): T`, called on a `Traced<Orders>`. */
import type { TypeFacts, ValueId } from '../../extract/file-facts.ts';
import { classAround } from '../ir/class-around.ts';
import type { Abstract, CallRef, FunctionValue } from './abstract.ts';
import { annotationsIn } from './annotations.ts';
import type { Program } from './program.ts';
import { typedValue } from './typed.ts';

/** Resolves a method's result to the type argument in the receiver's annotation: `Orders` for `Traced<Orders>`. */
export function resultByTypeArgument(program: Program, ref: CallRef, fn: FunctionValue): Abstract | undefined {
  const method = fn.unit.function(fn.function);
  const parameters = fn.unit.class(method?.class)?.typeParameters;
  const returned = method?.returnType?.text;
  const index = parameters?.findIndex((name) => returned === name || returned === `Promise<${name}>`) ?? -1;
  const type = index < 0 ? undefined : declaredType(ref, ref.unit.receiverId(ref.call) ?? -1);
  const given = type?.arguments[index];
  if (type === undefined || given === undefined) return undefined;
  // A subclass or an alias may order its type parameters differently.
  const named = program.evaluate({ unit: ref.unit, id: type.references[0] ?? -1 });
  const isOwner = named.is === 'class' && named.unit === fn.unit && named.class === method?.class;
  return isOwner ? typedValue(program, ref.unit, given) : undefined;
}

/** The annotation of a parameter, a field of `this` or a variable. */
function declaredType({ unit, call }: CallRef, id: ValueId): TypeFacts | undefined {
  const { values, functions, classes } = unit.facts;
  const value = values[id];
  if (value?.kind === 'parameter') return functions[value.function]?.parameters[value.index]?.type;
  if (value?.kind !== 'member' || values[value.object]?.kind !== 'this') return annotationsIn(unit).get(id);
  return classes[classAround(unit, call.function) ?? -1]?.fields.find(({ name }) => name === value.property)?.type;
}
