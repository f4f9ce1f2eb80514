/**
 * Does a fenced call also protect the calls after it? A checkpoint is a call that misses for a holder who has lost the lock.
 *
 *     const { count } = await orders.updateMany({ where: { id, version }, data });     // the checkpoint
 *     if (count === 0) return;
 *     await charge(id);                                                                // protected
 */
import { limits } from '../../../link/query/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { anyClaimStops, bestOf, claimOf, isResultUsed, isRowStore } from '../../../models/side-effects/index.ts';
import type { Claim, SideEffect, Stops } from '../../../models/side-effects/index.ts';
import { isHolderCheck, onlyChecksHolder } from './earlier-checks.ts';
import type { Fence } from './fence.ts';
import { fenceByRollback } from './rollback.ts';
import type { Visit } from './visit-state.ts';

/** Whether the holder can learn that the fence rejected this write. */
export function canMiss(program: Program, fence: Fence, { ref, callee, repeated, guard }: SideEffect): boolean {
  // A key that admits the next request still rejects a repeat of this one.
  const isUnique = fence === 'unique' || (fence === 'unknown' && guard === 'unique-key');
  if (!isUnique) return fence === 'token' || fence === 'version';
  // A write that can be repeated is not known to throw on a duplicate.
  if (repeated === 'idempotent' && !isResultUsed(program, ref)) return false;
  // A service repeats its response for a known idempotency key, and a set accepts a member twice. Neither stops the holder.
  return isRowStore(program, ref, callee) || (callee.library.category === 'cache' && repeated === 'write');
}

export function recordCheckpoint(visit: Visit, effect: SideEffect): void {
  const claim = claimOf(visit.program, { effect, hops: [...visit.callPath] });
  visit.checkpointEffects.push(effect);
  if (onlyChecksHolder(visit.program, effect)) visit.holderChecks.add(claim.path.at(-1)?.call ?? effect.ref.call);
  addCheckpoint(visit, claim);
  fenceByRollback(visit, effect, claim);
}

export function recordPossibleCheckpoint({ program, callPath, possibleCheckpoints }: Visit, effect: SideEffect): void {
  if (possibleCheckpoints.length < limits.locks.sectionCheckpoints)
    possibleCheckpoints.push(claimOf(program, { effect, hops: [...callPath] }));
}

export function addCheckpoint(visit: Visit, claim: Claim): void {
  const { checkpoints, stopsLateHolder } = visit;
  const isRedundant = stopsLateHolder === 'yes' && !checkpoints.some((earlier) => isHolderCheck(visit, earlier));
  if (!isRedundant && checkpoints.length < limits.locks.sectionCheckpoints) checkpoints.push(claim);
}

/** Whether the miss of an earlier checkpoint keeps this call of the current function from running. */
export function checkpointStops({ program, checkpoints, callPath }: Visit, ref: CallRef): Stops {
  const mayBeUnrecorded = checkpoints.length >= limits.locks.sectionCheckpoints;
  return bestOf([anyClaimStops(program, checkpoints, [...callPath, ref]), mayBeUnrecorded ? 'unknown' : 'no']);
}
