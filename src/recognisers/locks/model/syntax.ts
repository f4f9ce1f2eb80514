/** Shorthands for reading calls, names and literals. A missing name is the empty string, so patterns can be tested on it. */
import { arrayElements, isSameSyntax, literalProperties, nearestFunctionName } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { textOf, variableNamesOf, type CallRef } from '../../../link/values/index.ts';

/** The name of the nearest named function around a call. */
export function enclosingFunctionName({ unit, call }: CallRef): string {
  return nearestFunctionName(unit, call.function) ?? '';
}

/** The name of a value and of the variables that hold it: `ttl` and `leaseMs` in `const leaseMs = options.ttl`. */
export function nameAndAliases(unit: FileUnit, id: ValueId | undefined): readonly string[] {
  return [unit.identifier(id) ?? '', ...variableNamesOf(unit, id)];
}

/** The names of a value, its text if it is a string, and its keys if it is an object literal. */
export function valueWords(unit: FileUnit, id: ValueId): readonly string[] {
  return [...nameAndAliases(unit, id), textOf(unit.value(id)) ?? '', ...literalProperties(unit, id).map(({ key }) => key)];
}

/** The elements of an array literal, or else the value itself. */
export function elementsOrSelf(unit: FileUnit, id: ValueId): readonly ValueId[] {
  return arrayElements(unit, id) ?? [id];
}

/** The text of the first argument, if that is a string or a template. */
export function firstArgumentText(unit: FileUnit, call: CallEvent): string {
  return textOf(unit.argument(call, 0)) ?? '';
}

/** `this.lock.acquire()` and `this.lock.release()`. */
export function hasSameReceiver(unit: FileUnit, a: CallEvent, b: CallEvent): boolean {
  const [first, second] = [unit.receiverId(a), unit.receiverId(b)];
  return first !== undefined && second !== undefined && isSameSyntax(unit, first, second);
}
