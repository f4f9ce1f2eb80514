/** Computes the duration of a timeout wrapper, such as `pTimeout(work, ms)` or a race against a timer. */
import type { BoundOperation } from '../../catalog/schema.ts';
import { callsWithin } from '../../link/ir/index.ts';
import { argument, callees, possibleValuesOf } from '../../link/values/index.ts';
import type { Abstract, Callee, CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import { boundDurationMs, durationOutcome, isTimerFunction, type BoundOperand } from '../deadlines/index.ts';

export function boundMs(program: Program, ref: CallRef, { outcome }: BoundOperand): number | undefined {
  if (outcome.kind === 'set' && outcome.ms !== undefined) return outcome.ms;
  const found = callees(program, ref).map((callee) => calleeTimeoutMs(program, ref, callee));
  return found.length === 1 ? found[0] : undefined;
}

/** The timeout for one of the call's possible callees. Undefined if it cannot be computed. */
export function calleeTimeoutMs(program: Program, ref: CallRef, callee: Callee): number | undefined {
  if (callee.is === 'function') return helperTimerMs(program, ref, callee.fn);
  if (callee.is === 'builtin') return raceTimerMs(program, ref);
  if (callee.is !== 'operation' || callee.operation.is !== 'bound') return undefined;
  const written = configuredTimeoutMs(program, ref, callee.operation);
  if (written !== undefined) return written;
  const creation = callee.on?.creation;
  const made = creation && callees(program, creation).find((one) => one.is === 'operation' && one.operation.is === 'bound');
  return creation !== undefined && made?.is === 'operation' && made.operation.is === 'bound'
    ? configuredTimeoutMs(program, creation, made.operation)
    : undefined;
}

function configuredTimeoutMs(program: Program, ref: CallRef, operation: BoundOperation): number | undefined {
  const time = boundDurationMs(program, ref, operation);
  return time === 'off' ? undefined : time;
}

function millisecondsOf(value: Abstract, unit: 'ms' | 's'): number | undefined {
  const outcome = durationOutcome(value, { path: '', unit, coverage: 'call', off: ['Infinity'] });
  return outcome.kind === 'set' ? outcome.ms : undefined;
}

/** The delay of the only timer in a project function, evaluated with this call's arguments. */
function helperTimerMs(program: Program, ref: CallRef, fn: FunctionValue): number | undefined {
  const frame = program.frame(fn, ref);
  const timers = callsWithin(fn.unit, fn.function).flatMap((call) => {
    const timer: CallRef = { unit: fn.unit, call, frame };
    return callees(program, timer).flatMap((callee) =>
      callee.is === 'operation' && callee.operation.is === 'delay' ? [{ timer, operation: callee.operation }] : [],
    );
  });
  const [only, ...more] = timers;
  if (only === undefined || more.length > 0 || only.operation.repeats === true) return undefined;
  const after = argument(program, only.timer, only.operation.duration.argument);
  const [value] = after === undefined ? [] : possibleValuesOf(after);
  return value === undefined ? undefined : millisecondsOf(value, only.operation.unit);
}

/** The timeout in `Promise.race([work, after(5000)])`, where `after` starts the timer. */
function raceTimerMs(program: Program, { unit, call, frame }: CallRef): number | undefined {
  const list = call.arguments[0] && unit.value(call.arguments[0].value);
  if (list?.kind !== 'array') return undefined;
  const found = list.elements.flatMap(({ value }) => {
    const made = unit.callOf(value);
    if (made === undefined) return [];
    const ref: CallRef = { unit, call: made, frame };
    return callees(program, ref).flatMap((callee) =>
      callee.is === 'function' && isTimerFunction(program, callee.fn) ? [helperTimerMs(program, ref, callee.fn)] : [],
    );
  });
  return found.length === 1 ? found[0] : undefined;
}
