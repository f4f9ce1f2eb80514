/** Whether a list is folded into stored state such that later elements overwrite earlier ones. The result then depends on the order. */
import { flowsFrom, forwardSlice } from '../../../link/dataflow/index.ts';
import {
  ALIAS,
  argumentId,
  argumentIds,
  callsNamed,
  functionBody,
  isAmong,
  OBJECT,
  presentIds,
  returnsOf,
  usesOfValue,
} from '../../../link/ir/index.ts';
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import type { MaybeRef, Program, Ref } from '../../../link/values/index.ts';
import { valueKind } from '../code/values.ts';
import { payloadOf, withAliasesInCallers } from '../effects/payloads.ts';
import { overwritesStoredData } from '../storage/sinks.ts';

const ADDS_NO_ELEMENT: ReadonlySet<string> = new Set(['sort', 'toSorted', 'filter', 'slice', 'reverse', 'toReversed']);

/**
 * Matches `save(events.reduce((state, event) => ({ ...state, ...event.data }), {}))`, and the same as a loop.
 * A sum or a collected list does not count, because no element overwrites another.
 */
export function isFoldedIntoState(program: Program, { unit, id: list }: Ref): boolean {
  const reduced = callsNamed(unit, ['reduce'])
    .filter((call) => unit.receiverId(call) === list && isOverwritingReducer(program, { unit, id: argumentId(call, 0) }))
    .map(({ result }) => result);
  // The element is the variable of a loop over the list: `for (const event of list)`.
  const looped = usesOfValue(unit, list).flatMap((use) =>
    use.as === 'element' && valueKind(unit, use.by) === 'element' ? statesOverwrittenBy(program, unit, use.by) : [],
  );
  const states = [...reduced, ...looped].map((id) => ({ unit, id }));
  return withAliasesInCallers(program, states).some((state) => overwritesStoredData(program, state));
}

/** Whether a function `(state, element) => …` copies part of the element into the state that it returns. */
function isOverwritingReducer(program: Program, ref: MaybeRef): boolean {
  const reducer = program.evaluate(ref);
  if (reducer.is !== 'function') return false;
  const { unit } = reducer;
  return flowsFrom(unit, returnsOf(functionBody(unit, reducer.function)).flatMap(payloadOf), {
    edges: [...ALIAS, ...OBJECT, 'member'],
    follow: (_value, id) => {
      const call = unit.callOf(id);
      return call !== undefined && unit.callName(call) === 'assign' ? argumentIds(call) : undefined;
    },
    matches: (value) => value.kind === 'parameter' && value.function === reducer.function && value.index === 1,
  }).found;
}

/** Matches `key` in `for (const [key, value] of Object.entries(all).sort(…))`. Each key occurs once, so no entry overwrites another. */
function isKeyOfEntry(unit: FileUnit, key: string | ValueId, element: ValueId): boolean {
  const read = typeof key === 'string' ? undefined : unit.value(key);
  if (read?.kind !== 'member' || read.object !== element || read.property !== '0') return false;
  return flowsFrom(unit, element, {
    edges: ['element'],
    follow: (value, id) => {
      if (value.kind === 'array') return value.elements.length === 1 ? value.elements.map((one) => one.value) : [];
      const call = unit.callOf(id);
      return call !== undefined && ADDS_NO_ELEMENT.has(unit.callName(call)) ? presentIds(unit.receiverId(call)) : undefined;
    },
    matches: (_value, id) => unit.callName(unit.callOf(id)) === 'entries',
  }).found;
}

/** Finds `state` in a loop body such as `state.x = event.x`, `Object.assign(state, event.data)` or `state = apply(state, event)`. */
function statesOverwrittenBy(program: Program, unit: FileUnit, element: ValueId): readonly ValueId[] {
  const { ids: elementData, uses } = forwardSlice(program, unit, element, {
    edges: ['object', 'property', 'spread'],
    follow: (use) => {
      const isReduced = use.as === 'argument' && use.index === 1 && isOverwritingReducer(program, { unit, id: use.call.callee });
      return isReduced ? [use.call.result] : undefined;
    },
  });
  const assigned = [...unit.index.memberWrites]
    .filter(([, writes]) =>
      writes.some(({ event, property }) => isAmong(event.value, elementData) && !isKeyOfEntry(unit, property, element)),
    )
    .map(([object]) => object);
  const merged = uses.flatMap((use) => {
    if (use.as === 'same') return [use.by];
    return use.as === 'argument' && unit.callName(use.call) === 'assign' ? presentIds(argumentId(use.call, 0)) : [];
  });
  // Values are numbered in evaluation order, so a smaller id means that the state existed before the iteration.
  return [...assigned, ...merged].filter((state) => state < element);
}
