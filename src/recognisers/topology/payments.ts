/** Calls of a vendor SDK that move money. */
import type { OperationCallee } from '../../link/callgraph/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { enclosingFunctionAsAttempt, isFullRefund, isPayment, sideEffectOf } from '../../models/side-effects/index.ts';
import { classifyIdempotencyKey } from '../retries/index.ts';
import type { PeerCall } from './facts.ts';

/** The idempotency key that a payment would carry if its caller ran twice. Undefined for any other call. */
export function paymentOf(program: Program, ref: CallRef, callee: OperationCallee<'remote-call'>): PeerCall['payment'] {
  const { category, idempotency } = callee.library;
  const option = idempotency?.options[0] ?? idempotency?.headers[0];
  if (category !== 'vendor' || option === undefined || !isPayment(program, sideEffectOf(program, ref, callee))) return undefined;
  if (isFullRefund(program, ref, callee)) return undefined;
  return { key: classifyIdempotencyKey(program, ref, callee, enclosingFunctionAsAttempt(ref)), option };
}
