/**
 * Two MongoDB transactions conflict only if they change one document. Without such a change, both pass their check and both insert.
 *
 *     if (await hires.findOne(overlapping, { session })) return;
 *     await hires.insertOne(hire, { session });
 *     await vans.updateOne({ _id: van }, { $inc: { revision: 1 } }, { session });     // protects the insert
 */
import { locate } from '../../../link/ir/index.ts';
import type { SectionEffect } from '../../../link/program-facts.ts';
import {
  isReadModifyWrite,
  keyCovers,
  keyEnforcesCheck,
  knownCallPath,
  recordKeysOf,
  sharesTransaction,
} from '../../../models/side-effects/index.ts';
import type { Certainty, SideEffect } from '../../../models/side-effects/index.ts';
import { keyInputs } from '../model/key-inputs.ts';
import { locationKey } from '../model/site-fields.ts';
import type { Fence } from './fence.ts';
import type { Visit } from './visit-state.ts';

/** The effects of a finished visit. The change may follow the insert, so it cannot be looked for earlier. */
export function effectsAfterConflicts(visit: Visit): readonly SectionEffect[] {
  const effects = new Map(visit.effects);
  for (const { insert, checks } of visit.insertsNeedingConflict) {
    const key = locationKey(locate(insert.ref.unit, insert.ref.call.span));
    const effect = effects.get(key);
    if (effect?.fence === 'same-transaction')
      effects.set(key, { ...effect, check: 'other', fence: fenceByConflict(visit, insert, checks) });
  }
  return [...effects.values()];
}

function fenceByConflict({ program, primitive, writes, unresolved }: Visit, insert: SideEffect, checks: readonly SideEffect[]): Fence {
  const takesPart = ({ ref }: SideEffect): Certainty =>
    sharesTransaction(program, knownCallPath(ref).toReversed(), knownCallPath(insert.ref).toReversed());
  const isPlainInsert = ({ operation, guard }: SideEffect): boolean => operation === 'insert' && guard === 'row-lock';
  const changes = writes.filter(
    (write) => write.callee.library.category === 'database' && !isPlainInsert(write) && takesPart(write) !== 'no',
  );
  if (changes.length === 0) {
    const setsId = insert.statement.written.some(({ name }) => name === '_id');
    const mayBeKeyed = setsId || checks.some((check) => keyEnforcesCheck(program, insert, check) !== 'no');
    return mayBeKeyed || unresolved !== undefined ? 'unknown' : 'none';
  }
  const alwaysConflicts = (change: SideEffect): boolean => {
    // A `$set` of the stored value writes nothing.
    const differs = change.operation === 'increment' || isReadModifyWrite(change);
    const document = recordKeysOf(program, typeof change.earlierRead === 'object' ? change.earlierRead : change);
    return differs && takesPart(change) === 'yes' && keyCovers(program, document, keyInputs(program, primitive) ?? []);
  };
  return changes.some(alwaysConflicts) && checks.every((check) => takesPart(check) === 'yes') ? 'same-transaction' : 'unknown';
}
