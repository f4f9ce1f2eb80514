/**
 * Does a helper such as `releaseLock(key) { return redis.del(key); }` release a lock that its file does not acquire?
 * It does if one of its callers has acquired the same key.
 */
import { callersOf } from '../../../link/callgraph/index.ts';
import { FORCED_RELEASE, isReleaseName, mentionsLock } from '../../../link/heuristics/index.ts';
import { enclosingClassName, startsAfter, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { LockRelease } from '../../../link/program-facts.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { topLevelFunction } from '../model/position.ts';
import { enclosingFunctionName } from '../model/syntax.ts';
import { ttlOf } from '../primitives/ttl.ts';
import { callsNamedAsDelete } from '../releases/key-deletions.ts';
import { ownerCheckOfDeletion } from '../releases/owner-check.ts';
import { deletionsOfLock } from '../releases/release-calls.ts';
import { isUnusedFallback, releaseSite } from '../releases/release-sites.ts';
import { acquisitionAt } from './acquisitions.ts';

export function releasesForCallers(program: Program, unit: FileUnit): readonly (readonly [CallEvent, LockRelease])[] {
  return callsNamedAsDelete(unit).flatMap((call) => {
    const name = enclosingFunctionName({ unit, call });
    const isInReleaseHelper =
      isReleaseName(name) && mentionsLock(`${name} ${enclosingClassName(unit, call.function)}`) && !FORCED_RELEASE.test(name);
    // A call of `deleteLock(…)` is judged inside that function.
    if (!isInReleaseHelper || mentionsLock(unit.callName(call)) || isUnusedFallback(program, unit, call)) return [];
    const callers = callersOf(program, { unit, function: topLevelFunction(unit, call.function) });
    const [site] = callers.flatMap((caller) => sitesForCaller(program, caller, { unit, call }));
    return site === undefined ? [] : [[call, site] as const];
  });
}

/** One site for each lock that the caller has acquired and that the delete removes. */
function sitesForCaller(program: Program, { unit, call: helperCall }: CallRef, remove: CallRef): readonly LockRelease[] {
  return unit
    .callsIn(helperCall.function)
    .filter((call) => startsAfter(helperCall, call))
    .flatMap((call) => {
      const acquisition = acquisitionAt(program, { unit, call });
      if (acquisition === undefined) return [];
      const { primitive } = acquisition;
      const ttl = ttlOf(program, acquisition);
      const neverExpires = ttl.kind === 'none' && ttl.later !== true;
      return deletionsOfLock(program, { unit, call }, helperCall, primitive)
        .filter(({ site, mayCheckOwner }) => site.call === remove.call && !mayCheckOwner)
        .map((deletion) => ({
          ...releaseSite(program, remove.unit, { call: remove.call, owner: ownerCheckOfDeletion(program, deletion) }, primitive),
          neverExpires,
        }));
    });
}
