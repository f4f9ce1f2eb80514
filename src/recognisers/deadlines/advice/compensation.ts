/** Recognises a request whose failure triggers another write: `try { await transfer(); } catch { await refund(); }`. */
import { callersOf, functionOf } from '../../../link/callgraph/callers.ts';
import { COMPENSATING_CALL } from '../../../link/heuristics/long-calls.ts';
import { limits } from '../../../link/query/limits.ts';
import { sideEffectsOfCalls } from '../../../models/side-effects/reached.ts';
import type { CallRef } from '../../../link/values/abstract.ts';
import type { Program } from '../../../link/values/program.ts';
import { callName } from '../../../link/values/words.ts';
import { followFailure, type FailureFlow } from '../../errors/index.ts';

/** Whether the request's function or a caller may write in reaction to its failure. Each call site is visited by its shortest path. */
export function mayBeCompensated(program: Program, request: CallRef): boolean {
  const start = { unit: request.unit, call: request.call };
  const queue = new Map([[start.call, { outermost: start, path: [start] }]]);
  for (const { outermost, path } of queue.values()) {
    if (queue.size > limits.deadlines.compensationCallers) return true;
    if (reactsWithWrite(program, followFailure(program, path), request)) return true;
    for (const { unit, call, label } of callersOf(program, functionOf(outermost))) {
      const caller = { unit, call };
      // `followFailure` steps out of a callback by itself.
      if (!queue.has(call)) queue.set(call, { outermost: caller, path: label === 'callback' ? path : [caller, ...path] });
    }
  }
  return false;
}

/**
 * Whether the failure handling may perform a write other than resending the request. Unresolved handlers and unresolved awaited calls in a
 * handler are assumed to write.
 */
function reactsWithWrite(program: Program, { steps, handlers, isComplete }: FailureFlow, request: CallRef): boolean {
  if (!isComplete && handlers.length > 0) return true;
  const reactions = steps.flatMap(({ unit, frame, node, isReaction, isFollowed }) =>
    isReaction && !isFollowed && node.kind === 'call' ? [{ unit, frame, call: node }] : [],
  );
  // An unresolved call that is not awaited, such as `wallet.refund(id)`, can be recognised as a write only by its name.
  if (reactions.some(({ unit, call }) => COMPENSATING_CALL.test(callName(unit, call)))) return true;
  const { effects, complete } = sideEffectsOfCalls(program, reactions);
  return !complete || effects.some(({ effect }) => effect.operation !== 'read' && effect.ref.call !== request.call);
}
