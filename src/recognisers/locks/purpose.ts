/** What is an acquired key for: mutual exclusion, leader election, a cooldown that expires, or a permanent claim? */
import { forwardSlice } from '../../link/dataflow/index.ts';
import { mentionsDoneMarker, mentionsInProgress, mentionsLock, snakeCase, TIME_WINDOW_KEY } from '../../link/heuristics/index.ts';
import { argumentIds, literalAt, type CallEvent } from '../../link/ir/index.ts';
import type { LockAcquisition } from '../../link/program-facts.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { areDisjointKeys, keyText, sideEffectsAt } from '../../models/side-effects/index.ts';
import { electsLeader } from './leadership/election.ts';
import type { Acquisition, Primitive } from './model/acquisition.ts';
import { RELEASED_ON_CANCELLATION, type Ttl } from './model/site-fields.ts';
import { releasesInFunction } from './releases/release-calls.ts';

/** Undefined if no release was found, and nothing shows that the key is meant to stay. */
export function lockPurposeOf(
  program: Program,
  ref: CallRef,
  acquisition: Acquisition,
  { release, ttl }: Pick<LockAcquisition, 'release' | 'ttl'>,
): LockAcquisition['purpose'] | undefined {
  const { primitive, callback } = acquisition;
  if (electsLeader(program, ref, primitive)) return 'leadership';
  if (release === RELEASED_ON_CANCELLATION && mayBePermanentClaim(primitive, ttl)) return undefined;
  // Only a key or a whole row that is never released can be a cooldown or a claim.
  const isKeyOrRow = primitive.facts.scope === 'lease' && primitive.row?.column === undefined;
  if (release.kind !== 'never' || callback !== undefined || !isKeyOrRow) return 'mutual-exclusion';
  if (!isMeantToStay(program, ref, acquisition, ttl)) return undefined;
  return mayBePermanentClaim(primitive, ttl) ? 'claim' : 'cooldown';
}

/** Weakens a site whose purpose is unknown: its section has no known end, and a missing TTL may be intended. */
export function withUnknownPurpose(lock: LockAcquisition, primitive: Primitive): LockAcquisition {
  const unknownTtl: Ttl = { kind: 'unknown', reason: 'no release was found, so it may be a permanent claim' };
  const isMeantToExpire = lock.ttl.kind === 'none' && lock.ttl.later === true;
  const ttl = mayBePermanentClaim(primitive, lock.ttl) && !isMeantToExpire ? unknownTtl : lock.ttl;
  return { ...lock, purposeUnknown: true, ttl, section: { ...lock.section, open: true } };
}

/** `setnx('username:' + name, id)` reserves a name forever. Lock libraries are not used for that. */
function mayBePermanentClaim({ operation }: Primitive, ttl: Ttl): boolean {
  return ttl.kind === 'none' && operation.is !== 'lock';
}

function isMeantToStay(program: Program, ref: CallRef, acquisition: Acquisition, ttl: Ttl): boolean {
  // The key is never released on success, so these releases only let failed work be retried.
  if (releasesInFunction(program, ref, acquisition).length > 0) return true;
  const { primitive } = acquisition;
  if (usesLockApi(primitive) && keepsHandle(program, ref)) return false;
  const names = namesOf(program, ref, primitive);
  // `digest:daily`, `sent:42`
  if (TIME_WINDOW_KEY.test(snakeCase(names)) || mentionsDoneMarker(names)) return true;
  return !looksLikeLock(primitive, names) && (mayBePermanentClaim(primitive, ttl) || tellsWhenToReturn(ref, primitive));
}

const HOUR_MS = 3_600_000;

/** For a key that is never released: it lasts so long that it marks something as done, such as a reminder. */
export function isLongMarker(program: Program, ref: CallRef, primitive: Primitive, ttl: Ttl): boolean {
  const isLong = ttl.kind === 'finite' && (ttl.ms ?? 0) >= HOUR_MS;
  if (!isLong || primitive.key === undefined || looksLikeLock(primitive, namesOf(program, ref, primitive))) return false;
  // Another function of the file may end the work that the key stands for.
  const key = keyText(program, primitive.key);
  return ref.unit.facts.calls
    .flatMap((call) => sideEffectsAt(program, { unit: ref.unit, call }))
    .every(({ operation, resource }) => operation !== 'delete' || resource.key === undefined || areDisjointKeys(key, resource.key));
}

function usesLockApi({ operation, unresolvedHelper }: Primitive): boolean {
  return operation.is === 'lock' || unresolvedHelper !== undefined;
}

function namesOf(program: Program, { unit, call }: CallRef, { key }: Primitive): string {
  return `${key === undefined ? '' : keyText(program, key).words} ${unit.callName(call)}`;
}

function looksLikeLock(primitive: Primitive, names: string): boolean {
  return usesLockApi(primitive) || primitive.row !== undefined || mentionsLock(names) || mentionsInProgress(names);
}

const TOO_MANY_REQUESTS = 429;

/** A rate limit answers 429, or reads how long its key has left. */
function tellsWhenToReturn(ref: CallRef, { ref: write }: Primitive): boolean {
  const callsAfter = ({ unit, call }: CallRef): readonly CallEvent[] => unit.callsIn(call.function).filter(({ id }) => id > call.id);
  return (
    callsAfter(ref).some((call) => argumentIds(call).some((id) => literalAt(ref.unit, id) === TOO_MANY_REQUESTS)) ||
    callsAfter(write).some((call) => ['ttl', 'pttl'].includes(write.unit.callName(call).toLowerCase()))
  );
}

/** After `this.held.set(id, lock)`, other code can release the lock. */
function keepsHandle(program: Program, { unit, call }: CallRef): boolean {
  return forwardSlice(program, unit, call.result, { edges: ['same', 'operand'] }).ends.some((use) => use.as !== 'test');
}
