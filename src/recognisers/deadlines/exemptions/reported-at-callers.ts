/** Recognises a request in a wrapper whose callers get the finding instead. */
import { callersOf, type CallEdge } from '../../../link/callgraph/index.ts';
import { contains } from '../../../link/ir/index.ts';
import { frameOfCall, isRuledOut, type CallRef, type Program } from '../../../link/values/index.ts';
import { leadsToBrowserRequest, nonServerSpansIn } from '../browser/parts.ts';
import { isBrowserRequest } from '../browser/requests.ts';
import type { RemoteCallee } from '../model/callees.ts';
import { toDeadline } from '../model/deadline.ts';
import { hasCommonCause } from '../wrappers/common-cause.ts';
import { forwardedCalls } from '../wrappers/forwarding.ts';
import { isPassedAsArgument } from '../wrappers/judged-at-callers.ts';
import { wrappedCallsAt } from '../wrappers/wrapped-calls.ts';

/**
 * Whether the finding belongs to the wrapper's callers, as for the second call in `options ? fetch(url, options) : fetch(url)`. Every
 * caller that reaches the call must lack a timeout. Also, one of them must be server code, or all must make browser-only requests.
 */
export function isReportedAtCallers(program: Program, { unit, call }: CallRef, callee: RemoteCallee): boolean {
  const fn = unit.function(call.function);
  if (fn === undefined || forwardedCalls(program, unit, fn.id).length === 0 || isPassedAsArgument(unit, fn)) return false;
  const reaching = callersOf(program, { unit, function: fn.id })
    .map((caller) => ({ caller, frame: frameOfCall(program, caller.target, caller) }))
    .filter(({ frame }) => frame === undefined || !isRuledOut(program, { unit, call }, frame, fn.id));
  const lacksTimeout = (caller: CallEdge): boolean => {
    const [wrapped] = wrappedCallsAt(program, caller, caller.target);
    return wrapped !== undefined && !hasCommonCause(program, unit, wrapped) && toDeadline(wrapped.outcome, wrapped.facts).kind === 'none';
  };
  if (reaching.length === 0 || !reaching.every(({ caller }) => lacksTimeout(caller))) return false;
  return (
    reaching.some(({ caller }) => isJudged(program, caller)) ||
    reaching.every(({ caller, frame }) => isBrowserRequest(program, { unit, call, frame }, callee, caller))
  );
}

function isJudged(program: Program, caller: CallRef): boolean {
  return (
    !nonServerSpansIn(program, caller.unit).some((span) => contains(span, caller.call.span)) && !leadsToBrowserRequest(program, caller)
  );
}
