/** Where in the acquiring file is a lock released, and does each release check the owner? */
import { framesBinding } from '../../../link/callgraph/index.ts';
import { madeOf } from '../../../link/dataflow/index.ts';
import { ADMINISTRATIVE_RELEASE, DELETE_KEY_COMMAND, OWNER_VALUE } from '../../../link/heuristics/index.ts';
import { callsWithin, conditionsUpTo, guardsUpTo, isBefore, isInCatch, isInFinally, withoutNegation } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import type { LockRelease } from '../../../link/program-facts.ts';
import { libraryRef, possibleValuesOf, projectCallees, truthOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import { missStops, sideEffectsAt } from '../../../models/side-effects/index.ts';
import type { Acquisition, Primitive } from '../model/acquisition.ts';
import { resultValues } from '../model/results.ts';
import { acquiredHere, describeCall, READ_THEN_DELETE, type OwnerCheck } from '../model/site-fields.ts';
import { enclosingFunctionName } from '../model/syntax.ts';
import { staleKeyTakeovers } from '../stores/stored-expiry.ts';
import { deletesAfterOwnerTest, releasesDirectly } from './direct-release.ts';
import { lockDeletionsInFile } from './key-deletions.ts';
import { ownerCheckOf, ownerCheckOfDeletion } from './owner-check.ts';
import { releasesInFunction } from './release-calls.ts';

interface Release {
  readonly call: CallEvent;
  readonly owner: OwnerCheck;
}

/** The releases in any function of the file. `releasesInFunction` covers the acquiring function alone. */
export function releasesInFile(program: Program, acquire: CallRef, acquisition: Acquisition): readonly Release[] {
  const { primitive, via } = acquisition;
  if (primitive.facts.scope === 'transaction') return [];
  const releases = via === undefined ? directReleases(program, primitive) : comparingHelperCalls(program, acquire, acquisition);
  const deletes = lockDeletionsInFile(program, acquire, acquisition)
    .filter(({ site }) => !releases.some(({ call }) => call === site.call))
    .map((deletion) => ({ call: deletion.site.call, owner: ownerCheckOfDeletion(program, deletion) }));
  return [...releases, ...deletes].filter(
    ({ call }) => !isFallbackForScript(acquire.unit, call) && !isUnusedFallback(program, acquire.unit, call),
  );
}

export function releaseSite(program: Program, unit: FileUnit, { call, owner }: Release, primitive: Primitive): LockRelease {
  const isUnknownStore = primitive.namedWrite !== undefined && primitive.isLibraryPresumed === true;
  return {
    ...describeCall({ unit, call }),
    library: { ...libraryRef(program, primitive.library, unit.path), ...(isUnknownStore && { title: 'the lock store' }) },
    owner,
    related: acquiredHere(primitive.ref),
  };
}

/** The `del` in `if (claimed) try { … } catch { await redis.del(key); }`, which only the winner of the claim reaches. */
export function isUndoByWinner(acquire: CallRef, release: CallEvent): boolean {
  return isInCatch(acquire.unit, release) && needsWonLock(acquire, release);
}

/** Like `isUndoByWinner`, but the release may also be in `finally`. */
export function isCleanUpByWinner(acquire: CallRef, release: CallEvent): boolean {
  return isUndoByWinner(acquire, release) || (isInFinally(acquire.unit, release) && needsWonLock(acquire, release));
}

/** Whether the release is seen to run although the store refused the lock's row. */
export function isReachedByLoser(program: Program, acquire: CallRef, release: CallEvent): boolean {
  if (release.function !== acquire.call.function) return false;
  return sideEffectsAt(program, acquire).some(
    (effect) => missStops(program, { effect, hops: [] }, [{ ...acquire, call: release }]) === 'no',
  );
}

function needsWonLock({ unit, call: acquire }: CallRef, release: CallEvent): boolean {
  if (release.function !== acquire.function) return false;
  const results = resultValues(unit, acquire);
  return guardsUpTo(unit, release, release.function).some(({ test, wanted }) => {
    const [id, runsIfTrue] = withoutNegation(unit.facts, test, wanted);
    return runsIfTrue && results.has(id);
  });
}

function directReleases(program: Program, primitive: Primitive): readonly Release[] {
  const { unit, call: acquire } = primitive.ref;
  const takeovers = staleKeyTakeovers(program, primitive).filter((call) => isBefore(call, acquire));
  const releases: Release[] = [];
  for (const call of unit.facts.calls) {
    // Several updates in one function, such as with and without a transaction, are one release.
    const isRepeat = primitive.row?.column !== undefined && releases.some((earlier) => earlier.call.function === call.function);
    if (isRepeat || takeovers.includes(call)) continue;
    const ref = { unit, call };
    const testsOwnerFirst = deletesAfterOwnerTest(program, ref, primitive);
    if (!(testsOwnerFirst || releasesDirectly(program, call, primitive)) || isAdministrative(ref, primitive)) continue;
    releases.push({ call, owner: testsOwnerFirst ? READ_THEN_DELETE : ownerCheckOf(program, ref, primitive) });
  }
  return releases;
}

/** `forceReleaseLock` is meant to remove another holder's lock, unless that function also acquired it. */
function isAdministrative(release: CallRef, { ref: acquire }: Primitive): boolean {
  return ADMINISTRATIVE_RELEASE.test(enclosingFunctionName(release)) && enclosingFunctionName(release) !== enclosingFunctionName(acquire);
}

/**
 * Calls of a project's `lock.release()` that compares the owner. They are judged at the caller, which may have passed a
 * constant as the owner. A helper that compares nothing is reported once, at its own delete.
 */
function comparingHelperCalls(program: Program, acquire: CallRef, acquisition: Acquisition): readonly Release[] {
  const { primitive } = acquisition;
  if (primitive.facts.ownerChecked) return [];
  const { unit } = primitive.ref;
  return releasesInFunction(program, acquire, acquisition).flatMap((call) => {
    const owner = projectCallees(program, { unit: acquire.unit, call })
      .filter((helper) => helper.unit === unit)
      .flatMap((helper) => callsWithin(unit, helper.function).find((inner) => releasesDirectly(program, inner, primitive)) ?? [])
      .map((inner) => ownerCheckOf(program, { unit, call: inner }, primitive))
      .find((check) => check.kind === 'checked' || (check.kind === 'unchecked' && check.why === 'constant-owner'));
    return owner === undefined ? [] : [{ call, owner }];
  });
}

/** In `if (client.eval) return compareAndDelete(); await client.del(key);`, only a client without scripts reaches the `del`. */
function isFallbackForScript(unit: FileUnit, call: CallEvent): boolean {
  if (!DELETE_KEY_COMMAND.test(unit.callName(call)) || !unit.index.callsNamed.has('eval')) return false;
  const isFeatureTest = (id: ValueId): boolean => unit.identifier(id) === 'eval' && !unit.facts.calls.some(({ callee }) => callee === id);
  return conditionsUpTo(unit, call, call.function).some(({ test }) => test !== undefined && madeOf(unit, [test]).some(isFeatureTest));
}

/** The `del` in `if (owner) return compareAndDelete(key, owner); return del(key);`, if every caller passes an owner. */
export function isUnusedFallback(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return guardsUpTo(unit, call, call.function).some(({ test, wanted }) => {
    const [id, runsIfTrue] = withoutNegation(unit.facts, test, wanted);
    if (runsIfTrue || !OWNER_VALUE.test(unit.identifier(id) ?? '')) return false;
    return framesBinding(program, { unit, id }).every(
      (frame) => frame !== undefined && isOwnerGiven(program.evaluate({ unit, id, frame })),
    );
  });
}

/** `null` beside a token is the result of a refused acquisition, after which nothing is released. */
function isOwnerGiven(owner: Abstract): boolean {
  return truthOf(owner) !== false && possibleValuesOf(owner).every(({ is }) => is !== 'undefined' && is !== 'parameter');
}
