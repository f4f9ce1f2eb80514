/** Which values does a call or decorator receive? */
import type { CallEvent } from '../../../link/ir/index.ts';
import { argument, possibleValuesOf, type Abstract, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';

/** Every value that the argument may have: `run(fast ? a : b)` gives two. */
export function possibleArguments(program: Program, ref: CallRef, position: number): readonly Abstract[] {
  const value = argument(program, ref, position);
  return value === undefined ? [] : possibleValuesOf(value);
}

export function functionsPassedAt(program: Program, ref: CallRef, position: number): readonly FunctionValue[] {
  return possibleArguments(program, ref, position).filter((value) => value.is === 'function');
}

/** The method `send` in `@Retryable() send() {}`, given the decorator call. */
export function decoratedMethods({ unit, call }: CallRef): readonly FunctionValue[] {
  return unit.facts.functions.filter((fn) => fn.decorators.includes(call.result)).map((fn) => ({ is: 'function', unit, function: fn.id }));
}

/** Whether an argument is the library object that `creation` returned, as in `const client = axios.create(); send(client)`. */
export function receivesInstance(program: Program, { unit, call, frame }: CallRef, creation: CallEvent): boolean {
  return call.arguments.some(({ value: id }) =>
    possibleValuesOf(program.evaluate({ unit, id, frame })).some((value) => value.is === 'library' && value.creation?.call === creation),
  );
}

export function stringConstant(value: Abstract | undefined): string | undefined {
  return value?.is === 'constant' && typeof value.value === 'string' ? value.value : undefined;
}
