/** Reads the names and parts of calls and values, by syntax alone. */
import type { CallEvent, Value, ValueId } from '../../extract/file-facts.ts';
import { operands } from '../ir/operands.ts';
import { withoutSqlComments } from '../ir/templates.ts';
import type { FileUnit } from '../ir/unit.ts';
import { limits } from '../query/limits.ts';
import { defineLocalQuery } from '../query/query.ts';
import { withoutCommentsIfSql } from '../sql/comments.ts';

const chainEdges = ['member', 'awaited', 'callee'] as const;

/** The names in a chain, from left to right: `a`, `b`, `c` for `a.b.c()`. Variables that hold a part of the chain are included. */
export function namesInChain(unit: FileUnit, id: ValueId | undefined, depth = 0): readonly string[] {
  const value = unit.value(id);
  if (value === undefined || depth > limits.values.wordDepth) return [];
  const own = [unit.identifier(id), ...variableNamesOf(unit, id)].filter((word) => word !== undefined);
  const [inner] = operands(unit.facts, value, chainEdges);
  return inner === undefined ? own : [...namesInChain(unit, inner, depth + 1), ...own];
}

const bindingNamesIn = defineLocalQuery((unit: FileUnit): ReadonlyMap<ValueId, readonly string[]> => {
  const names = new Map<ValueId, string[]>();
  for (const binding of unit.facts.bindings) {
    for (const { value } of binding.writes) names.set(value, [...(names.get(value) ?? []), binding.name]);
  }
  return names;
});

/** The names of the variables and constants that the value is assigned to. */
export function variableNamesOf(unit: FileUnit, id: ValueId | undefined): readonly string[] {
  return id === undefined ? [] : (bindingNamesIn(unit).get(id) ?? []);
}

/**
 * Collects the identifiers and property names in an expression: `job`, `age`, `limit` and `ttl` for `job.age > limit(ttl)`.
 * If a part of the expression is assigned to a variable, that variable's name is included too.
 */
export function namesInExpression(unit: FileUnit, id: ValueId | undefined, depth = 0): readonly string[] {
  const value = unit.value(id);
  if (value === undefined || depth > limits.values.wordDepth) return [];
  return [
    ...variableNamesOf(unit, id),
    ...namesInChain(unit, id),
    ...operandsOf(unit, value).flatMap((one) => namesInExpression(unit, one, depth + 1)),
  ];
}

function operandsOf(unit: FileUnit, value: Value): readonly ValueId[] {
  if (value.kind === 'binary') return [value.left, value.right];
  if (value.kind === 'awaited') return [value.value];
  const call = value.kind === 'result' ? unit.call(value.call) : undefined;
  const object = unit.receiverId(call);
  return [
    ...(call?.arguments.map((argument) => argument.value) ?? []),
    ...(object !== undefined && unit.callOf(object) !== undefined ? [object] : []),
  ];
}

/** The text of a string literal or template, with `?` for each interpolation and no SQL comments. Undefined for any other value. */
export function textOf(value: Value | undefined): string | undefined {
  if (value?.kind === 'template') return withoutSqlComments(value).quasis.join('?');
  return value?.kind === 'constant' && typeof value.value === 'string' ? withoutCommentsIfSql(value.value) : undefined;
}

interface WrittenText {
  readonly id: ValueId;
  readonly value: Value;
  readonly text: string;
}

/** The string literals and templates of a file, with their {@link textOf}. */
export const stringsIn = defineLocalQuery((unit: FileUnit): readonly WrittenText[] => {
  const found: WrittenText[] = [];
  unit.facts.values.forEach((value, id) => {
    const text = textOf(value);
    if (text !== undefined) found.push({ id, value, text });
  });
  return found;
});

/** Returns `load()` for the value `await load()`. */
export function awaitedCall(unit: FileUnit, id: ValueId | undefined): CallEvent | undefined {
  const value = unit.value(id);
  return value?.kind === 'awaited' ? unit.callOf(value.value) : undefined;
}

/** `first()`, given the second call of `first().second()`. */
export function previousCallInChain(unit: FileUnit, call: CallEvent): CallEvent | undefined {
  return unit.callOf(unit.receiverId(call));
}
