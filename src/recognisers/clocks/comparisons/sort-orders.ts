/** The first sort key of a file's queries, in SQL, query builders and ORM options. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { ORDER_OPTION } from '../../../link/heuristics/index.ts';
import { argumentId, argumentIds, arrayElements, callsNamed, CONTENTS, literalProperties } from '../../../link/ir/index.ts';
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';
import { isOrderDescending, orderColumn } from '../../../link/sql/index.ts';
import { lastSegment, stringsIn } from '../../../link/values/index.ts';
import { literalFieldsIn } from '../code/fields.ts';
import { literalText, stringAt } from '../code/values.ts';

export interface SortOrder {
  /** The SQL text, the result of the builder call, or the options. */
  readonly container: ValueId;
  readonly column: string;
  readonly isDescending: boolean;
}

export const sortOrdersIn = defineLocalQuery((unit: FileUnit): readonly SortOrder[] => [
  ...stringsIn(unit).flatMap(({ id, text }) => {
    const column = orderColumn(text);
    return column === undefined ? [] : [{ container: id, column, isDescending: isOrderDescending(text) }];
  }),
  ...callsNamed(unit, ['order', 'orderBy', 'sort']).map((call) => ({
    container: call.result,
    column: firstSortColumn(unit, argumentId(call, 0)),
    isDescending: saysDescending(unit, argumentIds(call)),
  })),
  ...literalFieldsIn(unit)
    .filter(({ key }) => ORDER_OPTION.test(key))
    .map(({ value, container }) => ({ container, column: firstSortColumn(unit, value), isDescending: saysDescending(unit, [value]) })),
]);

/** Returns `at` for `'at DESC'`, `{ at: 'asc' }`, `[['at', 'ASC']]` and `asc(events.at)`. */
function firstSortColumn(unit: FileUnit, order: ValueId | undefined): string {
  const nested = arrayElements(unit, order)?.[0] ?? argumentId(unit.callOf(order), 0);
  if (nested !== undefined) return firstSortColumn(unit, nested);
  return lastSegment(literalProperties(unit, order)[0]?.key ?? stringAt(unit, order)?.split(' ')[0] ?? unit.identifier(order) ?? '');
}

/** Matches `'desc'`, `desc(at)`, `'-at'`, `{ at: -1 }` and `{ ascending: false }`. */
function saysDescending(unit: FileUnit, order: readonly ValueId[]): boolean {
  return sourcesOf(unit, order, { edges: CONTENTS }).ids.some((id) =>
    /\bdesc(?:ending)?\b|^-|^false$/i.test(literalText(unit, id) ?? unit.callName(unit.callOf(id))),
  );
}
