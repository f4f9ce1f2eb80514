/** Models the results of built-in functions that options, clients and numbers pass through. */
import { choose, possibleValuesOf, unknownResult, type Abstract, type CallRef } from './abstract.ts';
import { argument, argumentsFrom } from './arguments.ts';
import { storedInMap } from './collections.ts';
import type { Program } from './program.ts';
import { proxiedValue } from './proxies.ts';
import { asNumber } from './value-types.ts';

type Builtin = (program: Program, ref: CallRef) => Abstract;

const firstArgument: Builtin = (program, ref) => argument(program, ref, 0) ?? { is: 'undefined' };
const merged: Builtin = (program, ref) => ({ is: 'merged', parts: argumentsFrom(program, ref, 0), likeSpread: true });

const promisified: Builtin = (program, ref) => {
  const value = firstArgument(program, ref);
  return choose(possibleValuesOf(value).map((one) => (one.is === 'operation' ? { ...one, promisified: true } : one)));
};

/** Models a call such as `new URL(…)`. It returns an object whose contents are not tracked, and which is never an options object. */
const opaqueObject: Builtin = (_program, ref) => ({ is: 'computed', ref: { unit: ref.unit, id: ref.call.result, frame: ref.frame } });

const mapGet: Builtin = (program, { unit, call }) => {
  const callee = unit.callee(call);
  return (callee?.kind === 'member' ? storedInMap(program, unit, callee.object) : undefined) ?? unknownResult('.get');
};

/**
 * Models `Promise.all([…])`. The result is unknown, but the input array is recorded as its type.
 * This resolves the elements in `const [db, cache] = await Promise.all([connect(), open()])`.
 */
const promiseAll: Builtin = (program, ref) => ({
  is: 'unknown',
  reason: 'what Promise.all gives',
  result: { callee: 'Promise.all' },
  type: possibleValuesOf(firstArgument(program, ref)).find(({ is }) => is === 'array'),
});

const uniqueSymbol: Builtin = (_program, { call }) => ({ is: 'unknown', reason: 'a symbol', symbol: call });

const sharedSymbol: Builtin = (program, ref) => {
  const key = firstArgument(program, ref);
  return { is: 'unknown', reason: 'a symbol', symbol: key.is === 'constant' ? `Symbol.for(${String(key.value)})` : ref.call };
};

const builtins: ReadonlyMap<string, Builtin> = new Map([
  ['Object.assign', merged],
  ['Object.freeze', firstArgument],
  ['Object.seal', firstArgument],
  ['structuredClone', firstArgument],
  ['Promise.resolve', firstArgument],
  ['Promise.all', promiseAll],
  ['promisify', promisified],
  ['util.promisify', promisified],
  ['.get', mapGet],
  ['Proxy', proxiedValue],
  ['URL', opaqueObject],
  ['Symbol', uniqueSymbol],
  ['Symbol.for', sharedSymbol],
  ['Number', conversion(Number)],
  ['parseInt', conversion((text) => Number.parseInt(String(text), 10))],
  ['parseFloat', conversion((text) => Number.parseFloat(String(text)))],
  ['Number.parseInt', conversion((text) => Number.parseInt(String(text), 10))],
  ['Number.parseFloat', conversion((text) => Number.parseFloat(String(text)))],
  numberTest('Number.isFinite', Number.isFinite),
  numberTest('Number.isInteger', Number.isInteger),
  numberTest('Number.isSafeInteger', Number.isSafeInteger),
  numberTest('Number.isNaN', Number.isNaN),
  numberTest('isFinite', Number.isFinite),
  numberTest('isNaN', Number.isNaN),
  ['String', conversion(String)],
  ['Math.round', conversion((value) => Math.round(Number(value)))],
  ['Math.floor', conversion((value) => Math.floor(Number(value)))],
  ['Math.ceil', conversion((value) => Math.ceil(Number(value)))],
  ['Math.min', minOrMax(Math.min)],
  ['Math.max', minOrMax(Math.max)],
]);

export function builtinResult(program: Program, ref: CallRef, name: string): Abstract {
  return builtins.get(name)?.(program, ref) ?? unknownResult(name);
}

/** Converts constants and leaves other values unchanged, so that `Number(process.env.TTL)` is still an environment variable. */
function conversion(convert: (value: string | number | boolean | null) => string | number): Builtin {
  return (program, ref) => {
    const value = firstArgument(program, ref);
    const converted = possibleValuesOf(value).map((one): Abstract =>
      one.is === 'constant' ? { is: 'constant', value: convert(one.value) } : one,
    );
    return choose(converted, value.is === 'choice' && value.fallback);
  };
}

/** Decides the test for a constant number only. */
function numberTest(name: string, test: (value: number) => boolean): readonly [string, Builtin] {
  const builtin: Builtin = (program, ref) => {
    const value = firstArgument(program, ref);
    return value.is === 'constant' && typeof value.value === 'number' ? { is: 'constant', value: test(value.value) } : unknownResult(name);
  };
  return [name, builtin];
}

function minOrMax(pick: (...values: number[]) => number): Builtin {
  return (program, ref) => {
    const values = argumentsFrom(program, ref, 0);
    const numbers = values.map(asNumber).filter((value) => value !== undefined);
    return numbers.length === values.length && numbers.length > 0
      ? { is: 'constant', value: pick(...numbers) }
      : { is: 'computed', ref: { unit: ref.unit, id: ref.call.result, frame: ref.frame } };
  };
}
