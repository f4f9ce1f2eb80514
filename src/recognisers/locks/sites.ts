/** Which locks does a file acquire and release? A lock inside a wrapper is reported at the wrapper's callers, if it has any. */
import { mentionsInProgress } from '../../link/heuristics/index.ts';
import type { BindingFacts, CallEvent, FileUnit } from '../../link/ir/index.ts';
import type { LockAcquisition, LockRelease } from '../../link/program-facts.ts';
import { defineQuery, withLimitsAttributedTo } from '../../link/query/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { lockSite, type LockCandidate } from './lock-site.ts';
import { isUsedAsLock } from './lock-usage.ts';
import type { Acquisition, Wrapper } from './model/acquisition.ts';
import { keyOfLock } from './model/keys.ts';
import { resultValues } from './model/results.ts';
import { RELEASED_BY_CALLER } from './model/site-fields.ts';
import { ttlOf } from './primitives/ttl.ts';
import { clearedHashFields } from './releases/hash-fields.ts';
import { isCleanUpByWinner, isReachedByLoser, releasesInFile, releaseSite } from './releases/release-sites.ts';
import { checkedFlagLocks } from './rows/checked-flags.ts';
import { detachedRowReleases } from './rows/detached-releases.ts';
import { acquisitionAt } from './wrappers/acquisitions.ts';
import { classWrapperAround, hasCallers, wrapperAround } from './wrappers/callers.ts';
import { releasesForCallers } from './wrappers/release-helpers.ts';

export interface Locks {
  readonly locks: readonly LockAcquisition[];
  readonly releases: readonly LockRelease[];
}

export const locksOf = defineQuery(findLocks);

function findLocks(program: Program, unit: FileUnit): Locks {
  const locks = new Map<CallEvent, LockAcquisition>();
  const releases = new Map<CallEvent, LockRelease>();
  for (const candidate of candidatesIn(program, unit)) {
    const { ref, acquisition, isLeftToCallers } = candidate;
    const describe = isLeftToCallers ? faultOfWrapper : siteOfHolder;
    const lock = retriesEarlierCall(ref, [...locks.keys()]) ? undefined : describe(program, candidate);
    if (lock !== undefined && !locks.has(candidate.reportedAt)) locks.set(candidate.reportedAt, lock);
    if (!needsOwnerCheck(program, acquisition, lock)) continue;
    const found = releasesInFile(program, ref, acquisition);
    const ttl = lock?.ttl ?? ttlOf(program, acquisition);
    const neverExpires = ttl.kind === 'none' && ttl.later !== true;
    const isRow = acquisition.primitive.row !== undefined;
    if (neverExpires && found.every(({ call }) => (isRow ? !isReachedByLoser(program, ref, call) : isCleanUpByWinner(ref, call)))) continue;
    for (const release of found) {
      const site = { ...releaseSite(program, unit, release, acquisition.primitive), neverExpires };
      releases.set(release.call, lock?.purpose === 'leadership' ? { ...site, elects: lock.location } : site);
    }
  }
  for (const [call, site] of releasesForCallers(program, unit)) releases.getOrInsert(call, site);
  // Add the releases that no acquisition in this file led to.
  const knownOffsets = new Set([...releases.keys()].map(({ span }) => span[0]));
  const withoutAcquisition = [...detachedRowReleases(program, unit), ...clearedHashFields(program, unit)].filter(
    ({ location }) => !knownOffsets.has(location.start.offset),
  );
  return { locks: [...locks.values(), ...checkedFlagLocks(program, unit)], releases: [...releases.values(), ...withoutAcquisition] };
}

/** The calls of a file that take a lock. `isLeftToCallers`: it is in a wrapper, whose callers hold the lock. */
export const candidatesIn = defineQuery(
  (program: Program, unit: FileUnit): readonly (LockCandidate & { readonly isLeftToCallers: boolean })[] =>
    unit.facts.calls.flatMap((call) => {
      const ref: CallRef = { unit, call };
      const acquisition = acquisitionAt(program, ref);
      if (acquisition === undefined || !isUsedAsLock(program, ref, acquisition)) return [];
      const classWrapper = classWrapperAround(program, ref);
      const wrapper = classWrapper ?? wrapperAround(program, ref);
      const isLeftToCallers = classWrapper !== undefined || (wrapper !== undefined && hasCallers(program, wrapper));
      return { ref, acquisition, wrapper, reportedAt: reportedCall(ref, acquisition, wrapper), isLeftToCallers };
    }),
);

/** An `acquire` wrapper is reported at its primitive, and `keys.map((key) => acquire(key))` at the inner call. */
function reportedCall({ unit, call }: CallRef, { primitive, via }: Acquisition, wrapper: Wrapper | undefined): CallEvent {
  if (wrapper?.kind === 'acquires') return primitive.ref.unit === unit ? primitive.ref.call : call;
  let innermost = call;
  for (let layer = via; layer?.isInlineCallback === true; layer = layer.wrapper.inner?.via) innermost = layer.wrapper.call;
  return innermost;
}

/** `let lock = await acquire(); while (!lock) lock = await acquire();` is one lock, since both calls assign one variable. */
export function retriesEarlierCall({ unit, call }: CallRef, earlier: readonly CallEvent[]): boolean {
  const variable = assignedVariable(unit, call);
  return variable !== undefined && earlier.some((other) => other.function === call.function && assignedVariable(unit, other) === variable);
}

function assignedVariable(unit: FileUnit, call: CallEvent): BindingFacts | undefined {
  const results = resultValues(unit, call);
  return unit.facts.bindings.find(({ kind, writes }) => kind !== 'const' && writes.some(({ value }) => results.has(value)));
}

/** `withLimitsAttributedTo` attributes any search limit that is reached to this site. */
function siteOfHolder(program: Program, candidate: LockCandidate): LockAcquisition {
  return withLimitsAttributedTo(candidate.ref.unit, candidate.reportedAt.span, () => lockSite(program, candidate));
}

/** A wrapper with callers gets its own site only for a fault that they cannot fix: a separate `EXPIRE`, or a release that can fail. */
function faultOfWrapper(program: Program, candidate: LockCandidate): LockAcquisition | undefined {
  const { ref, acquisition, wrapper } = candidate;
  const runsSection = wrapper?.kind === 'runs-section';
  const ttl = acquisition.via === undefined ? ttlOf(program, acquisition) : undefined;
  // If the file offers no release, only the callers show whether the key is a lock.
  const expiresSeparately =
    ttl?.kind === 'none' &&
    ttl.later === true &&
    releasesInFile(program, ref, acquisition).some(({ call }) => runsSection || call.function !== ref.call.function);
  if (!runsSection && !expiresSeparately) return undefined;
  const site = lockSite(program, { ...candidate, reportedAt: ref.call });
  const release = runsSection ? site.release : RELEASED_BY_CALLER;
  const mayLeak = release.kind === 'some-paths' || release.kind === 'other-connection';
  return expiresSeparately || mayLeak ? { ...site, purpose: 'for-callers', release } : undefined;
}

/** Whether a release could remove another holder's lock. */
function needsOwnerCheck(program: Program, acquisition: Acquisition, lock: LockAcquisition | undefined): boolean {
  const { primitive } = acquisition;
  // Claims and cooldowns have no holder, unless the key says that work is in progress.
  if (lock?.purpose === 'claim') return false;
  if (lock?.purpose === 'cooldown' && !mentionsInProgress(keyOfLock(program, primitive)?.words ?? '')) return false;
  if (primitive.counter !== true && primitive.row?.column === undefined) return true;
  // A counter or a column that never expires cannot pass to another holder. `later` means that a separate `EXPIRE` sets the TTL.
  const ttl = ttlOf(program, acquisition);
  return ttl.kind !== 'none' || ttl.later === true;
}
