/** Reads constants, arrays, objects and functions that are written as literals. Nothing is evaluated. */
import type { FunctionFacts, ObjectMember, Value, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from './unit.ts';

/** The value of a literal such as `1000`, `true` or `'jobs'`. Undefined for any other expression or a missing one. */
export function literalAt(unit: FileUnit, id: ValueId | undefined): Extract<Value, { kind: 'constant' }>['value'] | undefined {
  const value = unit.value(id);
  return value?.kind === 'constant' ? value.value : undefined;
}

/** Whether the value is written as exactly this literal. */
export function isLiteral(unit: FileUnit, id: ValueId | undefined, literal: boolean | number): boolean {
  return literalAt(unit, id) === literal;
}

/** The elements of an array literal. Undefined for any other expression. */
export function arrayElements(unit: FileUnit, id: ValueId | undefined): readonly ValueId[] | undefined {
  const array = unit.value(id);
  return array?.kind === 'array' ? array.elements.map(({ value }) => value) : undefined;
}

/** The members of an object literal, including spreads. Empty for any other value. */
export function literalMembers(unit: FileUnit, id: ValueId | undefined): readonly ObjectMember[] {
  const value = unit.value(id);
  return value?.kind === 'object' ? value.members : [];
}

/** The `key: value` members of an object literal. Empty for any other value. */
export function literalProperties(unit: FileUnit, id: ValueId | undefined): readonly Extract<ObjectMember, { kind: 'property' }>[] {
  const literal = unit.value(id);
  return literal?.kind === 'object' ? literal.members.filter((member) => member.kind === 'property') : [];
}

/** The value of one property of an object literal. */
export function literalProperty(unit: FileUnit, id: ValueId | undefined, key: string): ValueId | undefined {
  return literalProperties(unit, id).find((member) => member.key === key)?.value;
}

/** The function literal that a value of this file is. */
export function functionLiteral(unit: FileUnit, id: ValueId | undefined): FunctionFacts | undefined {
  const value = unit.value(id);
  return value?.kind === 'function' ? unit.function(value.function) : undefined;
}

/** The kinds of expression that neither are nor hold a function, whatever their operands are. */
export const PRIMITIVE_KINDS: ReadonlySet<Value['kind'] | undefined> = new Set([
  undefined,
  'constant',
  'undefined',
  'bigint',
  'regexp',
  'template',
  'binary',
  'unary',
]);
