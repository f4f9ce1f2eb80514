/** Methods of untyped parameters, resolved through callers: `async function bill(order, { payments }) { await payments.charge(order); }`. */
import { callersOf } from '../callgraph/callers.ts';
import { isTestOrMockPath } from '../heuristics/unresolved-clients.ts';
import { limits } from '../query/limits.ts';
import { defineQuery } from '../query/query.ts';
import { possibleValuesOf, type Abstract, type CallRef, type ParameterValue } from '../values/abstract.ts';
import { argument } from '../values/arguments.ts';
import { calleeFrom, callees, type Callee } from '../values/callee.ts';
import type { Program } from '../values/program.ts';
import { isOfLanguage } from '../values/builtin-methods.ts';

/** Like `callees`, but resolves a method of a parameter where all known callers agree. Callbacks are followed from each caller. */
export function calleesByCallers(program: Program, ref: CallRef): readonly Callee[] {
  const called = callees(program, ref);
  const [only] = called;
  if (called.length !== 1 || only?.is !== 'parameter' || !mayAsk(ref, only.value)) return called;
  const brought = agreedOn(program, only.value).map((value) => calleeFrom(program, ref, value));
  return brought.some(({ is }) => is === 'function' || is === 'operation') ? brought : called;
}

/** The library operation that a method of an untyped parameter is for each known caller, with that caller's client. */
export function operationsByCallers(program: Program, ref: CallRef): readonly Extract<Callee, { is: 'operation' }>[] {
  const [only, other] = callees(program, ref);
  if (other !== undefined || only?.is !== 'parameter') return [];
  const name = only.value.path.at(-1);
  if (name === undefined || (isOfLanguage(name) && ref.call.used !== 'awaited')) return [];
  const passed = new Set(passedFor(program, only.value).flat());
  return [...passed].map((value) => calleeFrom(program, ref, value)).filter((callee) => callee.is === 'operation');
}

function mayAsk({ call }: CallRef, { path }: ParameterValue): boolean {
  const name = path.at(-1);
  return (
    name !== undefined &&
    !call.construct &&
    (call.used === 'awaited' || (call.used !== 'dropped' && call.used !== 'kept' && !isOfLanguage(name)))
  );
}

function agreedOn(program: Program, value: ParameterValue): readonly Abstract[] {
  const [first = [], ...others] = passedFor(program, value);
  return others.every((other) => other.length === first.length && other.every((one, at) => isSame(one, first[at]))) ? first : [];
}

const passedFor = defineQuery(argumentsByCaller, { initial: [], key: (_program, value) => keyOf(value) });

/** What each caller passes, where that resolves; none where there are too many callers. */
function argumentsByCaller(program: Program, value: ParameterValue): readonly (readonly Abstract[])[] {
  const open = new Map([[keyOf(value), value]]);
  const found: (readonly Abstract[])[] = [];
  let asked = 0;
  for (const parameter of open.values()) {
    const callers = callersFor(program, parameter);
    asked += callers.length;
    if (asked > limits.summaries.parameterCallers) return [];
    for (const caller of callers) {
      const given = possibleValuesOf(
        parameter.path.reduce((at, name) => program.property(at, name), argument(program, caller, parameter.index) ?? { is: 'undefined' }),
      );
      if (given.some(isCallable)) found.push(given.filter(isCallable));
      else for (const further of given.filter((one) => one.is === 'parameter')) open.set(keyOf(further), further);
    }
  }
  return found;
}

function callersFor(program: Program, { unit, function: id, index, path }: ParameterValue): readonly CallRef[] {
  const facts = unit.facts.functions[id]?.parameters[index];
  if (facts === undefined || facts.rest || path.length === 0 || path.length > limits.summaries.parameterMembers) return [];
  return callersOf(program, { is: 'function', unit, function: id }).filter(
    (caller) => caller.unit === unit || !isTestOrMockPath(caller.unit.path),
  );
}

function isCallable({ is }: Abstract): boolean {
  return is === 'function' || is === 'operation' || is === 'library';
}

function isSame(one: Abstract, other: Abstract | undefined): boolean {
  if (one.is === 'function') return other?.is === 'function' && one.unit === other.unit && one.function === other.function;
  return (one.is === 'operation' || one.is === 'library') && other?.is === one.is && one.library === other.library;
}

function keyOf({ unit, function: id, index, path }: ParameterValue): string {
  return [unit.path, id, index, ...path].join(' ');
}
