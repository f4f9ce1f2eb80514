/** Where the lower bound of a query comes from, through conversions, fields, getters and callers. */
import { search, sourcesOf } from '../../../link/dataflow/index.ts';
import { DATE_MUTATOR } from '../../../link/heuristics/index.ts';
import { ALIAS, functionBody, literalProperty, operands, returnedIds } from '../../../link/ir/index.ts';
import { projectCallees, type Program, type Ref } from '../../../link/values/index.ts';
import { baseTimesOf, callerArguments, derivationOf, isFromClock, timeInputsOf } from '../../../models/clock/index.ts';
import { valuesWrittenTo } from '../code/fields.ts';
import { accessedProperty, hasMemberAccess, valueKind } from '../code/values.ts';
import { subtractsMargin } from '../times/offsets.ts';
import { isWatermarkName } from './reads.ts';

/** The values that a bound passes through. There are none if it has a margin, or comes only from the clock and constants. */
export function cursorSourcesOf(program: Program, bound: Ref): readonly Ref[] {
  const { visited, truncated } = search([bound], {
    order: 'breadth-first',
    key: ({ unit, id }) => `${unit.path}:${String(id)}`,
    next: (time) => (isClockOnly(program, time) ? [] : inputsOf(program, time)),
    maxNodes: 'clocks.watermarkValues',
  });
  // In `since ?? Date.now() - DAY`, the clock only supplies the first position.
  const sources = visited.filter((time) => !isClockOnly(program, time));
  const isExternal = (time: Ref): boolean =>
    ['member', 'parameter', 'result'].includes(valueKind(time.unit, time.id) ?? '') && inputsOf(program, time).length === 0;
  return !truncated && sources.some(isExternal) && !sources.some((time) => hasMargin(program, time)) ? sources : [];
}

function isClockOnly(program: Program, { unit, id }: Ref): boolean {
  const isReading = (base: number): boolean => valueKind(unit, base) === 'result' && isFromClock(program, unit, base);
  if (!isFromClock(program, unit, id)) return false;
  return baseTimesOf(unit, id).some(isReading) && derivationOf(unit, [id]).every((step) => !isAlternative({ unit, id: step }));
}

function isAlternative({ unit, id }: Ref): boolean {
  const value = unit.value(id);
  return value !== undefined && operands(unit.facts, value, ['choice', 'merge', 'default', 'fallback']).length > 0;
}

/** The margin may be subtracted when the cursor is read, or when it is stored. */
function hasMargin(program: Program, { unit, id }: Ref): boolean {
  const field = accessedProperty(unit, id) ?? '';
  const stored = isWatermarkName(field) ? derivationOf(unit, valuesWrittenTo(unit, field)) : [];
  return (
    hasMemberAccess(unit, id, DATE_MUTATOR) ||
    [id, ...stored].some((step) => subtractsMargin(program, unit, step) && !isClockOnly(program, { unit, id: step }))
  );
}

function inputsOf(program: Program, { unit, id }: Ref): readonly Ref[] {
  const value = unit.value(id);
  if (value === undefined) return [];
  const local = [...timeInputsOf(unit, id), ...operands(unit.facts, value, ['variable', 'awaited'])];
  if (local.length > 0) return local.map((input) => ({ unit, id: input }));
  if (value.kind === 'member') {
    const objects = [{ unit, id: value.object }, ...callerArguments(program, unit, value.object)];
    return objects.flatMap((object) =>
      sourcesOf(object.unit, object.id, { edges: ALIAS })
        .ids.flatMap((alias) => literalProperty(object.unit, alias, String(value.property)) ?? [])
        .map((input) => ({ unit: object.unit, id: input })),
    );
  }
  const call = unit.callOf(id);
  if (call === undefined) return callerArguments(program, unit, id);
  return projectCallees(program, { unit, call }).flatMap((callee) =>
    returnedIds(functionBody(callee.unit, callee.function)).map((returned) => ({ unit: callee.unit, id: returned })),
  );
}
