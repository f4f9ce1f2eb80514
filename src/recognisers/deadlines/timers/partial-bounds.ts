/** Finds calls that a bound covers on some runs only, such as those inside `load` in `await race([load(), timer]); await load()`. */
import { forwardSlice } from '../../../link/dataflow/index.ts';
import { callsWithin, contains, functionAndParents } from '../../../link/ir/index.ts';
import type { CallEvent, CallId, FileUnit, FunctionFacts } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Outcome } from '../model/outcome.ts';

export interface Bound {
  /** The call that applies the timeout, such as `Promise.race(…)`. */
  readonly appliedBy: CallEvent;
  readonly outcome: Outcome;
  /** Another path waits for the same promise without it. */
  readonly isOptional?: boolean;
}

export type BoundsByCall = ReadonlyMap<CallId, readonly Bound[]>;

/** Keeps the calls that are bounded every time they run. */
export function withoutPartialBounds(program: Program, unit: FileUnit, candidates: BoundsByCall): BoundsByCall {
  const kept = new Map([...candidates].filter(([, bounds]) => bounds.some(({ isOptional }) => isOptional !== true)));
  const boundingCalls = new Set([...candidates.values()].flat().map(({ appliedBy }) => appliedBy));
  const isCovered = (call: CallEvent): boolean => kept.has(call.id) || boundingCalls.has(call);
  // A removed call may be the caller of another bounded function, so this repeats until nothing changes.
  for (let previousSize = Infinity; kept.size < previousSize;) {
    previousSize = kept.size;
    for (const [id, bounds] of kept) {
      const functions = bounds.map((bound) => boundedFunction(unit, id, bound, candidates));
      if (functions.every((fn) => fn !== undefined && mayRunUncovered(program, unit, fn, isCovered))) kept.delete(id);
    }
  }
  return kept;
}

/** The outermost function around the call that does not contain the bounding call, and whose calls all have a candidate bound. */
function boundedFunction(unit: FileUnit, id: CallId, { appliedBy }: Bound, candidates: BoundsByCall): FunctionFacts | undefined {
  const call = unit.call(id);
  if (call === undefined || contains(appliedBy.span, call.span)) return undefined;
  return functionAndParents(unit, call.function).findLast(
    (fn) => !contains(fn.span, appliedBy.span) && callsWithin(unit, fn.id).every((inner) => candidates.has(inner.id)),
  );
}

/** Whether the function is exported or returned, or is called or passed on outside any bound. */
function mayRunUncovered(program: Program, unit: FileUnit, fn: FunctionFacts, isCovered: (call: CallEvent) => boolean): boolean {
  const { ids, ends } = forwardSlice(program, unit, fn.value, { edges: ['same', 'property', 'element', 'object'] });
  const isExported = unit.facts.exports.some((entry) => 'value' in entry && ids.has(entry.value));
  return isExported || ends.some((use) => use.as === 'return' || ('call' in use && !isCovered(use.call)));
}
