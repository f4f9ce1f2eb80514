/** For one call of a wrapper, finds the requests and client constructions inside the wrapper whose timeout that call decides. */
import type { DeadlineFacts } from '../../../catalog/schema.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { argument, possibleValuesOf } from '../../../link/values/index.ts';
import type { CallRef, FunctionValue, ParameterValue, Program } from '../../../link/values/index.ts';
import { adoptsClient } from '../clients/adoption.ts';
import { defersToDerivedClient, perCallOutcome } from '../clients/call-outcome.ts';
import { isRemote } from '../model/callees.ts';
import { clientCreatedAt, clientOf, requestFacts } from '../model/client.ts';
import { forwardedCalls, resolveForCaller, type Forwarded, type ResolvedCall } from './forwarding.ts';

export interface WrappedCall extends ResolvedCall {
  readonly facts: DeadlineFacts;
  /** The wrapper's parameter that decides the timeout. */
  readonly parameter?: ParameterValue | undefined;
  /** The calls that lead from the wrapper to the request. */
  readonly forwarded: Forwarded;
  /** Callers supply the request function, but cannot add options: `(fetch) => fetch(url, { method: 'HEAD' })`. */
  readonly hasFixedOptions: boolean;
}

/** `ref` is the call of the wrapper `fn`. */
export function wrappedCallsAt(program: Program, ref: CallRef, fn: FunctionValue): readonly WrappedCall[] {
  const forwarded = forwardedCalls(program, fn.unit, fn.function);
  // Most functions make no remote call.
  if (forwarded.length === 0) return forwarded as readonly never[];
  return wrappedByCall(program, ref, fn, forwarded);
}

const wrappedByCall = defineQuery(
  (program: Program, ref: CallRef, fn: FunctionValue, candidates: readonly Forwarded[]): readonly WrappedCall[] => {
    return candidates.flatMap((forwarded) => {
      const resolved = resolveForCaller(program, ref, fn, forwarded);
      if (resolved === undefined) return [];
      const { callee } = resolved;
      const facts = isRemote(callee) ? requestFacts(program, callee) : clientCreatedAt(resolved.ref, callee)?.facts;
      if (facts === undefined || isJudgedElsewhere(program, resolved)) return [];
      return [
        { ...resolved, facts, forwarded, parameter: forwarded.parameter, hasFixedOptions: areOptionsFixed(program, forwarded, resolved) },
      ];
    });
  },
  { initial: [], key: (_program, { call }) => call },
);

function areOptionsFixed(program: Program, { inner, parameter, unit, call }: Forwarded, resolved: ResolvedCall): boolean {
  if (inner !== undefined) return areOptionsFixed(program, inner, resolved);
  if (parameter !== undefined || !isRemote(resolved.callee)) return false;
  return perCallOutcome(program, { unit, call }, resolved.callee).kind === 'absent' || hasNoRoomForOptions(program, resolved);
}

/** `method(request, metadata, callback)`: the positions that could hold options hold a library object or a callback. */
function hasNoRoomForOptions(program: Program, { ref, callee: { operation } }: ResolvedCall): boolean {
  const positions = operation.options ?? 'any';
  const passed = positions === 'any' ? [] : positions.flatMap((index) => argument(program, ref, index) ?? []);
  return passed.length > 0 && passed.every((value) => possibleValuesOf(value).every(({ is }) => is === 'library' || is === 'function'));
}

/** Whether the timeout belongs on a client that is created elsewhere, as for `pool.query(…)` or `drizzle(pool)`. Streams need none. */
function isJudgedElsewhere(program: Program, { ref, callee, outcome }: ResolvedCall): boolean {
  if (!isRemote(callee))
    return callee.operation.is === 'client' && outcome.kind === 'unknown' && adoptsClient(program, ref, callee.operation.adopts);
  if (callee.operation.stream === true || callee.operation.judged !== 'call') return true;
  return outcome.kind === 'absent' && defersToDerivedClient(program, ref, callee, clientOf(program, callee.on));
}
