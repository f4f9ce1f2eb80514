/** Whether a handler's work is unknown, which is not the same as none. */
import { isAwaited } from '../../link/ir/index.ts';
import type { Callee, FunctionValue, Program } from '../../link/values/index.ts';
import { callsRunNow } from '../../models/calls/index.ts';
import { calleesByCallers } from '../../models/summaries/index.ts';
import { callsReached } from './call-graph.ts';
import { isStandardMethod, isUnknownPackage } from './package-uses.ts';

/** No handler was found, or one awaits a call that leads to no known code: `await options.payouts.run()`. */
export function hasUnfollowedWork(program: Program, handlers: readonly FunctionValue[]): boolean {
  const reached = new Set(handlers);
  const followed = callsReached(program, handlers, ({ targets }) => {
    for (const target of targets) reached.add(target);
    return true;
  });
  const isUnknown = (callee: Callee): boolean =>
    callee.is === 'external' ? isUnknownPackage(program, callee.package) : callee.is === 'unknown' || callee.is === 'parameter';
  const losesCall = ({ unit, function: id, frame }: FunctionValue): boolean =>
    callsRunNow(unit, id)
      .filter((call) => isAwaited(call) && !followed.has(call) && !isStandardMethod(unit.callName(call)))
      .some((call) => calleesByCallers(program, { unit, call, frame }).some(isUnknown));
  return handlers.length === 0 || [...reached].some(losesCall);
}
