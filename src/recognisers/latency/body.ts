/** Computes the worst-case duration of a function from its control flow. */
import { factsOf } from '../../link/callgraph/index.ts';
import { callsBehind } from '../../link/dataflow/index.ts';
import { alwaysLeaves, argumentIds, functionBody, methodCalls, nodesIn } from '../../link/ir/index.ts';
import type { Block, CallEvent, CallId, FileUnit, FunctionId, LoopRegion, Node } from '../../link/ir/index.ts';
import { defineFunctionQuery, limits } from '../../link/query/index.ts';
import { callees, type Frame, type FunctionValue, type Program, type Ref } from '../../link/values/index.ts';
import { isWaitedFor } from '../../models/calls/index.ts';
import { isUnawaitedAfterResponse, respondsInCallback } from '../../models/completion/index.ts';
import { hasOutgoing } from '../../models/summaries/index.ts';
import { boundedOperands } from '../deadlines/index.ts';
import { attemptsAllowedBy, inProcessLayersIn, loopIteration, type CodeLayer } from '../retries/index.ts';
import { callTime, layerTime, type Timing } from './call.ts';
import { concurrentInputs } from './concurrent-streams.ts';
import {
  hasFigure,
  inSequence,
  insideCycle,
  noTime,
  oncePerItem,
  outsideCycle,
  recursiveCallTime,
  slowerOf,
  timesIterations,
  type Time,
} from './time.ts';

export function timingOf(program: Program, atOnce = false, isShown = false): Timing {
  return { program, atOnce, isShown, body: (fn, sync) => bodyTime(program, fn, { atOnce: sync, isShown }) };
}

/** `atOnce` and `isShown` are described in `Timing`. */
export function bodyTime(program: Program, fn: FunctionValue, { atOnce = false, isShown = false } = {}): Time {
  const facts = factsOf(fn);
  if (facts === undefined || facts.body.length === 0) return noTime;
  const time = solvedTime(program, fn, atOnce, isShown);
  return solvedTime.isSettled(program, fn, atOnce, isShown) ? outsideCycle(time) : insideCycle(time);
}

const solvedTime = defineFunctionQuery(
  (program: Program, fn: FunctionValue, atOnce: boolean, isShown: boolean): Time => {
    const { unit, function: id, frame } = fn;
    const part: BodyContext = {
      program,
      unit,
      frame,
      timing: timingOf(program, atOnce, isShown),
      side: callsTimedAsOperands(program, unit, id),
    };
    // A function that calls itself after a failure runs once for each attempt.
    const retried = inProcessLayersIn(program, unit).find(({ region, call, retriedCalls: tried }) => {
      return region === undefined && call === undefined && tried.some((one) => one.function === id);
    });
    const time = retried === undefined ? blockTime(part, factsOf(fn)?.body ?? []) : retriedCallsTime(part, retried);
    return isCycleOnly(time) && !hasOutgoing(program, unit, id) ? noTime : time;
  },
  { initial: recursiveCallTime, variant: (_program, _fn, atOnce, isShown) => `${String(atOnce)} ${String(isShown)}` },
);

/** Whether the recursive call is the only contribution to the time. */
function isCycleOnly({ circular, ms, requests, because }: Time): boolean {
  return circular === true && ms + requests === 0 && because === recursiveCallTime.because;
}

/** The duration of the calls within `span`, such as a lock's critical section. With `block`, only one run of that block is timed. */
export function partTime(program: Program, unit: FileUnit, id: FunctionId, span: readonly [number, number], block?: Block): Time {
  const part: BodyContext = {
    program,
    unit,
    frame: undefined,
    timing: timingOf(program),
    side: callsTimedAsOperands(program, unit, id),
    span,
  };
  return blockTime(part, block ?? functionBody(unit, id));
}

interface BodyContext {
  readonly program: Program;
  readonly unit: FileUnit;
  readonly frame: Frame | undefined;
  readonly timing: Timing;
  /** Calls that are timed as operands of another call, such as `Promise.all`, and so are skipped where they appear. */
  readonly side: ReadonlySet<CallId>;
  readonly span?: readonly [number, number];
}

function blockTime(part: BodyContext, block: Block): Time {
  // A path that exits early is an alternative to the rest of the block.
  let [whole, elapsed] = [noTime, noTime];
  for (const node of block) {
    const [leaving, staying] = armTimes(part, node);
    if (leaving.formula !== '') whole = slowerOf(whole, inSequence(elapsed, leaving));
    elapsed = inSequence(elapsed, staying);
  }
  return slowerOf(whole, elapsed);
}

/** The worst case among the branch arms that exit the block, and among those that continue in it. */
function armTimes(part: BodyContext, node: Node): readonly [leaving: Time, staying: Time] {
  if (node.kind !== 'branch') return [noTime, nodeTime(part, node)];
  const worst = ({ leaves }: { readonly leaves: boolean }): Time =>
    [node.then, node.else]
      .filter((arm) => arm.some(alwaysLeaves) === leaves)
      .map((arm) => blockTime(part, arm))
      .reduce(slowerOf, noTime);
  return [worst({ leaves: true }), worst({ leaves: false })];
}

/** A case that does not exit falls through to the next. */
function switchTime(part: BodyContext, { cases }: Extract<Node, { kind: 'switch' }>): Time {
  let [worst, elapsed] = [noTime, noTime];
  for (const { body } of cases) {
    elapsed = inSequence(elapsed, blockTime(part, body));
    worst = slowerOf(worst, elapsed);
    if (body.some(alwaysLeaves)) elapsed = noTime;
  }
  return worst;
}

function nodeTime(part: BodyContext, node: Node): Time {
  switch (node.kind) {
    case 'call':
      return isCounted(part, node) ? callTime(part.timing, { unit: part.unit, call: node, frame: part.frame }) : noTime;
    case 'switch':
      return switchTime(part, node);
    case 'try':
      return [node.block, node.catch?.body ?? [], node.finally ?? []].map((block) => blockTime(part, block)).reduce(inSequence, noTime);
    case 'loop':
      return loopTime(part, node);
    case 'label':
      return blockTime(part, node.body);
    default:
      return noTime;
  }
}

function isCounted({ unit, side, span }: BodyContext, call: CallEvent): boolean {
  const { id, span: at } = call;
  if (side.has(id) || (span !== undefined && (at[0] < span[0] || at[1] > span[1]))) return false;
  return (isWaitedFor({ unit, call }) || respondsInCallback(unit, call, call.function)) && !isUnawaitedAfterResponse(unit, call);
}

function loopTime(part: BodyContext, region: Extract<Node, { kind: 'loop' }>): Time {
  const layer = inProcessLayersIn(part.program, part.unit).find((one) => one.region === region);
  if (layer !== undefined) return inSequence(retriedCallsTime(part, layer), nonRetriedCallsTime(part, region, layer));
  const iteration = [region.head, region.body, region.update].map((block) => blockTime(part, block)).reduce(inSequence, noTime);
  return inSequence(
    blockTime(part, region.init),
    part.timing.isShown && iteration.formula !== '' ? allIterations(part, region, iteration) : oncePerItem(iteration),
  );
}

/** Multiplies by the iteration count if it is known. Otherwise a formula without figures stays as it is, since `n × ?` adds nothing. */
function allIterations({ program, unit, frame }: BodyContext, region: Extract<Node, { kind: 'loop' }>, iteration: Time): Time {
  const iterations = iteration.circular === true ? undefined : iterationsOf(program, { unit, frame }, region);
  if (iterations !== undefined) return timesIterations(iteration, iterations);
  return hasFigure(iteration) ? oncePerItem(iteration) : { ...oncePerItem(iteration), formula: iteration.formula };
}

/** The remote calls in a retry loop other than the retried ones. It is unknown how often they run, so only the slowest counts, once. */
function nonRetriedCallsTime(part: BodyContext, { body }: Extract<Node, { kind: 'loop' }>, { retriedCalls: tried }: CodeLayer): Time {
  const calls = nodesIn(body).flatMap((node) => (node.kind === 'call' && !tried.includes(node) && isCounted(part, node) ? [node] : []));
  const time = calls
    .map((call) => callTime(part.timing, { unit: part.unit, call, frame: part.frame }))
    .filter(({ requests }) => requests > 0)
    .reduce(slowerOf, noTime);
  return time.end === 'known' && time.requests > 0
    ? { ...time, end: 'unknown', because: 'other calls are made besides the retried ones' }
    : time;
}

function retriedCallsTime(part: BodyContext, layer: CodeLayer): Time {
  const inner = layer.retriedCalls
    .filter((call) => isCounted(part, call))
    .map((call) => callTime(part.timing, { unit: part.unit, call, frame: part.frame }))
    .reduce(inSequence, noTime);
  return inner.formula === '' ? noTime : layerTime(layer, inner);
}

// ------------------------------------------------------------------------------------------------ concurrent calls

/** The calls whose results feed `Promise.all`, a race, a timeout wrapper or a concurrent stream operator. They are timed there. */
function callsTimedAsOperands(program: Program, unit: FileUnit, id: FunctionId): ReadonlySet<CallId> {
  const found = new Set<CallId>();
  for (const call of unit.callsIn(id)) {
    const bounded = boundedOperands(program, unit, call).map(({ operand }) => operand);
    const joined = callees(program, { unit, call }).some(
      (callee) => callee.is === 'builtin' && /^Promise\.(all|allSettled|any|race)$/.test(callee.name),
    )
      ? argumentIds(call)
      : [];
    const inputs = [...bounded, ...joined, ...concurrentInputs(unit, call)];
    if (inputs.length === 0) continue;
    const calls = callsBehind(unit, inputs, {
      edges: ['receiver', 'awaited', 'array', 'choice', 'merge'],
      maxDepth: limits.latency.awaitedValue,
    });
    // A timeout call that is chained on its operand is found too, but must still be counted.
    for (const one of calls) if (one !== call) found.add(one.id);
  }
  return found;
}

// Iteration counts of loops, where the source states them.

type FrameContext = Pick<Ref, 'unit' | 'frame'>;

function iterationsOf(program: Program, at: FrameContext, region: LoopRegion): number | undefined {
  if (region.over !== undefined) return region.form === 'for-of' ? fixedArrayLength({ ...at, id: region.over }) : undefined;
  const test = at.unit.value(region.test);
  if (region.form !== 'for' || test?.kind !== 'binary') return undefined;
  // A default value is not a constant limit, because callers may pass another.
  const limit = { ...at, id: test.right };
  if (program.evaluate(limit).is !== 'constant') return undefined;
  return attemptsAllowedBy(
    program,
    { counter: { ...at, id: test.left }, operator: test.operator, limit, truth: true, offset: test.span[0] },
    loopIteration(at.unit, region),
  );
}

/** The length of a non-empty array literal that is never appended to or passed to a call. Undefined for any other value. */
function fixedArrayLength({ unit, id }: Ref): number | undefined {
  const list = unit.value(id);
  if (list?.kind !== 'array' || list.elements.length === 0 || list.elements.some(({ spread }) => spread)) return undefined;
  const grows = ['push', 'unshift', 'splice'].some((name) => methodCalls(unit, name).some(({ object }) => object === id));
  return grows || unit.facts.calls.some((call) => call.arguments.some(({ value }) => value === id)) ? undefined : list.elements.length;
}
