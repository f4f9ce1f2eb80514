/** Unique keys that ORM models declare in code. `models/schema-files.ts` reads only Prisma schemas and SQL migrations. */
import type { ValueId } from '../../extract/file-facts.ts';
import { unitsMentioning } from '../../link/callgraph/callers.ts';
import { argumentIds } from '../../link/ir/calls.ts';
import { arrayElements, literalAt, literalProperties, literalProperty } from '../../link/ir/literals.ts';
import type { FileUnit } from '../../link/ir/unit.ts';
import { defineLocalQuery } from '../../link/query/query.ts';
import type { Program } from '../../link/values/program.ts';
import { callName, callOf } from '../../link/values/words.ts';
import { normaliseColumnName } from '../../models/side-effects/statements/statement.ts';
import { tableKey } from '../../models/side-effects/statements/table.ts';

/** Whether a file that defines the table declares a key whose columns are all among these. */
export function hasDeclaredKey(program: Program, from: FileUnit, table: string, columns: readonly string[]): boolean {
  return [...unitsMentioning(program, from, 'unique'), ...unitsMentioning(program, from, 'Unique')]
    .filter((unit) => tablesIn(unit).has(tableKey(table)))
    .some((unit) => keysIn(unit).some((key) => key.length > 0 && key.every((column) => columns.includes(normaliseColumnName(column)))));
}

const tablesIn = defineLocalQuery((unit: FileUnit): ReadonlySet<string> => {
  const named = unit.facts.calls.filter((call) => ['model', 'define', 'Entity', 'createTable'].includes(callName(unit, call)));
  const names = [...unit.facts.classes.map(({ name }) => name), ...named.map((call) => literalAt(unit, call.arguments[0]?.value ?? -1))];
  return new Set(names.flatMap((name) => (typeof name === 'string' ? tableKey(name) : [])));
});

const keysIn = defineLocalQuery((unit: FileUnit): readonly (readonly string[])[] => {
  const isUnique = (id: ValueId): boolean => literalAt(unit, literalProperty(unit, id, 'unique') ?? -1) === true;
  const columnsOf = (id: ValueId): readonly string[] =>
    arrayElements(unit, id)?.map((one) => String(literalAt(unit, one))) ?? literalProperties(unit, id).map(({ key }) => key);
  const decorates = (id: ValueId): boolean => callOf(unit, id)?.arguments.some(({ value }) => isUnique(value)) === true;
  return [
    ...unit.facts.classes.flatMap(({ fields }) => fields.filter(({ decorators }) => decorators.some(decorates)).map(({ name }) => [name])),
    ...unit.index.objects.flatMap(({ id }) =>
      literalProperties(unit, id)
        .filter(({ value }) => isUnique(value))
        .map(({ key }) => [key]),
    ),
    ...unit.index.objects.filter(({ id }) => isUnique(id)).map(({ id }) => columnsOf(literalProperty(unit, id, 'fields') ?? -1)),
    ...unit.facts.calls
      .filter((call) => argumentIds(call).slice(1).some(isUnique) || ['Unique', 'unique'].includes(callName(unit, call)))
      .flatMap((call) =>
        argumentIds(call)
          .filter((id) => !isUnique(id))
          .map(columnsOf),
      ),
  ];
});
