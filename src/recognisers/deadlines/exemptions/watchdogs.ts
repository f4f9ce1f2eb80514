/** Recognises watchdogs: timers that end a hanging call by exiting the process or by closing its connection. */
import { callersOf, everyCaller, functionOf, unitsMentioning, type CallEdge, type FunctionRef } from '../../../link/callgraph/index.ts';
import { DISCONNECT_METHOD } from '../../../link/heuristics/index.ts';
import { callsInPlace, callsNamed, callsWithin, dominates, functionAndParents, isBefore, startsBefore } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId } from '../../../link/ir/index.ts';
import { defineQuery, limits, programOrFile } from '../../../link/query/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { isExitCall, registersCallback } from '../../../models/calls/index.ts';
import { callsInCallback } from '../model/syntax.ts';
import { boundAround } from '../timers/bounds.ts';
import { clearsTimer } from '../timers/cleared-timers.ts';

/** Whether `setTimeout(() => process.exit(1), ms)` is running on every known path to the call. Also true if there are too many paths. */
export function isUnderWatchdog(program: Program, ref: CallRef): boolean {
  if (!hasWatchdog(program, ref.unit)) return false;
  const isGuarded = ({ unit, call }: CallRef): boolean => runsWhileWatchdogIsActive(program, unit, call);
  return (
    isGuarded(ref) ||
    everyCaller(program, functionOf(ref), {
      edges: (fn) => nearestCallers(program, fn),
      matches: isGuarded,
      maxFunctions: limits.deadlines.watchdogCallers,
    }) !== 'no'
  );
}

/** `setInterval(() => race([this.ping(), timer]).catch(() => this.disconnect()))` in the function that creates a client. */
export function hasPingWatchdog(program: Program, { unit, call }: CallRef): boolean {
  const nearbyCalls = callsWithin(unit, call.function);
  return callsNamed(unit, ['setInterval'])
    .filter((timer) => nearbyCalls.includes(timer))
    .some((timer) => {
      const calls = callsInCallback(unit, timer);
      const isRacedPing = (inner: CallEvent): boolean => unit.callName(inner) === 'ping' && boundAround(program, unit, inner) !== undefined;
      return calls.some(isRacedPing) && calls.some((inner) => DISCONNECT_METHOD.test(unit.callName(inner)));
    });
}

const hasWatchdog = defineQuery(
  (program: Program, from: FileUnit): boolean => {
    return unitsMentioning(program, from, 'exit').some((unit) => watchdogsIn(program, unit).length > 0);
  },
  { key: programOrFile },
);

/** The callers of the function or, for a callback that runs in place, of the function around it. */
function nearestCallers(program: Program, { unit, function: start }: FunctionRef): readonly CallEdge[] {
  for (const { id } of functionAndParents(unit, start)) {
    const callers = callersOf(program, { unit, function: id });
    if (callers.length > 0 || immediateInvoker(unit, id) === undefined) return callers;
  }
  return [];
}

/** The call that runs a nested function immediately. Undefined for a handler that runs later: `new Worker('mails', async () => …)`. */
function immediateInvoker(unit: FileUnit, id: FunctionId): CallEvent | undefined {
  const passed = unit.passedTo(id)?.call;
  if (passed === undefined) return callsInPlace(unit, id)[0];
  return passed.construct || registersCallback(unit, passed) ? undefined : passed;
}

/** Climbs from a call in nested callbacks to the call in the body of `outer` that runs them. */
function outermostInvoker(unit: FileUnit, outer: FunctionId, call: CallEvent): CallEvent | undefined {
  // A function may pass itself as a callback: `function step() { send().catch(step); }`.
  const seen = new Set<CallEvent>();
  let current: CallEvent | undefined = call;
  while (current !== undefined && current.function !== outer) {
    if (seen.has(current)) return undefined;
    seen.add(current);
    current = immediateInvoker(unit, current.function);
  }
  return current;
}

/** Whether a watchdog in an enclosing function always starts before the call, and is not cleared in between. */
function runsWhileWatchdogIsActive(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return watchdogsIn(program, unit).some((timer) => {
    if (!isBefore(timer, call) || !callsWithin(unit, timer.function).includes(call)) return false;
    const invoker = outermostInvoker(unit, timer.function, call);
    if (invoker === undefined || !dominates(unit, timer, invoker)) return false;
    return !callsWithin(unit, timer.function).some(
      (other) => startsBefore(other, call) && other.span[0] > timer.span[1] && clearsTimer(unit, other, timer),
    );
  });
}

const watchdogsIn = defineQuery((program: Program, unit: FileUnit): readonly CallEvent[] => {
  return callsNamed(unit, ['setTimeout']).filter((call) => {
    const callee = unit.callee(call);
    return callee?.kind === 'global' && callsInCallback(unit, call).some((inner) => isExitCall(program, { unit, call: inner }));
  });
});
