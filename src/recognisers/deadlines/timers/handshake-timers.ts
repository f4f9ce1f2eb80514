/** Finds the calls that run while a socket opens, and the timers among them. */
import type { ClientOperation } from '../../../catalog/index.ts';
import { search } from '../../../link/dataflow/index.ts';
import { cannotFollow, contains, functionAndParents, functionArguments, isAfter, isBefore, isInCatch } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, Value } from '../../../link/ir/index.ts';
import { projectCallees, textOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { isFinishedBefore } from '../../../models/calls/index.ts';
import { boundedOperands } from './bounds.ts';
import { timeoutCallOf } from './signals.ts';
import { executorOf, isExecutor, isTimerPromise, timerCalls } from './timer-promises.ts';

type Handshake = NonNullable<ClientOperation['handshake']>;

/** The calls of the creating function, its callbacks and its helpers in the same file. The socket's listeners run too late. */
export function callsDuringHandshake(program: Program, { unit, call: creation }: CallRef, handshake: Handshake): readonly CallEvent[] {
  const owner = [...functionAndParents(unit, creation.function)].find(({ id }) => !isExecutor(program, unit, id));
  if (owner === undefined) return [];
  const waits = unit.facts.values.filter((value) => value.kind === 'awaited' && contains(owner.span, value.span));
  const opening = waits.find((wait) => !isBefore(wait, creation) && awaitsEvent(unit, wait, handshake.opened));
  const isMistimed = (call: CallEvent): boolean => {
    if (call.function === creation.function && isBefore(call, creation) && cannotFollow(unit, call, creation)) return true;
    if (!contains(owner.span, call.span)) return false;
    return isBefore(call, creation) ? isFinishedBefore(call, creation) : opening !== undefined && isAfter(call, opening);
  };
  const callsOf = (id: FunctionId): readonly CallEvent[] =>
    unit.callsIn(id).filter((call) => !isMistimed(call) && (!isInCatch(unit, call) || isInCatch(unit, creation)));
  const entered = (call: CallEvent): readonly FunctionId[] => {
    if ([handshake.opened, ...handshake.laterEvents].includes(textOf(unit.argument(call, 0)) ?? '')) return [];
    const helpers = projectCallees(program, { unit, call }).flatMap((fn) => (fn.unit === unit ? [fn.function] : []));
    return unit.methodName(call) === 'catch' ? [] : [...helpers, ...functionArguments(unit, call)];
  };
  return search([owner.id, creation.function], { next: (id) => callsOf(id).flatMap(entered) }).visited.flatMap(callsOf);
}

/** `setTimeout(…)`, `sleep(ms)`, `withTimeout(opened, ms)` or `AbortSignal.timeout(ms)`. */
export function isTimer(program: Program, { unit, call }: CallRef): boolean {
  // The calls in an executor are judged singly, since some are in listeners.
  if (executorOf(program, unit, call) !== undefined) return false;
  return (
    timerCalls(program, unit, call.function).includes(call) ||
    (projectCallees(program, { unit, call }).some((fn) => fn.unit !== unit) && isTimerPromise(program, unit, call.result)) ||
    boundedOperands(program, unit, call).length > 0 ||
    timeoutCallOf(program, program.evaluate({ unit, id: call.result })) !== undefined
  );
}

/** `await once(socket, 'open')`, or an awaited promise that listens for the event. */
function awaitsEvent(unit: FileUnit, wait: Value, event: string): boolean {
  const promise = wait.kind === 'awaited' ? unit.callOf(wait.value) : undefined;
  if (promise === undefined) return false;
  const listeners = [
    ...unit.facts.calls.filter((call) => call.arguments.some(({ value }) => textOf(unit.value(value)) === event)),
    ...[...unit.index.memberWrites.values()].flat().flatMap((write) => (write.property === `on${event}` ? [write.event] : [])),
  ];
  return listeners.some(({ span }) => contains(promise.span, span));
}
