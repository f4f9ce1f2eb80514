/** Recognises a request whose failure triggers another write: `try { await transfer(); } catch { await refund(); }`. */
import { callersOf, functionOf } from '../../../link/callgraph/index.ts';
import { COMPENSATING_CALL } from '../../../link/heuristics/index.ts';
import { limits } from '../../../link/query/index.ts';
import { calleeText, type CallRef, type Program } from '../../../link/values/index.ts';
import { sideEffectsOfCalls, type ReachedEffect } from '../../../models/side-effects/index.ts';
import { followFailure, undoesNothing, type FailureFlow } from '../../errors/index.ts';
import { hazardAt, type Hazard } from '../model/hazard.ts';

const UNRESOLVED: Hazard = { unmet: 'known-reaction', isGuess: true };

/** The write that the request's function or a caller makes in reaction to its failure. Each call site is visited by its shortest path. */
export function compensationOf(program: Program, request: CallRef): Hazard | undefined {
  const start = { unit: request.unit, call: request.call };
  const queue = new Map([[start.call, { outermost: start, path: [start] }]]);
  let guess: Hazard | undefined;
  for (const { outermost, path } of queue.values()) {
    if (queue.size > limits.deadlines.compensationCallers) return UNRESOLVED;
    const reaction = writeInReaction(program, followFailure(program, path), request);
    if (reaction === UNRESOLVED) guess = reaction;
    else if (reaction !== undefined) return reaction;
    for (const { unit, call, label } of callersOf(program, functionOf(outermost))) {
      const caller = { unit, call };
      // `followFailure` steps out of a callback by itself.
      if (!queue.has(call)) queue.set(call, { outermost: caller, path: label === 'callback' ? path : [caller, ...path] });
    }
  }
  return guess;
}

/** A write of the failure handling that undoes something. Any other write, unresolved handler or awaited call gives a guess. */
function writeInReaction(program: Program, { steps, handlers, isComplete }: FailureFlow, request: CallRef): Hazard | undefined {
  const reactions = steps.flatMap(({ unit, frame, node, isReaction, isFollowed }) =>
    isReaction && !isFollowed && node.kind === 'call' ? [{ unit, frame, call: node }] : [],
  );
  const writesOf = (reaction: CallRef): readonly ReachedEffect[] =>
    sideEffectsOfCalls(program, [reaction]).effects.filter(({ effect }) => effect.operation !== 'read' && effect.ref.call !== request.call);
  const writing = reactions.map((reaction) => ({ reaction, writes: writesOf(reaction) }));
  // An unresolved call that is not awaited, such as `wallet.refund(id)`, can be recognised as a write only by its name.
  const write = writing.find(({ reaction, writes }) =>
    writes.length === 0
      ? COMPENSATING_CALL.test(reaction.unit.callName(reaction.call))
      : writes.some((one) => !undoesNothing(program, one)),
  )?.reaction;
  if (write !== undefined) return hazardAt('no-compensation', write.unit, write.call.span, `\`${calleeText(write.unit, write.call)}\``);
  if (writing.some(({ writes }) => writes.length > 0)) return UNRESOLVED;
  return (!isComplete && handlers.length > 0) || !sideEffectsOfCalls(program, reactions).complete ? UNRESOLVED : undefined;
}
