/** Forward value flow: where a value goes within its file. Searches are breadth first. */
import type { ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { usesOf, type Use, type Uses } from '../ir/uses.ts';
import { defineLocalQuery } from '../query/query.ts';
import type { Program } from '../values/program.ts';
import { search, startsOf, type Bound, type FlowResult, type Start } from './search.ts';

/** The kinds of use that produce another value. */
export type UseEdge = Extract<Use, { by: ValueId }>['as'];

/** The steps that a forward search takes. `id` is the value being used. */
export interface ForwardFlow {
  readonly edges: readonly UseEdge[];
  /** The search does not continue past such a use. The use itself may still match. */
  readonly barrier?: (use: Use, id: ValueId) => boolean;
  /** Replaces the edge of one use, such as from an argument to the call's result; undefined leaves it to `edges`. */
  readonly follow?: (use: Use, id: ValueId) => readonly ValueId[] | undefined;
  /** The most edges between the start and a value whose uses are tested. Default: no limit. */
  readonly maxDepth?: Bound;
}

export interface ForwardQuery extends ForwardFlow {
  readonly matches: (use: Use, id: ValueId) => boolean;
}

/** Whether a use of the start, or of a value that it flows into, matches. */
export function flowsTo(program: Program, unit: FileUnit, start: Start, query: ForwardQuery): FlowResult<Use> {
  const index = usesOf(program, unit);
  let match: Use | undefined;
  const { found, truncated } = search(startsOf(start), {
    order: 'breadth-first',
    maxDepth: query.maxDepth,
    matches: (id) => {
      match = index.get(id)?.find((use) => query.matches(use, id));
      return match !== undefined;
    },
    next: (id) => (index.get(id) ?? []).flatMap((use) => successors(use, id, query)),
  });
  return { found, match, truncated };
}

export interface ForwardSlice {
  /** The start and every value that it flows into. */
  readonly ids: ReadonlySet<ValueId>;
  /** Every use of those values. */
  readonly uses: readonly Use[];
  /** The uses at which the flow ends. */
  readonly ends: readonly Use[];
}

/** Everything that the start flows into. */
export function forwardSlice(program: Program, unit: FileUnit, start: Start, flow: ForwardFlow): ForwardSlice {
  const index = usesOf(program, unit);
  const uses: Use[] = [];
  const ends: Use[] = [];
  const { visited } = search(startsOf(start), {
    order: 'breadth-first',
    maxDepth: flow.maxDepth,
    next: (id) =>
      (index.get(id) ?? []).flatMap((use) => {
        const next = successors(use, id, flow);
        uses.push(use);
        if (next.length === 0) ends.push(use);
        return next;
      }),
  });
  return { ids: new Set(visited), uses, ends };
}

const lastAliasesIn = defineLocalQuery<Uses, [], Map<ValueId, ValueId>>(() => new Map());

/**
 * Skips the values whose only use is an alias. A variable that many branches assign has a long chain of such joins, which
 * is followed once instead of once for each assignment.
 */
export function lastAliasOf(program: Program, unit: FileUnit, start: ValueId): ValueId {
  const index = usesOf(program, unit);
  const known = lastAliasesIn(index);
  const chain = new Set([start]);
  let last = start;
  for (const id of chain) {
    last = known.get(id) ?? id;
    const [use, other] = index.get(id) ?? [];
    if (!known.has(id) && use?.as === 'same' && other === undefined) chain.add(use.by);
  }
  for (const id of chain) known.set(id, last);
  return last;
}

function successors(use: Use, id: ValueId, { edges, barrier, follow }: ForwardFlow): readonly ValueId[] {
  if (barrier?.(use, id) === true) return [];
  return follow?.(use, id) ?? ('by' in use && edges.includes(use.as) ? [use.by] : []);
}
