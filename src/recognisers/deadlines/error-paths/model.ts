/** The nodes of the graph along which the error of a timeout travels. */
import { isPromiseClass, type FileUnit, type FunctionId, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef, FunctionValue } from '../../../link/values/index.ts';
import type { Hazard } from '../model/hazard.ts';

export interface HelperEntry extends CallRef {
  readonly helper: FunctionValue;
}

export interface Scope {
  readonly unit: FileUnit;
  /** The path entered a helper from one call, so it does not return to the helper's other callers. */
  readonly isInHelper?: boolean;
  /** The calls that handed the function to a helper, innermost first. The path leaves each helper only towards that call. */
  readonly entries?: readonly HelperEntry[];
  /** The path passed `return wrap(fn)`, whose result may be another function and no promise. */
  readonly mayBeWrapper?: boolean;
}

export interface ErrorCarrier extends Scope {
  /**
   * `promise` rejects, `emitter` emits `error`, and `function` returns a promise that rejects.
   * `callback` is called with the error, as a listener is. `caught` is the error itself.
   */
  readonly kind: 'promise' | 'emitter' | 'function' | 'callback' | 'caught';
  readonly id: ValueId;
}

/**
 * A value that carries the error further, or a hazard. A bare precondition is violated at the value that the step comes from.
 * An empty list of steps means that the error is handled, or cannot be followed.
 */
export type Step = ErrorCarrier | Hazard | 'handled-error' | 'heard-error' | 'no-kept-promise';

/** The step for a function whose promise rejects. At the top level, that ends the process. */
export function rejectionOf(scope: Scope, id: FunctionId): readonly Step[] {
  const fn = scope.unit.function(id);
  if (fn === undefined || fn.kind === 'module') return ['handled-error'];
  return scope.isInHelper === true ? [] : [{ ...scope, kind: 'function', id: fn.value, ...(fn.async && { mayBeWrapper: false }) }];
}

/** The promise of `new Promise((resolve, reject) => …)`, if the value is one of those two parameters. */
export function settlerOf(unit: FileUnit, id: ValueId): { readonly promise: ValueId; readonly rejects: boolean } | undefined {
  const value = unit.value(id);
  if (value?.kind !== 'parameter') return undefined;
  const host = unit.passedTo(value.function)?.call;
  return host && isPromiseClass(unit.callee(host)) ? { promise: host.result, rejects: value.index > 0 } : undefined;
}
