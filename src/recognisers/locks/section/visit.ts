/**
 * Walks the calls of a critical section in execution order, and into project functions, to collect its side effects.
 */
import { mentionsLock, NESTED_ACQUIRE } from '../../../link/heuristics/index.ts';
import {
  callsIncludingCallbacks,
  contains,
  isAwaited,
  nearestFunctionName,
  parameterIds,
  withoutLocalBodies,
} from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, FunctionId, Span } from '../../../link/ir/index.ts';
import { defineLocalQuery, limits } from '../../../link/query/index.ts';
import {
  calleeText,
  isInUnselectedCase,
  namedCall,
  type Callee,
  type CallRef,
  type Frame,
  type FunctionValue,
} from '../../../link/values/index.ts';
import { functionsRunBy, unreadWorkOf } from '../../../models/calls/index.ts';
import { bestOf, isGenericSenderName } from '../../../models/side-effects/index.ts';
import { resumeOffset } from '../../../models/completion/index.ts';
import { pipelinedCommand } from '../../../models/redis/index.ts';
import { overridesOfStub, resolveInSection } from './callees.ts';
import { addCheckpoint, checkpointStops } from './checkpoints.ts';
import { isDeliberatelyUnawaited, isExcludedCallee, isInExcludedClosure } from './excluded-calls.ts';
import { isInCacheWriter } from './late-outcome.ts';
import { isNamedRenewal } from './renewal.ts';
import { holdsRowLock } from './row-lock.ts';
import { recordLockCheck, type Visit } from './visit-state.ts';

/** The part of function `root` that starts at the offset `from`. */
interface FunctionPart {
  readonly unit: FileUnit;
  readonly root: FunctionId;
  readonly from: number;
  readonly frame: Frame | undefined;
}

export function visitFunction(visit: Visit, fn: FunctionValue, frame: Frame | undefined): void {
  const key = visitKey(visit, fn);
  const cached = visit.visited.get(key);
  if (cached !== undefined) {
    for (const { path, miss } of cached) addCheckpoint(visit, { path: [...visit.callPath, ...path], miss });
    return;
  }
  if (visit.callCount > limits.locks.sectionFarCalls && !isNearHolder(visit)) {
    visit.skippedFunctions += 1;
    markIncomplete(visit);
    return;
  }
  const { unit, function: id } = fn;
  const { skippedFunctions, unknownRequests, unselectedCalls } = visit;
  const facts = unit.function(id);
  // An empty method may be a placeholder that a subclass overrides.
  if (facts === undefined || (facts.kind === 'method' && facts.body.length === 0)) markIncomplete(visit);
  visit.visited.set(key, []);
  const firstCheckpoint = visit.checkpoints.length;
  visit.depth += 1;
  visitCalls(visit, { unit, root: id, from: facts?.span[0] ?? 0, frame }, callsIncludingCallbacks(unit, id));
  visit.depth -= 1;
  // Another visit may find more if this one was cut short, or if a dispatcher or generic `request()` is called with other arguments.
  const wasCutShort = visit.skippedFunctions > skippedFunctions;
  const isGenericRequest = visit.unknownRequests > unknownRequests && isGenericSenderName(nearestFunctionName(unit, id) ?? 'module');
  const checkpoints = visit.checkpoints.slice(firstCheckpoint).map(({ path, miss }) => ({ path: path.slice(visit.callPath.length), miss }));
  if (wasCutShort || isGenericRequest || visit.unselectedCalls > unselectedCalls) visit.visited.delete(key);
  else visit.visited.set(key, checkpoints);
}

/** A function is visited once. A short one near the holder is visited for each caller, which may pass another key or callback. */
function visitKey(visit: Visit, { unit, function: id }: FunctionValue): string {
  const isThinWrapper =
    isNearHolder(visit) && parameterIds(unit, id).length > 0 && callsIncludingCallbacks(unit, id).length <= limits.locks.storeWrapperCalls;
  const callers = isThinWrapper ? visit.callPath.slice(-2) : [];
  // After a mere check of the holder, each caller may be in another transaction or past another checkpoint.
  const checks = visit.holderChecks.size > 0 && isNearHolder(visit) ? visit.checkpoints.length : 0;
  const context = [visit.stopsLateHolder, checks, isInCacheWriter(visit.program, visit.callPath), holdsRowLock(visit, visit.callPath)];
  return [`${unit.path}#${id}`, ...context, ...callers.map((caller) => `${caller.unit.path}#${caller.call.id}`)].join(' ');
}

export function visitCalls(visit: Visit, part: FunctionPart, calls: readonly CallEvent[]): void {
  const { unit, frame } = part;
  const atEntry = visit.stopsLateHolder;
  visit.holderFile ??= unit;
  for (const step of inExecutionOrder(part, calls)) {
    if (step === 'signal-check') {
      if (visit.mayHaveSignal || unit === visit.holderFile) recordLockCheck(visit);
      continue;
    }
    const ref = { unit, call: step, frame };
    visit.stopsLateHolder = atEntry === 'yes' ? atEntry : bestOf([atEntry, checkpointStops(visit, ref)]);
    visitCall(visit, ref);
  }
  visit.stopsLateHolder = atEntry;
}

/** Sorts by the offset at which each call completes, so that arguments come before the call that receives them. */
function inExecutionOrder({ unit, root, from }: FunctionPart, calls: readonly CallEvent[]): readonly (CallEvent | 'signal-check')[] {
  const included = withoutLocalBodies(calls.map((call) => ({ unit, call })))
    .map(({ call }) => call)
    .filter((call) => !isInExcludedClosure(unit, call, root));
  const functions = new Set([root, ...included.map((call) => call.function)]);
  const checks = signalChecksIn(unit).filter((check) => functions.has(check.function) && check.span[0] >= from);
  return [
    ...included.map((call) => ({ offset: resumeOffset(unit, call), step: call })),
    ...checks.map(({ span }) => ({ offset: span[1], step: 'signal-check' as const })),
  ]
    .sort((a, b) => a.offset - b.offset)
    .map(({ step }) => step);
}

/** Every `signal.aborted` and `signal.throwIfAborted` of a file, with the innermost function around it. */
const signalChecksIn = defineLocalQuery(({ facts }: FileUnit): readonly { readonly function: FunctionId; readonly span: Span }[] => {
  const length = ({ span }: FunctionFacts): number => span[1] - span[0];
  return facts.values.flatMap((value) => {
    if (value.kind !== 'member' || (value.property !== 'aborted' && value.property !== 'throwIfAborted')) return [];
    const [innermost] = facts.functions.filter((fn) => contains(fn.span, value.span)).sort((a, b) => length(a) - length(b));
    return innermost === undefined ? [] : [{ function: innermost.id, span: value.span }];
  });
});

function visitCall(visit: Visit, ref: CallRef): void {
  const { unit, call } = ref;
  if (call === visit.primitive.ref.call) return;
  if (isInUnselectedCase(visit.program, ref)) {
    visit.unselectedCalls += 1;
    return;
  }
  visit.callCount += 1;
  if (isOverBudget(visit)) {
    markIncomplete(visit);
    return;
  }
  visit.hasNestedLock ||= isNearHolder(visit) && isAwaited(call) && NESTED_ACQUIRE.test(unit.callName(call));
  if (mentionsLock(calleeText(unit, call)) || NESTED_ACQUIRE.test(unit.callName(call))) visit.lockCalls.push({ unit, call });
  visit.renews ||= isNamedRenewal(unit, call);
  const resolved = resolveInSection(visit, ref);
  for (const callee of resolved.targets) visitCallee(visit, resolved.ref, callee);
}

/** The limit on effects applies only once a harmful write is among them, so that harmless writes cannot hide one. */
function isOverBudget({ callCount, hasNestedLock, effects }: Visit): boolean {
  if (callCount > (hasNestedLock ? limits.locks.sectionFarCalls : limits.locks.sectionCalls)) return true;
  return (
    effects.size >= limits.locks.sectionEffects &&
    [...effects.values()].some(({ effect, fence, undoesNewer }) => fence === 'none' && (effect === 'write' || undoesNewer === true))
  );
}

function visitCallee(visit: Visit, ref: CallRef, callee: Callee): void {
  const { program } = visit;
  switch (callee.is) {
    case 'operation':
      for (const fn of functionsRunBy(program, ref, callee)) visitFunction(visit, fn, fn.frame);
      if (unreadWorkOf(program, ref, callee) !== 'none') markUnread(visit, ref, callee);
      visit.onOperation?.(visit, ref, pipelinedCommand(ref, callee) ?? callee);
      return;
    case 'function':
      for (const fn of [callee.fn, ...overridesOfStub(program, callee.fn)]) visitProjectCall(visit, ref, fn);
      return;
    case 'class':
      return;
    default:
      for (const fn of functionsRunBy(program, ref, callee)) visitFunction(visit, fn, fn.frame);
      if (unreadWorkOf(program, ref, callee) === 'none') return;
      if (visit.sinceLockCheck !== undefined && isAwaited(ref.call)) visit.sinceLockCheck.awaitedUnresolved = true;
      markUnread(visit, ref, callee);
  }
}

function visitProjectCall(visit: Visit, ref: CallRef, fn: FunctionValue): void {
  if (isExcludedCallee(ref, fn, visit.callPath)) return;
  if (isDeliberatelyUnawaited(visit.program, ref)) {
    visit.unresolved ??= namedCall(ref);
    markIncomplete(visit);
    return;
  }
  visit.callPath.push(ref);
  visitFunction(visit, fn, visit.program.frame(fn, ref));
  visit.callPath.pop();
}

function isNearHolder({ depth }: Visit): boolean {
  return depth < limits.locks.sectionNearDepth;
}

function markUnread(visit: Visit, ref: CallRef, callee: Callee): void {
  if (unreadWorkOf(visit.program, ref, callee) === 'local') visit.unresolvedLocal ??= namedCall(ref);
  else visit.unresolved ??= namedCall(ref);
  markIncomplete(visit);
}

/** Records that some code was not followed. */
function markIncomplete(visit: Visit): void {
  visit.complete = false;
}
