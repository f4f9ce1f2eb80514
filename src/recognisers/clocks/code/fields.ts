/** Which values a file puts into named fields, in object literals and by assignment. */
import { append } from '../../../base/group-by.ts';
import { snakeCase } from '../../../link/heuristics/index.ts';
import type { FileUnit, FunctionId, Span, ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';

export interface Property {
  readonly key: string;
  readonly value: ValueId;
}

export interface FieldWrite extends Property {
  /** The object that gets the field. For a SQL column, it is the statement's parameter array or tagged template. */
  readonly container: ValueId;
  readonly span: Span;
}

export interface FieldAssignment extends FieldWrite {
  readonly function: FunctionId;
}

/** Every `{ key: value }` in the file. */
export const literalFieldsIn = defineLocalQuery((unit: FileUnit): readonly FieldWrite[] =>
  unit.index.objects.flatMap(({ id: container, members }) =>
    members.filter((member) => member.kind === 'property').map(({ key, value, span }) => ({ key, value, span, container })),
  ),
);

/** Every `object.key = value` in the file. */
export const assignedFieldsIn = defineLocalQuery((unit: FileUnit): readonly FieldAssignment[] =>
  [...unit.index.memberWrites].flatMap(([container, writes]) =>
    writes.flatMap(({ property: key, event: { value, span }, function: fn }) =>
      typeof key === 'string' && value !== undefined ? [{ key, value, span, container, function: fn }] : [],
    ),
  ),
);

/** The values that the file writes to each field name, in either form. */
export const valuesByField = defineLocalQuery((unit: FileUnit): ReadonlyMap<string, readonly ValueId[]> => {
  const byField = new Map<string, ValueId[]>();
  for (const { key, value } of [...literalFieldsIn(unit), ...assignedFieldsIn(unit)]) append(byField, key, value);
  return byField;
});

/** The values that the file writes to a field, whether it is spelt in snake case or in camel case. */
export function valuesWrittenTo(unit: FileUnit, field: string): readonly ValueId[] {
  const respelt = field.includes('_') ? field.replaceAll(/\B_[a-z]/g, (part) => part.slice(1).toUpperCase()) : snakeCase(field);
  return [...new Set([field, respelt])].flatMap((spelling) => valuesByField(unit).get(spelling) ?? []);
}

/** `star_changed_at` and `starChangedAt` name the same field. */
export function isSameFieldName(a: string, b: string): boolean {
  return a === b || snakeCase(a) === snakeCase(b);
}
