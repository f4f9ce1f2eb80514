/** Resolves calls on the dependencies of a factory: `repo.save(order)` inside `createService({ repo })`. */
import type { FunctionFacts } from '../../extract/file-facts.ts';
import { returnsOf } from '../ir/exits.ts';
import { contains } from '../ir/span.ts';
import type { FileUnit } from '../ir/unit.ts';
import { limits } from '../query/limits.ts';
import { defineLocalQuery } from '../query/query.ts';
import { choose, type Abstract, type CallRef, type ParameterValue } from './abstract.ts';
import { isBuiltinMethodName } from './builtin-methods.ts';
import { hasBuiltinType } from './builtin-type.ts';
import { computeAndCache, cachedResult } from './evaluation-cache.ts';
import { callersAgree, isCallable, parameterPathKey, callerSearch, searchArguments, type CalleeResolver } from './argument-search.ts';
import type { Program } from './program.ts';

/**
 * Resolves a callee such as `repo.save` inside `createService({ repo })` to the value that the factory's callers pass.
 * A parameter that is a plain callback is left unchanged, because it is analysed separately for each caller.
 */
export function withDependencies(program: Program, ref: CallRef, callee: Abstract, resolve: CalleeResolver): Abstract {
  if (callee.is === 'choice' && callee.options.some(({ is }) => is === 'parameter')) {
    return choose(
      callee.options.map((option) => withDependencies(program, ref, option, resolve)),
      callee.fallback,
    );
  }
  if (callee.is !== 'parameter' || !mayBeDependency(ref, callee)) return callee;
  const { evaluation } = program;
  const { dependencies } = program.states.of(callee.unit);
  const key = parameterPathKey(callee);
  const passed =
    cachedResult(evaluation, dependencies, key, 'jump') ??
    computeAndCache(evaluation, dependencies, { key, step: 'jump', at: undefined }, () => agreedValue(program, callee, resolve));
  return passed.is === 'choice' || isCallable(passed) ? passed : callee;
}

function mayBeDependency({ call }: CallRef, parameter: ParameterValue): boolean {
  const name = parameter.path.at(-1);
  const owner = parameter.unit.function(parameter.function);
  if (name === undefined || owner === undefined || hasBuiltinType(parameter)) return false;
  if (isBuiltinMethodName(name) && call.used !== 'awaited' && call.used !== 'returned') return false;
  return returnsClosures(owner, parameter.unit) || (!mayBeCallback(parameter) && buildsService(owner, parameter.unit));
}

function mayBeCallback({ path }: ParameterValue): boolean {
  return path.length <= limits.summaries.callbackMembers;
}

const returnsClosures = defineLocalQuery((fn: FunctionFacts, unit: FileUnit): boolean => {
  if (unit.index.childrenOf.get(fn.id)?.some((id) => !unit.index.passedTo.has(id)) !== true) return false;
  return returnsOf(fn.body).some(({ value = -1 }) => {
    const call = unit.callOf(value);
    const returned = call !== undefined && unit.callName(call) === 'freeze' ? call.arguments[0]?.value : value;
    const kind = unit.value(returned)?.kind;
    return kind === 'function' || kind === 'object' || kind === 'class';
  });
});

/** Whether the function defines async handlers without being async, as `createRouter({ repo })` does, or returns a new instance. */
const buildsService = defineLocalQuery((fn: FunctionFacts, unit: FileUnit): boolean => {
  const { functions, values } = unit.facts;
  if (!fn.async && unit.index.childrenOf.get(fn.id)?.some((id) => functions[id]?.async) === true) return true;
  return returnsOf(fn.body).some(({ value = -1 }) => {
    const call = unit.callOf(value);
    return call?.construct === true && values[call.callee]?.kind !== 'global';
  });
});

/**
 * Whether the function is written inside a call other than `freeze`, as in `transactional({ work: async () => … })`.
 * It is then analysed at that call site.
 */
function isWrittenInCall(value: Abstract): boolean {
  if (value.is !== 'function') return false;
  const fn = value.unit.function(value.function);
  return (
    fn?.parent !== undefined &&
    value.unit.callsIn(fn.parent).some((call) => contains(call.span, fn.span) && value.unit.callName(call) !== 'freeze')
  );
}

/** The functions or clients that all callers pass. One unresolved or different dependency leaves the parameter unresolved. */
function agreedValue(program: Program, parameter: ParameterValue, resolve: CalleeResolver): Abstract {
  const passed = searchArguments(program, parameter, callerSearch(resolve));
  const [first] = passed;
  if (first === undefined || !first.every(isCallable) || !callersAgree(passed)) return parameter;
  if (mayBeCallback(parameter) && first.some(isWrittenInCall)) return parameter;
  return choose(
    first.flatMap((value, at): readonly Abstract[] => {
      const variants = [...new Map(passed.flatMap((values) => values[at] ?? []).map((one) => [instanceKey(one), one])).values()];
      // If callers pass the same method on different instances, the receiver is dropped, because the instances' fields may differ.
      return value.is === 'function' && variants.length > 1 ? [{ is: 'function', unit: value.unit, function: value.function }] : variants;
    }),
  );
}

function instanceKey(value: Abstract): object | undefined {
  if (value.is === 'function') return value.receiver ?? value.frame;
  return value.is === 'operation' ? value.on?.creation : value;
}
