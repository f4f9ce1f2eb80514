/** Whether something on the path to a remote call limits concurrency. */
import { LIMITER_METHOD, LIMITER_NAME } from '../../link/heuristics/index.ts';
import { callsInPlace, contains, enclosing, functionsWithin, isPromiseClass } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { callees, calleeText, type Callee, type CallRef, type Program } from '../../link/values/index.ts';
import { isSleep } from '../../models/sleep/index.ts';
import { hasOutgoing, type Outgoing } from '../../models/summaries/index.ts';
import { isInertLimiter } from './inert-limiters.ts';

/** The limiter's callee as written, such as `limit` or `this.semaphore.acquire`. Undefined if no limiter is found. */
export function limiterOf(program: Program, { ref, hops }: Outgoing, gathering: CallRef): string | undefined {
  for (const { unit, call } of [...hops, ref]) {
    for (const fn of functionsAround(unit, call.function)) {
      const found = limitersIn(program, unit, fn).find((limiter) => !isInertLimiter(program, limiter, { unit, call }, gathering));
      if (found !== undefined) return calleeText(found.unit, found.call);
    }
  }
  return undefined;
}

/** The function, then its enclosing functions for as long as each inner one is a callback or is called in place. */
function functionsAround(unit: FileUnit, id: FunctionId): readonly FunctionId[] {
  const found: FunctionId[] = [];
  for (
    let at: FunctionId | undefined = id;
    at !== undefined;
    at = unit.index.passedTo.has(at) || callsInPlace(unit, at).length > 0 ? unit.function(at)?.parent : undefined
  )
    found.push(at);
  return found;
}

/** The queries below hold for a function in any calling context. */
const byFunction = (_program: Program, unit: FileUnit, id: FunctionId): object => unit.function(id) ?? unit;

const limitersIn = defineQuery(
  (program: Program, unit: FileUnit, id: FunctionId): readonly CallRef[] => {
    const facts = unit.function(id);
    if (facts === undefined || facts.kind === 'module') return [];
    const passed = unit.passedTo(id);
    // A named function may be passed to a limiter here, and be called without one elsewhere.
    const isInPlace = passed !== undefined && contains(passed.call.span, facts.span);
    const calls = [...(isInPlace ? [passed.call] : []), ...unit.callsIn(id)];
    const found = calls.filter((call) => callsLimiter(program, unit, call)).map((call) => ({ unit, call }));
    return found.length === 0 && isInPlace ? limitersInWrapper(program, unit, passed.call) : found;
  },
  { key: byFunction, initial: [] },
);

/**
 * The limiters inside a wrapper that is called as `paced(() => send(row))`:
 * `async function paced(work) { await limiter(); return work(); }`.
 */
function limitersInWrapper(program: Program, unit: FileUnit, call: CallEvent): readonly CallRef[] {
  return (
    callees(program, { unit, call })
      .map((callee) => (callee.is === 'function' ? limitersIn(program, callee.fn.unit, callee.fn.function) : []))
      .find((limiters) => limiters.length > 0) ?? []
  );
}

function callsLimiter(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const found = callees(program, { unit, call });
  return (
    found.some((callee) => isLimit(program, callee)) ||
    (found.every(({ is }) => is !== 'operation' && is !== 'function' && is !== 'class') && isNamedAsLimiter(unit, call))
  );
}

/** `this.limiter()`, `semaphore.acquire()`, `limiter.schedule(run)`. */
function isNamedAsLimiter(unit: FileUnit, call: CallEvent): boolean {
  const [last = '', before = ''] = calleeText(unit, call).split('.').reverse();
  // `query.limit(20)` limits rows, not concurrency.
  if (before === 'limit()') return false;
  if (last === 'limit' && before !== '' && !call.arguments.some(({ value }) => unit.value(value)?.kind === 'function')) return false;
  return LIMITER_NAME.test(last) || (LIMITER_METHOD.test(last) && LIMITER_NAME.test(before.replace(/\(\)$/, '')));
}

function isLimit(program: Program, callee: Callee): boolean {
  if (callee.is === 'operation') return callee.operation.is === 'limit';
  return (
    callee.is === 'function' &&
    (waitsForSlot(program, callee.fn.unit, callee.fn.function) || runsAfterQueueing(program, callee.fn.unit, callee.fn.function))
  );
}

/** Whether a function calls both one of its parameters and a function that waits for a free slot. */
const runsAfterQueueing = defineQuery(
  (program: Program, unit: FileUnit, id: FunctionId): boolean => {
    const called = unit.callsIn(id).flatMap((call) => callees(program, { unit, call }));
    return (
      called.some(({ is }) => is === 'parameter') &&
      called.some((one) => one.is === 'function' && waitsForSlot(program, one.fn.unit, one.fn.function))
    );
  },
  { key: byFunction, initial: false },
);

/** Whether a function waits for a free slot: a promise executor in it adds to a queue, or it sleeps in a loop. */
const waitsForSlot = defineQuery(
  (program: Program, unit: FileUnit, id: FunctionId): boolean => {
    return functionsWithin(unit, id).some((at) => isExecutorThatQueues(unit, at)) || waitsInLoop(program, unit, id);
  },
  { key: byFunction, initial: false },
);

const enqueueMethods = new Set(['push', 'add', 'unshift', 'enqueue', 'set']);

function isExecutorThatQueues(unit: FileUnit, id: FunctionId): boolean {
  const passed = unit.passedTo(id);
  const callee = unit.callee(passed?.call);
  if (passed?.call.construct !== true || !isPromiseClass(callee)) return false;
  return unit.callsIn(id).some((call) => {
    const stored = unit.callee(call);
    return stored?.kind === 'member' && typeof stored.property === 'string' && enqueueMethods.has(stored.property);
  });
}

function waitsInLoop(program: Program, unit: FileUnit, id: FunctionId): boolean {
  const calls = unit.callsIn(id);
  const inLoops = calls.filter((call) => enclosing(unit, call).some(({ region }) => region.kind === 'loop'));
  if (!inLoops.some((call) => isSleep(program, { unit, call }))) return false;
  // A loop that also makes a remote call or runs a callback is a retry loop, not a limiter.
  return (
    !hasOutgoing(program, unit, id) && !calls.some((call) => callees(program, { unit, call }).some((callee) => callee.is === 'parameter'))
  );
}
