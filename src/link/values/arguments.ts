/** Evaluates the arguments of a call, and finds the options among them. */
import type { OptionPositions } from '../../catalog/schema.ts';
import type { FunctionId } from '../../extract/file-facts.ts';
import { absent, possibleValuesOf, unknown, type Abstract, type CallRef, type Ref } from './abstract.ts';
import { frameOf } from './frames.ts';
import { isNamedAsScalar } from './name.ts';
import { isPlainParameter } from './plain-type.ts';
import type { Program } from './program.ts';

/**
 * Evaluates the argument at a position. A negative position counts from the end.
 * Returns undefined if there is no such argument, and an unknown value if a spread makes the position uncertain.
 */
export function argument(program: Program, ref: CallRef, position: number): Abstract | undefined {
  const found = argumentRef(ref, position);
  if (found === 'spread') return unknown('arguments are spread');
  return found === undefined ? undefined : program.evaluate(found);
}

/** The unevaluated argument at a position, counted from the end if negative. Undefined if it is missing; `spread` if a spread hides it. */
export function argumentRef(ref: CallRef, position: number): Ref | 'spread' | undefined {
  const list = ref.call.arguments;
  const index = position < 0 ? list.length + position : position;
  if (list.slice(0, index + 1).some(({ spread }) => spread)) return forwardedArgumentRef(ref, index);
  const found = list[index];
  return found === undefined ? undefined : { unit: ref.unit, id: found.value, frame: ref.frame };
}

/** Resolves a forwarded rest parameter, as in `(...args) => fetch(...args)`, to the argument of the wrapper's caller. */
function forwardedArgumentRef(ref: CallRef, index: number): Ref | 'spread' | undefined {
  const rest = spreadRestParameter(ref, index);
  const frame = rest && frameOf(ref.frame, ref.unit, rest.function);
  const given = frame?.arguments.slice(rest?.index);
  if (rest === undefined || given === undefined || given.slice(0, rest.at + 1).some(({ spread }) => spread)) return 'spread';
  return given[rest.at]?.ref;
}

/**
 * Finds the rest parameter that a call forwards as its last argument: `args` in `(...args) => fetch(...args)`.
 * `at` is the index within `args` of the requested argument.
 */
function spreadRestParameter(
  { unit, call: { arguments: list } }: CallRef,
  index: number,
): { readonly function: FunctionId; readonly index: number; readonly at: number } | undefined {
  const first = list.findIndex(({ spread }) => spread);
  const value = unit.value(list[first]?.value);
  return value?.kind === 'parameter' && value.rest && first === list.length - 1
    ? { function: value.function, index: value.index, at: index - first }
    : undefined;
}

/** Evaluates the arguments from position `first` on. Spreads are not expanded. */
export function argumentsFrom(program: Program, ref: CallRef, first: number): readonly Abstract[] {
  return ref.call.arguments.slice(first).map(({ value }) => program.evaluate({ unit: ref.unit, id: value, frame: ref.frame }));
}

/**
 * Merges the arguments at `positions` into one options value, in which later arguments win. Callbacks and scalars are skipped.
 * If `positions` is 'any', every argument that resolves to an object is merged.
 */
export function optionsArgument(program: Program, ref: CallRef, positions: OptionPositions): Abstract {
  return optionsAmong(
    positions === 'any' ? argumentsFrom(program, ref, 0).filter(isObject) : positions.map((position) => argument(program, ref, position)),
    program,
  );
}

function optionsAmong(given: readonly (Abstract | undefined)[], program: Program): Abstract {
  return mergeOptions(
    withoutAddressArguments(given)
      .filter((value) => value !== undefined)
      .filter((value) => possibleValuesOf(value).some((one) => mayHoldOptions(program, one))),
  );
}

/** Whether the argument is unresolved and named like a string or a number: `https.get(event.callbackUrl, done)`. */
function isAddress(program: Program, ref: CallRef, position: number): boolean {
  const found = argumentRef(ref, position);
  return (
    found !== undefined &&
    found !== 'spread' &&
    isNamedAsScalar(found.unit, found.id) &&
    possibleValuesOf(program.evaluate(found)).every(hasUnknownContents)
  );
}

/**
 * Treats an element of a forwarded rest parameter as an ordinary parameter, so that it can be resolved at each caller later.
 * In `(...args) => fetch(...args)`, argument 1 of `fetch` becomes parameter 1 of the wrapper. Undefined if the caller is already known.
 */
function restElementAsParameter(ref: CallRef, position: number): Abstract | undefined {
  const rest = argumentRef(ref, position) === 'spread' ? spreadRestParameter(ref, position) : undefined;
  if (rest === undefined || frameOf(ref.frame, ref.unit, rest.function) !== undefined) return undefined;
  return { is: 'parameter', unit: ref.unit, function: rest.function, index: rest.index + rest.at, path: [] };
}

/** Drops unresolved and non-object arguments before the last object. In `request(url, { method })`, `url` is taken to be an address. */
function withoutAddressArguments(given: readonly (Abstract | undefined)[]): readonly (Abstract | undefined)[] {
  const last = given.findLastIndex((value) => value !== undefined && isObject(value));
  return given.filter(
    (value, index) =>
      index >= last ||
      value === undefined ||
      !possibleValuesOf(value).every((one) => hasUnknownContents(one) || NON_OPTION_KINDS.has(one.is)),
  );
}

/**
 * Like {@link optionsArgument}, but with `any` it also takes unresolved arguments, since they may set options. An unresolved argument
 * that is named like a string or a number (`callbackUrl`) is left out.
 */
export function optionsIncludingUnresolved(program: Program, ref: CallRef, positions: OptionPositions): Abstract {
  if (positions !== 'any')
    return optionsAmong(
      positions.map((position) =>
        isAddress(program, ref, position) ? undefined : (restElementAsParameter(ref, position) ?? argument(program, ref, position)),
      ),
      program,
    );
  const given = ref.call.arguments.map(({ value: id }) => ({ id, value: program.evaluate({ unit: ref.unit, id, frame: ref.frame }) }));
  // In `new Redis(port, host, { db })`, the arguments before the options are the address.
  const hasAddressArguments = given.slice(2).some(({ value }) => isObject(value));
  return mergeOptions(
    given
      .filter(({ id, value }) => isObject(value) || (!hasAddressArguments && mayBeOptions(program, ref, id, value)))
      .map(({ value }) => value),
  );
}

function mergeOptions(parts: readonly Abstract[]): Abstract {
  const [only] = parts;
  if (only === undefined) return absent;
  return parts.length === 1 ? only : { is: 'merged', parts };
}

function isObject(value: Abstract): boolean {
  return possibleValuesOf(value).some(({ is }) => is === 'object' || is === 'merged' || is === 'typed');
}

function mayBeOptions(program: Program, { unit }: CallRef, id: number, value: Abstract): boolean {
  return possibleValuesOf(value).some((one) => hasUnknownContents(one) && mayHoldOptions(program, one)) && !isNamedAsScalar(unit, id);
}

function hasUnknownContents({ is }: Abstract): boolean {
  return is === 'parameter' || is === 'unknown' || is === 'external' || is === 'interface' || is === 'like' || is === 'element';
}

const NON_OPTION_KINDS: ReadonlySet<Abstract['is']> = new Set([
  'constant',
  'undefined',
  'function',
  'class',
  'template',
  'computed',
  'array',
  'environment',
  'operation',
]);

function mayHoldOptions(program: Program, value: Abstract): boolean {
  return !NON_OPTION_KINDS.has(value.is) && !(value.is === 'parameter' && isPlainParameter(program, value));
}

/** The argument as it is written at a position. Undefined if it is missing or a spread. */
export function argumentAt({ unit, call, frame }: CallRef, position: number): Ref | undefined {
  const written = call.arguments[position];
  return written === undefined || written.spread ? undefined : { unit, id: written.value, frame };
}
