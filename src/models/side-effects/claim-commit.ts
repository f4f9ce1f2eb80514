/** Claims that commit without their write. If the write then fails, the next attempt finds the claim and skips it. */
import type { Program } from '../../link/values/index.ts';
import { bestDuplicateCheck, isInBatch } from './duplicate-check.ts';
import { connectionOf, isResolvedConnection, runsOn, type Connection } from './holds/connections.ts';
import { holdsAnything } from './holds/session-holds.ts';
import { sharesTransaction, transactionsOn } from './holds/shared-transaction.ts';
import { pathOf } from './idempotency/effect-order.ts';
import type { ReachedEffect, ReachedEffects } from './reached.ts';
import type { Attempt } from './requests/fresh-values.ts';

/**
 * The inserted id that guards a write to the same database, if they visibly commit one by one.
 * Two inserts count only if one of them has a connection of its own: otherwise the first is often just a parent row.
 */
export function separateClaimOf(program: Program, write: ReachedEffect, work: ReachedEffects, attempt: Attempt): ReachedEffect | undefined {
  const { ref, callee, operation } = write.effect;
  if ((operation !== 'increment' && operation !== 'insert') || callee.library.category !== 'database') return undefined;
  const best = bestDuplicateCheck(program, write, work, attempt);
  if (best?.check !== 'stops' || isInBatch(best.by)) return undefined;
  const claim = best.by.effect;
  if (claim.operation !== 'insert' || claim.callee.library !== callee.library) return undefined;
  const [ofClaim, ofWrite] = [connectionOf(program, claim.ref), connectionOf(program, ref)];
  const areShared = isShared(ofClaim) && isShared(ofWrite);
  if (areShared && operation === 'insert') return undefined;
  const isApart = runsOn(ofClaim, ofWrite) === 'no' || (areShared && !pathOf(write).some((hop) => holdsAnything(program, hop)));
  return isApart ? best.by : undefined;
}

function isShared(connection: Connection): boolean {
  return isResolvedConnection(connection) && connection.every(({ kind }) => kind !== 'dedicated');
}

/** Whether a transaction is open on the path to a side effect. */
export function isInTransaction(program: Program, reached: ReachedEffect): boolean {
  return isInBatch(reached) || transactionsOn(program, pathOf(reached)).length > 0;
}

/** Whether a claim and a later write are not seen to commit together. */
export function commitsApart(program: Program, claim: ReachedEffect, write: ReachedEffect): boolean {
  return claim.effect.callee.library.category === 'cache' || sharesTransaction(program, pathOf(claim), pathOf(write)) === 'no';
}
