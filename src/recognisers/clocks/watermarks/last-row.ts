/** Whether the code around a cursor takes it from the last row that it has read. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { LAST_ROW, PAGE_POSITION, RESUME_WORD, tokenise } from '../../../link/heuristics/index.ts';
import { ALIAS, contains, usesOfValue, type FileUnit, type Span, type ValueId } from '../../../link/ir/index.ts';
import { namesInExpression, variableNamesOf, type Ref } from '../../../link/values/index.ts';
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
export function lastRowReads(unit: FileUnit, span: Span, column: string): readonly ValueId[] {
  const isLast = (id: number): boolean => {
    const row = unit.value(id);
    if (row?.kind === 'member' && typeof row.property !== 'string') return valueKind(unit, row.property) === 'binary';
    return LAST_ROW.test(unit.callName(unit.callOf(id)));
  };
  return findValues(unit, (value, id) => {
    if (value.kind !== 'member' || !contains(span, value.span) || !isSameFieldName(String(value.property), column)) return false;
    const advancesCursor = isListElement(unit, value.object) && hasWords(RESUME_WORD, ...valueNames(unit, id));
    return advancesCursor || sourcesOf(unit, value.object, { edges: ALIAS }).ids.some(isLast);
  });
}

/** The last row's time is handed on as the next position, or under a name of the bound. One that is only shown continues nothing. */
export function continuesFromLastRow(source: Ref, column: string): boolean {
  const { unit } = source;
  const own = namesInExpression(unit, source.id);
  const isPosition = (name: string): boolean => own.includes(name) || tokenise(name).includes('next') || hasWords(PAGE_POSITION, name);
  const reads = functionAround(source).flatMap(({ span }) => lastRowReads(unit, span, column).flatMap((id) => unit.value(id) ?? []));
  if (reads.length === 0) return false;
  const holders = findValues(unit, ({ span }) => reads.some((read) => contains(span, read.span)));
  return holders.some((id) =>
    [...variableNamesOf(unit, id), ...usesOfValue(unit, id).flatMap((use) => (use.as === 'property' ? use.key : []))].some(isPosition),
  );
}
