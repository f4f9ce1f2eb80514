/** The names and parameters of a function, and the functions that it is nested in. */
import type { ClassFacts, FieldFacts, FunctionFacts, FunctionId, ParameterFacts, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from './unit.ts';

/** The function and the functions that it is nested in, innermost first. */
export function functionAndParents({ facts: { functions } }: FileUnit, id: FunctionId): readonly FunctionFacts[] {
  const chain: FunctionFacts[] = [];
  for (let fn = functions[id]; fn !== undefined; fn = functions[fn.parent ?? -1]) chain.push(fn);
  return chain;
}

/** The function's own name, or an empty string. */
export function functionName(unit: FileUnit, id: FunctionId | undefined): string {
  return unit.function(id)?.name ?? '';
}

/** The name of the function or, if it is anonymous, of the nearest named function around it. */
export function nearestFunctionName(unit: FileUnit, inner: FunctionId): string | undefined {
  let at = unit.function(inner);
  while (at !== undefined && at.name === undefined) at = unit.function(at.parent);
  return at?.name;
}

/** The values that stand for a function's parameters, in order. */
export function parameterIds(unit: FileUnit, id: FunctionId): readonly ValueId[] {
  return unit.function(id)?.parameters.map(({ value }) => value) ?? [];
}

/** The parameter that declares a field: `constructor(private db: Database)`. */
export function fieldParameter(unit: FileUnit, owner: ClassFacts | undefined, field: FieldFacts | undefined): ParameterFacts | undefined {
  return field?.parameter === undefined ? undefined : unit.function(owner?.constructor_)?.parameters[field.parameter];
}
