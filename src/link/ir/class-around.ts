/** Finds the class that contains a function. */
import type { ClassId, FunctionId } from '../../extract/file-facts.ts';
import type { FileUnit } from './unit.ts';

/** The class of the function if it is a method, or else of the nearest method that it is nested in. */
export function classAround(unit: FileUnit, id: FunctionId): ClassId | undefined {
  for (let at = unit.function(id); at !== undefined; at = unit.function(at.parent)) {
    if (at.class !== undefined) return at.class;
  }
  return undefined;
}

/** The name of the class around a function, or an empty string. */
export function enclosingClassName(unit: FileUnit, fn: FunctionId): string {
  return unit.class(classAround(unit, fn))?.name ?? '';
}
