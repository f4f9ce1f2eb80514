/** Small questions about one value of a file: its names, its uses and its position. */
import { spacedWords } from '../../../link/heuristics/index.ts';
import { contains, isSameSyntax, literalAt, usesOfValue } from '../../../link/ir/index.ts';
import type { FileUnit, Span, Value, ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';
import { namesInChain, textOf, variableNamesOf } from '../../../link/values/index.ts';

export const WHOLE_FILE: Span = [0, Number.POSITIVE_INFINITY];

/** The value of a literal, converted to a string. */
export function literalText(unit: FileUnit, id: ValueId | undefined): string | undefined {
  const literal = literalAt(unit, id);
  return literal === undefined ? undefined : String(literal);
}

/** The text of a string or template literal, with `?` for each interpolation. */
export function stringAt(unit: FileUnit, id: ValueId | undefined): string | undefined {
  return textOf(unit.value(id));
}

export function valueKind(unit: FileUnit, id: ValueId | undefined): Value['kind'] | undefined {
  return unit.value(id)?.kind;
}

/** Returns `lockedAt` for `job.lockedAt`, and undefined for a value that is not a property access. */
export function accessedProperty(unit: FileUnit, id: ValueId | undefined): string | undefined {
  return valueKind(unit, id) === 'member' ? unit.identifier(id) : undefined;
}

/** Returns `updatedAt` and `since` for the value in `const since = row.updatedAt`. */
export function valueNames(unit: FileUnit, id: ValueId): readonly string[] {
  return [unit.identifier(id) ?? [], variableNamesOf(unit, id)].flat();
}

/** The variable that holds the value, or else the last name in its access path. */
export function nearestName(unit: FileUnit, id: ValueId | undefined): string {
  return namesInChain(unit, id).at(-1) ?? '';
}

/** Whether one of the names matches a pattern over separate words, in which `lockedAt` reads as ` locked at `. */
export function hasWords(pattern: RegExp, ...names: readonly string[]): boolean {
  return names.some((name) => pattern.test(spacedWords(name)));
}

/** Whether the code accesses a matching member of the value, such as `setDate` in `cutoff.setDate(1)`. */
export function hasMemberAccess(unit: FileUnit, id: ValueId, member: RegExp): boolean {
  return usesOfValue(unit, id).some((use) => use.as === 'object' && member.test(String(use.property)));
}

export function isValueWithin(unit: FileUnit, id: ValueId, span: Span): boolean {
  const value = unit.value(id);
  return value !== undefined && contains(span, value.span);
}

export function findValues(unit: FileUnit, matches: (value: Value, id: ValueId) => boolean): readonly ValueId[] {
  const found: ValueId[] = [];
  unit.facts.values.forEach((value, id) => {
    if (matches(value, id)) found.push(id);
  });
  return found;
}

/** Whether two expressions are written alike. Unlike `isSameSyntax`, it also accepts two reads of `rows[key]`. */
export function isSameExpression(unit: FileUnit, a: ValueId, b: ValueId | undefined): boolean {
  return isSameSyntax(unit, a, b, (leftId, rightId) => {
    const [left, right] = [unit.value(leftId), unit.value(rightId)];
    return left?.kind === 'member' && right?.kind === 'member' && left.property === right.property && left.object === right.object;
  });
}

const choicesIn = defineLocalQuery((unit: FileUnit): readonly ValueId[] => findValues(unit, ({ kind }) => kind === 'choice'));

/** Like `findValues`, for a search that is made at each comparison. */
export function findChoices(unit: FileUnit, matches: (value: Extract<Value, { kind: 'choice' }>) => boolean): readonly ValueId[] {
  return choicesIn(unit).filter((id) => {
    const value = unit.value(id);
    return value?.kind === 'choice' && matches(value);
  });
}
