/** Some code could implement a lock or something else. Does the project use it as a lock? */
import { functionOf, someCaller } from '../../link/callgraph/index.ts';
import { madeOf } from '../../link/dataflow/index.ts';
import { hasLockingWord, isReleaseName, mentionsLock, NX_OPTION } from '../../link/heuristics/index.ts';
import { guardsUpTo, isInFinally, type ValueId } from '../../link/ir/index.ts';
import { possibleValuesOf, type CallRef, type Program } from '../../link/values/index.ts';
import { electsLeader } from './leadership/election.ts';
import type { Acquisition, Primitive } from './model/acquisition.ts';
import { isUnconditionalRelease, keyOfLock } from './model/keys.ts';
import { isBoundByUsing } from './model/results.ts';
import { enclosingFunctionName, hasSameReceiver, valueWords } from './model/syntax.ts';
import { hasUnambiguousLockName } from './primitives/named-writes.ts';
import { releasesInFunction } from './releases/release-calls.ts';
import { acquisitionAt } from './wrappers/acquisitions.ts';
import { wrapperAround } from './wrappers/callers.ts';

/** A write that only a function name marks as a lock counts if this function, or a caller of its wrappers, uses it as one. */
export function isUsedAsLock(program: Program, ref: CallRef, acquisition: Acquisition): boolean {
  // A node that elects a leader is a `LeaderLease`.
  if (acquisition.primitive.isEphemeralNode === true) return !electsLeader(program, ref, acquisition.primitive);
  if (isUsedAsLockHere(program, ref, acquisition)) return true;
  const wrapper = wrapperAround(program, ref);
  return (
    wrapper !== undefined &&
    someCaller(program, wrapper, {
      matches: (caller) => {
        const outer = acquisitionAt(program, caller);
        return outer !== undefined && isUsedAsLockHere(program, caller, outer);
      },
      barrier: (caller) => acquisitionAt(program, caller) === undefined || wrapperAround(program, caller) === undefined,
      next: (caller) => wrapperAround(program, caller) ?? functionOf(caller),
    }) === 'yes'
  );
}

function isUsedAsLockHere(program: Program, ref: CallRef, acquisition: Acquisition): boolean {
  const { primitive, callback, via } = acquisition;
  if (primitive.namedWrite === undefined || callback !== undefined || isBoundByUsing(ref)) return true;
  const releases = releasesInFunction(program, ref, acquisition);
  // Such a name is enough at the write itself. A caller of the wrapper must also release the lock.
  if (hasUnambiguousLockName(primitive.ref)) return releases.length > 0 || via === undefined || isReceiverReleasedInFile(ref);
  // Seats or funds that are released only when the purchase fails are reserved, not locked.
  return releases.some((release) => isInFinally(ref.unit, release) || isUnconditionalRelease(ref.unit, ref.call, release));
}

/** `this.lock.acquire()` in one method, and `this.lock.release()` in another. */
function isReceiverReleasedInFile({ unit, call: acquire }: CallRef): boolean {
  return unit.facts.calls.some((call) => isReleaseName(unit.callName(call)) && hasSameReceiver(unit, acquire, call));
}

/** A cache's `set(key, value, mode)` that sends NX only under `if (mode === 'NX')`. Only a caller can make that a lock. */
export function hasOptionalNx(program: Program, ref: CallRef, primitive: Primitive): boolean {
  if (primitive.library.category !== 'cache' || mentionsLock(keyOfLock(program, primitive)?.words ?? '')) return false;
  if ([ref, primitive.ref].map(enclosingFunctionName).some(hasLockingWord)) return false;
  const { unit, call, frame } = primitive.ref;
  const isParameter = (id: ValueId): boolean =>
    possibleValuesOf(program.evaluate({ unit, id, frame })).some(({ is }) => is === 'parameter');
  return guardsUpTo(unit, call, call.function).some(({ test }) => {
    const parts = madeOf(unit, [test]);
    return parts.some(isParameter) && parts.flatMap((id) => valueWords(unit, id)).some((word) => NX_OPTION.test(word));
  });
}
