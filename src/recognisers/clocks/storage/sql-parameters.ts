/** Which values a call binds to the placeholders of its SQL statement. */
import { operationsIn } from '../../../link/callgraph/index.ts';
import { argumentId, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { alwaysRaises, boundColumns, placeholderIndexAt } from '../../../link/sql/index.ts';
import { argumentsFrom, sqlText, templateOf, type Program } from '../../../link/values/index.ts';
import type { FieldWrite } from '../code/fields.ts';

/** The SQL in the call's first argument, if it can be resolved. */
export function statementText(program: Program, unit: FileUnit, call: CallEvent): string | undefined {
  return argumentsFrom(program, { unit, call }, 0)
    .map(sqlText)
    .find((text) => text !== undefined);
}

/** The columns that catalogued clients set to a parameter: `since` in `pool.query('UPDATE sync SET since = $1', [now])`. */
export const sqlFieldsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly FieldWrite[] =>
    operationsIn(program, unit, 'remote-call').flatMap(({ call }) => fieldsOfStatement(program, unit, call)),
  { initial: [] },
);

function fieldsOfStatement(program: Program, unit: FileUnit, call: CallEvent): readonly FieldWrite[] {
  const text = statementText(program, unit, call);
  const container = argumentId(call, call.tagged ? 0 : 1);
  if (container === undefined) return [];
  const parameters = positionalValues(program, unit, call, container);
  if (text === undefined || parameters.length === 0) return [];
  return boundColumns(text).flatMap(({ column, at: offset }) => {
    const value = parameters[placeholderIndexAt(text, offset)];
    // In such an upsert, the parameter is only the first value of a counter.
    return value === undefined || alwaysRaises(text, column) ? [] : [{ key: column, value, container, span: call.span }];
  });
}

/** The interpolations of a tagged template, or the elements of an array. A spread makes the positions unknown. */
function positionalValues(program: Program, unit: FileUnit, call: CallEvent, id: ValueId | undefined): readonly (ValueId | undefined)[] {
  const container = unit.value(id);
  if (call.tagged)
    return (templateOf(program.evaluate({ unit, id }))?.parts ?? []).map((part) => (part.unit === unit ? part.id : undefined));
  if (container?.kind !== 'array' || container.elements.some(({ spread }) => spread)) return [];
  return container.elements.map(({ value }) => value);
}
