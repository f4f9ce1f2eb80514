/**
 * Which locks are checked in one command and set in another? Two processes that check at the same time both get such a lock.
 *
 *     if (await cache.get(key)) return;     // check
 *     await cache.set(key, true);           // set
 *     try { … } finally { await cache.del(key); }     // clear
 */
import { forwardSlice, Mentions } from '../../link/dataflow/index.ts';
import { CHECK_STEP, CLEAR_STEP, EXPIRE_CALL, hasLockingWord, SET_STEP } from '../../link/heuristics/index.ts';
import {
  argumentId,
  callsIncludingCallbacks,
  cannotFollow,
  enclosing,
  functionBody,
  isBefore,
  isExit,
  isInFinally,
  isSameSyntax,
  locate,
  nodesIn,
  startsAfter,
} from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId } from '../../link/ir/index.ts';
import type { TwoStepLock } from '../../link/program-facts.ts';
import { limits } from '../../link/query/index.ts';
import { argument, effectOf, libraryCallees, libraryRef, type OperationCallee, type Program } from '../../link/values/index.ts';
import { reachOfCall } from '../../models/calls/index.ts';
import { originOf } from '../../models/clock/index.ts';
import { lockFacts } from '../../models/redis/index.ts';
import { comparisonsIn } from '../clocks/index.ts';
import { isLog } from '../errors/index.ts';
import type { Primitive } from './model/acquisition.ts';
import { isLockKey, isMarkerKey, isUnconditionalRelease } from './model/keys.ts';
import { awaitingFunction } from './model/position.ts';
import { resultValues } from './model/results.ts';
import { describeCall, UNRESOLVED_TTL, type Lease, type Ttl } from './model/site-fields.ts';
import { hasSameReceiver } from './model/syntax.ts';
import { setsWithoutExpiry, writeAsPrimitive } from './primitives/named-writes.ts';
import { durationUntil } from './section/duration.ts';
import { visitOperation } from './section/operations.ts';
import { newVisit, type Visit } from './section/visit-state.ts';
import { visitCalls } from './section/visit.ts';
import { storeAccessOf } from './stores/store-calls.ts';
import { namesSweeper, sendsExpiry, ttlSentBy } from './stores/stored-expiry.ts';
import { acquisitionAt } from './wrappers/acquisitions.ts';

interface Steps {
  readonly unit: FileUnit;
  readonly check: CallEvent;
  readonly set: CallEvent;
  readonly clear: CallEvent;
}

/** Steps that are meant as a lock. */
interface Found extends Steps {
  readonly primitive: Primitive;
  readonly ttl: Ttl | undefined;
  /** The calls between `set` and `clear`. */
  readonly section: readonly CallEvent[];
}

export function twoStepLocks(program: Program, unit: FileUnit): readonly TwoStepLock[] {
  return twoStepsIn(program, unit).map((found) => twoStepSite(program, found));
}

/** Those whose key expires and is not renewed. */
export function twoStepLeases(program: Program, unit: FileUnit): readonly Lease[] {
  return twoStepsIn(program, unit).flatMap((found) => {
    const lease = found.ttl && leaseOf(program, found, visitSection(program, found));
    return lease ? { location: describeCall({ unit, call: found.set }).location, ...lease } : [];
  });
}

function leaseOf(program: Program, { unit, set, clear, primitive, ttl, section }: Found, { renews }: Visit): TwoStepLock['lease'] {
  return ttl === undefined || renews
    ? undefined
    : { ttl, lasts: durationUntil(program, { unit, call: set }, clear.span[0], section, primitive) };
}

/** Starts at each call that clears a key, and searches backwards for the other two steps. */
function twoStepsIn(program: Program, unit: FileUnit): readonly Found[] {
  const locks = new Map<CallEvent, Found>();
  for (const clear of unit.facts.calls.filter((call) => isStep(unit, call, CLEAR_STEP))) {
    const calls = unit.callsIn(holderOfClear(unit, clear));
    program.effort.step(calls.length);
    const onKey = calls.filter((call) => isBefore(call, clear) && usesSameStoreAndKey(unit, call, clear));
    const set = onKey.findLast((call) => isStep(unit, call, SET_STEP));
    if (set === undefined || locks.has(set)) continue;
    const check = onKey.find((call) => isBefore(call, set) && isStep(unit, call, CHECK_STEP) && guardsSet(program, unit, call, set));
    const lock = check && asLock(program, { unit, check, set, clear });
    if (lock !== undefined) locks.set(set, lock);
  }
  return [...locks.values()];
}

function isStep(unit: FileUnit, call: CallEvent, name: RegExp): boolean {
  return call.arguments.length > 0 && name.test(unit.callName(call));
}

/** The function of the call or, for `await work().finally(() => cache.del(key))`, the function around that. */
function holderOfClear(unit: FileUnit, { function: id }: CallEvent): FunctionId {
  const outerCall = unit.passedTo(id)?.call;
  return unit.callName(outerCall) === 'finally' ? awaitingFunction(unit, id) : id;
}

/** The calls have the same receiver or none, and the arguments of `clear` are the first arguments of the other. */
function usesSameStoreAndKey(unit: FileUnit, call: CallEvent, clear: CallEvent): boolean {
  const isSameStore = hasSameReceiver(unit, call, clear) || [call, clear].every((step) => unit.receiverId(step) === undefined);
  return isSameStore && clear.arguments.every(({ value }, index) => isSameSyntax(unit, value, call.arguments[index]?.value));
}

/** Whether the result of the check only decides to proceed, wait or leave. A cache would use the value itself. */
function guardsSet(program: Program, unit: FileUnit, check: CallEvent, set: CallEvent): boolean {
  const { ids: tests, ends: uses } = forwardSlice(program, unit, check.result, { edges: ['same', 'operand', 'part'] });
  if (uses.some((use) => use.as !== 'test' && !(use.as === 'argument' && isLog(program, unit, use.call)))) return false;
  // `if (!busy) { set(key, true); … }`
  if (storesFlag(program, unit, set) && enclosing(unit, set).some(({ region }) => region.kind === 'branch' && tests.has(region.test)))
    return true;
  // `while (busy) …`, `if (busy) return;`, `if (busy) { await sleep(); if (await isDone()) return; }`
  return nodesIn(functionBody(unit, check.function)).some((node) => {
    if (node.kind === 'loop') return node.test !== undefined && tests.has(node.test);
    return node.kind === 'branch' && tests.has(node.test) && nodesIn(node.then).some(isExit);
  });
}

/** `set(key, true)` and `set(key, Date.now())` store neither data nor an owner. */
function storesFlag(program: Program, unit: FileUnit, set: CallEvent): boolean {
  const id = argumentId(set, 1);
  return id !== undefined && (program.evaluate({ unit, id }).is === 'constant' || originOf(program, unit, id)?.is === 'clock');
}

function asLock(program: Program, steps: Steps): Found | undefined {
  const { unit, set, clear } = steps;
  const ref = { unit, call: set };
  const primitive = primitiveOfSteps(program, steps);
  if (primitive === undefined || acquisitionAt(program, ref) !== undefined || !isMeantAsLock(steps)) return undefined;
  // A lockout sets its key and leaves.
  if (clear.function === set.function && cannotFollow(unit, set, clear)) return undefined;
  const ttl = sendsExpiry(program, ref) ? ttlSentBy(program, ref) : undefined;
  const section = callsIncludingCallbacks(unit, set.function).filter((call) => isBefore(set, call) && startsAfter(clear, call));
  return { ...steps, primitive, ttl, section };
}

function visitSection(program: Program, { unit, set, primitive, section }: Found, onOperation?: Visit['onOperation']): Visit {
  const visit = newVisit(program, { primitive }, onOperation);
  visitCalls(visit, { unit, root: set.function, from: set.span[1], frame: undefined }, section);
  return visit;
}

function twoStepSite(program: Program, steps: Found): TwoStepLock {
  const { unit, check, set, clear, primitive, ttl } = steps;
  const ref = { unit, call: set };
  const visit = visitSection(program, steps, visitOperation);
  const lease = leaseOf(program, steps, visit);
  const mayClearNextHolder =
    ttl !== undefined &&
    storesFlag(program, unit, set) &&
    isUnconditionalRelease(unit, set, clear) &&
    !isMarkerKey({ unit, id: argumentId(set, 0) });
  return {
    ...describeCall(ref),
    library: {
      ...libraryRef(program, primitive.library, unit.path),
      ...(primitive.isLibraryPresumed === true && { title: 'the lock store' }),
    },
    ttl: ttlOfBareSet(program, steps) ?? (ttl?.kind === 'finite' && set.arguments.length > 2 ? ttl : UNRESOLVED_TTL),
    looked: locate(unit, check.span),
    ...(mayClearNextHolder && { freed: describeCall({ unit, call: clear }) }),
    effects: [...visit.effects.values()],
    complete: visit.complete,
    unresolved: visit.unresolved ?? visit.unresolvedLocal,
    ...(lease && { lease }),
  };
}

/** Undefined unless all that is sent is a write that never expires, such as Redis's `SET key value`. */
function ttlOfBareSet(program: Program, { unit, check, set }: Steps): Ttl | undefined {
  const { calls } = reachOfCall(program, { unit, call: set });
  if (calls.length === 0 || !calls.every(({ ref, callee }) => setsWithoutExpiry(program, ref, callee))) return undefined;
  const expiries = unit.facts.calls.filter((call) => isStep(unit, call, EXPIRE_CALL) && hasSameReceiver(unit, call, set));
  const own = expiries.filter((call) => call.function === set.function);
  if (own.some((call) => isSameSyntax(unit, argumentId(call, 0), argumentId(set, 0)))) return { kind: 'none', later: true };
  // The value may be a time, whose age the check or its helper tests.
  const stored = new Mentions(unit, [check.result]);
  const testsAge = comparisonsIn(unit).some(({ equality, value }) => !equality && stored.in(value));
  const storesConstant = calls.every(({ ref }) => argument(program, ref, 1)?.is === 'constant');
  const mayTestAge = !storesConstant && (testsAge || libraryCallees(program, { unit, call: check }).length === 0);
  return mayTestAge || expiries.length > own.length || namesSweeper(unit) ? UNRESOLVED_TTL : { kind: 'none' };
}

/** All three steps must reach a shared cache. Any other store counts only for an expiring key that is named as a lock. */
function primitiveOfSteps(program: Program, { unit, check, set, clear }: Steps): Primitive | undefined {
  const ref = { unit, call: set };
  const command = cacheCommandBehind(program, unit, set, 'write');
  if (command !== undefined) {
    const otherSteps = cacheCommandBehind(program, unit, check, 'read') && cacheCommandBehind(program, unit, clear, 'write');
    return otherSteps && { ref, library: command.library, operation: command.operation, facts: lockFacts, receiver: undefined };
  }
  if (!isLockKey({ unit, id: argumentId(set, 0) }) || !sendsExpiry(program, ref)) return undefined;
  const reachStore = [check, set].every((call) => storeAccessOf(program, { unit, call }) !== undefined);
  return reachStore ? writeAsPrimitive(program, ref, [clear]) : undefined;
}

/** The cache command that a call sends, directly or through a thin wrapper. */
function cacheCommandBehind(program: Program, unit: FileUnit, call: CallEvent, access: 'read' | 'write'): OperationCallee | undefined {
  const { calls } = reachOfCall(program, { unit, call });
  if (calls.length > limits.locks.wrapperRemoteCalls) return undefined;
  const onCache = calls.filter(({ callee }) => callee.library.category === 'cache');
  return onCache.find(({ ref, callee }) => (effectOf(program, ref, callee) === 'read' ? 'read' : 'write') === access)?.callee;
}

/** The key is cleared in `finally`, or a name mentions a lock. An indicator such as `typing:42` has the same steps, but is no lock. */
function isMeantAsLock({ unit, check, set, clear }: Steps): boolean {
  return (
    isInFinally(unit, clear) ||
    hasLockingWord(unit.callName(set)) ||
    [argumentId(set, 0), ...resultValues(unit, check)].some((id) => isLockKey({ unit, id }))
  );
}
