/** Whether something, such as a lock or a transaction, is held on every call path to a call. */
import { callbackEdgeOf, callersOf, factsOf, functionOf, type FunctionRef } from '../../../link/callgraph/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';

/** On how many of the call paths something is held. */
export type Coverage = 'all' | 'some' | 'none';

/** `accepts` selects the holds that count, such as the locks on one key. */
export type HeldQuery<Hold> = (program: Program, ref: CallRef, accepts?: (hold: Hold) => boolean) => Coverage;

/** `own` replaces the holds at the call itself, for a caller that knows which of them can pass. */
type NarrowedQuery<Hold> = (program: Program, ref: CallRef, accepts?: (hold: Hold) => boolean, own?: readonly Hold[]) => Coverage;

/** The summary of all call paths into a function. */
interface Holders {
  /** On each path, the nearest call at which anything is held. */
  readonly calls: readonly CallRef[];
  readonly hasPathWithoutHold: boolean;
}

/**
 * Extends `findHolds`, which looks at a call's own function, over callers and callbacks. Each function is summarised once, so the
 * number of paths does not matter. A call that is `detached`, such as one that nothing awaits, may outlive its callers' holds.
 */
export function defineHeld<Hold>(
  findHolds: (program: Program, ref: CallRef) => readonly Hold[],
  isDetached: (ref: CallRef) => boolean = () => false,
): NarrowedQuery<Hold> {
  const holdsAt = defineQuery((program: Program, { unit, call }: CallRef) => findHolds(program, { unit, call }), {
    key: (_program, ref) => ref.call,
  });

  const holdersOf: (program: Program, fn: FunctionRef) => Holders = defineQuery(
    (program: Program, fn: FunctionRef): Holders => {
      const edges = edgesInto(program, fn);
      const parts = edges.map((edge): Holders => {
        const isRelevant = holdsAt(program, edge).length > 0 || isDetached(edge);
        return isRelevant ? { calls: [edge], hasPathWithoutHold: false } : holdersOf(program, functionOf(edge));
      });
      const isEntry = edges.length === 0 || !isReachedFromEntry(program, fn);
      return {
        calls: [...new Map(parts.flatMap(({ calls }) => calls).map((ref) => [ref.call, ref])).values()],
        hasPathWithoutHold: isEntry || parts.some((part) => part.hasPathWithoutHold),
      };
    },
    {
      key: functionKey,
      initial: { calls: [], hasPathWithoutHold: false },
      same: (a, b) => a.calls.length === b.calls.length && a.hasPathWithoutHold === b.hasPathWithoutHold,
    },
  );

  return (program, start, accepts = () => true, own = holdsAt(program, start)) => {
    let isHeld = false;
    let isMissed = false;
    const queue = new Map([[start.call, start]]);
    for (const ref of queue.values()) {
      if ((ref === start ? own : holdsAt(program, ref)).some((hold) => accepts(hold))) {
        isHeld = true;
        isMissed ||= ref !== start && isDetached(ref);
        continue;
      }
      const { calls, hasPathWithoutHold } = holdersOf(program, functionOf(ref));
      isMissed ||= hasPathWithoutHold || isDetached(ref);
      for (const holder of calls) queue.set(holder.call, holder);
    }
    if (!isHeld) return 'none';
    return isMissed ? 'some' : 'all';
  };
}

function functionKey(_program: Program, fn: FunctionRef): object {
  return factsOf(fn) ?? fn.unit;
}

/** The calls of a function, and the call that it is passed to. */
export function edgesInto(program: Program, fn: FunctionRef): readonly CallRef[] {
  const runner = callbackEdgeOf(fn);
  return runner === undefined ? callersOf(program, fn) : [runner];
}

/** False for functions that only call each other: something unresolved starts them. */
const isReachedFromEntry: (program: Program, fn: FunctionRef) => boolean = defineQuery(
  (program: Program, fn: FunctionRef): boolean => {
    const edges = edgesInto(program, fn);
    return edges.length === 0 || edges.some((edge) => isReachedFromEntry(program, functionOf(edge)));
  },
  { key: functionKey, initial: false },
);
