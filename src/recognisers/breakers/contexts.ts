/** Finds the callers that supply a breaker's action: those of its factory or wrapper, and those that fire it. */
import { callersOf, factsOf, operationsIn, unitsInScope } from '../../link/callgraph/index.ts';
import { callsNamed } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { absent, argument, constructionsOf, isParameterOf, libraryCallees, possibleValuesOf } from '../../link/values/index.ts';
import type { CallRef, FunctionValue, ParameterValue, Program } from '../../link/values/index.ts';
import { callsRunNow } from '../../models/calls/index.ts';

/** A call with the arguments of one chain of callers, of which `caller` is the outermost. */
export interface Context {
  readonly ref: CallRef;
  readonly caller?: CallRef | undefined;
}

interface Hop {
  readonly caller: CallRef;
  readonly target: FunctionValue;
}

/** For `const guard = (action) => new CircuitBreaker(action)`, one context for each call of `guard`. Never empty. */
export function contextsOf(program: Program, ref: CallRef, position: number): readonly Context[] {
  const contexts: Context[] = [];
  const chains: (readonly Hop[])[] = [[]];
  for (const chain of chains) {
    const frame = chain.reduce((outer, { caller, target }) => program.frame(target, { ...caller, frame: outer }), ref.frame);
    const bound = { ...ref, frame };
    const parameter = chains.length < limits.breakers.contexts ? missingParameter(program, bound, position) : undefined;
    const hops = parameter === undefined ? [] : hopsInto(program, parameter);
    const newHops = hops.filter((hop) => !chain.some(({ caller }) => caller.call === hop.caller.call));
    if (newHops.length === 0) contexts.push({ ref: bound, caller: chain[0]?.caller });
    chains.push(...newHops.map((hop) => [hop, ...chain]));
  }
  return contexts;
}

/** The parameter that the argument is, or that it has captured and calls: `action` in `(id) => action(id)`. */
function missingParameter(program: Program, ref: CallRef, position: number): ParameterValue | undefined {
  return possibleValuesOf(argument(program, ref, position) ?? absent).flatMap((value) => {
    if (value.is !== 'function') return value.is === 'parameter' ? [value] : [];
    return forwardingCalls(program, value)
      .map(({ unit, call, frame }) => program.evaluate({ unit, id: call.callee, frame }))
      .filter((callee) => callee.is === 'parameter')
      .filter((callee) => !isParameterOf(callee, value.unit, value.function));
  })[0];
}

function hopsInto(program: Program, { unit, function: id }: ParameterValue): readonly Hop[] {
  const target: FunctionValue = { is: 'function', unit, function: id };
  const facts = factsOf(target);
  if (facts?.kind === 'constructor') return constructionsOf(program, unit, facts.class).map((caller) => ({ caller, target }));
  return callersOf(program, target).map((caller) => ({ caller, target: caller.target }));
}

/** The calls by which an action runs a function that it was passed or has captured: `(work) => work()`. */
export function forwardingCalls(program: Program, { unit, function: id, frame }: FunctionValue): readonly CallRef[] {
  return callsRunNow(unit, id)
    .filter(({ callee }) => {
      const value = program.evaluate({ unit, id: callee });
      return value.is === 'parameter' && value.path.length === 0;
    })
    .map((call) => ({ unit, call, frame }));
}

/** The calls of `method` on the breaker that `creation` makes. */
export function firesOf(program: Program, creation: CallRef, method: string): readonly CallRef[] {
  const breakersInFile = operationsIn(program, creation.unit, 'bound').filter(({ callee }) => callee.operation.breaker !== undefined);
  const isOnBreaker = (ref: CallRef): boolean => {
    const creations = libraryCallees(program, ref).flatMap(({ on }) => on?.creation?.call ?? []);
    // `this.breakers.get(name).fire(work)` is unresolved, but its file may construct breakers in only one place.
    return creations.length > 0 ? creations.includes(creation.call) : ref.unit === creation.unit && breakersInFile.length === 1;
  };
  return unitsInScope(program, creation.unit)
    .flatMap((unit) => callsNamed(unit, [method]).map((call) => ({ unit, call })))
    .filter(isOnBreaker);
}
