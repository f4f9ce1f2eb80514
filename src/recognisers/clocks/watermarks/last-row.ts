/** Whether the code around a cursor takes it from the last row that it has read. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { LAST_ROW, RESUME_WORD } from '../../../link/heuristics/index.ts';
import { ALIAS, contains, type FileUnit, type Span } from '../../../link/ir/index.ts';
import type { Ref } from '../../../link/values/index.ts';
import { isSameFieldName } from '../code/fields.ts';
import { findValues, hasWords, valueKind, valueNames } from '../code/values.ts';
import { isListElement } from '../storage/record-sources.ts';
import { queryFunctionAt } from './query-shape.ts';

export function functionAround({ unit, id }: Ref): readonly { unit: FileUnit; span: Span; name: string }[] {
  const value = unit.value(id);
  const fn = value && queryFunctionAt(unit, value.span);
  return fn === undefined || fn.kind === 'module' ? [] : [{ unit, span: fn.span, name: fn.name ?? '' }];
}

/** Matches `rows.at(-1).column`, `rows[rows.length - 1].column`, and `cursor = row.column`. */
export function readsLastRow(unit: FileUnit, span: Span, column: string): boolean {
  const isLast = (id: number): boolean => {
    const row = unit.value(id);
    if (row?.kind === 'member' && typeof row.property !== 'string') return valueKind(unit, row.property) === 'binary';
    return LAST_ROW.test(unit.callName(unit.callOf(id)));
  };
  const reads = findValues(unit, (value, id) => {
    if (value.kind !== 'member' || !contains(span, value.span) || !isSameFieldName(String(value.property), column)) return false;
    const advancesCursor = isListElement(unit, value.object) && hasWords(RESUME_WORD, ...valueNames(unit, id));
    return advancesCursor || sourcesOf(unit, value.object, { edges: ALIAS }).ids.some(isLast);
  });
  return reads.length > 0;
}
