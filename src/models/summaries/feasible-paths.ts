/** Whether the arguments on a path rule its remote call out: `if (tx) tx.afterCommit(send); else send()`. */
import { firstOf } from '../../base/first-of.ts';
import { callsOnReceiver, enclosing, type CallEvent, type FileUnit, type FunctionId, type ValueId } from '../../link/ir/index.ts';
import { defineQuery, limits, noteLimit } from '../../link/query/index.ts';
import { callees, frameOfCall, isRuledOut, possibleValuesOf, variableNamesOf } from '../../link/values/index.ts';
import type { Abstract, CallRef, Frame, Program } from '../../link/values/index.ts';
import { callsRunNow, isWaitedFor } from '../calls/index.ts';
import { isOutgoingTruncated, outgoingOfCall, outgoingWithin, type Outgoing, type OutgoingFilter } from './outgoing.ts';

/** A call on the path, after the first. */
export interface Step extends CallRef {
  /** The arguments of the calls before it; absent where the function is entered indirectly. */
  readonly frame: Frame | undefined;
}

/** The calls on the path to a remote call, without the first. Each has the frame that the calls before it open. */
export function stepsOf(program: Program, { hops, ref }: Outgoing): readonly Step[] {
  const path = [...hops, ref];
  const steps: Step[] = [];
  for (const [index, hop] of hops.entries()) {
    const next = hops[index + 1] ?? ref;
    const before = steps.at(-1)?.frame;
    const frame = frameAt(program, { ...hop, frame: before }, next);
    steps.push({ ...next, frame: frame ?? (before && frameOfLast(program, path.slice(1, index + 2))) });
  }
  return steps;
}

/** A long path exceeds the frame budget. Its first calls are dropped, since an option is usually set near its test. */
function frameOfLast(program: Program, path: readonly CallRef[]): Frame | undefined {
  for (let start = Math.max(0, path.length - limits.summaries.framedCalls); start < path.length - 1; start += 1) {
    const frame = frameAlong(program, path.slice(start));
    if (frame !== undefined) return frame;
  }
  return undefined;
}

function frameAlong(program: Program, [first, ...rest]: readonly CallRef[]): Frame | undefined {
  let from = first && { ...first, frame: undefined as Frame | undefined };
  for (const next of rest) {
    const frame: Frame | undefined = from && frameAt(program, from, next);
    from = frame && { ...next, frame };
  }
  return from?.frame;
}

/** Rules out a step for a reason other than its arguments. */
export type StepExclusion = (program: Program, step: Step) => boolean;

/**
 * The remote call if its path is feasible, or else another one behind the same functions. The summary keeps only the
 * shortest path to each call, so the alternatives are searched here.
 */
export function feasiblePath(
  program: Program,
  found: Outgoing,
  wanted: OutgoingFilter,
  accepts: (one: Outgoing) => boolean,
  closes: StepExclusion = () => false,
): Outgoing | undefined {
  const path = searchPaths(program, found, wanted, accepts, closes);
  if (path !== 'truncated') return path;
  noteLimit('summaries.alternativePaths');
  return undefined;
}

/** Whether a limit, of the summary or of the search for alternatives, may hide a feasible path behind the call. */
export function arePathsTruncated(program: Program, ref: CallRef, wanted: OutgoingFilter, closes: StepExclusion): boolean {
  return (
    isOutgoingTruncated(program, ref, wanted) ||
    outgoingOfCall(program, ref, wanted).some((one) => searchPaths(program, one, wanted, () => false, closes) === 'truncated')
  );
}

function searchPaths(
  program: Program,
  found: Outgoing,
  wanted: OutgoingFilter,
  accepts: (one: Outgoing) => boolean,
  closes: StepExclusion,
): Outgoing | 'truncated' | undefined {
  const seen = new Set<string>();
  const open = [found];
  for (const path of open) {
    if (seen.size > limits.summaries.alternativePaths) return 'truncated';
    const key = [...path.hops, path.ref].map(({ unit, call }) => `${unit.path}:${String(call.id)}`).join(' ');
    if (seen.has(key)) continue;
    seen.add(key);
    const steps = stepsOf(program, path);
    const closed = steps.findIndex((step) => step.frame !== undefined && (isNotTaken(program, step, step.frame) || closes(program, step)));
    if (closed === -1 && accepts(path)) return path;
    if (closed !== -1)
      open.push(
        ...steps
          .slice(0, closed + 1)
          .flatMap((step, index) => alternativesAt(program, path, step, index, wanted, closes))
          .reverse(),
      );
  }
  return undefined;
}

function isNotTaken(program: Program, ref: CallRef, frame: Frame): boolean {
  return isRuledOut(program, ref, frame, frame.function) || iteratesEmptyList(program, ref.unit, ref.call, frame);
}

/** The first result of {@link feasiblePath} for these remote calls, which are tried in order. */
export function firstFeasible(
  program: Program,
  found: readonly Outgoing[],
  wanted: OutgoingFilter,
  accepts: (one: Outgoing) => boolean,
  closes?: StepExclusion,
): Outgoing | undefined {
  return firstOf(found, (one) => feasiblePath(program, one, wanted, accepts, closes));
}

/** The remote calls reached through the other feasible calls of the function that contains the step. */
function alternativesAt(
  program: Program,
  { hops }: Outgoing,
  { unit, call: taken, frame }: Step,
  index: number,
  wanted: OutgoingFilter,
  closes: StepExclusion,
): readonly Outgoing[] {
  if (frame === undefined) return [];
  const before = hops.slice(0, index + 1);
  const waits = before.every((hop) => isWaitedFor(hop));
  const others = feasibleCalls(program, frame).filter((call) => call !== taken && !closes(program, { unit, call, frame }));
  return others
    .flatMap((call) => outgoingWithin(program, { unit, call }, frame.function, wanted))
    .map((one) => ({ ...one, hops: [...before, ...one.hops], waited: one.waited && waits }));
}

/** The calls of a function that its arguments do not rule out. */
const feasibleCalls = defineQuery((program: Program, frame: Frame): readonly CallEvent[] =>
  callsRunNow(frame.unit, frame.function).filter((call) => !isNotTaken(program, { unit: frame.unit, call }, frame)),
);

/** The frame that `from` opens for the function containing the next call. Undefined if `from` does not call that function. */
function frameAt(program: Program, from: CallRef, { unit, call }: CallRef): Frame | undefined {
  for (const callee of callees(program, from)) {
    if (callee.is !== 'function' || callee.fn.unit !== unit) continue;
    for (let at: number | undefined = call.function; at !== undefined; at = unit.function(at)?.parent) {
      if (at === callee.fn.function) return frameOfCall(program, callee.fn, from);
    }
  }
  return undefined;
}

// Calls that are made for each element of a list which the caller passes empty: `createShelf([])`.

function iteratesEmptyList(program: Program, unit: FileUnit, call: CallEvent, frame: Frame): boolean {
  return listsAround(unit, call, frame.function).some(
    (id) =>
      unit.value(id)?.kind === 'parameter' &&
      !isFilled(unit, id) &&
      possibleValuesOf(program.evaluate({ unit, id, frame })).every(isEmptyArgument),
  );
}

const iterating = /^(map|flatMap|forEach)$/;

function listsAround(unit: FileUnit, call: CallEvent, root: FunctionId): readonly ValueId[] {
  const looped = enclosing(unit, call).flatMap(({ region, block }) =>
    region.kind === 'loop' && block === region.body ? (region.over ?? []) : [],
  );
  const host = call.function === root ? undefined : unit.passedTo(call.function)?.call;
  if (host === undefined || host.function >= call.function) return looped;
  const mapped = iterating.test(unit.callName(host)) ? unit.receiverId(host) : undefined;
  return [...looped, ...(mapped === undefined ? [] : [mapped]), ...listsAround(unit, host, root)];
}

function isFilled(unit: FileUnit, list: ValueId): boolean {
  return callsOnReceiver(unit, list).some((call) => /^(push|unshift|splice)$/.test(unit.callName(call)));
}

/** Whether the value is `[]` written directly as an argument. An array in a variable may be filled before the call. */
function isEmptyArgument(value: Abstract): boolean {
  if (value.is !== 'array') return false;
  const { unit, id } = value.ref;
  const literal = unit.value(id);
  return (
    literal?.kind === 'array' &&
    literal.elements.length === 0 &&
    variableNamesOf(unit, id).length === 0 &&
    unit.facts.calls.some((call) => call.arguments.some((one) => one.value === id))
  );
}
