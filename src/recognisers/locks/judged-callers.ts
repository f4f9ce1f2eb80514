/** Which functions of a file acquire a lock for their callers, and at which calls is that lock judged? */
import { callbackEdgeOf, callersOf } from '../../link/callgraph/index.ts';
import { search } from '../../link/dataflow/index.ts';
import { locate } from '../../link/ir/index.ts';
import type { Location } from '../../link/program-facts.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { isUsedAsLock } from './lock-usage.ts';
import { describeCall } from './model/site-fields.ts';
import { acquisitionAt } from './wrappers/acquisitions.ts';
import { classWrapperAround, hasCallers, wrapperAround } from './wrappers/callers.ts';

export interface LockHelper {
  /** The acquiring call in the helper. */
  readonly location: Location;
  readonly what: string;
  /** The outermost calls that lead to it, past any further helpers. */
  readonly callers: readonly Location[];
}

export function lockHelpersIn(program: Program, path: string): readonly LockHelper[] {
  const unit = program.unit(path);
  if (unit === undefined) return [];
  return unit.facts.calls.flatMap((call) => {
    const ref = { unit, call };
    const acquisition = acquisitionAt(program, ref);
    if (acquisition === undefined || !isUsedAsLock(program, ref, acquisition)) return [];
    const { visited } = search<CallRef>([ref], { key: (one) => one.call, next: (one) => callersOfHelper(program, one) });
    const holders = visited.filter((one) => one.call !== call && callersOfHelper(program, one).length === 0);
    return holders.length === 0 ? [] : { ...describeCall(ref), callers: holders.map((one) => locate(one.unit, one.call.span)) };
  });
}

/** The calls that acquire the lock through the helper around this call. */
function callersOfHelper(program: Program, ref: CallRef): readonly CallRef[] {
  const classWrapper = classWrapperAround(program, ref);
  const wrapper = classWrapper ?? wrapperAround(program, ref);
  if (wrapper === undefined || (classWrapper === undefined && !hasCallers(program, wrapper))) return [];
  const runner = callbackEdgeOf(wrapper);
  return [...(runner === undefined ? [] : [runner]), ...callersOf(program, wrapper)]
    .map(({ unit, call }) => ({ unit, call }))
    .filter((caller) => acquisitionAt(program, caller) !== undefined);
}
