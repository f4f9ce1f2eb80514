/** Which columns a range of code writes: in the values of an ORM call, by assignment to a row, or in a SQL `SET` clause. */
import { flowsTo } from '../../../link/dataflow/index.ts';
import { CONDITION_KEY, KEY_OR_ROW_DELETE, STORE_WRITE, UPDATE_OPTION, WRITTEN_VALUES_KEY } from '../../../link/heuristics/index.ts';
import { argumentId, contains, literalProperties, type CallEvent, type FileUnit, type Span, type ValueId } from '../../../link/ir/index.ts';
import { assignments, type ColumnValue } from '../../../link/sql/index.ts';
import { lastSegment, textOf, type Program } from '../../../link/values/index.ts';
import { assignedFieldsIn, isSameFieldName, type Property } from '../code/fields.ts';
import { isValueWithin, WHOLE_FILE } from '../code/values.ts';

interface ColumnWrite extends Property {
  /** Whether other fields of the same object are written too. */
  readonly withOtherData: boolean;
}

/** Whether the code in `span` writes the column in any of the three forms. */
export function writesColumn(program: Program, unit: FileUnit, column: string, span = WHOLE_FILE): boolean {
  return (
    columnWritesIn(program, unit, span).some(({ key }) => key === column) ||
    setClausesIn(unit, span).some((clause) => clause.column === column || clause.value.split(/\W+/).includes(column))
  );
}

/** The assignments of each SQL statement in `span`. */
export function setClausesIn(unit: FileUnit, span: Span): readonly ColumnValue[] {
  return unit.facts.values.flatMap((value) => (contains(span, value.span) ? assignments(textOf(value) ?? '') : []));
}

/** Finds `update({ data: { column: value } })` and `row.column = value` in `span`. */
export function columnWritesIn(program: Program, unit: FileUnit, span: Span): readonly ColumnWrite[] {
  const inLiterals = unit.index.objects
    .filter(({ id }) => isValueWithin(unit, id, span) && holdsWrittenValues(program, unit, id))
    .flatMap(({ id, members }) =>
      literalProperties(unit, id).map(({ key, value }) => ({ key: lastSegment(key), value, withOtherData: members.length > 1 })),
    );
  const assigned = assignedFieldsIn(unit)
    .filter((assignment) => contains(span, assignment.span))
    .map(({ key, value, container }) => ({ key, value, withOtherData: unit.writesTo(container).length > 1 }));
  return [...inLiterals, ...assigned];
}

/** The values that the code in `span` writes to the column together with other data: `at` in `{ body, updatedAt: at }`. */
export function valuesWrittenWithData(program: Program, unit: FileUnit, column: string, span: Span): readonly ValueId[] {
  return columnWritesIn(program, unit, span)
    .filter(({ key, withOtherData }) => withOtherData && isSameFieldName(key, column))
    .map(({ value }) => value);
}

/** Whether an object literal holds the new values of a write, rather than its filter. */
function holdsWrittenValues(program: Program, unit: FileUnit, literal: ValueId): boolean {
  return flowsTo(program, unit, literal, {
    edges: ['property', 'spread', 'same'],
    barrier: (use) => use.as === 'property' && CONDITION_KEY.test(use.key),
    matches: (use) =>
      (use.as === 'property' && WRITTEN_VALUES_KEY.test(use.key)) || (use.as === 'argument' && isValuesArgument(unit, use.call, use.index)),
  }).found;
}

/** The values come second in `update(filter, values)`, but first in `update(values)` and `update(values, { where })`. */
function isValuesArgument(unit: FileUnit, call: CallEvent, index: number): boolean {
  const name = unit.callName(call);
  const takesValues = name === 'values' || (STORE_WRITE.test(name) && !KEY_OR_ROW_DELETE.test(name));
  if (!takesValues) return false;
  const secondArgument = literalProperties(unit, argumentId(call, 1));
  return index > 0 || secondArgument.length === 0 || secondArgument.some(({ key }) => UPDATE_OPTION.test(key));
}
