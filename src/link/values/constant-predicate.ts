import { endsInReturnOrThrow } from '../ir/exits.ts';
import { possibleValuesOf, type Abstract } from './abstract.ts';
import type { Program } from './program.ts';

/** Whether a predicate passed to a library returns `wanted` for every input: `() => true`. */
export function alwaysReturns(program: Program, fn: Abstract, wanted: boolean): boolean {
  const facts = fn.is === 'function' ? fn.unit.function(fn.function) : undefined;
  if (fn.is !== 'function' || facts === undefined) return false;
  // Libraries do not await the predicate, and a promise is truthy.
  if (facts.async) return wanted;
  return (
    endsInReturnOrThrow(facts.body) &&
    possibleValuesOf(program.returns(fn, undefined)).every((one) => one.is === 'constant' && one.value === wanted)
  );
}
