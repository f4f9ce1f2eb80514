/** Decides whether Node may garbage-collect an `AbortSignal.timeout` inside `AbortSignal.any` before it fires. */
import { collectedTimeoutSignal } from '../../../catalog/index.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import { forwardSlice } from '../../../link/dataflow/index.ts';
import { contains, functionBody, nodesIn } from '../../../link/ir/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { declaredNodeVersion } from '../model/node-runtime.ts';
import type { Outcome } from '../model/outcome.ts';

/** The outcome if the signal may be garbage-collected. Undefined if it has a listener, or the project declares no affected Node version. */
export function garbageCollectedSignalOutcome(program: Program, combined: CallRef, timeout: CallRef): Outcome | undefined {
  const node = declaredNodeVersion(program, combined.unit);
  if (node === undefined) return undefined;
  const isAffected = versionSatisfies(node, collectedTimeoutSignal.node) === 'yes';
  if (!isAffected && versionSatisfies(node, collectedTimeoutSignal.neverFixed) === 'no') return undefined;
  const { ends } = forwardSlice(program, timeout.unit, timeout.call.result, { edges: ['same'] });
  // Node keeps a timeout signal that has a listener.
  if (ends.some((use) => use.as === 'object' && use.property === 'addEventListener')) return undefined;
  const hasOtherReference = ends.some((use) => use.as === 'object' || use.as === 'argument') || mayStayInScope(combined, timeout);
  return isAffected && !hasOtherReference
    ? { kind: 'unsupported', fault: { kind: 'collected-signal', node: node.range, fix: collectedTimeoutSignal.fix } }
    : { kind: 'unknown', reason: `Node ${node.range} may collect the timeout signal inside AbortSignal.any` };
}

/** A variable of a suspended function can keep the signal alive, although nothing guarantees it. */
function mayStayInScope(combined: CallRef, { unit, call }: CallRef): boolean {
  if (unit !== combined.unit || call.function !== combined.call.function) return true;
  return !contains(combined.call.span, call.span) && nodesIn(functionBody(unit, call.function)).some(({ kind }) => kind === 'await');
}
