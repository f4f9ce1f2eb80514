/**
 * May an unreleased key be a throttle, which has no critical section? `if (await tryClaim(key)) await send();` gets only a yes
 * or no from its wrapper. A lock that is meant to be released usually comes with a token or a handle.
 */
import { forwardSlice } from '../../../link/dataflow/index.ts';
import { OUTCOME_PROPERTY, RELEASE_WORD } from '../../../link/heuristics/index.ts';
import { usesOf, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { CriticalSection } from '../../../link/program-facts.ts';
import { returnsOf, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { areDisjointKeys } from '../../../models/side-effects/index.ts';
import type { Acquisition, Primitive } from '../model/acquisition.ts';
import { keyOfLock } from '../model/keys.ts';
import { resultValues, returnsOutcome } from '../model/results.ts';
import { releasesInFile } from '../releases/release-sites.ts';
import { deletionsAt } from '../stores/deletions.ts';

export function mayBeThrottle(program: Program, ref: CallRef, acquisition: Acquisition): boolean {
  const { primitive } = acquisition;
  const wrapper = calledWrapper(acquisition);
  if (wrapper === undefined || primitive.facts.scope !== 'lease' || primitive.row !== undefined) return false;
  const getsNoHandle = returnsBoolean(program, wrapper) || readsOnlySuccess(program, ref);
  if (!getsNoHandle || returnsOutcome(program, ref.unit, ref.call)) return false;
  return !hasPossibleRelease(program, ref.unit, primitive) && releasesInFile(program, ref, acquisition).length === 0;
}

/** A bare `SET NX` before a reward may be a cooldown, so without a lock library the money or stock must have been read under the key. */
export function needsExclusion({ operation }: Primitive, { effects }: CriticalSection): boolean {
  return effects.some(({ fence, late, check, isMoneyOrStock = false }) => {
    if (fence !== 'none' || late === 'harmless' || late === 'unknown') return false;
    const isBooking = check !== undefined;
    return operation.is === 'lock' ? isMoneyOrStock || isBooking : isMoneyOrStock && (isBooking || late === 'lost-update');
  });
}

/** Skips inline callbacks, to find `tryClaim` in `limit(async () => { if (await tryClaim(key)) … })`. */
function calledWrapper({ via }: Acquisition): FunctionValue | undefined {
  return via?.isInlineCallback === true && via.wrapper.inner !== undefined ? calledWrapper(via.wrapper.inner) : via?.fn;
}

function returnsBoolean(program: Program, { unit, function: id }: FunctionValue): boolean {
  const fn = unit.function(id);
  const returns = fn === undefined ? [] : returnsOf(program, fn);
  return returns.length > 0 && returns.every(({ value }) => value !== undefined && looksBoolean(unit, value));
}

/** `reply === 'OK'`, `!!reply`, `Boolean(reply)`, `true`. */
function looksBoolean(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  return value?.kind === 'binary' || value?.kind === 'unary' || (value?.kind === 'constant' && typeof value.value === 'boolean');
}

/** `if (result.isErr()) return;` is the only kind of use, apart from the `await`. */
function readsOnlySuccess(program: Program, { unit, call }: CallRef): boolean {
  const uses = [...resultValues(unit, call)]
    .flatMap((id) => usesOf(program, unit).get(id) ?? [])
    .filter((use) => use.as !== 'same' || unit.value(use.by)?.kind !== 'awaited');
  const isOnlyTested = (member: ValueId): boolean =>
    forwardSlice(program, unit, member, { edges: ['same', 'operand'] }).ends.every(({ as }) => as === 'test');
  return (
    uses.length > 0 && uses.every((use) => use.as === 'object' && (OUTCOME_PROPERTY.test(String(use.property)) || isOnlyTested(use.by)))
  );
}

/** Whether the file has a call that is named like a release and is not known to delete a different key. */
function hasPossibleRelease(program: Program, unit: FileUnit, primitive: Primitive): boolean {
  const lockKey = keyOfLock(program, primitive);
  return unit.facts.calls.some((call) => {
    if (!RELEASE_WORD.test(unit.callName(call))) return false;
    const deletedKeys = deletionsAt(program, { unit, call }).flatMap(({ keys }) => keys);
    return lockKey === undefined || deletedKeys.length === 0 || !deletedKeys.every((key) => areDisjointKeys(key, lockKey));
  });
}
