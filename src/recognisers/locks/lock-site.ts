/** Builds the `LockAcquisition` site of one acquiring call, from its TTL, release paths, purpose and critical section. */
import { INFREQUENT_JOB_PATH } from '../../link/heuristics/index.ts';
import type { CallEvent } from '../../link/ir/index.ts';
import type { CriticalSection, LockAcquisition } from '../../link/program-facts.ts';
import { libraryRef, type CallRef, type Program } from '../../link/values/index.ts';
import { ineffectiveRenewal } from './ineffective-renewal.ts';
import { hasOptionalNx } from './lock-usage.ts';
import type { Acquisition, Primitive } from './model/acquisition.ts';
import { acquiredHere, describeCall, type Ttl } from './model/site-fields.ts';
import { releasePathsOf, unlessTruncated } from './paths/release-paths.ts';
import { platformLimitOf } from './platform-limit.ts';
import { isNonAtomic } from './primitives/atomicity.ts';
import { ignoredFlagsOf } from './primitives/ignored-flags.ts';
import { renewsItself, ttlOf } from './primitives/ttl.ts';
import { isLongMarker, lockPurposeOf, withUnknownPurpose } from './purpose.ts';
import { picksPendingJob } from './rows/picked-jobs.ts';
import { sectionOfUnknownCallers } from './section/caller-section.ts';
import { criticalSection } from './section/critical-section.ts';
import { isRenewedByWrapper, renewalByTimer } from './section/renewal.ts';
import { needsExclusion } from './section/throttles.ts';
import { ignoresFencingToken } from './section/unused-token.ts';
import { writesKubernetesLease } from './stores/kubernetes-writes.ts';
import { endsWithStatement, isOnPool } from './stores/pools.ts';
import { mayHaveUnanalysedCallers, type EnclosingWrapper } from './wrappers/callers.ts';

export interface LockCandidate {
  readonly ref: CallRef;
  readonly acquisition: Acquisition;
  /** The wrapper that contains the call, if any. */
  readonly wrapper: EnclosingWrapper | undefined;
  /** The call that findings point at, in the same file. */
  readonly reportedAt: CallEvent;
}

const TTL_UP_TO_CALLERS: Ttl = { kind: 'unknown', reason: 'no caller was found that uses it as a lock' };

/** What a lock is for, and how it ends. */
interface Terms extends Pick<LockAcquisition, 'ttl' | 'release'> {
  readonly purpose: LockAcquisition['purpose'] | undefined;
  readonly renews: boolean;
  readonly mayRenew: boolean;
  readonly renewalFault: LockAcquisition['ineffectiveRenewal'];
}

export function termsOf(program: Program, { ref, acquisition, wrapper }: LockCandidate): Terms {
  const { primitive } = acquisition;
  const ttl = wrapper?.kind === 'acquires' && hasOptionalNx(program, ref, primitive) ? TTL_UP_TO_CALLERS : ttlOf(program, acquisition);
  const release = releasePathsOf(program, ref, acquisition, ttl, wrapper);
  const timerRenewal = renewalByTimer(primitive);
  return {
    ttl,
    release,
    purpose: lockPurposeOf(program, ref, acquisition, { release, ttl }),
    renews: renewsItself(program, primitive) || isRenewedByWrapper(acquisition) || timerRenewal === 'yes',
    mayRenew: timerRenewal === 'maybe',
    renewalFault: timerRenewal === 'yes' ? undefined : ineffectiveRenewal(program, ref, acquisition, ttl),
  };
}

export function lockSite(program: Program, candidate: LockCandidate): LockAcquisition {
  const { ref, acquisition, reportedAt } = candidate;
  const { primitive } = acquisition;
  const { facts } = primitive;
  const { ttl, release, purpose, renews, mayRenew, renewalFault } = termsOf(program, candidate);
  const isOnCoordinationService = primitive.library.category === 'coordination';
  const ignoredFlags = ignoredFlagsOf(program, primitive);
  const { column, statement } = primitive.row ?? {};
  const workRow = column !== undefined && statement?.lockTable === undefined ? statement : undefined;
  const lock: LockAcquisition = {
    ...describeCall({ unit: ref.unit, call: reportedAt }),
    library: describeLibrary(program, primitive),
    scope: primitive.row === undefined ? facts.scope : 'row',
    ...(isOnCoordinationService && facts.scope === 'session' && { sessionExpires: true }),
    purpose: purpose ?? 'mutual-exclusion',
    ...((isOnCoordinationService || writesKubernetesLease(program, primitive.ref)) && { quorum: true }),
    ...(facts.ownerChecked && primitive.isLibraryPresumed !== true && { ownerChecked: true }),
    ttl,
    ...(ignoredFlags !== 'unknown' && ignoredFlags.length > 0 && { ignoredFlags }),
    release: unlessTruncated(program, ref, primitive, release),
    ...(isNonAtomic(program, primitive) && { nonAtomic: true }),
    ...(primitive.row?.holders !== undefined && { holders: primitive.row.holders }),
    ...(workRow !== undefined && { workRow: picksPendingJob(program, workRow) ? 'picked' : 'named' }),
    extends: renews,
    ...(renewalFault !== undefined && { ineffectiveRenewal: renewalFault }),
    ...(purpose === 'leadership' && isOnPool(program, primitive) && { pooled: true }),
    ...(endsWithStatement(program, primitive) && { outsideTransaction: true }),
    ...(mayRenew && { mayExtend: true }),
    ...(primitive.unresolvedHelper?.mayRenew === true && { unseen: true }),
    ...platformLimitOf(program, ref, ttl),
    ...(INFREQUENT_JOB_PATH.test(ref.unit.path) && { isTakenSeldom: true }),
    section: describeSection(program, candidate),
    related: primitive.ref.call === reportedAt ? [] : acquiredHere(primitive.ref),
  };
  const site = purpose === undefined ? withUnknownPurpose(lock, primitive) : lock;
  const { open, ...section } = site.section;
  const isNoThrottle = open === true && (needsExclusion(primitive, section) || ignoresFencingToken(program, ref, section));
  if (isNoThrottle) return { ...site, section };
  return purpose === undefined && isLongMarker(program, ref, primitive, ttl) ? { ...lock, purpose: 'cooldown' } : site;
}

/** Messages must not name a library that is only a stand-in for an unresolved client. */
function describeLibrary(
  program: Program,
  { library, ref, isLibraryPresumed, unresolvedHelper, namedWrite }: Primitive,
): LockAcquisition['library'] {
  const title = unresolvedHelper !== undefined || namedWrite !== undefined ? 'a lock service' : 'a Redis client';
  return { ...libraryRef(program, library, ref.unit.path), ...(isLibraryPresumed === true && { title }) };
}

function describeSection(program: Program, { ref, acquisition, wrapper }: LockCandidate): CriticalSection {
  if (wrapper === undefined) return criticalSection(program, ref, acquisition);
  const section: CriticalSection =
    wrapper.section === undefined
      ? { ...criticalSection(program, ref, acquisition), ...(wrapper.kind === 'acquires' && { continuesInCallers: true }) }
      : sectionOfUnknownCallers(program, ref, acquisition, wrapper.section);
  return mayHaveUnanalysedCallers(program, wrapper) ? { ...section, callersUnseen: true } : section;
}
