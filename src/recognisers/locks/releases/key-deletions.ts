/**
 * Which plain deletes in the acquiring file remove the lock's key? Keys are compared by their text, so this also finds
 * `cache.del('lock:' + id)` through a cache wrapper, and in another function than the holder.
 */
import { callersOf, functionOf, someCaller } from '../../../link/callgraph/index.ts';
import {
  DELETE_ENTITY,
  FORCED_RELEASE,
  hasLockingWord,
  INVALIDATES_ENTRY,
  isDeleteName,
  isReleaseName,
  mentionsLock,
  RELEASE_WORD,
} from '../../../link/heuristics/index.ts';
import { enclosingClassName, isBefore, startsAfter, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import type { KeyText } from '../../../models/side-effects/index.ts';
import type { Acquisition } from '../model/acquisition.ts';
import { hasLiteralText, keyOfLock } from '../model/keys.ts';
import { shareTopLevelFunction } from '../model/position.ts';
import { enclosingFunctionName } from '../model/syntax.ts';
import { primitiveAt } from '../primitives/primitive.ts';
import { deletionsAt, type Deletion } from '../stores/deletions.ts';
import { deletionsOfLock, releasesInFunction } from './release-calls.ts';

export function lockDeletionsInFile(program: Program, acquire: CallRef, acquisition: Acquisition): readonly Deletion[] {
  const { unit } = acquire;
  const { primitive } = acquisition;
  const lockKey = keyOfLock(program, primitive);
  if (lockKey === undefined) return [];
  const byHolder = releasesInFunction(program, acquire, acquisition)
    .filter((call) => startsAfter(call, acquire.call))
    .flatMap((call) => deletionsOfLock(program, acquire, call, primitive));
  const byOthers = deletionsIn(program, unit).filter(({ site, keys }) => {
    const isInAcquirer = [acquire, primitive.ref].some((ref) => ref.unit === unit && shareTopLevelFunction(unit, ref.call, site.call));
    const deletesLock = !isInAcquirer && keys.some((key) => isKeyOfSameLock(key, lockKey, site, acquire));
    if (!deletesLock || deletesWholeEntity(site)) return false;
    return !dropsLockWithData(program, site, lockKey) || isCalledByHolder(program, site, acquire, acquisition);
  });
  return [...byHolder, ...byOthers].filter(({ command, site, mayCheckOwner, ownerOmitted }) => {
    const isReportedInHelper = ownerOmitted && command.unit === primitive.ref.unit;
    return site.unit === unit && !mayCheckOwner && !isReportedInHelper && !removesForeignLockOnPurpose(program, site);
  });
}

/** The deletions that are reported at a call of this file. */
const deletionsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly Deletion[] => {
    return callsNamedAsDelete(unit).flatMap((call) => deletionsAt(program, { unit, call }).filter(({ site }) => site.call === call));
  },
  { initial: [] },
);

export function callsNamedAsDelete(unit: FileUnit): readonly CallEvent[] {
  return [...unit.index.callsNamed].flatMap(([name, calls]) => (isDeleteName(name) ? calls : []));
}

/** The keys must have the same pattern. Then either the keys or the two functions must be named for locking. */
function isKeyOfSameLock(deleted: KeyText, lockKey: KeyText, site: CallRef, acquire: CallRef): boolean {
  const deleter = enclosingFunctionName(site);
  // A script may receive only the prefix `locks:`, and append the rest of the key.
  const extendsPrefix = lockKey.pattern.endsWith(':') && deleted.pattern === `${lockKey.pattern}*`;
  if (deleted.pattern !== lockKey.pattern && !extendsPrefix) return false;
  const isSpecific = deleted.exact === lockKey.exact || hasLiteralText(lockKey);
  if (mentionsLock(lockKey.pattern) || (isSpecific && mentionsLock(deleted.words) && mentionsLock(lockKey.words))) return true;
  const deleterClass = enclosingClassName(site.unit, site.call.function);
  const areCounterparts =
    isReleaseName(deleter) &&
    hasLockingWord(enclosingFunctionName(acquire)) &&
    deleterClass === enclosingClassName(acquire.unit, acquire.call.function);
  return areCounterparts && mentionsLock(`${deleter} ${deleterClass} ${deleted.words}`);
}

/** `deleteJob` removes all keys of a job. That its lock is among them does not make this a release. */
function deletesWholeEntity({ unit, call }: CallRef): boolean {
  const name = enclosingFunctionName({ unit, call });
  if (!DELETE_ENTITY.test(name) || mentionsLock(`${name} ${enclosingClassName(unit, call.function)}`)) return false;
  return callsNamedAsDelete(unit).some((other) => other !== call && other.function === call.function);
}

/** `invalidatePrices` removes a cached value and the lock of whoever is rebuilding it, so that the holder cannot store old data. */
function dropsLockWithData(program: Program, ref: CallRef, lockKey: KeyText): boolean {
  const { unit, call } = ref;
  const name = enclosingFunctionName(ref);
  const isNamedForLock = RELEASE_WORD.test(name) || mentionsLock(`${name} ${enclosingClassName(unit, call.function)}`);
  if (isNamedForLock || !INVALIDATES_ENTRY.test(name)) return false;
  const holdsData = (key: KeyText): boolean => hasLiteralText(key) && key.pattern !== lockKey.pattern && !mentionsLock(key.words);
  return deletionsIn(program, unit).some(({ site, keys }) => site.call.function === call.function && keys.some(holdsData));
}

/** Whether a caller of the deleting function has called the one that takes the lock and leaves it held, as `begin(id)` does. */
function isCalledByHolder(program: Program, site: CallRef, acquire: CallRef, acquisition: Acquisition): boolean {
  // A script may store the rebuilt value and release the lock in one step.
  const scripts = acquire.unit.callsIn(acquire.call.function).filter((call) => acquire.unit.callName(call).startsWith('eval'));
  const isLeftHeld = ![...releasesInFunction(program, acquire, acquisition), ...scripts].some((call) => startsAfter(call, acquire.call));
  const takings = isLeftHeld ? callersOf(program, functionOf(acquire)) : [];
  const followsTaking = ({ unit, call }: CallRef): boolean =>
    takings.some((taking) => taking.unit === unit && shareTopLevelFunction(unit, taking.call, call) && startsAfter(call, taking.call));
  // The holder may release through one helper of its own.
  return takings.length > 0 && someCaller(program, functionOf(site), { matches: followsTaking, maxDepth: 2 }) === 'yes';
}

/** A delete in `forceUnlock` or `clearStaleLocks`, or one that clears a stale lock before the function acquires it. */
function removesForeignLockOnPurpose(program: Program, { unit, call }: CallRef): boolean {
  return (
    FORCED_RELEASE.test(enclosingFunctionName({ unit, call })) ||
    unit.callsIn(call.function).some((later) => isBefore(call, later) && primitiveAt(program, { unit, call: later }) !== undefined)
  );
}
