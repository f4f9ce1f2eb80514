/** Whether a message can be acknowledged although its work has failed, in the handler or in the functions that it delegates to. */
import { factsOf } from '../../link/callgraph/index.ts';
import { ITERATES_CALLBACK, MESSAGE_TYPE } from '../../link/heuristics/index.ts';
import { contains, enclosing, enclosingCallbackCalls, equalitiesOf, isInFinally, localFunctionOf, locate } from '../../link/ir/index.ts';
import type { FileUnit, Node } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { calleeOf, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';
import { functionsRunBy } from '../../models/calls/index.ts';
import { outgoingOfCall } from '../../models/summaries/index.ts';
import { followFailure, type FailureFlow, type FailureHandler } from '../errors/index.ts';
import type { FailureOutcome } from './failure-outcome.ts';
import { awaitsAnything, isLeftUnfinished, precedes, workIn } from './handler-work.ts';
import { isDiscarded } from './promise-use.ts';
import { afterWork, awaitsOtherWork, exempt, isLoss, lost, unresolved, type Timed } from './timing.ts';

interface Context {
  readonly handler: FunctionValue;
  /** The calls from the handler to the function at hand. */
  readonly callers: readonly CallRef[];
  readonly outcomeOf: (flow: FailureFlow) => FailureOutcome;
  /** A loop in the function at hand iterates over messages, and not over the parts of one job. */
  readonly isBatch: boolean;
  /** A workflow may act on what the handler returns. */
  readonly isResultRead: boolean;
  readonly hasPayload: boolean;
  readonly repeats: () => boolean;
  /** One of the callers has further work. The search branches only once, so that it stays polynomial. */
  readonly hasBranched?: boolean;
}

const continuesAfterItem = unresolved('the handler continues after a failed item');
const isUnknown = ({ timing }: Timed): boolean => timing.kind === 'unknown';

export function timingIn(program: Program, fn: FunctionValue, context: Context): Timed {
  if (context.callers.length >= limits.messaging.delegates) return unresolved('the handler delegates through too many functions');
  const timings = byMessageType(workIn(program, fn)).map((work) => timingOfWork(program, fn, work, context));
  return timings.find(isLoss) ?? timings.find(isUnknown) ?? timings[0] ?? afterWork;
}

/** `switch (job.name)`, `if (event.type === 'paid')`: unless some work is shared, each branch is the whole work of its message. */
function byMessageType(work: readonly CallRef[]): readonly (readonly CallRef[])[] {
  const branches = work.map(({ unit, call }) => enclosing(unit, call).findLast(({ region }) => selectsByType(unit, region))?.block);
  if (branches.includes(undefined)) return [work];
  return [...new Set(branches)].map((branch) => work.filter((_, index) => branches[index] === branch));
}

function selectsByType(unit: FileUnit, region: Node): boolean {
  if (region.kind !== 'branch') return region.kind === 'switch';
  return (
    region.subject !== undefined ||
    equalitiesOf(unit.facts, region.test).some(({ subject }) => MESSAGE_TYPE.test(unit.identifier(subject) ?? ''))
  );
}

/** The message is lost only if no failure of its work keeps it. */
export function timingOfWork(program: Program, fn: FunctionValue, work: readonly CallRef[], context: Context): Timed {
  const [first] = work;
  if (first === undefined) return afterWork;
  const unfinished = work.filter((ref) => isLeftUnfinished(program, ref, fn));
  if (unfinished.length === work.length) {
    if (awaitsAnything(fn)) return awaitsOtherWork;
    return { ...lost('not-awaited', first), location: locate(first.unit, first.call.span) };
  }
  const awaited = work.filter((ref) => !unfinished.includes(ref) && !isDiscarded(ref));
  const timings = new Map(awaited.map((ref) => [ref, timingOfCall(program, fn, ref, work.length > 1, context)]));
  const kept = awaited.filter((ref) => timings.get(ref) === afterWork);
  if (kept.length === 0) return [...timings.values()].find(isUnknown) ?? [...timings.values()][0] ?? afterWork;

  // A failure that is ignored after essential work has succeeded, or in another branch, belongs to an optional step.
  const essential = kept.filter((ref) => !isBookkeeping(program, fn, ref, work));
  const mayBeMainWork = (ref: CallRef): boolean =>
    !isBookkeeping(program, fn, ref, work) && essential.every(({ call }) => precedes(fn.unit, ref.call, call));
  const ignored = [...timings].flatMap(([ref, timed]) => (isLoss(timed) ? [ref] : []));
  if (ignored.some(mayBeMainWork)) return unresolved('the step that ignores its failure may be optional');
  return unfinished.some((ref) => mayBeMainWork(ref) || isPerItem(fn, ref)) ? awaitsOtherWork : afterWork;
}

/** Cleanup, a lock or marker in a cache, or a wrapper around other work. */
function isBookkeeping(program: Program, fn: FunctionValue, ref: CallRef, work: readonly CallRef[]): boolean {
  const outgoing = outgoingOfCall(program, ref, 'any');
  return (
    isInFinally(ref.unit, ref.call) ||
    (outgoing.length > 0 && outgoing.every(({ callee }) => callee.library.category === 'cache')) ||
    work.some(({ unit, call }) => enclosingCallbackCalls(unit, call, fn.function).includes(ref.call))
  );
}

function timingOfCall(program: Program, fn: FunctionValue, ref: CallRef, isOneOfSeveral: boolean, context: Context): Timed {
  const flow = followFailure(program, [...context.callers, ref], context.handler.function);
  const outcome = context.outcomeOf(flow);
  if (outcome === 'unknown') return unresolved('the catch was not shown to keep the message');
  // An unawaited value may be a query builder, and not a promise.
  if (outcome === 'lost') return flow.isAwaited ? swallowed(fn, ref, flow, context) : awaitsOtherWork;
  if (!isOneOfSeveral) return delegated(program, fn, ref, context);
  return context.hasBranched === true ? afterWork : delegated(program, fn, ref, { ...context, hasBranched: true });
}

/** Whether the call is repeated for each item of a list. With a handler, the repetition must continue after it. */
function isPerItem(fn: FunctionValue, { unit, call }: CallRef, handler?: FailureHandler): boolean {
  const hosts = enclosingCallbackCalls(unit, call, fn.function);
  const loops = [call, ...hosts].flatMap((one) => enclosing(unit, one)).flatMap(({ region }) => (region.kind === 'loop' ? [region] : []));
  const mapsByName = unit.callName(call) === 'map' ? [call] : [];
  const iterations = [...loops, ...mapsByName, ...hosts.filter((host) => ITERATES_CALLBACK.test(unit.callName(host)))];
  if (handler?.unit !== unit || handler.isPerItem === true) return iterations.length > 0;
  const isInFunction = contains(factsOf(fn)?.span ?? handler.span, handler.span);
  return iterations.some(({ span }) => !isInFunction || contains(span, handler.span));
}

function swallowed(fn: FunctionValue, work: CallRef, { handlers, result }: FailureFlow, context: Context): Timed {
  if (!context.hasPayload && context.repeats()) return exempt('the job repeats and has no payload, so the next run does the same work');
  const handler = handlers.at(-1);
  if (!context.isBatch && isPerItem(fn, work, handler)) return continuesAfterItem;
  const returnsNothing = result?.is === 'constant' && result.value === undefined;
  if (context.isResultRead && !returnsNothing) return unresolved('the failure is returned to code that may act on it');
  return { ...lost('swallowed', work), location: handler ? locate(handler.unit, handler.span) : locate(work.unit, work.call.span) };
}

/** A rejection of the call would keep the message, but the callee may hide its failures. */
function delegated(program: Program, fn: FunctionValue, ref: CallRef, context: Context): Timed {
  const callee = calleeOf(program, ref);
  const target =
    callee.is === 'function' ? { ...callee.fn, frame: program.frame(callee.fn, ref) } : functionsRunBy(program, ref, callee)[0];
  if (target === undefined) return afterWork;
  const isLocal = localFunctionOf(ref.unit, ref.call) !== undefined;
  const takesArguments = ref.call.arguments.length > 0 && factsOf(target)?.parameters.length !== 0;
  const timed = timingIn(program, target, {
    ...context,
    callers: [...context.callers, ref],
    isBatch: context.isBatch && isLocal && !isPerItem(fn, ref),
    hasPayload: context.hasPayload && (isLocal || takesArguments),
  });
  return isLoss(timed) && !context.isBatch && isPerItem(fn, ref) ? continuesAfterItem : timed;
}
