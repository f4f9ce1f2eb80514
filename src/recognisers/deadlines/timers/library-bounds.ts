/** Recognises timeouts that a catalogued library applies around a promise or task: p-timeout, circuit breakers, RxJS. */
import type { BoundOperation } from '../../../catalog/schema.ts';
import { flowsFrom, Mentions } from '../../../link/dataflow/index.ts';
import { argumentIds, callsWithin, functionLiteral, locate, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { absent, argument, callees, optionAt, optionsIncludingUnresolved, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, FunctionValue, OperationCallee, Program } from '../../../link/values/index.ts';
import { durationOutcome } from '../model/duration.ts';
import type { Outcome } from '../model/outcome.ts';

/** A promise or task function, and the timeout that is applied to it. */
export interface BoundOperand {
  readonly operand: ValueId;
  readonly outcome: Outcome;
}

/** A timeout that the call `ref` applies to a whole operation. `how` names it in messages. */
export function boundAt({ unit, call }: CallRef, how: string, ms?: number): Outcome {
  return { kind: 'set', coverage: 'call', how, at: locate(unit, call.span), ms };
}

/** Pairs the arguments at these positions with a timeout. */
export function boundArguments(call: CallEvent, positions: readonly number[], outcome: Outcome): readonly BoundOperand[] {
  const passed = positions.flatMap((position) => call.arguments[position] ?? []);
  return passed.filter(({ spread }) => !spread).map(({ value }) => ({ operand: value, outcome }));
}

/** `pTimeout(fetch(url), { milliseconds: 5000 })`. The catalog's `bounds` is the position of the bounded argument. */
export function boundByLibrary(program: Program, unit: FileUnit, call: CallEvent, callee: OperationCallee): readonly BoundOperand[] {
  const { operation } = callee;
  if (operation.is !== 'bound') return [];
  if (typeof operation.bounds !== 'number') return boundByBreaker(program, unit, call, callee);
  const operand = call.arguments.at(operation.bounds)?.value;
  if (operand === undefined || (onlySignals(callee, operation) && ignoresArguments(unit, operand))) return [];
  const ms = boundDurationMs(program, { unit, call }, operation);
  return ms === 'off' ? [] : [{ operand, outcome: boundAt({ unit, call }, callee.name, ms) }];
}

/** Whether the policy only signals its task and keeps waiting for it, as `timeout(ms, TimeoutStrategy.Cooperative)` does. */
function onlySignals({ on: policy }: OperationCallee, { signalOnlyStrategy }: BoundOperation): boolean {
  if (signalOnlyStrategy === undefined || policy?.creation === undefined) return false;
  const { unit, call } = policy.creation;
  return flowsFrom(unit, argumentIds(call), {
    edges: ['property'],
    matches: (value) => value.kind === 'member' && value.property === signalOnlyStrategy,
  }).found;
}

function ignoresArguments(unit: FileUnit, task: ValueId): boolean {
  const fn = functionLiteral(unit, task);
  if (fn === undefined) return false;
  const mentions = new Mentions(
    unit,
    fn.parameters.map(({ value }) => value),
  );
  return !callsWithin(unit, fn.id).some(({ result }) => mentions.in(result));
}

/** `timeout(2000)` as an argument of `pipe`. */
export function libraryOperatorOutcome(program: Program, ref: CallRef, { name, operation }: OperationCallee): Outcome | undefined {
  // An operator has no bounded argument, because it applies to the source of the pipe.
  if (operation.is !== 'bound' || operation.bounds !== undefined) return undefined;
  const duration = argument(program, ref, operation.duration.argument ?? 0) ?? absent;
  const outcome = durationOutcome(duration, { path: name, unit: operation.unit, coverage: 'call', off: ['Infinity'] });
  if (outcome.kind === 'off') return undefined;
  return boundAt(ref, name, outcome.kind === 'set' ? outcome.ms : undefined);
}

/** `breaker.fire(() => fetch(url))` on `new CircuitBreaker((task) => task(), { timeout })`, whose action runs the task it receives. */
function boundByBreaker(program: Program, unit: FileUnit, call: CallEvent, { on: receiver }: OperationCallee): readonly BoundOperand[] {
  const creation = receiver?.creation;
  const breaker = creation && callees(program, creation).find((callee) => callee.is === 'operation' && callee.operation.is === 'bound');
  if (
    creation === undefined ||
    breaker?.is !== 'operation' ||
    breaker.operation.is !== 'bound' ||
    typeof breaker.operation.bounds !== 'number'
  )
    return [];
  const ms = boundDurationMs(program, creation, breaker.operation);
  if (ms === 'off') return [];
  const actions = possibleValuesOf(argument(program, creation, breaker.operation.bounds) ?? absent).filter(
    (action) => action.is === 'function',
  );
  return boundArguments(call, actions.flatMap(calledParameterIndexes), boundAt({ unit, call }, breaker.name, ms));
}

/** The positions of the arguments that a function calls: `(task) => task()` or `(...args) => args[0]()`. */
function calledParameterIndexes({ unit, function: id }: FunctionValue): readonly number[] {
  return callsWithin(unit, id).flatMap((call) => {
    const callee = unit.callee(call);
    if (callee?.kind === 'parameter') return callee.function === id && !callee.rest ? [callee.index] : [];
    if (callee?.kind !== 'member' || typeof callee.property !== 'string') return [];
    const list = unit.value(callee.object);
    const offset = Number(callee.property);
    const isRestParameter = list?.kind === 'parameter' && list.function === id && list.rest;
    return isRestParameter && Number.isInteger(offset) ? [list.index + offset] : [];
  });
}

/** The timeout in milliseconds, or undefined if it is unresolved. The library's default applies if the call passes none. */
export function boundDurationMs(program: Program, ref: CallRef, operation: BoundOperation): number | 'off' | undefined {
  const { duration, unit } = operation;
  const outcome = durationOutcome(durationArgument(program, ref, operation), {
    path: '',
    unit,
    coverage: 'call',
    off: ['Infinity', ...(duration.off ?? [])],
  });
  if (outcome.kind === 'set') return outcome.ms;
  if (outcome.kind === 'off') return 'off';
  return outcome.kind === 'absent' ? duration.byDefault : undefined;
}

function durationArgument(program: Program, ref: CallRef, { duration, options }: BoundOperation): Abstract {
  if (duration.argument !== undefined) return argument(program, ref, duration.argument) ?? absent;
  return duration.option === undefined
    ? absent
    : optionAt(program, optionsIncludingUnresolved(program, ref, options ?? 'any'), duration.option);
}
