/** The calls that a shutdown handler makes. */
import { INERT_SHUTDOWN_CALL } from '../../link/heuristics/index.ts';
import { callsWithin, type FunctionFacts } from '../../link/ir/index.ts';
import { argumentsFrom, asNumber, callees, possibleValuesOf } from '../../link/values/index.ts';
import type { Abstract, CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import type { Shutdown } from './facts.ts';

export const OPAQUE: Omit<Shutdown, 'location'> = {
  signals: [],
  closesServer: false,
  closesConsumer: false,
  exitsAtOnce: false,
  complete: false,
  delayMs: undefined,
  timeoutMs: undefined,
};

export function functionsAmong(values: readonly Abstract[]): readonly FunctionValue[] {
  return values.flatMap(possibleValuesOf).filter((value) => value.is === 'function');
}

/** Every call that the functions make, in source order, with callbacks and project functions expanded. */
export function stepsOf(
  program: Program,
  functions: readonly FunctionValue[],
  seen = new Set<FunctionFacts | undefined>(),
): readonly CallRef[] {
  return functions.flatMap(({ unit, function: id, frame }) => {
    if (seen.has(unit.function(id))) return [];
    seen.add(unit.function(id));
    return [...callsWithin(unit, id)]
      .sort((a, b) => a.id - b.id)
      .flatMap((call) => {
        const ref = { unit, call, frame };
        const called = callees(program, ref).flatMap((one) =>
          one.is === 'function' ? [{ ...one.fn, frame: program.frame(one.fn, ref) }] : [],
        );
        return [ref, ...stepsOf(program, [...called, ...functionsAmong(argumentsFrom(program, ref, 0))], seen)];
      });
  });
}

/** Project code, a global, logging, or a method of a catalogued client: none of them hides the closing of a server. */
export function isFollowed(program: Program, ref: CallRef): boolean {
  const { unit, call, frame } = ref;
  if (INERT_SHUTDOWN_CALL.test(unit.callName(call))) return true;
  const id = unit.receiverId(call);
  if (id !== undefined && possibleValuesOf(program.evaluate({ unit, id, frame })).some(({ is }) => is === 'library')) return true;
  return callees(program, ref).every((one) =>
    one.is === 'builtin' ? !one.name.startsWith('.') : ['function', 'class', 'operation'].includes(one.is),
  );
}

/** `setTimeout(…)`, or the delay function of a library. */
export function isTimer(program: Program, ref: CallRef): boolean {
  return (
    ref.unit.callName(ref.call) === 'setTimeout' ||
    callees(program, ref).some((one) => one.is === 'operation' && one.operation.is === 'delay')
  );
}

/** Undefined for other calls, and for a duration that is unresolved. */
export function timerMs(program: Program, ref: CallRef): number | undefined {
  return isTimer(program, ref)
    ? argumentsFrom(program, ref, 0)
        .map(asNumber)
        .find((ms) => ms !== undefined)
    : undefined;
}
