/** Relates values to their types: widening, element types, and the fallback to a declared type when evaluation fails. */
import { choose, possibleValuesOf, recursive, type Abstract, type LibraryValue } from './abstract.ts';

/**
 * Whether the value or type identifies the code behind it: a project class or its instance, or a value of one catalogued library. Built-in
 * types (`AbortSignal`, `typeof fetch`) do not, because such a value could come from anywhere.
 */
export function identifiesOrigin(typed: Abstract): boolean {
  if (typed.is === 'choice') return isOfOneLibrary(typed.options);
  if (typed.is !== 'library') return typed.is === 'instance' || typed.is === 'class';
  return typed.library.category !== 'runtime' && !Object.values(typed.library.globals ?? {}).includes(typed.kind);
}

/** Whether all alternatives belong to the same library: `Knex | Knex.Transaction`. */
function isOfOneLibrary(options: readonly Abstract[]): boolean {
  const libraries = new Set(options.map((one) => (one.is === 'library' && identifiesOrigin(one) ? one.library : undefined)));
  return libraries.size === 1 && !libraries.has(undefined);
}

/** The element type of a collection, from its annotation or from the library call that returned it. Undefined if it is unknown. */
export function elementOf(collection: Abstract): Abstract | undefined {
  if (collection.is === 'list') return collection.of;
  if (collection.is === 'unknown') return collection.type && elementOf(collection.type);
  if (collection.is === 'library') return elementOfLibrary(collection);
  return collection.is === 'parameter' && collection.type?.is === 'list' ? collection.type.of : undefined;
}

/** An element of a library's collection, such as a row of a query result. */
function elementOfLibrary(value: LibraryValue): Abstract | undefined {
  const kind = value.library.kinds[value.kind]?.each;
  return kind === undefined ? undefined : { ...value, kind, from: value };
}

/** Whether the value is known only by its structure. Its members may still resolve to clients or functions. */
export function isStructuralType(value: Abstract): boolean {
  return value.is === 'interface' || value.is === 'typed' || value.is === 'like';
}

/** Widens a value to its type, keeping only what holds for every value of that type. Undefined if no alternative has a useful type. */
export function widenToType(value: Abstract): Abstract | undefined {
  const types = possibleValuesOf(value).flatMap((one): readonly Abstract[] => {
    if (one.is === 'unknown' || one.is === 'parameter') return one.type === undefined ? [] : [one.type];
    if (one.is === 'object' || one.is === 'namespace' || one.is === 'merged') return [{ is: 'like', value: one }];
    return one.is === 'function' || isStructuralType(one) || identifiesOrigin(one) ? [one] : [];
  });
  return types.length === 0 ? undefined : choose(types);
}

export function asNumber(value: Abstract | undefined): number | undefined {
  return value?.is === 'constant' && typeof value.value === 'number' ? value.value : undefined;
}

export function isNullish(value: Abstract): boolean {
  return value.is === 'undefined' || (value.is === 'constant' && value.value === null);
}

/**
 * Whether the value is unknown and has no declared type.
 * A choice qualifies if at least one alternative does and the remaining alternatives are null or undefined.
 */
export function isUnresolvedAndUntyped(value: Abstract): boolean {
  if (value.is === 'choice')
    return value.options.some(isUnresolvedAndUntyped) && value.options.every((one) => isUnresolvedAndUntyped(one) || isNullish(one));
  return value.is === 'unknown' && value !== recursive && value.type === undefined;
}

/**
 * Falls back to the declared type if the value is unresolved. A library type replaces the value if `identifiesOrigin` accepts it.
 * A project type is only recorded on the unknown value. The value may still be undefined, so `if (value)` could go either way.
 */
export function orDeclared(given: Abstract, declared: () => Abstract | undefined): Abstract {
  const type = isUnresolvedAndUntyped(given) ? declared() : undefined;
  if (type === undefined) return given;
  if (possibleValuesOf(type).some(({ is }) => is === 'library')) return identifiesOrigin(type) ? type : given;
  return choose(possibleValuesOf(given).map((one) => (one.is === 'unknown' ? { ...one, type } : one)));
}
