/** Backward value flow: what a value is computed from. Searches are depth first, in source order. */
import type { CallEvent, Value, ValueId } from '../../extract/file-facts.ts';
import { operands, type Edges } from '../ir/operands.ts';
import type { FileUnit } from '../ir/unit.ts';
import { type Ref, type MaybeRef, isPresent } from '../values/abstract.ts';
import { refKeys } from '../values/ref-keys.ts';
import { acrossCalls, type EdgesAcrossCalls } from './across-calls.ts';
import { search, startsOf, type Bound, type FlowResult, type SearchResult, type Start } from './search.ts';

/** The steps that a backward search takes. `N` identifies a value: its id within a file, or a `Ref` across files. */
export interface BackwardFlow<N = ValueId> {
  readonly edges: Edges;
  /** The search does not continue past such a value. The value itself may still match. */
  readonly barrier?: ((value: Value, at: N) => boolean) | undefined;
  /** Replaces the edges of one value; undefined leaves it to `edges`. */
  readonly follow?: ((value: Value, at: N) => Iterable<N> | undefined) | undefined;
  /** The most edges between the start and a tested value. Default: no limit. */
  readonly maxDepth?: Bound;
}

export interface BackwardQuery<N = ValueId> extends BackwardFlow<N> {
  readonly matches: (value: Value, at: N) => boolean;
}

type Facts = Pick<FileUnit, 'facts'>;

/** Whether the start, or a value of its file that it is computed from, matches. */
export function flowsFrom(unit: Facts, start: Start, query: BackwardQuery): SearchResult<ValueId> {
  const { facts } = unit;
  const { edges, matches, barrier, follow, maxDepth } = query;
  return search(startsOf(start), {
    maxDepth,
    matches: (id) => {
      const value = facts.values[id];
      return value !== undefined && matches(value, id);
    },
    next: (id) => {
      const value = facts.values[id];
      if (value === undefined || barrier?.(value, id) === true) return [];
      return follow?.(value, id) ?? operands(facts, value, edges);
    },
  });
}

export interface Sources {
  readonly ids: readonly ValueId[];
  /** The values of `ids`, in the same order. */
  readonly values: readonly Value[];
}

/** Every match of {@link flowsFrom}, each once. Without `matches`, every value reached, the start included. */
export function sourcesOf(unit: Facts, start: Start, query: BackwardFlow & Partial<BackwardQuery>): Sources {
  const ids: ValueId[] = [];
  const values: Value[] = [];
  const { edges, matches, barrier, follow, maxDepth } = query;
  flowsFrom(unit, start, {
    edges,
    barrier,
    follow,
    maxDepth,
    matches: (value, id) => {
      if (matches?.(value, id) ?? true) {
        ids.push(id);
        values.push(value);
      }
      return false;
    },
  });
  return { ids, values };
}

/** The calls whose results flow into the start, outermost first. */
export function callsBehind(unit: Facts, start: Start, flow: BackwardFlow): readonly CallEvent[] {
  const { values } = sourcesOf(unit, start, flow);
  return values.flatMap((value) => (value.kind === 'result' ? (unit.facts.calls[value.call] ?? []) : []));
}

/** {@link flowsFrom} across functions and files: `across` names the edges into callers and callees, which are taken first. */
export function flowsFromRef(start: MaybeRef, query: BackwardQuery<Ref> & EdgesAcrossCalls): FlowResult<Ref> {
  const { edges, matches, barrier, follow, maxDepth } = query;
  return search(isPresent(start) ? [start] : [], {
    maxDepth,
    key: refKeys(),
    matches: (ref) => {
      const value = ref.unit.value(ref.id);
      return value !== undefined && matches(value, ref);
    },
    next: (ref) => {
      const value = ref.unit.value(ref.id);
      if (value === undefined || barrier?.(value, ref) === true) return [];
      return follow?.(value, ref) ?? [...acrossCalls(ref, query), ...operands(ref.unit.facts, value, edges).map((id) => ({ ...ref, id }))];
    },
  });
}

/**
 * Computes a result for the start from those of its operands, each once, for questions that are no plain search.
 * `resultOf` gives undefined for an operand that closes a cycle or is not along `edges`.
 */
export function foldOperands<T>(
  { facts }: Facts,
  start: ValueId,
  edges: Edges,
  combine: (value: Value, id: ValueId, resultOf: (operand: ValueId) => T | undefined) => T | undefined,
): T | undefined {
  const results = new Map<ValueId, T | undefined>();
  const pending = [{ id: start, expanded: false }];
  for (let top = pending.pop(); top !== undefined; top = pending.pop()) {
    const { id, expanded } = top;
    const value = facts.values[id];
    if (value === undefined) continue;
    if (expanded) {
      results.set(
        id,
        combine(value, id, (operand) => results.get(operand)),
      );
    } else if (!results.has(id)) {
      results.set(id, undefined);
      pending.push({ id, expanded: true });
      for (const operand of operands(facts, value, edges)) pending.push({ id: operand, expanded: false });
    }
  }
  return results.get(start);
}
