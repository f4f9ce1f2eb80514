/** Method calls that have several implementations. */
import { classAround } from '../../link/ir/index.ts';
import { instanceOf, lineage } from '../../link/values/index.ts';
import type { Callee, CallRef, FunctionValue, InstanceValue, Program } from '../../link/values/index.ts';

/** Most implementations of a method make no remote call: `signer.sign(bytes)` with keys in memory, and once in a vault. */
export function areMostLocal(called: readonly Callee[], isRemote: (fn: FunctionValue) => boolean): boolean {
  if (called.length < 3 || !areAlternatives(called)) return false;
  return called.filter((callee) => callee.is === 'function' && !isRemote(callee.fn)).length * 2 > called.length;
}

/** Whether most of the alternative callees propagate no failure. `failing` has, per callee, the calls whose failure escapes. */
export function mostImplementationsCannotFail(called: readonly Callee[], failing: readonly (readonly unknown[])[]): boolean {
  return failing.filter(({ length }) => length === 0).length * 2 > failing.length && areAlternatives(called);
}

function areAlternatives(called: readonly Callee[]): boolean {
  return called.every(isMethod) || called.some((callee) => callee.is === 'function' && callee.inTable === true);
}

function isMethod(callee: Callee): boolean {
  return callee.is === 'function' && callee.fn.unit.function(callee.fn.function)?.kind === 'method';
}

// A call on `this` in a base class reaches the receiver's own methods, not the overrides of other subclasses.

/** Whether the method's receiver can take this call path. The first hop is a call inside the method. */
export function isPathOfReceiver(program: Program, { receiver, unit, function: id }: FunctionValue, hops: readonly CallRef[]): boolean {
  if (receiver?.is !== 'instance' || classAround(unit, id) === undefined) return true;
  for (const hop of hops) {
    const owner = classAround(hop.unit, hop.call.function);
    // The path has left the class, so the receiver no longer restricts it.
    if (owner === undefined) return true;
    if (!mayHave(program, receiver, instanceOf(program, hop.unit, owner))) return false;
    if (!isOnItself(hop)) return true;
  }
  return true;
}

/** Whether the receiver may have the methods of `owner`: it inherits them, or its exact class is unknown and `owner` is a subclass. */
function mayHave(program: Program, receiver: InstanceValue, owner: InstanceValue): boolean {
  return inherits(program, receiver, owner) || (receiver.creation?.call.construct !== true && inherits(program, owner, receiver));
}

function inherits(program: Program, instance: InstanceValue, from: InstanceValue): boolean {
  for (const [at] of lineage(program, instance)) if (at.unit === from.unit && at.class === from.class) return true;
  return false;
}

/** `this.afterRemove(row)`, `super.remove(row)`. */
function isOnItself({ unit, call }: CallRef): boolean {
  const object = unit.receiver(call) ?? unit.callee(call);
  return object?.kind === 'this' || object?.kind === 'super';
}
