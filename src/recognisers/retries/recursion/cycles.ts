/** Finds the cycles in the call graph of a file, such as `load → catch callback → setTimeout → load`. */
import { someCaller, type CallEdge, type FunctionRef } from '../../../link/callgraph/index.ts';
import { cannotFollow, isInCatch, type FileUnit, type FunctionId, type MemberWrite, type Span } from '../../../link/ir/index.ts';
import { exceeds, limits, noteLimit, withLimitsAttributedTo } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { timingOf, triggersOf } from '../../../models/start-up/index.ts';
import { isRestartFunction } from '../conditions/names.ts';
import { invocationsIn, type Invocation } from './invocations.ts';

export interface Cycle {
  /** The function that is run again. */
  readonly start: FunctionId;
  /** The invocations from the start to the function that contains the closing one. It is empty for direct recursion. */
  readonly chain: readonly Invocation[];
  /** The timer or call that starts the next iteration. A finding is reported here. */
  readonly closing: Invocation;
}

interface Graph {
  readonly outgoing: Map<FunctionId, Invocation[]>;
  readonly incoming: Map<FunctionId, Invocation[]>;
  /** The cache of `distancesTo`. */
  readonly distances: Map<FunctionId, ReadonlyMap<FunctionId, number>>;
}

export function cyclesIn(program: Program, unit: FileUnit): readonly Cycle[] {
  const edges = invocationsIn(program, unit);
  const graph: Graph = { outgoing: new Map(), incoming: new Map(), distances: new Map() };
  for (const edge of edges) {
    graph.outgoing.getOrInsertComputed(edge.from, () => []).push(edge);
    graph.incoming.getOrInsertComputed(edge.to, () => []).push(edge);
  }
  const closingEdges = edges.filter((edge) => edge.call !== undefined && mayClose(unit, edge));
  // If a search reaches an analysis limit, `withLimitsAttributedTo` records that for this closing call instead of for the whole file.
  const cycles = closingEdges.flatMap((closing) =>
    withLimitsAttributedTo(unit, closingCallSpan(closing), () => cyclesClosedBy(unit, graph, closing)),
  );
  return keepShortest(cycles);
}

/** Whether the cycle passes through a listener such as `socket.on('error', …)`. */
export function hasFailureEvent({ chain, closing }: Cycle): boolean {
  return [...chain, closing].some(({ trigger }) => trigger === 'failed-event');
}

/** Whether the cycle makes an assignment of `file`, itself or through calls, on a branch that leads to the next attempt. */
export function runsInCycle(program: Program, unit: FileUnit, cycle: Cycle, file: FileUnit, write: MemberWrite): boolean {
  const { start, chain, closing } = cycle;
  const isInCycle = (at: FileUnit, id: FunctionId): boolean =>
    at === unit && [start, closing.to, ...chain.map(({ to }) => to)].includes(id);
  const leadsOn = (id: FunctionId, step: Parameters<typeof cannotFollow>[1]): boolean =>
    id !== closing.call?.function || !cannotFollow(unit, step, closing.call);
  if (isInCycle(file, write.function)) return leadsOn(write.function, write.event);
  const edges = (fn: FunctionRef): readonly CallEdge[] => triggersOf(program, fn).filter((edge) => timingOf(program, edge) !== 'per-event');
  const barrier = (edge: CallEdge): boolean => isInCycle(edge.unit, edge.call.function);
  const matches = (edge: CallEdge): boolean => barrier(edge) && leadsOn(edge.call.function, edge.call);
  return someCaller(program, { unit: file, function: write.function }, { edges, matches, barrier }) !== 'no';
}

/** The call that closes a cycle. */
export function closingCallSpan({ call }: Invocation): Span {
  return call?.span ?? [0, 0];
}

/** Applies the limit per file. In a dense call graph, such as a parser's, long cycles add nothing to the short ones. */
function keepShortest(cycles: readonly Cycle[]): readonly Cycle[] {
  if (!exceeds(cycles.length, 'retries.cyclesPerFile')) return cycles;
  const kept = new Set([...cycles].sort((a, b) => a.chain.length - b.chain.length).slice(0, limits.retries.cyclesPerFile));
  return cycles.filter((cycle) => kept.has(cycle));
}

/** The least number of invocations from each function to the target, without timers. */
function distancesTo(graph: Graph, target: FunctionId): ReadonlyMap<FunctionId, number> {
  return graph.distances.getOrInsertComputed(target, () => {
    const distances = new Map([[target, 0]]);
    for (const [current, distance] of distances) {
      for (const { trigger, from } of graph.incoming.get(current) ?? []) {
        if (trigger !== 'timer' && !distances.has(from)) distances.set(from, distance + 1);
      }
    }
    return distances;
  });
}

/** A cycle can be closed by a timer, an interceptor, a listener that reconnects, or a call to an enclosing or named function. */
function mayClose(unit: FileUnit, { trigger, from, to, resends }: Invocation): boolean {
  // In `use(undefined, (error) => client(error.config))`, a rejection of `client(…)` runs the handler that contains that call.
  const isInterceptor = trigger === 'rejected' && encloses(unit, to, from);
  if (trigger === 'timer' || isInterceptor || (trigger === 'failed-event' && resends === true)) return true;
  return trigger === 'call' && (encloses(unit, to, from) || unit.function(to)?.name !== undefined);
}

/**
 * Matches separate functions that call each other: `parseList → parseItem → parseList`. Few such cycles are retries, so they need
 * more evidence. Methods are excluded, because a class often splits one retry between two: `connect → reconnect → connect`.
 * So is a restart after a failure event: `follow → on('close') → reopenFeed → follow`.
 */
export function isMutualRecursion(unit: FileUnit, cycle: Cycle): boolean {
  const { trigger, from, to } = cycle.closing;
  const isReconnect = hasFailureEvent(cycle) && isRestartFunction(unit, from);
  return trigger === 'call' && !encloses(unit, to, from) && unit.function(to)?.kind !== 'method' && !isReconnect;
}

/** Whether two functions call each other from their catch clauses, as those do that undo each other's work. */
export function mayCompensate(unit: FileUnit, { chain, closing }: Cycle): boolean {
  const followsFailure = ({ trigger, call }: Invocation): boolean => trigger === 'call' && call !== undefined && isInCatch(unit, call);
  return followsFailure(closing) && !encloses(unit, closing.to, closing.from) && chain.some(followsFailure);
}

/** Whether `inner` is `outer` or is nested in it. */
export function encloses(unit: FileUnit, outer: FunctionId, inner: FunctionId): boolean {
  for (let current: FunctionId | undefined = inner; current !== undefined; current = unit.function(current)?.parent) {
    if (current === outer) return true;
  }
  return false;
}

function cyclesClosedBy(unit: FileUnit, graph: Graph, closing: Invocation): readonly Cycle[] {
  const starts = closing.trigger === 'timer' ? timerTargets(unit, graph, closing) : [closing.to];
  // Long cycles of plain calls are those of a parser or a tree walk, so skipping them is not recorded as reaching a limit.
  const mayRetry = closing.trigger !== 'call' || (closing.call !== undefined && isInCatch(unit, closing.call));
  const isTooLong = (start: FunctionId): boolean => (distancesTo(graph, closing.from).get(start) ?? 0) > limits.retries.cycleLength;
  if (mayRetry && starts.some(isTooLong)) noteLimit('retries.cycleLength');
  return starts.flatMap((start) => chainsBetween(graph, start, closing).map((chain) => ({ start, chain, closing })));
}

/** The callback of the timer. For `setTimeout(() => load(), ms)` the result also includes `load`. */
function timerTargets(unit: FileUnit, graph: Graph, closing: Invocation): readonly FunctionId[] {
  const { parent, kind, name } = unit.function(closing.to) ?? {};
  const isInline = parent === closing.from && (kind === 'arrow' || name === undefined);
  const called = isInline ? (graph.outgoing.get(closing.to) ?? []).filter(({ trigger }) => trigger === 'call').map(({ to }) => to) : [];
  return [...new Set([...called, closing.to])];
}

/** A bounded depth-first search for the chains from `start` to the function that contains the closing invocation. */
function chainsBetween(graph: Graph, start: FunctionId, closing: Invocation): readonly (readonly Invocation[])[] {
  const chains: (readonly Invocation[])[] = [];
  const distances = distancesTo(graph, closing.from);
  let steps = 0;
  const visit = (current: FunctionId, chain: readonly Invocation[], seen: ReadonlySet<FunctionId>): void => {
    if (exceeds(chains.length + 1, 'retries.pathsPerCycle') || exceeds(++steps, 'retries.cycleSearchSteps')) return;
    if (current === closing.from) chains.push(chain);
    for (const edge of graph.outgoing.get(current) ?? []) {
      if (edge === closing || edge.trigger === 'timer' || seen.has(edge.to)) continue;
      const shortestLength = chain.length + 1 + (distances.get(edge.to) ?? Infinity);
      if (shortestLength > limits.retries.cycleLength) continue;
      visit(edge.to, [...chain, edge], new Set([...seen, edge.to]));
    }
  };
  visit(start, [], new Set([start]));
  return chains;
}
