/**
 * A function returns without releasing its lock. Does the lock pass to its caller, as in `acquire(key)`? Otherwise the
 * function is the holder itself, and the missing release is its own.
 */
import { ACQUIRE_CALL, hasLockingWord, isAcquireName } from '../../../link/heuristics/index.ts';
import { classAround, enclosingClassName, functionAndParents, functionName, isAmong, rootOf } from '../../../link/ir/index.ts';
import type { FileUnit, FunctionId } from '../../../link/ir/index.ts';
import { callees, libraryCallees, type CallRef, type Program } from '../../../link/values/index.ts';
import type { Primitive } from '../model/acquisition.ts';
import { callsAfter } from '../model/position.ts';
import { awaitsWorkAfter, returnedValues, returnsOutcome } from '../model/results.ts';

/** `ref` is the acquiring call, in function `id` or in one of its callbacks. */
export function escapesToCaller(program: Program, ref: CallRef, primitive: Primitive, id: FunctionId): boolean {
  const { unit, call } = ref;
  const isDirect = call === primitive.ref.call;
  // A named write is in an acquiring function by definition. It belongs to that function, not to an anonymous callback in it.
  if (isDirect && primitive.namedWrite !== undefined) return !isCallback(unit, id) || functionName(unit, id) !== '';
  // A node is created with a callback, so `acquireLock` usually nests the call in a promise and in further callbacks.
  if (isDirect && primitive.isEphemeralNode === true && isAcquireName(functionName(unit, id))) return true;
  if (call.function !== id || (!isDirect && !forwardsLock(program, ref, primitive))) return false;
  if (primitive.facts.scope === 'transaction') return usesCallersTransaction(program, ref) && isLastSignificantCall(program, ref);
  return returnsOutcome(program, unit, call) || returnsConnection(ref, primitive) || existsToAcquire(program, ref);
}

/** Whether the caller of a wrapper may be a wrapper too. A service method that merely uses a lock is not. */
function forwardsLock(program: Program, { unit, call }: CallRef, { ref: inner, facts }: Primitive): boolean {
  if (isCallback(unit, call.function) || isNamedForLocking(unit, call.function)) return true;
  // `(key) => pool.run((client) => client.set(key, owner, 'NX'))`
  const containsPrimitive = inner.unit === unit && functionAndParents(unit, inner.call.function).some(({ id }) => id === call.function);
  // `begin(id) { return locks.acquire(id); }`
  const onlyAcquires = facts.scope === 'lease' && ACQUIRE_CALL.test(unit.callName(call)) && !awaitsWorkAfter(program, unit, call);
  return (containsPrimitive || onlyAcquires) && returnsOutcome(program, unit, call);
}

/** `lockOrder(tx, id)`, or any callback except that of `db.transaction(…)`, whose lock ends with it. */
function usesCallersTransaction(program: Program, { unit, call }: CallRef): boolean {
  const receiver = unit.value(rootOf(unit.facts, call.callee));
  if (receiver?.kind === 'parameter' && receiver.function === call.function) return true;
  const runner = unit.passedTo(call.function)?.call;
  return runner !== undefined && !libraryCallees(program, { unit, call: runner }).some(({ operation }) => operation.is === 'transaction');
}

/** `await client.query('SELECT pg_advisory_lock(1)'); return client;`. */
export function returnsConnection({ unit, call }: CallRef, { facts }: Primitive): boolean {
  return facts.scope === 'session' && isAmong(unit.receiverId(call), returnedValues(unit, call.function));
}

/** Whether the function's name, or the lack of any later work, shows that acquiring is its whole job. */
function existsToAcquire(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const isInClass = classAround(unit, call.function) !== undefined;
  if (isCallback(unit, call.function)) return isInClass || isLastSignificantCall(program, ref);
  if (isAcquireName(functionName(unit, call.function))) return true;
  const isNamed = isNamedForLocking(unit, call.function);
  const doesNothingElse = !awaitsWorkAfter(program, unit, call);
  // A class can keep the lock for another of its methods, so one sign is enough there.
  return isInClass ? isNamed || doesNothingElse : isNamed && doesNothingElse;
}

/** Whether only built-ins and constructors are called afterwards. */
function isLastSignificantCall(program: Program, { unit, call }: CallRef): boolean {
  return callsAfter(unit, call).every((later) =>
    callees(program, { unit, call: later }).every(({ is }) => is === 'builtin' || is === 'class'),
  );
}

function isCallback(unit: FileUnit, id: FunctionId): boolean {
  return unit.index.passedTo.has(id);
}

function isNamedForLocking(unit: FileUnit, id: FunctionId): boolean {
  return [functionName(unit, id), enclosingClassName(unit, id)].some(hasLockingWord);
}
