/** Arithmetic on amounts: operators, decimal libraries and the project's own money classes. */
import { ADDS, MULTIPLIES, SUBTRACTS } from '../../link/heuristics/index.ts';
import { possibleValuesOf, type FunctionValue, type Program } from '../../link/values/index.ts';

export function arithmeticOf(name: string): 'add' | 'subtract' | 'multiply' | undefined {
  if (ADDS.test(name)) return 'add';
  if (SUBTRACTS.test(name)) return 'subtract';
  return MULTIPLIES.test(name) ? 'multiply' : undefined;
}

/** A synchronous method of a class whose arithmetic returns a new instance, as that of a decimal library does. */
export function isMoneyMethod(program: Program, { unit, function: id }: FunctionValue): boolean {
  const fn = unit.function(id);
  if (fn?.kind !== 'method' || fn.async || fn.static === true) return false;
  return (unit.class(fn.class)?.methods ?? [])
    .filter((method) => arithmeticOf(method.name) !== undefined)
    .flatMap((method) => possibleValuesOf(program.returns({ is: 'function', unit, function: method.function }, undefined)))
    .some((result) => result.is === 'instance' && result.unit === unit && result.class === fn.class && result.creation !== undefined);
}
