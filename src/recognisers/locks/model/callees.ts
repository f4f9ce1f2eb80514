/** Is a callee unknown to both the project and the catalog, and which call created a library object? */
import type { CallEvent } from '../../../link/ir/index.ts';
import { callees, possibleValuesOf, type Abstract, type Callee, type CallRef, type Program } from '../../../link/values/index.ts';

/** Whether neither the project nor the catalog describes the callee. The builtin `.name` is a method of an unresolved object. */
export function isOpaque(callee: Callee): boolean {
  if (callee.is === 'builtin') return callee.name.startsWith('.');
  return callee.is === 'unknown' || callee.is === 'parameter' || callee.is === 'external';
}

export function isOpaqueCall(program: Program, ref: CallRef): boolean {
  return callees(program, ref).every(isOpaque);
}

/** Whether the value may be the library object that this call created. */
export function mayBeCreatedBy(value: Abstract, creation: CallEvent): boolean {
  return possibleValuesOf(value).some((option) => option.is === 'library' && option.creation?.call === creation);
}
