/** Recognises a `Proxy` whose `get` trap races the methods of a client with a timer. */
import { atomsOf, callsWithin, functionBody, guardsOf, isPromiseClass, literalAt, returnsOf } from '../../../link/ir/index.ts';
import type { Atom, CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { possibleValuesOf, projectCallees, trapOf } from '../../../link/values/index.ts';
import type { CallRef, FunctionValue, LibraryValue, Program } from '../../../link/values/index.ts';
import { absentOutcome, combineAlternativeOutcomes, strongest, type Outcome } from '../model/outcome.ts';
import { callsAwaitedBy } from './awaited-calls.ts';
import { boundAround, boundedOperands, optionalBoundAround } from './bounds.ts';
import { boundByExecutorTimer } from './executor-timers.ts';

const mayBeRaced: Outcome = { kind: 'unknown', reason: 'a proxy races some of its calls with a timer' };

/** The timeout that proxies give to a call on `receiver`. A trap does not see `proxy.multi().exec()`, unless it wraps its results too. */
export function proxyOutcome(program: Program, ref: CallRef, receiver: LibraryValue | undefined): Outcome {
  let proxied = receiver;
  while (proxied !== undefined && proxied.proxies === undefined) proxied = proxied.from;
  if (proxied?.proxies === undefined) return absentOutcome;
  const isTrapped = proxied === receiver && !isNestedMethod(program, ref);
  return strongest(
    proxied.proxies.map((proxy) => {
      const trap = trapOf(program, proxy, 'get');
      if (trap.is !== 'function') return absentOutcome;
      const outcome = trapOutcome(program, trap);
      if (isTrapped || outcome.kind === 'absent') return outcome;
      return wrapsResults(program, proxy, trap) ? mayBeRaced : absentOutcome;
    }),
  );
}

/** Whether the method belongs to a member of the proxy, as in `proxy.customers.create()`. Also true for a call without a receiver. */
function isNestedMethod(program: Program, { unit, call, frame }: CallRef): boolean {
  const id = unit.receiverId(call);
  return id === undefined || possibleValuesOf(program.evaluate({ unit, id, frame })).some(({ is }) => is === 'operation');
}

/** The trap makes another proxy, itself or by calling the function that made this one. */
function wrapsResults(program: Program, proxy: CallRef, { unit, function: trap }: FunctionValue): boolean {
  return callsWithin(unit, trap).some((call) => {
    const callee = unit.callee(call);
    if (callee?.kind === 'global') return callee.name === 'Proxy';
    return projectCallees(program, { unit, call }).some((fn) => fn.unit === proxy.unit && fn.function === proxy.call.function);
  });
}

const trapOutcome = defineQuery(
  (program: Program, trap: FunctionValue): Outcome => {
    const outcomes = relevantResults(trap)
      .flatMap((id) => possibleValuesOf(program.evaluate({ unit: trap.unit, id, frame: trap.frame })))
      .flatMap((method) =>
        method.is === 'function' ? relevantResults(method).map((id) => resultOutcome(program, method.unit, id)) : [absentOutcome],
      );
    if (!outcomes.some(({ kind }) => kind === 'set')) return absentOutcome;
    const outcome = combineAlternativeOutcomes(outcomes);
    return outcome.kind === 'set' ? outcome : mayBeRaced;
  },
  { initial: absentOutcome },
);

/** The bound around the original method, if the result waits for the race and not only for that method. */
function resultOutcome(program: Program, unit: FileUnit, result: ValueId): Outcome {
  const awaited = callsAwaitedBy(program, unit, result).flatMap((id) => unit.call(id) ?? []);
  const isRace = awaited.some(
    (call) => boundedOperands(program, unit, call).length > 0 || [...boundByExecutorTimer(program, unit, call)].length > 0,
  );
  const original = isRace ? awaited.find((call) => callsDynamicMethod(unit, call)) : undefined;
  return (original && (boundAround(program, unit, original) ?? optionalBoundAround(program, unit, original))) ?? absentOutcome;
}

/** `target[name](…)`, `method.apply(…)`, `method.call(…)`, `Reflect.apply(…)` or `method.bind(target)(…)`. */
function callsDynamicMethod(unit: FileUnit, call: CallEvent): boolean {
  const callee = unit.callee(call);
  if (callee?.kind !== 'member') return callee?.kind === 'result' || call.arguments.some(({ spread }) => spread);
  return typeof callee.property === 'number' || callee.property === 'apply' || callee.property === 'call';
}

/** The returned values that may be a method or a promise, given the conditions that guard each of them. */
function relevantResults({ unit, function: id }: FunctionValue): readonly ValueId[] {
  const body = functionBody(unit, id);
  const isPlain = (test: ValueId, truth: boolean, result: ValueId): boolean =>
    atomsOf(unit.facts, test, truth).some((atom) => showsPlainValue(unit, atom, result));
  const alternatives = (result: ValueId): readonly ValueId[] => {
    const value = unit.value(result);
    if (value?.kind !== 'choice') return [result];
    return value.options
      .filter((option, index) => value.test === undefined || !isPlain(value.test, index === 0, option))
      .flatMap(alternatives);
  };
  return returnsOf(body).flatMap((exit) => {
    const { value } = exit;
    return value === undefined || guardsOf(body, exit).some(({ test, wanted }) => isPlain(test, wanted, value)) ? [] : alternatives(value);
  });
}

/** Whether the condition rules out a method or promise: `typeof x === 'function'`, `x instanceof Promise`, `x.then` or `x` is false. */
function showsPlainValue(unit: FileUnit, { value: id, truth }: Atom, result: ValueId): boolean {
  const test = unit.value(id);
  if (test?.kind === 'choice') {
    return test.options.every((option) => atomsOf(unit.facts, option, truth).some((atom) => showsPlainValue(unit, atom, result)));
  }
  if (test?.kind !== 'binary') return !truth && (id === result || (test?.kind === 'member' && test.property === 'then'));
  if (test.operator === 'instanceof') return !truth && isPromiseClass(unit.value(test.right));
  return literalAt(unit, test.right) === 'function' && test.operator.startsWith('!') === truth;
}
