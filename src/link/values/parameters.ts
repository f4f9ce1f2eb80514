/** Evaluates a parameter: to its argument if the call site is known, and otherwise from injection, its annotation or its context. */
import type { Value } from '../../extract/file-facts.ts';
import { unknown, type Abstract, type Frame, type ParameterValue, type Ref } from './abstract.ts';
import { callbackParameterValue } from './callbacks.ts';
import { frameOf } from './frames.ts';
import { injectedByToken } from './injection-tokens.ts';
import type { Program } from './program.ts';
import { contextualParameter } from './signatures.ts';
import { orDeclared, identifiesOrigin } from './value-types.ts';
import { typedValue } from './typed.ts';

type Of<K extends Value['kind']> = Extract<Value, { kind: K }>;

export function parameterValue(program: Program, ref: Ref, value: Of<'parameter'>): Abstract {
  const frame = frameOf(ref.frame, ref.unit, value.function);
  const type = ref.unit.function(value.function)?.parameters[value.index]?.type;
  const declared = (): Abstract | undefined => type && typedValue(program, ref.unit, type);
  if (frame !== undefined) return orDeclared(argumentValue(program, frame, value), declared);
  const provided = injectedParameter(program, ref, value);
  if (provided !== undefined) return provided;
  const typed = declared();
  const parameter: ParameterValue = { is: 'parameter', unit: ref.unit, function: value.function, index: value.index, path: [] };
  if (typed?.is === 'library' && typed.library.routing !== undefined) return { ...typed, parameter };
  if (typed !== undefined && identifiesOrigin(typed)) return typed;
  const fromCallee = callbackParameterValue(program, ref, value);
  if (fromCallee !== undefined && fromCallee.is !== 'like') return fromCallee;
  return { ...parameter, type: typed ?? fromCallee ?? contextualParameter(program, ref.unit, value.function, value.index) };
}

function injectedParameter(program: Program, { unit }: Ref, { function: id, index }: Of<'parameter'>): Abstract | undefined {
  const facts = unit.function(id);
  const owner = facts?.kind === 'constructor' ? unit.class(facts.class) : undefined;
  const parameter = facts?.parameters[index];
  return owner && parameter && injectedByToken(program, unit, owner, parameter);
}

function argumentValue(program: Program, frame: Frame, value: Of<'parameter'>): Abstract {
  if (value.rest) return unknown('rest of the arguments');
  const before = frame.arguments.slice(0, value.index + 1);
  if (before.some(({ spread }) => spread)) return unknown('arguments are spread');
  const argument = frame.arguments[value.index];
  return argument === undefined ? { is: 'undefined' } : program.evaluate(argument.ref);
}

/** Evaluates an element of a rest parameter: `options` in `const [url, options] = args`, where the function takes `...args`. */
export function restElement(program: Program, ref: Ref, args: Value | undefined, name: string): Abstract | undefined {
  if (args?.kind !== 'parameter' || !args.rest || !/^\d{1,2}$/.test(name)) return undefined;
  const index = args.index + Number(name);
  const frame = frameOf(ref.frame, ref.unit, args.function);
  return frame === undefined
    ? { is: 'parameter', unit: ref.unit, function: args.function, index, path: [] }
    : argumentValue(program, frame, { ...args, index, rest: false });
}
