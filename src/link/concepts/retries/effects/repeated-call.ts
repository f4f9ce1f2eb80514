/** How harmful is it to repeat one remote call? */
import type { CallEvent } from '../../../../extract/file-facts.ts';
import { CREATING_METHOD } from '../../../heuristics/retry-writes.ts';
import type { FileUnit } from '../../../ir/unit.ts';
import { reachOfCall } from '../../../notions/calls/index.ts';
import type { PlainEffect, RepeatedEffect } from '../../../program-facts.ts';
import { addsByExpression, patchAdds } from '../../../summaries/side-effects/requests/additive-writes.ts';
import { hasFreshTarget } from '../../../summaries/side-effects/idempotency/fresh-target.ts';
import type { Attempt } from '../../../summaries/side-effects/requests/fresh-values.ts';
import { isCounter, isHarmlessDuplicate, isPopCommand } from '../../../summaries/side-effects/requests/harmless-duplicates.ts';
import { assessIdempotencyKey, keyFields } from '../../../summaries/side-effects/idempotency/idempotency.ts';
import { isNonIdempotent, isPaymentOrMessage } from '../../../summaries/side-effects/requests/non-idempotent.ts';
import { safeEffectByProcedureName } from '../../../summaries/side-effects/requests/procedure.ts';
import { hasSafeToRepeatUrl, isHarmlessByName } from '../../../summaries/side-effects/requests/safe-posts.ts';
import { effectOfRepeating, involvesMoney, sideEffectOf } from '../../../summaries/side-effects/side-effect.ts';
import { isUnresolvedCallee, unseenClient } from '../../../summaries/unresolved-clients.ts';
import type { CallRef } from '../../../values/abstract.ts';
import type { Callee, OperationCallee } from '../../../values/callee.ts';
import { isPatch } from '../../../values/effect.ts';
import type { Program } from '../../../values/program.ts';
import { calledName, receiverOf } from '../../../values/words.ts';
import { isAttemptRecord } from './attempt-records.ts';
import { doubtAboutDuplicate } from './duplicate-harm.ts';
import { isSkippedIfListed } from './existence-checks.ts';
import { isKeylessCreation } from './keyless-creation.ts';

export interface RepeatedCall {
  readonly ref: CallRef;
  readonly callee: OperationCallee;
  /** The names of the functions that lead to the call, innermost first. */
  readonly callerNames: readonly (string | undefined)[];
}

interface RepeatContext {
  readonly attempt: Attempt;
  /** The number of functions between the retry and the call. */
  readonly depth: number;
  readonly inErrorHandler: boolean;
}

type Harm = Pick<RepeatedEffect, 'effect' | 'presumed' | 'doubt' | 'harmlessDuplicate'>;

export const HARM_RANK = { noWrite: 0, presumedWrite: 1, doubtfulWrite: 2, certainWrite: 3 } as const;

export function harmRank({ effect, presumed, doubt }: Harm): number {
  if (effect !== 'write') return HARM_RANK.noWrite;
  if (presumed === true) return HARM_RANK.presumedWrite;
  return doubt === undefined ? HARM_RANK.certainWrite : HARM_RANK.doubtfulWrite;
}

export function classifyRepeatedCall(
  program: Program,
  call: RepeatedCall,
  context: RepeatContext,
): Harm & Pick<RepeatedEffect, 'key' | 'keyFault'> {
  const { ref, callee, callerNames } = call;
  const harm = harmOf(program, call, context);
  if (harm.effect === 'idempotent' && hasFreshTarget(program, sideEffectOf(program, ref, callee), context.attempt)) {
    const doubt = doubtAboutDuplicate(program, call, context.depth);
    return { effect: 'write', key: 'per-attempt', ...(doubt && { doubt }) };
  }
  if (harm.effect !== 'write' || creditsRowById(program, call)) return { ...harm, key: 'none' };
  const key = assessIdempotencyKey(program, ref, callee, context.attempt);
  if (key === 'unknown' && isKeylessCreation(program, ref, callee, context.attempt)) return { ...harm, key: 'none' };
  const mayBeUnique = key === 'business-id' && !isPaymentOrMessage(program, ref, callee, callerNames);
  return { ...harm, ...keyFields(key), ...(mayBeUnique && { doubt: 'business-id' }) };
}

/** The `id` in the filter of a credit selects the row, and does not identify the operation. */
function creditsRowById(program: Program, { ref, callee }: RepeatedCall): boolean {
  if (callee.library.category !== 'database') return false;
  const effect = sideEffectOf(program, ref, callee);
  const { condition } = effect.statement;
  const isIdAlone = condition.length === 1 && condition[0]?.name === 'id';
  return isIdAlone && effect.operation === 'increment' && effect.guard === 'none' && involvesMoney(program, effect);
}

function harmOf(program: Program, call: RepeatedCall, { attempt: { by }, depth, inErrorHandler }: RepeatContext): Harm {
  const { effect, presumed } = effectOfSecondCall(program, call, by);
  if (effect !== 'write') return { effect };
  // The second attempt may not reach the same error handler.
  if (inErrorHandler) return { effect: 'unknown' };
  if (presumed === true) return { effect, presumed };
  const doubt = doubtAboutDuplicate(program, call, depth);
  if (doubt !== undefined) return { effect, doubt };
  return isHarmlessDuplicate(program, call.ref, call.callerNames) ? { effect, harmlessDuplicate: true } : { effect };
}

/** A write is `presumed` if its method, such as POST, is the only evidence that it is not idempotent. */
function effectOfSecondCall(program: Program, call: RepeatedCall, by: Attempt['by']): Pick<Harm, 'effect' | 'presumed'> {
  const { ref, callee, callerNames } = call;
  const general = effectOfRepeating(sideEffectOf(program, ref, callee));
  // An update expression that adds to a stored value needs no further evidence.
  if (general !== 'write' || addsByExpression(program, ref, callee)) return { effect: general };
  if (isPatch(program, ref, callee)) return { effect: patchAdds(program, ref, callerNames) ? 'write' : 'unknown' };
  // A counter such as `redis.incr(key)` is often allowed to be inexact, and `redis.lpop(key)` adds nothing.
  if (by === 'caller' && (isCounter(ref) || isPopCommand(ref))) return { effect: 'unknown' };
  const effect = refineWrite(program, call);
  return { effect, presumed: effect === 'write' && !isNonIdempotent(program, ref, callee, callerNames) };
}

/** An apparent write may be guarded by a lookup, or may be a query such as `POST /search`. */
function refineWrite(program: Program, { ref, callee, callerNames }: RepeatedCall): PlainEffect {
  const { category } = callee.library;
  if (isAttemptRecord(program, ref, callee)) return 'unknown';
  if (category === 'database') return isSkippedIfListed(program, ref) ? 'idempotent' : 'write';
  if (category !== 'http') return 'write';
  if (hasSafeToRepeatUrl(program, ref) || isHarmlessByName(callerNames)) return 'unknown';
  // The body of an RPC request may name a procedure that only reads, or that is idempotent.
  return safeEffectByProcedureName(program, ref) ?? 'write';
}

/** The only call in `retry(() => rooms.createRoom(name))`. A call that is retried on its own is taken to be remote. */
export function soleRetriedCall(program: Program, unit: FileUnit, calls: readonly CallEvent[]): CallEvent | undefined {
  // A cheap filter: `presumeRemoteWrite` uses the result only for such a name.
  if (!calls.some((call) => CREATING_METHOD.test(calledName(unit, call) ?? ''))) return undefined;
  const awaited = calls.filter(({ used }) => used === 'awaited' || used === 'returned');
  const [only, ...others] = awaited.filter((call) => reachOfCall(program, { unit, call }).locality !== 'local');
  return others.length === 0 ? only : undefined;
}

/** Treats an unresolved method such as `rooms.createRoom` as a remote write. Any other callee is returned unchanged. */
export function presumeRemoteWrite({ unit, call }: CallRef, callee: Callee): Callee {
  const name = calledName(unit, call) ?? '';
  if (receiverOf(unit, call) === undefined || !isUnresolvedCallee(callee) || !CREATING_METHOD.test(name)) return callee;
  return { is: 'operation', operation: { is: 'remote-call', judged: 'client', effect: 'by-name' }, library: unseenClient, name };
}
