/** A key with no expiry that is deleted only on failure records that the work was done. Freeing it would let the work run again. */
import { EXCLUSION_KEY, isDeleteName, isReleaseName, mentionsInProgress, snakeCase } from '../../../link/heuristics/index.ts';
import { contains, enclosing, type CallEvent } from '../../../link/ir/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import type { Acquisition } from '../model/acquisition.ts';
import { hasLiteralText, keyOfLock, mayBeMarker } from '../model/keys.ts';
import type { Ttl } from '../model/site-fields.ts';
import { enclosingFunctionName } from '../model/syntax.ts';
import { releasesInFunction } from '../releases/release-calls.ts';
import { isUndoByWinner } from '../releases/release-sites.ts';
import { deletionsAt } from '../stores/deletions.ts';
import { acquisitionAt } from '../wrappers/acquisitions.ts';
import { needsSuccessFlag } from './ineffective-release.ts';

/** A plain `SET NX` with no expiry, which is not named as a lock or as running work, and which only its own function deletes. */
export function mayBeClaim(program: Program, ref: CallRef, acquisition: Acquisition, ttl: Ttl): boolean {
  const { primitive } = acquisition;
  if (ttl.kind !== 'none' || ttl.later === true || primitive.operation.is !== 'remote-call') return false;
  const names = snakeCase(`${keyOfLock(program, primitive)?.words ?? ''} ${enclosingFunctionName(ref)}`);
  if (!mayBeMarker(program, ref, primitive) || EXCLUSION_KEY.test(names) || mentionsInProgress(names)) return false;
  return !isDeletedElsewhere(program, ref, acquisition);
}

/** `start` takes the key and undoes that on failure, and `finish` deletes it after a success. Another claimant's undo does not count. */
function isDeletedElsewhere(program: Program, ref: CallRef, acquisition: Acquisition): boolean {
  const { unit } = ref;
  const key = keyOfLock(program, acquisition.primitive);
  if (key === undefined || !hasLiteralText(key)) return false;
  const releases = releasesInFunction(program, ref, acquisition);
  const own = releases.flatMap((call) => deletionsAt(program, { unit, call })).map(({ command }) => command.call);
  return unit.facts.calls
    .filter(
      (call) =>
        (isDeleteName(unit.callName(call)) || isReleaseName(unit.callName(call))) && !releases.includes(call) && !own.includes(call),
    )
    .filter((call) => deletionsAt(program, { unit, call }).some(({ keys }) => keys.some(({ pattern }) => pattern === key.pattern)))
    .some((deletion) => unit.callsIn(deletion.function).every((call) => acquisitionAt(program, { unit, call }) === undefined));
}

/** In a catch clause or callback, or in `finally { if (!done) … }`. */
export function runsOnlyOnFailure(acquire: CallRef, release: CallEvent): boolean {
  const { unit, call } = acquire;
  if (release.function !== call.function) {
    const runner = unit.passedTo(release.function)?.call;
    if (unit.callName(runner) === 'catch') return true;
  }
  // A `try` around the claim also catches the errors of a run that lost it.
  const isInLaterCatch = enclosing(unit, release).some(
    ({ region, block }) => region.kind === 'try' && block === region.catch?.body && !contains(region.span, call.span),
  );
  return isInLaterCatch || isUndoByWinner(acquire, release) || needsSuccessFlag(acquire, release, { isSet: false });
}
