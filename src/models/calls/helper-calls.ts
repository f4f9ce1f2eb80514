/** Names the remote calls that a file leaves to helpers in other files. */
import type { FileUnit } from '../../link/ir/index.ts';
import type { NamedCall } from '../../link/program-facts.ts';
import { callees, namedCall, type CallRef, type Program } from '../../link/values/index.ts';
import { reachOfCall } from './reach.ts';

export interface HelperCall extends NamedCall {
  readonly reaches: readonly NamedCall[];
}

export function helperCallsIn(program: Program, unit: FileUnit): readonly HelperCall[] {
  return unit.facts.calls
    .map((call): CallRef => ({ unit, call }))
    .filter((ref) => callees(program, ref).some((callee) => callee.is === 'function' && callee.fn.unit !== unit))
    .map((ref) => ({
      ...namedCall(ref),
      reaches: reachOfCall(program, ref).calls.flatMap((reached) => (reached.ref.unit === unit ? [] : namedCall(reached.ref))),
    }))
    .filter(({ reaches }) => reaches.length > 0);
}
