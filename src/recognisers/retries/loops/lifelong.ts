/** Recognises retry loops that also repeat after a success, such as one that reopens a stream whenever it ends. */
import { functionBody, nodesIn, variableReadBy, type Block, type FileUnit } from '../../../link/ir/index.ts';
import { projectCallees, type Program } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { sourceCallsOf } from '../attempts/retried-calls.ts';
import { asPropertyRead } from '../conditions/expressions.ts';
import { stopReasonOfFlag } from '../iterations/lifecycle.ts';
import { loopConditions, variableName } from './loop-facts.ts';
import { isImmediate } from './path-predicates.ts';
import type { LoopCandidate } from './recognise-loop.ts';

/** Whether the loop serves until it is stopped. A wait for a dependency ends at its first success. */
export function isLifelong(program: Program, candidate: LoopCandidate): boolean {
  const { loop, paths } = candidate;
  const { unit } = loop;
  const endsOnlyWhenStopped = loopConditions(loop).every(({ value, truth }) => {
    const flag = asPropertyRead(unit, value)?.property ?? variableName(unit, variableReadBy(unit, value));
    return unit.value(value)?.kind === 'constant' || stopReasonOfFlag(flag, truth) !== undefined;
  });
  if (!endsOnlyWhenStopped || loop.region.over !== undefined || paths.successPaths.length === 0) return false;
  return !paths.exitsOnSuccess || readsStream(program, candidate);
}

/** Whether a stream that ends without an error is opened again with no delay. */
export function reopensAtOnce(program: Program, candidate: LoopCandidate): boolean {
  return candidate.paths.successPaths.some(isImmediate) && isLifelong(program, candidate) && readsStream(program, candidate);
}

/** The loop, or a function that it retries, has a `for await` over the result of a remote call. */
function readsStream(program: Program, { loop, retriedCalls }: LoopCandidate): boolean {
  const hasStream = (unit: FileUnit, block: Block): boolean =>
    nodesIn(block)
      .flatMap((node) => (node.kind === 'loop' && node.form === 'for-await' ? sourceCallsOf(unit, node.over) : []))
      .some((call) => retriedCalls.includes(call) || reachOfCall(program, { unit, call }).calls.length > 0);
  const called = retriedCalls.flatMap((call) => projectCallees(program, { unit: loop.unit, call }));
  return hasStream(loop.unit, loop.region.body) || called.some((fn) => hasStream(fn.unit, functionBody(fn.unit, fn.function)));
}
