/** The questions about a claimed row that no finding answers. */
import type { CheckThenAct, ClaimSite, LateFinish } from '../../../src/link/program-facts.ts';

/** By rule. The question about recovery is the one of the source `status-claim`. */
export function questionsAboutClaim({
  callee,
  race,
  lateFinish,
}: Pick<ClaimSite, 'callee' | 'race' | 'lateFinish'>): Readonly<Record<string, string>> {
  return {
    ...(race && {
      'no-check-then-act': `${callee} claims a row that a second run can claim too. Does only one run poll this table at a time, also during a deployment?`,
    }),
    ...(lateFinish && {
      'require-fencing': `${callee} claims a row that is requeued when it is old, and the write at ${lateFinish.path}:${String(lateFinish.start.line)} tests no owner or attempt. Is it harmless if a slow worker finishes a row that another has taken?`,
    }),
  };
}

/** For an ending that may not be the holder's. */
export function questionsAboutEnding({ callee, finishes, isByHolder }: LateFinish): Readonly<Record<string, string>> {
  return isByHolder ? {} : questionsAboutClaim({ callee, race: undefined, lateFinish: finishes[0].location });
}

/** For a conditional write that is safe only if its filter names a unique key, or a payment that is safe only if its id is a key. */
export function questionsAboutRace({
  callee,
  field,
  protection,
  selectsFirst,
  methodChange,
  movement,
  sendsOnlyId,
}: CheckThenAct): Readonly<Record<string, string>> {
  if (protection === 'possible' && sendsOnlyId === true) {
    return {
      'no-check-then-act': `${movement.callee} pays after a test of ${field}, with a record's id but no idempotency key. Does the money move only once if two runs pass the test?`,
    };
  }
  if (protection !== 'possible' || selectsFirst !== true || methodChange === undefined) return {};
  return {
    'no-check-then-act': `${callee} may test ${field} only in a SELECT before it writes, unlike ${methodChange.advised}. Can only one of two concurrent runs get the row?`,
  };
}
