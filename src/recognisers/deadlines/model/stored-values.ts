import type { FileUnit, Span, ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';

/** The values that outlive a call: those in a property, a field, an export, an outer variable or a shared module variable. Each with its assignment. */
export const storedValues = defineLocalQuery((unit: FileUnit): ReadonlyMap<ValueId | undefined, Span | undefined> => {
  const variables = unit.facts.bindings.flatMap(({ writes, captured, function: owner }) =>
    writes.filter((write) => write.function !== owner || (captured && unit.function(owner)?.kind === 'module')),
  );
  const assignments = [...variables, ...[...unit.index.memberWrites.values()].flat().map(({ event }) => event)];
  const declared = [
    ...unit.facts.classes.flatMap(({ fields }) => fields.map(({ initialiser }) => initialiser)),
    ...unit.facts.exports.map((exported) => ('value' in exported ? exported.value : undefined)),
  ];
  return new Map([...declared.map((id) => [id, undefined] as const), ...assignments.map(({ value, span }) => [value, span] as const)]);
});
