/**
 * Recognises an interval that is a retry, because a success clears it and only a failure leaves it running:
 * `const timer = setInterval(async () => { try { await send(); clearInterval(timer); } catch { … } }, ms)`.
 */
import { callsNamed, type CallEvent, type FileUnit, type FunctionId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { ENTRY_PATH, type Path } from '../conditions/path.ts';
import { pathSemanticsOf } from '../paths/semantics.ts';
import { PathWalker } from '../paths/walk-paths.ts';
import type { Invocation } from './invocations.ts';
import type { FailureCycle } from './recognise.ts';

export function retryIntervalsIn(program: Program, unit: FileUnit): readonly FailureCycle[] {
  const clearCalls = callsNamed(unit, ['clearInterval']);
  if (clearCalls.length === 0) return [];
  return callsNamed(unit, ['setInterval']).flatMap((call): readonly FailureCycle[] => {
    const callback = unit.argument(call, 0);
    if (callback?.kind !== 'function' || !clearCalls.some((clear) => clear.function === callback.function)) return [];
    const paths = pathsWithoutClear(program, unit, callback.function, clearCalls);
    // An interval that can keep running after a success is a poll.
    if (paths.length === 0 || paths.some(({ failure }) => failure === undefined)) return [];
    const closing: Invocation = { from: callback.function, to: callback.function, call, trigger: 'timer' };
    return [{ cycle: { start: callback.function, chain: [], closing }, failurePaths: paths }];
  });
}

/** The paths through the callback that do not clear the interval. The walk drops a path at `clearInterval`. */
function pathsWithoutClear(program: Program, unit: FileUnit, id: FunctionId, clearCalls: readonly CallEvent[]): readonly Path[] {
  const semantics = pathSemanticsOf({ program, unit, function: id });
  const walker = new PathWalker({
    ...semantics,
    classifyCall: (call) => (clearCalls.includes(call) ? 'exits' : semantics.classifyCall(call)),
  });
  return [...walker.block(unit.function(id)?.body ?? [], [ENTRY_PATH]), ...walker.returns.map(({ path }) => path)];
}
