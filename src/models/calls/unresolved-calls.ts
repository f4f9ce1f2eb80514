/** Names the awaited calls that the analysis could not follow. */
import { search } from '../../link/dataflow/index.ts';
import type { FileUnit } from '../../link/ir/index.ts';
import type { NamedCall } from '../../link/program-facts.ts';
import { callees, namedCall, type CallRef, type Program } from '../../link/values/index.ts';
import { callsRunNow } from './run-now.ts';
import { awaitsUnresolved, hasUnresolvedCallee } from './unresolved-waits.ts';

/** `new Promise` is left out, since its code is in view. */
export function unresolvedCallsIn(program: Program, unit: FileUnit): readonly NamedCall[] {
  return unit.facts.calls
    .map((call): CallRef => ({ unit, call }))
    .filter((ref) => !ref.call.construct && hasUnresolvedCallee(program, ref) && awaitsUnresolved(program, ref))
    .map(namedCall);
}

/** The first one among these calls, or in the functions that they lead to. */
export function firstUnresolvedCall(program: Program, calls: readonly CallRef[]): NamedCall | undefined {
  const waits = (ref: CallRef): boolean => awaitsUnresolved(program, ref);
  const matches = (ref: CallRef): boolean => hasUnresolvedCallee(program, ref);
  const next = (ref: CallRef): readonly CallRef[] =>
    callees(program, ref)
      .filter((callee) => callee.is === 'function')
      .flatMap(({ fn: { unit, function: id } }) => callsRunNow(unit, id).map((call) => ({ unit, call })))
      .filter(waits);
  const found = search<CallRef>(calls.filter(waits), { key: ({ call }) => call, next, matches }).visited.find(matches);
  return found && namedCall(found);
}
