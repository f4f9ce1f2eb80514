/** An id that callers may omit, such as `options.id` with `options: { id?: string }`, is no proof of a key. */
import type { TypeFacts } from '../../../extract/file-facts.ts';
import { callersOf } from '../../../link/callgraph/index.ts';
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { EXPRESSION, functionBody, guardsOf, type FileUnit } from '../../../link/ir/index.ts';
import { absent, argument, callPathOf, declarationOf, optionAt, possibleValuesOf, typedValue } from '../../../link/values/index.ts';
import type { Abstract, CallRef, OperationCallee, ParameterValue, Program, Ref } from '../../../link/values/index.ts';
import type { KeyAssessment } from './key-value.ts';

/** Makes the stable key of an HTTP request unproved if its value may be missing. */
export function unlessOmitted(
  program: Program,
  request: CallRef,
  { library }: OperationCallee,
  value: Ref,
  key: KeyAssessment,
): KeyAssessment {
  if (key !== 'stable' || library.category !== 'http') return key;
  const given = possibleValuesOf(program.evaluate(value)).filter(({ is }) => is !== 'undefined');
  const mayBeOmitted = (one: Abstract): boolean =>
    one.is === 'parameter' &&
    isDeclaredOptional(program, one) &&
    !isAssigned(one) &&
    !isTestedBefore(program, request, one) &&
    !isPassedByAllCallers(program, one);
  return given.length > 0 && given.every(mayBeOmitted) ? 'unproved' : key;
}

function isDeclaredOptional(program: Program, { unit, function: fn, index, path }: ParameterValue): boolean {
  const parameter = unit.function(fn)?.parameters[index];
  let isOptional = parameter?.optional === true && parameter.initialiser === undefined;
  let declared: Declared = { unit, type: parameter?.type };
  for (const name of path) {
    const member = memberOfType(program, declared, name);
    if (member === undefined) break;
    isOptional ||= member.optional;
    declared = member;
  }
  return isOptional;
}

interface Declared {
  readonly unit: FileUnit;
  readonly type?: TypeFacts | undefined;
}

function memberOfType(program: Program, { unit, type }: Declared, name: string): (Declared & { readonly optional: boolean }) | undefined {
  const named = type && typedValue(program, unit, type);
  const owner = named?.is === 'interface' ? { unit: named.unit, members: declarationOf(named)?.members } : { unit, members: type?.members };
  const member = owner.members?.find((one) => one.name === name);
  return member && { ...member, unit: owner.unit };
}

/** `options.id ??= randomUUID()`. */
function isAssigned({ unit, function: fn, path }: ParameterValue): boolean {
  return [...unit.index.memberWrites.values()].flat().some((write) => write.function === fn && write.property === path.at(-1));
}

/** `if (!options.id) throw new Error(…)` before the request. */
function isTestedBefore(program: Program, request: CallRef, { unit, function: fn, index, path }: ParameterValue): boolean {
  const isSame = (one: Abstract): boolean =>
    one.is === 'parameter' && one.function === fn && one.index === index && one.path.join() === path.join();
  const readsIt = (id: number): boolean =>
    flowsFrom(unit, id, {
      edges: EXPRESSION,
      matches: (_value, part) => possibleValuesOf(program.evaluate({ unit, id: part })).some(isSame),
    }).found;
  return callPathOf(request)
    .filter((step) => step.unit === unit)
    .some(({ call }) => guardsOf(functionBody(unit, fn), call).some(({ test }) => readsIt(test)));
}

function isPassedByAllCallers(program: Program, { unit, function: fn, index, path }: ParameterValue): boolean {
  const callers = callersOf(program, { is: 'function', unit, function: fn });
  const mayBeMissing = (one: Abstract): boolean => one.is === 'undefined' || (one.is === 'parameter' && isDeclaredOptional(program, one));
  const passes = (caller: CallRef): boolean => {
    const passed = argument(program, caller, index) ?? absent;
    return !possibleValuesOf(path.length === 0 ? passed : optionAt(program, passed, path.join('.'))).some(mayBeMissing);
  };
  return callers.length > 0 && callers.every(passes);
}
