/**
 * Recognises retries that span a class hierarchy. The base class has `schedule() { setTimeout(() => this.connect(), ms); }`,
 * and a subclass has `connect() { try { … } catch { this.schedule(); } }`.
 */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { callsNamed, callsWithin, EXPRESSION, isInCatch } from '../../../link/ir/index.ts';
import type { CallEvent, ClassFacts, FileUnit, FunctionFacts } from '../../../link/ir/index.ts';
import type { RetryConstruct, Unknown } from '../../../link/program-facts.ts';
import { implementations, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { isConnectCall, isConnectFunction } from '../conditions/names.ts';
import { FAILED_ENTRY_PATH } from '../conditions/path.ts';
import { retriedPlaces } from '../loops/describe-loop.ts';
import { createCycleWalker } from './cycle-paths.ts';
import { describeRecursion } from './describe-recursion.ts';
import { invocationsIn, type Invocation } from './invocations.ts';

const DEPENDS_ON_SUBCLASS: Unknown = { kind: 'unknown', reason: 'it depends on the subclass' };

/** The timers of a file's base classes that subclasses set only after a failure. */
export function inheritedRetries(program: Program, unit: FileUnit): readonly RetryConstruct[] {
  return invocationsIn(program, unit).flatMap((timer) => (timer.trigger === 'timer' ? (retryAt(program, unit, timer) ?? []) : []));
}

function retryAt(program: Program, unit: FileUnit, timer: Invocation): RetryConstruct | undefined {
  const scheduler = unit.function(timer.from);
  const base = unit.class(scheduler?.class);
  if (scheduler === undefined || base === undefined) return undefined;
  const overrides = scheduledOverrides(program, unit, base, timer).filter((fn) => reschedulesOnFailure(program, fn, scheduler));
  const requests = overrides.flatMap((fn) => requestsOf(program, fn, scheduler));
  if (requests.length === 0) return undefined;

  // The base class gives the bound and the delay. Whatever a subclass could change is unknown.
  const cycle = { start: scheduler.id, chain: [], closing: timer };
  const failurePaths = createCycleWalker(program, unit)(cycle).map((path) => ({ ...path, failure: FAILED_ENTRY_PATH.failure }));
  const retry = describeRecursion(program, { unit, cycle, failurePaths, iteration: { unit, parameters: new Map() }, retriedCalls: [] });
  const reconnects = requests.some((ref) => isConnectCall(ref.unit, ref.call) || isConnectFunction(ref.unit, ref.call.function));
  return (
    retry && {
      ...retry,
      ...(retry.attempts.kind === 'endless' && { attempts: DEPENDS_ON_SUBCLASS }),
      ...(mayOverrideDelay(unit, timer, overrides) &&
        retry.delay.kind !== 'growing' && { delay: DEPENDS_ON_SUBCLASS, jitter: DEPENDS_ON_SUBCLASS }),
      purpose: reconnects ? 'connection' : 'remote',
      retries: 'unknown',
      runsKnown: false,
      ...retriedPlaces(program, requests),
    }
  );
}

function isOnThis(unit: FileUnit, call: CallEvent): boolean {
  return unit.receiver(call)?.kind === 'this';
}

/** The subclasses' own versions of the methods that the timer calls. */
function scheduledOverrides(program: Program, unit: FileUnit, base: ClassFacts, timer: Invocation): readonly FunctionValue[] {
  const names = callsWithin(unit, timer.to)
    .filter((call) => isOnThis(unit, call))
    .flatMap((call) => unit.callName(call) || []);
  return names
    .flatMap((name) => implementations(program, unit, base.value).map((instance) => program.property(instance, name)))
    .filter((method) => method.is === 'function')
    .filter((method) => method.unit !== unit || unit.function(method.function)?.class !== base.id);
}

/** An override that also reschedules after a success is periodic work. */
function reschedulesOnFailure(program: Program, { unit, function: id }: FunctionValue, { name = '' }: FunctionFacts): boolean {
  const callsInOverride = callsWithin(unit, id);
  const calls = callsNamed(unit, [name]).filter((call) => callsInOverride.includes(call) && isOnThis(unit, call));
  const handlers = invocationsIn(program, unit).filter(({ trigger }) => trigger === 'rejected' || trigger === 'failed-event');
  return calls.length > 0 && calls.every((call) => isInCatch(unit, call) || handlers.some(({ to }) => to === call.function));
}

/** The remote calls of an override outside its `catch` clauses. These are the retried calls. */
function requestsOf(program: Program, { unit, function: id }: FunctionValue, scheduler: FunctionFacts): readonly CallRef[] {
  return unit
    .callsIn(id)
    .filter((call) => unit.callName(call) !== scheduler.name && !isInCatch(unit, call))
    .map((call) => ({ unit, call }))
    .filter((ref) => reachOfCall(program, ref).locality === 'remote' || isConnectCall(unit, ref.call));
}

/** Whether the delay reads a parameter, or a field that the file of a subclass writes. */
function mayOverrideDelay(unit: FileUnit, { call }: Invocation, overrides: readonly FunctionValue[]): boolean {
  const written = new Set(overrides.flatMap((fn) => [...fn.unit.index.memberWrites.values()].flat()).map(({ property }) => property));
  return flowsFrom(
    unit,
    call?.arguments.map(({ value }) => value),
    {
      edges: EXPRESSION,
      matches: (value) => value.kind === 'parameter' || (value.kind === 'member' && written.has(value.property)),
    },
  ).found;
}
