/** The field types and values that the lock sites have in common. */
import { locate } from '../../../link/ir/index.ts';
import type { Location, LockAcquisition, LockRelease, Related } from '../../../link/program-facts.ts';
import { calleeText, type CallRef } from '../../../link/values/index.ts';

export type Ttl = LockAcquisition['ttl'];
export type ReleasePaths = LockAcquisition['release'];
export type OwnerCheck = LockRelease['owner'];

export const UNRESOLVED_TTL: Ttl = { kind: 'unknown', reason: 'the TTL could not be resolved' };
export const ENDLESS_TTL: Ttl = { kind: 'none', why: 'its TTL is too long to have any effect' };
export const RELEASED_BY_CALLER: ReleasePaths = { kind: 'unknown', reason: 'the caller releases the lock' };

/** The release compares the owner and deletes the lock in one atomic step. */
export const OWNER_CHECKED: OwnerCheck = { kind: 'checked' };
/** `del(key)` removes the lock even if another process holds it by now. */
export const PLAIN_DELETE: OwnerCheck = { kind: 'unchecked', why: 'plain-delete' };
/** Every holder stores the same value, so the comparison always succeeds. */
export const CONSTANT_OWNER: OwnerCheck = { kind: 'unchecked', why: 'constant-owner' };
/** In `if ((await get(key)) === me) await del(key)`, the lock may pass to another process between the two commands. */
export const READ_THEN_DELETE: OwnerCheck = { kind: 'unchecked', why: 'read-then-delete' };

/** The location of a call, and its callee as written. */
export function describeCall({ unit, call }: CallRef): Pick<LockRelease, 'location' | 'what'> {
  return { location: locate(unit, call.span), what: calleeText(unit, call) };
}

/** The related location that points from a site to the acquiring call. */
export function acquiredHere({ unit, call }: CallRef): readonly Related[] {
  return [{ location: locate(unit, call.span), message: 'the lock is taken here' }];
}

/** Identifies a location in a map or set. */
export function locationKey({ path, start }: Location): string {
  return `${path}:${start.offset}`;
}

export const RELEASED_ON_CANCELLATION: ReleasePaths = {
  kind: 'unknown',
  reason: 'it is released only when the work is cancelled, and may be meant to stay',
};

export const UNPROVEN_SWEEPER: Ttl = {
  kind: 'unknown',
  reason: 'no sweeper was shown to run and to free it when it is old',
  suspected: true,
};

/** A lock that expires, and the time that its holder needs. */
export interface Lease extends Pick<LockAcquisition, 'location' | 'ttl'> {
  readonly lasts: LockAcquisition['section']['lasts'];
}
