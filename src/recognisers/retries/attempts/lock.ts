/** Decides whether a call tries to acquire a lock. A retry of such a call waits for the lock's holder, not for a failing service. */
import { ACQUIRE_METHOD, ACQUIRE_NAMED_LOCK, TRY_LOCK_ARGUMENT } from '../../../link/heuristics/index.ts';
import type { Value } from '../../../link/ir/index.ts';
import { callees, type CallRef, type Program } from '../../../link/values/index.ts';

/** Matches a lock operation in the catalog, a name like `acquire` or `setnx`, and an `NX` argument to any client. */
export function isLockAttempt(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const operations = callees(program, ref).flatMap((callee) => (callee.is === 'operation' ? [callee.operation] : []));
  if (operations.some((operation) => operation.is === 'lock' || (operation.is === 'remote-call' && operation.lock !== undefined)))
    return true;
  const name = unit.callName(call);
  if (ACQUIRE_METHOD.test(name) || ACQUIRE_NAMED_LOCK.test(name)) return true;
  return call.arguments.some(({ value }) => isTryLockArgument(unit.value(value)));
}

/** Matches the last argument of `set(key, token, 'NX')` and of `set(key, token, { NX: true })`. */
function isTryLockArgument(argument: Value | undefined): boolean {
  if (argument?.kind === 'constant') return TRY_LOCK_ARGUMENT.test(String(argument.value));
  if (argument?.kind === 'template') return TRY_LOCK_ARGUMENT.test(argument.quasis.join());
  return argument?.kind === 'object' && argument.members.some((member) => member.kind === 'property' && TRY_LOCK_ARGUMENT.test(member.key));
}
